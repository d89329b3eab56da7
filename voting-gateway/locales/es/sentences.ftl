### An organisation’s own rules, and what they led to.

## Joints

sentence-both = { $first } { $second }
sentence-quoted = «{ $text }»
sentence-tag = «{ $label }: { $value }»
sentence-detailed = { $name } ({ $detail })
sentence-more = { $number } más
sentence-among = { " " }en el grupo «{ $group }»
sentence-by-weight = { " " }(con voto ponderado)
sentence-by-heads = { " " }(un voto por persona)

## Amounts

sentence-people = { $number } personas
sentence-people-one = { $number } persona
sentence-votes = { $number } votos
sentence-votes-one = { $number } voto
sentence-points = { $number } puntos
sentence-points-one = { $number } punto
sentence-seats = { $number } puestos
sentence-seats-one = { $number } puesto
sentence-at-least = al menos { $amount }
sentence-more-than = más de { $amount }
sentence-half = la mitad
sentence-a-third = un tercio
sentence-two-thirds = dos tercios
sentence-a-quarter = un cuarto
sentence-three-quarters = tres cuartos
sentence-share-of = { $share } { $base }
sentence-root-of-people = { $factor } veces la raíz cuadrada del número de personas con derecho a voto
sentence-root-of-votes = { $factor } veces la raíz cuadrada de los votos de todo el censo

## What a share is a share of

sentence-of-entitled = del censo
sentence-of-present = de los miembros presentes, representados o con voto anticipado
sentence-of-votes-valid = de los votos válidos
sentence-of-votes-with-abstentions = de los votos, incluidas las abstenciones
sentence-of-votes-entitled = de los votos de todo el censo
sentence-of-votes-present = de los votos presentes, representados o anticipados
sentence-of-ballots-valid = de las papeletas válidas
sentence-of-ballots-with-blank = de las papeletas, incluidas las que estén en blanco
sentence-of-points-given = de todos los puntos otorgados
sentence-of-points-valid = de los puntos posibles, sin contar las papeletas en blanco
sentence-of-points-with-blank = de los puntos posibles, incluidas las papeletas en blanco
sentence-of-points-entitled = de los puntos que puede dar todo el censo
sentence-of-points-present = de los puntos que pueden dar los miembros presentes, representados o con voto anticipado
sentence-of-yes-and-no = de la suma de sus síes y sus noes
sentence-of-above-and-below = de los votos que prefieren una de las dos
sentence-of-list-average = de la media de su lista (redondeada a la baja)
sentence-of-list-ballots = de los votos de su lista

## What is measured, and for whom

sentence-noun-votes = votos
sentence-noun-yes-votes = votos a favor
sentence-noun-points = puntos
sentence-noun-first-preferences = primeras preferencias
sentence-noun-above-default = votos por delante de «{ $default }»
sentence-the-motion = para la moción
sentence-a-list = por lista
sentence-an-answer = por respuesta
sentence-a-candidate = por candidatura

## Rules: the ballot

sentence-ballot-yes-no = Se puede votar sí o no a cada candidatura. Gana quien tenga más síes.
sentence-ballot-yes-no-by-share = Se puede votar sí o no a cada candidatura. Gana quien tenga la mayor proporción de síes entre sus síes y sus noes.
sentence-ballot-most-yes = Máximo de síes por papeleta: { $number }.
sentence-ballot-people = Se vota a personas, y cada voto cuenta también para su lista.
sentence-ballot-people-points = Se dan puntos a personas, y cada punto cuenta también para su lista.
sentence-ballot-strike-outs = Se elige una lista, en la que se pueden tachar nombres.
sentence-total-points = Cada papeleta puede repartir hasta { $total } en total, con un máximo de { $most } por candidatura.

## Rules: conditions

