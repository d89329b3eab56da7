result-change-in-question = «{ $title }»: { $sentence }
result-change-quoted = «{ $title }»
result-change-and-others = { $names } y { $count } más

result-change-title = El título es «{ $title }».
result-change-organiser = La organiza { $name }.
result-change-dates = Las fechas son distintas.
result-change-no-longer-secret = Las papeletas ya no son secretas.
result-change-now-secret = Las papeletas ahora son secretas.
result-change-trustees = Cambian los custodios o las reglas para descifrar las papeletas.
result-change-description = La descripción es distinta.
result-change-revote = La regla sobre cambiar el voto es distinta.
result-change-early-figures = La regla sobre quién puede ver las cifras provisionales es distinta.
result-change-quorum = El cuórum es distinto.
result-change-proxies = Las reglas de delegación del voto son distintas.
result-change-paper = La regla sobre las papeletas en papel es distinta.
result-change-no-striking = Ya no se puede excluir a votantes del censo.
result-change-striking = Ahora se puede excluir a votantes del censo.
result-change-languages = Los idiomas son distintos.
result-change-other-terms = Otras reglas son distintas.

result-change-question-added = Se añade «{ $title }» a la papeleta.
result-change-questions-left-off =
    { $number ->
        [one] { $names } ya no figura en la papeleta.
       *[other] { $names } ya no figuran en la papeleta.
    }
result-change-question-order = Las preguntas están en otro orden.

result-change-withdrew =
    { $number ->
        [one] { $names } se ha retirado y no figura en la papeleta.
       *[other] { $names } se han retirado y no figuran en la papeleta.
    }
result-change-left-out =
    { $number ->
        [one] { $names } no figura en la papeleta.
       *[other] { $names } no figuran en la papeleta.
    }
result-change-back =
    { $number ->
        [one] { $names } se había retirado, pero vuelve a figurar en la papeleta.
       *[other] { $names } se habían retirado, pero vuelven a figurar en la papeleta.
    }
result-change-marked =
    { $number ->
        [one] La candidatura de { $names } figura como retirada.
       *[other] Las candidaturas de { $names } figuran como retiradas.
    }
result-change-new =
    { $number ->
        [one] { $names } se añade a la papeleta.
       *[other] { $names } se añaden a la papeleta.
    }
result-change-presented =
    { $number ->
        [one] { $names } tiene otra descripción, foto o declaración.
       *[other] { $names } tienen otras descripciones, fotos o declaraciones.
    }
result-change-labels = Los atributos de { $name } son ahora «{ $new }» en lugar de «{ $old }».
result-change-option-order = Las opciones están en otro orden.
result-change-awaits-candidates = Está a la espera de candidaturas.
result-change-off-list =
    { $number ->
        [one] { $names } ya no figura en ninguna lista.
       *[other] { $names } ya no figuran en ninguna lista.
    }
result-change-on-list =
    { $number ->
        [one] { $names } se añade a una lista.
       *[other] { $names } se añaden a una lista.
    }
result-change-list-order = Las personas de las listas están en otro orden.
result-change-office-holder = { $name } ya ha obtenido el cargo «{ $office }» y queda fuera de esta votación.

result-change-retitled = Antes se titulaba «{ $title }».
result-change-method = El método de recuento es «{ $new }» en lugar de «{ $old }».
result-change-seats =
    { $number ->
        [one] Se cubre { $new } puesto en lugar de { $old }.
       *[other] Se cubren { $new } puestos en lugar de { $old }.
    }
result-change-most =
    { $number ->
        [one] Solo se puede elegir una opción en lugar de { $old }.
       *[other] Se pueden elegir hasta { $new } opciones en lugar de { $old }.
    }
result-change-still-most =
    { $number ->
        [one] Se sigue pudiendo elegir solo una opción.
       *[other] Se siguen pudiendo elegir solo { $new } opciones.
    }
