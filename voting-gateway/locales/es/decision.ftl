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
result-amendment-carried = La enmienda queda aprobada.
result-amendment-rejected = La enmienda queda rechazada.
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

result-refused-nobody-present = No hay nadie registrado como presente.
result-refused-too-many = Hay más manos ({ $hands }) que miembros que pueden votar ({ $members }).
result-refused-too-many-of-group = Hay más manos ({ $hands }) que miembros de «{ $group }» que pueden votar ({ $members }).
result-refused-no-quorum = Participan demasiado pocos miembros para el cuórum de esta votación.
result-refused-missed = Las manos no alcanzan la mayoría.
result-refused-out-of-reach = Hay demasiado pocos miembros para la mayoría, aunque todos voten a favor.
result-refused-reached = Las manos alcanzan la mayoría, así que no puede rechazarse.
result-refused-needs-ballot = Según las reglas, puede aprobarse sin más votos a favor que en contra, y eso solo puede constar con papeletas.
result-refused-limit = Las reglas no permiten que todas estas personas tengan un puesto.
result-refused-not-standing = { $name } no se presenta.
result-refused-no-tie = No hay ningún empate que un voto más pueda decidir.
result-refused-not-a-choice = Las reglas no permiten resolver así el empate.

result-advice-count = Vuelva a contar.
result-advice-check-in = Registre a quienes están presentes.
result-advice-early-voters = Un representante no puede alzar la mano por quien ya votó por anticipado. Vuelva a contar.
result-advice-check-in-or-count = Registre a los demás o vuelva a contar.
result-advice-check-in-or-cancel = Registre a más miembros o cancele la votación.
result-advice-reject-or-count = Anote el rechazo o vuelva a contar.
result-advice-check-in-or-reject = Registre a más miembros o anote el rechazo.
result-advice-outcome-or-count = Compruebe el resultado o vuelva a contar.
result-advice-ballot = Sométalo a votación.
result-advice-hands-or-count = Anote una votación a mano alzada o vuelva a contar.
result-advice-hands = Anote una votación a mano alzada.
result-advice-others = Indique a otras personas o sométalo a votación.
result-advice-seat-names = La elección de { $names } es firme, pero un empate ha dejado sin decidir quién ocupa cada puesto. Para resolver solo eso, siga sus propias reglas o añada una nueva votación entre esas personas.

result-no-casting-vote = La presidencia no tiene voto de calidad en «{ $title }».
result-no-casting-vote-but-lot = La presidencia no tiene voto de calidad en «{ $title }». Si nada más deshace un empate, se decide por sorteo.

result-early-votes-lapse = Los votos anticipados para { $name } no contarán, y una papeleta que no nombre a nadie más quedará en blanco. Eso puede hacer inalcanzable una mayoría.
