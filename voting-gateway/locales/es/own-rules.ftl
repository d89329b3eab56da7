### What mails and minutes add for an organisation’s own rules, and for struck voters.

## Methods that only own rules can choose

result-method-ers97 = Voto único transferible (ERS97)
result-method-debian = Condorcet (Schulze, reglas de Debian)
result-method-largest-remainder = Listas (resto mayor)
result-method-yes-no = Sí o no a cada candidatura

## Verdicts and remarks

result-nobody-qualified = Nadie resulta elegido, debido a las reglas de esta pregunta.
result-no-answer-qualified = No gana ninguna respuesta, debido a las reglas de esta pregunta.
result-one-office-in-meeting = Queda fuera quien haya resultado elegido en una votación anterior de esta asamblea.
result-entitled-with-absent = En estas reglas, el censo incluye a los miembros ausentes.
result-struck-from-question = Personas excluidas del censo: { $voters }. Ninguna cifra las incluye, ni tampoco sus papeletas.
result-struck = Personas excluidas del censo: { $voters }. Ninguna cifra las incluye, ni tampoco sus papeletas. Motivos indicados: { $reasons }.
result-struck-reason = «{ $reason }» ({ $voters })
result-struck-otherwise = otros motivos ({ $voters })
result-strike =
    { $voters ->
        [one] Se excluyó del censo a { $voters } votante
       *[other] Se excluyó del censo a { $voters } votantes
    }{ $ballots ->
        [0] { "" }
        [one] { " " }y se retiró { $ballots } papeleta del recuento
       *[other] { " " }y se retiraron { $ballots } papeletas del recuento
    }: «{ $reason }»

## Tables

result-yes = Sí
result-no = No
mail-figures-yes-no = { $yes } sí, { $no } no
mail-figures-more-rules = El acta da más detalles sobre las reglas de esta pregunta.
minutes-table-person = Nombre
minutes-table-list = Lista
minutes-mark-substitute = Suplente { $number }
minutes-mark-passed-over = Sin puesto según las reglas
minutes-mark-too-little-support = Apoyo insuficiente
result-label-unpublished = Ninguna regla necesita la etiqueta «{ $label }», así que se omite al guardar. Se indicó para { $names }.