result-change-least =
    { $number ->
        [one] Hay que elegir al menos una opción en lugar de { $old }.
       *[other] Hay que elegir al menos { $new } opciones en lugar de { $old }.
    }
result-change-blank = Ahora se puede dejar en blanco.
result-change-no-blank = Ya no se puede dejar en blanco.
result-change-score = La puntuación máxima es { $new } en lugar de { $old }.
result-change-few-candidates = Hay menos candidaturas que puestos.
result-change-majority = La mayoría necesaria es «{ $new }» en lugar de «{ $old }».
result-change-majority-gone = Ya no se necesita esta mayoría: «{ $old }».
result-change-majority-new = Ahora se necesita esta mayoría: «{ $new }».
result-change-quorum-percent = El cuórum es del { $new } en lugar del { $old }.
result-change-quorum-base = El cuórum se calcula de otra manera.
result-change-quorum-of-weight = El cuórum se calcula ahora por peso, como estaba previsto. En la elección anterior contaba personas.
result-change-ties = Los empates se resuelven de otra manera.
result-change-tie-order-gone = El orden de desempate ya no se aplica. Si necesita uno, fíjelo cuando se conozcan las candidaturas.
result-change-shown-order = Las opciones se muestran en otro orden.
result-change-counting = Ha cambiado otro ajuste del recuento.
result-change-motion = Ahora es una moción.
result-change-no-motion = Ya no es una moción.
result-change-wording = El texto es distinto.
result-change-documents = Los documentos son distintos.
result-change-reopen = Ahora se puede votar por reabrir las candidaturas.
result-change-no-reopen = Ya no se puede votar por reabrir las candidaturas.
result-change-by-head = Cada persona tiene un voto, sea cual sea su peso.
result-change-by-weight = Los votos se ponderan, en lugar de contar uno por persona.
result-change-everybody = Todo el mundo puede votar en esta pregunta.
result-change-audience = Solo el grupo «{ $name }» puede votar en esta pregunta.
result-change-translation = Una traducción es distinta.
result-change-rule-gone = Esta regla ya no se aplica: { $rule }
result-change-rule-new = Esta regla es nueva: { $rule }
result-change-own-rules = Ha cambiado un detalle de sus reglas.
result-change-still-withdrawn = «{ $title }»: { $name } sigue en la papeleta, con su retirada indicada, porque de otro modo las reglas no funcionarían.
result-change-quorum-of-heads = «{ $title }»: el cuórum cuenta personas, aunque se fijó por peso en una versión anterior de este programa. Para que se calcule por peso, fíjelo de nuevo antes de anunciar la elección.
result-change-quorum-without-unit = «{ $title }»: el cuórum cuenta personas, no su peso. La versión 0.1.3 también guardaba así un cuórum por peso. Si debe calcularse por peso, fíjelo de nuevo antes de que se abra la votación.
result-change-unanswered-withdrawal = La solicitud de retirar a { $name } no ha recibido respuesta y no se traslada. Esta persona puede resultar elegida en esta votación, salvo que la retire de ella.
result-change-sitting = Siguen en el cargo: { $names }. Quien está en el cargo no puede presentarse. El servidor no lo comprueba: rechace su candidatura.
result-change-sitting-unknown = El servidor desconoce el dato «{ $label }» de { $name }, por lo que su puesto no cuenta para ese límite. Si debe contar, añádalo en las reglas.
result-change-seat-names-unknown = El servidor no puede saber qué puestos con nombre están libres, por lo que el borrador no nombra ninguno. Añada los nombres en las reglas.
result-change-from-first-election = Las reglas proceden de la primera elección para este cargo. No se conservan las reglas que cambió para una elección posterior.
result-change-restored = El servidor se restauró desde una copia de seguridad después de anunciarse la elección anterior. Si esta votación ya se celebró antes de la restauración, el servidor la ha perdido, pero su resultado puede seguir siendo válido. Compruébelo antes de repetirla.
result-change-added-limit = Se añadió un límite para «{ $label }» después de la votación anterior. Si alguien ya ocupa un puesto que cuenta para ese límite, el puesto debe figurar en «held».
result-change-by-election = Esta elección cubre una vacante. Quien aún ocupa un puesto en este cargo no puede presentarse. El servidor no lo comprueba: revise las candidaturas.
result-change-other-offices = Quienes ocupan otro cargo no quedan excluidos automáticamente. Compruébelo antes de admitir una candidatura.
result-change-outside-meeting = Esta elección se celebra fuera de la asamblea, por lo que no se aplican su cuórum ni sus delegaciones de voto.
result-change-same-voters = El borrador tiene los votantes de la última votación para este cargo. Tenga en cuenta las altas y las bajas, y añada a quienes votan con su propia clave.
result-change-no-voters = El censo anterior se ha borrado, por lo que el borrador aún no tiene votantes.

