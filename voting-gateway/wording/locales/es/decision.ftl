result-hands-carried = Se aprueba a mano alzada
result-hands-rejected = Se rechaza a mano alzada
result-hands-elected = Elección a mano alzada: { $names }
result-unopposed-carried = Se aprueba por asentimiento
result-unopposed-elected = Elección sin oposición: { $names }
result-casting-carried = Se aprueba con el voto de calidad de la presidencia
result-casting-rejected = Se rechaza con el voto de calidad de la presidencia
result-casting-elected = Elección con el voto de calidad de la presidencia: { $names }

result-decision-plain = { $outcome }.
result-decision-counted = { $outcome }: { $hands }.
result-decision-named = { $outcome } ({ $hands }).
result-decision-after-tie = { $outcome }, tras un empate a mano alzada ({ $hands }).

result-hands-figures = { $for } a favor, { $against } en contra
result-hands-no-abstention = ninguna abstención
result-hands-one-abstention = 1 abstención
result-hands-abstentions = { $count } abstenciones

result-chairs-word = Así lo declara la presidencia. No hay papeletas con las que comprobarlo.
result-chairs-word-after-tie = Así lo declara la presidencia. Las papeletas solo muestran el empate.
result-amendment-tied = Hay empate. La enmienda está pendiente del voto de calidad de la presidencia.

result-unchecked-attendance = La regla no se ha comprobado, porque no consta quién estaba presente.
result-unchecked-figures = La regla no se ha comprobado, porque no se contaron las manos.
result-unchecked-weights = La regla no se ha comprobado, porque a mano alzada no se ve el peso de cada voto.
result-unchecked-groups = La regla no se ha comprobado, porque a mano alzada no se ve cómo votó cada grupo.
result-unchecked-abstentions = La regla no se ha comprobado, porque no se contaron las abstenciones.
result-unchecked-marks = La regla no se ha comprobado, porque a mano alzada no se ven preferencias ni puntos.
result-unchecked-choice = La regla no se ha comprobado, porque una papeleta habría permitido elegir a los miembros.
result-unchecked-rule = Hubo más votos a favor que en contra. No se ha comprobado si hacía falta una mayoría más amplia.
result-unchecked-contradicted = Según la regla, las cifras y la asistencia registradas no respaldan este resultado.
