result-correction = Corrección del { $at } en { $place }:
result-correction-in-title = el título
result-correction-in-description = la descripción
result-correction-in-question = la pregunta { $number }
result-correction-in-vote = «{ $title }»
result-correction-replaces = donde dice «{ $old }», debe decir «{ $new }».
result-correction-adds = se ha añadido «{ $new }».
result-correction-name = { $new } (corregido, antes { $old })
result-correction-during-voting = La votación ya había comenzado, por lo que puede haber votos anteriores a la corrección.

result-replaces = Esta votación sustituye a otra anterior, que se canceló.
result-replaced-void = Los votos de la votación anterior no cuentan.
result-replaced-known = Es posible que alguien conociera cómo iba esa votación antes de que se interrumpiera.
result-replaced-reason = Motivo de la cancelación: { $reason }

result-roll-repaired = El servidor perdió cambios recientes del censo, y puede que algunas personas no pudieran votar durante un tiempo. Dos organizadores lo repararon el { $at }. Motivo: { $reason }
result-roll-outdated = El servidor ha perdido cambios recientes del censo, que no se ha reparado. Puede que algunas personas no hayan podido votar.

result-replaced-elsewhere = Número de votantes cuya papeleta se sustituyó desde otro dispositivo: { $voters }.

result-may-reveal-few =
    { $count ->
        [one] Solo puede votar 1 persona
       *[other] Solo pueden votar { $count } personas
    }, así que el resultado revelaría su voto.
result-may-reveal-weights = Los pesos y las delegaciones de voto son públicos. Puede que los totales solo cuadren de una manera, lo que revelaría el voto de algunos miembros.
result-may-reveal-repeat =
    { $count ->
        [one] 1 persona ha llegado o se ha ido
       *[other] { $count } personas han llegado o se han ido
    } desde una ronda anterior. Comparar los dos resultados podría revelar su voto.

result-reveals-few =
    { $count ->
        [one] Solo ha votado 1 persona, así que el resultado revela su voto.
       *[other] Solo han votado { $count } personas, así que cada una puede averiguar mucho sobre el voto de las demás.
    }
result-reveals-few-beside-paper =
    Solo { $count ->
        [one] 1 persona ha
       *[other] { $count } personas han
    } usado una de las dos formas de votar, en línea o en papel. Las cifras por separado podrían revelar su voto.
result-reveals-alike = «{ $title }»: todas las papeletas en línea son iguales, así que el resultado revela el voto de quienes votaron en línea.
result-reveals-weights = «{ $title }»: con los totales y los pesos, cualquiera puede deducir el voto de al menos una persona.
result-reveals-undecided = «{ $title }»: los totales y los pesos podrían revelar el voto de algunas personas. La comprobación no ha podido descartarlo.