sentence-needs-turnout = Participación necesaria{ $among }: { $bar }{ $unit }.
sentence-needs-turnout-figure = Participación necesaria{ $among }: { $bar }{ $unit }.
sentence-needs-attendance = Asistencia necesaria{ $among }, incluidos los representados y el voto anticipado: { $bar }{ $unit }.
sentence-needs-attendance-figure = Asistencia necesaria{ $among }, incluidos los representados y el voto anticipado: { $bar }{ $unit }.
sentence-needs-presence = Asistencia necesaria{ $among }, incluidos los representados: { $bar }{ $unit }.
sentence-needs-presence-figure = Asistencia necesaria{ $among }, incluidos los representados: { $bar }{ $unit }.
sentence-needs-valid = Votos válidos necesarios{ $among }: { $bar }{ $unit }.
sentence-needs = Mínimo { $who }{ $among }: { $bar }{ $unit }.
sentence-needs-figure = Mínimo de { $noun } { $who }{ $among }: { $bar }{ $unit }.
sentence-needs-more-yes = Mínimo { $who }{ $among }: más síes que noes{ $unit }.
sentence-needs-above-default = Votos necesarios{ $among } que sitúen una opción por delante de «{ $default }»: { $bar }{ $unit }.
sentence-needs-to-beat-default = Una opción necesita{ $among } más votos que la sitúen por delante de «{ $default }» que por detrás{ $unit }.
sentence-needs-more-for = La moción necesita además más votos a favor que en contra.
sentence-only = Esto solo se aplica a { $names }.
sentence-except = Esto no se aplica a { $names }.
sentence-those-labelled = las candidaturas con la etiqueta { $tag }
sentence-one-office = Quien gane una pregunta anterior de la papeleta queda fuera de esta.

## Rules: methods and lists

sentence-method-ers97 = El recuento sigue el voto único transferible, según las reglas de 1997 de la Electoral Reform Society.
sentence-method-debian = Las opciones se comparan por pares con el método de Schulze, según las reglas de Debian.
sentence-method-largest-remainder = Cada lista obtiene un puesto por cada cuota completa, y los puestos restantes van a los restos mayores.
sentence-method-dhondt = Los puestos se reparten entre las listas según el método D’Hondt.
sentence-method-sainte-lague = Los puestos se reparten entre las listas según el método Sainte-Laguë.
sentence-quota-hare = La cuota es el número de votos dividido entre el de puestos (Hare).
sentence-quota-droop = La cuota es el entero inmediatamente superior a los votos divididos entre el número de puestos aumentado en uno (Droop).
sentence-quota-hagenbach-bischoff = La cuota es el número de votos dividido entre el de puestos aumentado en uno, redondeado al entero más próximo (Hagenbach-Bischoff).
sentence-quota-without-dropped = No se incluyen los votos de las listas eliminadas.
sentence-list-average = Una lista compite con la media de los votos de sus integrantes.
sentence-order-listed = Los puestos de una lista se asignan por el orden de la lista.
sentence-order-votes = Los puestos de una lista van a sus integrantes con más votos. En caso de empate decide el orden de la lista.
sentence-order-votes-then-ties = Los puestos de una lista van a sus integrantes con más votos. A igualdad de votos se aplican las reglas de desempate.
sentence-order-promote = Sin embargo, pasan al principio, por orden de votos, quienes obtengan { $bar }.
sentence-order-demote = Sin embargo, pasan al final, por orden de votos, quienes tengan tachaduras en { $bar }.
sentence-exhausted-pass-on = Si una lista se agota, sus puestos restantes pasan a las listas siguientes.
sentence-exhausted-vacant = Si una lista se agota, sus puestos restantes quedan vacantes.

## Rules: limits and seats

sentence-at-most-alike = Como máximo { $number } de las personas elegidas pueden coincidir en «{ $label }».
sentence-no-two-alike = No puede haber dos personas elegidas que coincidan en «{ $label }».
sentence-at-most-for = Las candidaturas con la etiqueta { $tag } obtienen como máximo { $seats }.
sentence-no-seat-for = Las candidaturas con la etiqueta { $tag } no obtienen ningún puesto.
sentence-no-seat-for-any = Las candidaturas con la etiqueta «{ $label }» no obtienen ningún puesto.
sentence-at-least-for = Las candidaturas con la etiqueta { $tag } deben obtener al menos { $seats }.
sentence-at-least-each = Cada valor de «{ $label }» que tenga alguna candidatura debe obtener al menos { $seats }.
sentence-sitting-count = Los miembros en ejercicio también cuentan: { $held }.
sentence-minimum-on-lists = Para ello, quienes ocupan los últimos puestos los ceden, a ser posible a alguien de su propia lista.
sentence-too-few-lapse = Si no es posible, esos puestos pueden ir a otras candidaturas.
sentence-too-few-vacant = Si no es posible, esos puestos quedan vacantes.
sentence-limits-move-up = Si la elección de una persona incumple un límite, ocupa su lugar la siguiente en el orden final del recuento.
sentence-limits-recount = Si el resultado incumple un límite, se excluye a la última persona elegida que lo incumple y se repite el recuento.
sentence-limits-recount-keeping = Si la elección de una persona incumple un límite, las demás personas elegidas conservan su puesto y se repite el recuento sin quienes ya no pueden ganar.
sentence-label-values = Las candidaturas según «{ $label }»: { $values }.
sentence-label-missing = Las reglas no recogen esta etiqueta para { $names }.
sentence-label-unused = Las reglas mencionan { $tags }, que no corresponde a ninguna candidatura.
sentence-named-seats = Las personas elegidas reciben los puestos en este orden: { $names }.
sentence-substitutes = Hasta { $number } de las siguientes personas clasificadas quedan como suplentes, por orden.
sentence-substitutes-one = La siguiente persona clasificada queda como suplente.
sentence-substitutes-per-list = En cada lista que obtenga un puesto, las { $number } personas siguientes quedan como suplentes.
sentence-substitutes-per-list-one = En cada lista que obtenga un puesto, la persona siguiente queda como suplente.
sentence-substitutes-whole-list = En cada lista que obtenga un puesto, las demás personas quedan como suplentes.
sentence-allows-vacancies = Si hay muy pocas candidaturas, los puestos restantes quedan vacantes.

