result-elected = Candidaturas elegidas
result-answer = Decisión
result-most-votes = Opción más votada
result-carried = La moción queda aprobada.
result-rejected = La moción queda rechazada.
result-nobody = Nadie resulta elegido.
result-reopened =
    { $count ->
        [one] { $count } puesto queda vacante y abierto a nuevas candidaturas.
       *[other] { $count } puestos quedan vacantes y abiertos a nuevas candidaturas.
    }
result-unfilled =
    { $count ->
        [one] { $count } puesto queda sin cubrir.
       *[other] { $count } puestos quedan sin cubrir.
    }
result-no-quorum = No se adopta ninguna decisión por falta de cuórum.
result-no-votes = No se adopta ninguna decisión porque no hubo votos válidos.
result-no-majority = Nadie resulta elegido porque nadie alcanzó la mayoría necesaria.
result-tied = Nadie resulta elegido porque hay empate.
result-poll-tied = No se decide nada porque hay empate.
result-failed-no-majority = La moción queda rechazada porque ninguna respuesta alcanzó la mayoría necesaria.
result-failed-tied = La moción queda rechazada porque hay empate.
result-withheld-beside-paper = No hay resultado. Las papeletas en papel no bastan para decidir, y los votos en línea eran tan pocos que abrirlos habría podido revelarlos.
result-withheld = No hay resultado. Votaron tan pocas personas que el recuento habría podido revelar sus votos.
result-withheld-for-group = No hay resultado. Las reglas exigen contar los grupos por separado. Votaron tan pocas personas de un grupo, de varios a la vez o de ninguno que el recuento habría podido revelar sus votos.
result-outcome-only = Solo se anunció la decisión. Las cifras no se han publicado, porque podrían revelar qué votó cada miembro.

result-rule-label = Regla
result-rule-seats = Puestos
result-rule-by-head = Un voto por persona
result-rule-audience = Solo para «{ $name }» (con derecho a voto: { $count })
result-rule-further = Se aplican otras reglas
result-rule-more-for = Más votos a favor que en contra
result-rule-at-least = Al menos { $part } { $base }
result-rule-more-than = Más de { $part } { $base }
result-needed-unknown = se desconoce sin el peso total del censo

result-part-1-2 = la mitad
result-part-2-3 = dos tercios
result-part-3-4 = tres cuartos

result-base-cast = de los votos emitidos, sin contar las abstenciones
result-base-with-abstentions = de los votos emitidos, incluidas las abstenciones
result-base-without-blank = de los votos emitidos, sin contar los votos en blanco
result-base-with-blank = de los votos emitidos, incluidos los votos en blanco
result-base-entitled = de los votos de todo el censo
result-base-present = de los votos presentes, representados o anticipados
result-base-members = de los votos de todos los miembros, presentes o no
result-base-group = de los votos de todos los miembros del grupo, presentes o no
result-point-base-cast = de los puntos posibles, sin contar las papeletas en blanco
result-point-base-with-abstentions = de los puntos posibles, incluidas las papeletas en blanco
result-point-base-entitled = de los puntos que podía dar todo el censo
result-point-base-present = de los puntos que podían dar los miembros presentes, representados o con voto anticipado
result-point-base-members = de los puntos que podían dar todos los miembros, presentes o no
result-point-base-group = de los puntos que podían dar todos los miembros del grupo, presentes o no

result-method-plurality = Mayoría relativa
result-method-approval = Voto por aprobación
result-method-score = Voto por puntuación
result-method-instant-runoff = Segunda vuelta instantánea
result-method-scottish-stv = Voto único transferible (reglas escocesas)
result-method-wigm-stv = Voto único transferible (Gregory ponderado)
result-method-meek-stv = Voto único transferible (Meek)
result-method-schulze = Condorcet (Schulze)
result-method-ranked-pairs = Condorcet (pares ordenados)
result-method-borda = Recuento de Borda
result-method-dhondt = Listas (D’Hondt)
result-method-sainte-lague = Listas (Sainte-Laguë)

result-tie-between = Empate entre { $names }.
result-tie-precedence = Preferencia { $by }: { $names }.
result-tie-exclusion = Eliminación { $by }: { $names }.
result-tie-surplus = Excedente transferido primero { $by }: { $names }.
result-tie-lists = Empate entre { $names } por el último puesto, con el mismo cociente. El mayor número de votos decidió a favor de { $picked }.
result-tie-by-lot = por sorteo
result-tie-by-order = según el orden sorteado de antemano
result-tie-by-earlier-step = según las cifras de un paso anterior
result-tie-by-person = por decisión de una persona
result-tie-by-rule = según las reglas de la pregunta
result-tie-comparison = Varias comparaciones entre { $names } tenían la misma fuerza. Primero se contó una que ganó { $picked } ({ $by }).
result-tie-fails = Las reglas no admiten sorteo, así que el escrutinio terminó ahí.
result-tie-lot = Un empate se resolvió por sorteo.

result-unopened = Papeletas en línea que siguen selladas por ser muy pocas para mantener el secreto: { $ballots }.
result-unopened-harmless = No habrían podido cambiar el resultado.
result-unopened-not-ruled-out = No se descarta que hubieran cambiado el resultado.
result-unopened-decisive = Se contaron las papeletas en papel, pero las emitidas en línea habrían podido cambiar el resultado.

result-reason-meeting-cancelled = La asamblea se canceló.
result-reason-nobody-voted = Nadie votó.
result-reason-too-few-ballots = Votaron muy pocos miembros para que el recuento fuera secreto.
result-reason-not-called = La asamblea terminó antes de que se abriera esta votación.
result-reason-called-again = Esta votación se repitió con un voto por miembro.
result-reason-amended = La moción fue enmendada. Los votos sobre su texto original no cuentan.
result-reason-decided-without-ballot = La asamblea lo decidió sin papeletas.
result-reason-erased-later = El servidor se restauró desde una copia anterior al final de esta votación. Sus datos personales se han borrado desde entonces.

result-blank = En blanco
result-option = Opción
result-votes = Votos
result-points = Puntos
result-first-preferences = Primeras preferencias
result-abstentions = Abstenciones
result-for = A favor
result-against = En contra
result-final-round = Votos en la última ronda
result-victories = Opciones superadas
result-excluded = eliminación
result-withdrawn = Retirada

result-round = ({ $round }.ª vuelta)
result-amendment = (enmienda { $number })
