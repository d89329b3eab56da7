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