## Rules: ties

sentence-ties-decided = Un empate se resuelve { $steps }.
sentence-then = { $first }, después { $next }
sentence-ties-fail = Un empate no se resuelve: no gana ninguna de las opciones empatadas, y el recuento termina ahí.
sentence-ties-then-fail = Si persiste, no gana ninguna de las opciones aún empatadas, y el recuento termina ahí.
sentence-motion-ties-fail = Un empate no basta para aprobar la moción.
sentence-motion-ties-person = En caso de empate decide una persona, y el recuento espera su decisión.
sentence-by-earlier-rounds = por los votos de las rondas anteriores (empezando por la última)
sentence-by-first-rounds = por los votos de las rondas anteriores (empezando por la primera)
sentence-by-votes = por el número de votos
sentence-by-first-preferences = por el número de primeras preferencias
sentence-by-victories = por el número de victorias en comparaciones directas
sentence-by-lowest = por la etiqueta «{ $label }» (gana el valor más bajo o más antiguo)
sentence-by-listed = por el orden de presentación
sentence-by-lot = por sorteo
sentence-by-person = por una persona, cuya decisión espera el recuento
sentence-by-drawn-order = según el orden sorteado de antemano

## Results: conditions

sentence-out-of = { $figure } de { $base }
sentence-out-of-votes = { $figure } de { $base } votos
sentence-out-of-possible-votes = { $figure } de { $base } votos posibles
sentence-turnout-was = La participación fue de { $figure }
sentence-attendance-was = La asistencia fue de { $figure }
sentence-valid-were = El número de votos válidos fue de { $figure }
sentence-quorum-met = { $measured }{ $among }{ $unit }. Se alcanza el cuórum de { $needed }.
sentence-quorum-missed = { $measured }{ $among }{ $unit }. No se alcanza el cuórum de { $needed }.
sentence-no-quorum = Sin cuórum no se adopta ninguna decisión.
sentence-base-unknown = Una condición{ $among }{ $unit } se da por incumplida porque se desconoce el peso total del censo.
sentence-for-the-motion = La moción obtuvo{ $among } { $votes }{ $unit }; necesitaba { $needed }.
sentence-for-the-motion-one = La moción obtuvo{ $among } { $votes }{ $unit }; necesitaba { $needed }.
sentence-threshold-was = ; el mínimo era de { $needed }
sentence-own-threshold = { $figure }, mínimo: { $needed }
sentence-dropped-out = Eliminación por falta de { $noun }{ $among }{ $unit }: { $names }{ $threshold }.
sentence-had-enough = Con suficientes { $noun }{ $among }{ $unit }: { $names }{ $threshold }.
sentence-none-dropped-out = No hubo eliminaciones por falta de { $noun }{ $among }{ $unit }{ $threshold }.

## Results: seats