result-change-superseded = Esta votación sustituye a la anterior, cuyo resultado dejará de contar.
result-change-lost-win =
    { $number ->
        [one] { $names } ha ganado en «{ $title }», pero eso dejará de contar.
       *[other] { $names } han ganado en «{ $title }», pero eso dejará de contar.
    }
result-change-held = Para celebrar en su lugar una segunda vuelta por los puestos vacantes, publique antes las cifras.
result-change-out-of-office = { $name } ya no ocupa otro cargo y vuelve a presentarse.

result-change-cancelled-roll = El censo se copió de la segunda vuelta anulada, así que se mantienen los cambios hechos en ella.
result-change-cancelled-roll-lost = El censo de la vuelta anulada ya no está disponible. Si cambiaron sus votantes o sus delegaciones de voto, compruebe que esta recoge esos cambios.
result-change-cancelled-withdrawal = { $name } se retiró de la segunda vuelta anulada. Compruebe que no figure en esta papeleta con otro nombre.
result-change-cancelled-correction = Se mantiene esta corrección de la segunda vuelta anulada: «{ $text }».

result-change-called-seats = «{ $title }»: se convocaron candidaturas para { $seats } puestos. Aumente el número si añade candidaturas.
result-change-groups-follow-list = Los grupos siguen la lista de miembros actual. Quien haya dejado un grupo pierde su voto en él.
result-change-voters =
    { $number ->
        [one] Una persona
       *[other] { $count } personas
    }
result-change-left-group =
    { $number ->
        [one] { $names } ya no está en el grupo «{ $group }» y pierde su voto en sus preguntas, salvo que cambie el grupo o la lista de miembros.
       *[other] { $names } ya no están en el grupo «{ $group }» y pierden su voto en sus preguntas, salvo que cambie el grupo o la lista de miembros.
    }
result-change-joined-group =
    { $number ->
        [one] { $names } está ahora en el grupo «{ $group }» y puede votar en sus preguntas.
       *[other] { $names } están ahora en el grupo «{ $group }» y pueden votar en sus preguntas.
    }
result-change-nominee-left = «{ $title }»: se admitió la candidatura de { $name }, pero ya no figura en el censo, y solo pueden presentarse los miembros. Compruebe si sigue siendo elegible.
result-change-nominee-left-group = «{ $title }»: se admitió la candidatura de { $name }, pero ya no pertenece a un grupo que pueda presentarse. Compruebe si sigue siendo elegible.
result-change-nominee-unseen-label = «{ $title }»: a { $name } no se le preguntó por la etiqueta «{ $label }», o no la aceptó. Las etiquetas se publican junto al nombre, así que asegúrese de que está de acuerdo.
result-change-nominee-lost-label = «{ $title }»: { $name } se presenta al puesto reservado para «{ $label }», pero no tiene esa etiqueta, por lo que no contaría para él.
result-change-not-compared = No se ha podido comparar todo: { $reason }.