sentence-left-out = { $names } quedaron fuera por haber ganado en «{ $question }».
sentence-left-out-one = { $names } quedó fuera por haber ganado en «{ $question }».
sentence-passed-over = { $names } no obtienen puesto, { $because }.
sentence-passed-over-one = { $names } no obtiene puesto, { $because }.
sentence-recounted = Se repitió el recuento sin { $names }, { $because }.
sentence-rounds-of-recount = La primera ronda de un nuevo recuento puede diferir de las primeras preferencias emitidas.
sentence-left-out-of-recount = El último recuento dejó fuera a quienes ya no podían ganar: { $names }.
sentence-seats-kept = Con puesto antes del último recuento, que no les afecta: { $names }.
sentence-rejection-in-recount = Solo el primer recuento decide si «{ $option }» gana un puesto.
sentence-below-rejection = Un límite no puede dar un puesto a quien quedó por debajo de «{ $option }»: { $names }.
sentence-without-votes = Con puesto pese a no tener ningún voto, porque el método da los últimos puestos a quienes quedan: { $names }.
sentence-either-way = Con puesto se resuelva como se resuelva el empate: { $names }.
sentence-withdrawn-passed-on = Tras la retirada de { $names }, sus votos cuentan para la siguiente preferencia desde la primera ronda.
sentence-because-held = porque { $holders } ya ocupan los { $number } puestos permitidos para { $group }
sentence-because-held-one = porque { $holders } ya ocupa el único puesto permitido para { $group }
sentence-because-maximum = porque el límite para { $group } es de { $seats }
sentence-because-no-seat = porque no se permite ningún puesto para { $group }
sentence-because-minimum = debido al mínimo de { $seats } para las candidaturas con la etiqueta { $tag }
sentence-sitting = miembros en ejercicio
sentence-sitting-one = un miembro en ejercicio
sentence-shortfall = El mínimo para las candidaturas con la etiqueta { $tag } se incumple por { $seats }.
sentence-shortfall-vacant = Esos puestos quedan vacantes.
sentence-shortfall-lapsed = No se dejó vacante ningún puesto por ello.
sentence-quota-was = La cuota fue de { $quota }.
sentence-quota-was-about = La cuota fue de aproximadamente { $quota }.
sentence-average = { $total } y una media de { $votes } por persona
sentence-average-about = { $total } y una media de aproximadamente { $votes } por persona
sentence-list-won = { $list } obtiene { $seats } con { $votes }.
sentence-list-won-for = { $list } obtiene { $seats } con { $votes }: { $names }.
sentence-list-unfilled = Sin cubrir: { $seats }.
sentence-reordered-by-votes = Los votos personales cambiaron el orden de la lista.
sentence-reordered-by-promotion = El orden de la lista cambió porque quienes tenían suficientes votos personales pasaron al principio.
sentence-reordered-by-strike-outs = El orden de la lista cambió porque quienes tenían suficientes tachaduras pasaron al final.
sentence-won-no-seat = Sin puesto: { $names }.
sentence-seats-go-to = Los puestos «{ $seat }» corresponden a { $names }.
sentence-seats-go-to-one = El puesto «{ $seat }» corresponde a { $names }.
sentence-substitutes-are = Suplentes{ $list }, por orden: { $names }.
sentence-substitutes-are-one = Suplente{ $list }: { $names }.
sentence-substitutes-undecided = El recuento terminó en empate, y la designación de suplentes{ $list } está incompleta.
sentence-substitutes-missing = No hay suficientes suplentes{ $list }, así que quedan { $number } puestos sin cubrir.
sentence-substitutes-missing-one = No hay suficientes suplentes{ $list }, así que queda un puesto sin cubrir.
sentence-for-list = { " " }de { $list }
sentence-left-vacant = El recuento dejó { $seats } sin cubrir.

## Results: ties

sentence-tied = Empate entre { $names }{ $round }.
sentence-lists-tied = { $names } tenían el mismo derecho { $seats } ({ $claim }).
sentence-people-tied = { $names } obtuvieron los mismos votos en su lista.
sentence-weakest-tied = { $names } tenían puestos igual de débiles, y alguien debía ceder el suyo para alcanzar el mínimo.
sentence-last-seats = a los últimos { $number } puestos
sentence-last-seats-one = al último puesto
sentence-a-seat = a un puesto
sentence-same-average = el mismo cociente
sentence-same-remainder = el mismo resto
sentence-in-round = { " " }en la ronda { $round }
sentence-tie-narrowed = Tras los primeros criterios de desempate, el empate seguía entre { $names }.
sentence-tie-narrowed-picked = Los primeros criterios de desempate designaron a { $picked }, y el empate seguía entre { $names }.
sentence-tie-election = Se resolvió { $by }, a favor de { $picked }.
sentence-tie-exclusion = Se resolvió { $by }. Eliminación: { $picked }.
sentence-tie-gives-way = Se resolvió { $by }. Cede su puesto la persona de { $picked }.
sentence-tie-surplus = Se resolvió { $by }, y se transfirió primero el excedente de { $picked }.
sentence-tie-failed = Las reglas no resuelven este empate, así que el recuento terminó ahí.
sentence-tie-failed-for-name = Las reglas no resuelven este empate. Su elección es firme, pero queda sin decidir quién ocupa cada puesto.
sentence-motion-tied = La moción obtuvo tantos votos a favor como en contra.
sentence-tie-for-motion = El empate se resolvió { $by }, a favor de la moción.
sentence-tie-against-motion = El empate se resolvió { $by }, en contra de la moción.
sentence-by-round = por los votos de la ronda { $round }
sentence-by-decision = por decisión de una persona («{ $person }»)
sentence-by-steps = según los criterios de desempate
sentence-open-election = Empate entre { $names }. El recuento espera a que una persona elija a { $number }.
sentence-open-lists = { $names } tienen el mismo derecho { $seats } ({ $claim }). El recuento espera a que una persona elija a { $number }.
sentence-open-people = { $names } tienen los mismos votos en su lista. El recuento espera a que una persona elija a { $number }.
sentence-open-weakest = { $names } tienen puestos igual de débiles, y alguien debe ceder el suyo para alcanzar el mínimo. El recuento espera a que una persona elija a { $number }.
sentence-open-exclusion = Empate entre { $names }. El recuento espera a que una persona decida a quién se elimina.
sentence-open-surplus = Empate entre { $names }. El recuento espera a que una persona decida qué excedente se transfiere primero.
sentence-open-motion = El recuento espera a que decida una persona.

## What depends on a tie

sentence-stake-motion = La decisión aprueba o rechaza la moción.
sentence-stake-exclusion = La candidatura designada queda eliminada.
sentence-stake-gives-way = En la lista designada, quien ocupa ese puesto lo cede.
sentence-stake-surplus = El excedente de la candidatura designada se transfiere primero.
sentence-stake-seat = Está en juego un puesto.
sentence-stake-named-seat = Está en juego un puesto «{ $seat }».
sentence-stake-which-seat = Todas estas personas resultan elegidas en cualquier caso; quien se designe obtiene un puesto «{ $seat }».
sentence-stake-substitute = No está en juego ningún puesto titular, solo la suplencia número { $number }.
sentence-stake-was-seat = Estaba en juego un puesto.
sentence-stake-was-named-seat = Estaba en juego un puesto «{ $seat }».
sentence-stake-was-which-seat = Todas estas personas resultan elegidas; se decidía quién obtiene un puesto «{ $seat }».
sentence-stake-was-substitute = No estaba en juego ningún puesto titular, solo la suplencia número { $number }.

## Cautions for organisers

sentence-caution-alike = { $one } y { $other } se parecen, pero cuentan como valores distintos. Revise la ortografía.
sentence-caution-unused = Una regla se refiere a { $tag }, pero ninguna candidatura tiene esa etiqueta. Revise la ortografía.
sentence-caution-last-in-ties = Quien no tenga la etiqueta «{ $label }» queda en último lugar en un empate. Falta para { $names }.
sentence-caution-no-limit = Ningún límite por «{ $label }» se aplica a quien no tenga esa etiqueta. Falta para { $names }.
sentence-caution-no-value = { $tag } cuenta como cualquier otro valor, así que el límite se aplica a quienes lo tengan. Si significa que no hay valor, déjelo en blanco.
sentence-caution-empty-list-pass-on = No figura nadie en { $names }, así que los puestos obtenidos allí pasan a otras listas. Añada a las personas en las etiquetas.
sentence-caution-empty-list-vacant = No figura nadie en { $names }, así que los puestos obtenidos allí quedan vacantes. Añada a las personas en las etiquetas.
sentence-caution-not-a-name = «{ $name }» cuenta como un voto contra todas las candidaturas. Si es el nombre de una persona, escriba su nombre completo.
sentence-caution-none-of-these = Con las reglas de recuento actuales, «{ $name }» puede obtener varios puestos, que entonces quedan vacantes.
sentence-caution-abstention = «{ $name }» cuenta como cualquier otra opción: puede ganar, y sus votos elevan el número necesario para la mayoría. Para que los votantes puedan abstenerse, quítela y permita el voto en blanco.
sentence-caution-counts-as-list = «{ $name }» cuenta como una lista más y puede obtener puestos.
sentence-caution-no-tie = La mitad de los votos no es mayoría, así que no se pedirá a nadie que resuelva un empate. Para que lo resuelva una persona, quite la mayoría.
sentence-caution-tie-carries = La moción se aprueba incluso con tantos votos en contra como a favor. Para evitarlo, exija mayoría simple.
sentence-caution-year-and-day = { $one } parece un año, y { $other } una fecha que una hoja de cálculo ha convertido en número. En los empates se comparan como números.
sentence-caution-more-no = Puede ganar una candidatura con más noes que síes. Para evitarlo, añada la condición de que hacen falta más síes que noes (en un archivo de reglas: { $condition }).
