language-name = Español
language-translated-by = model

format-thousands = .
format-decimal = ,
format-percent = { $number } %
format-labelled = { $label }: { $value }
format-list = { $others } y { $last }

format-time = { $day } de { $month } de { $year }, { $clock } ({ $zone })
format-period = del { $from } al { $to }
format-time-with-weekday = { $weekday } { $day } de { $month } de { $year } a las { $hour }:{ $minute } ({ $zone })
format-first-day = 1
format-zone-cet = CET
format-zone-cest = CEST

format-weekday-1 = lunes
format-weekday-2 = martes
format-weekday-3 = miércoles
format-weekday-4 = jueves
format-weekday-5 = viernes
format-weekday-6 = sábado
format-weekday-7 = domingo

format-month-1 = enero
format-month-2 = febrero
format-month-3 = marzo
format-month-4 = abril
format-month-5 = mayo
format-month-6 = junio
format-month-7 = julio
format-month-8 = agosto
format-month-9 = septiembre
format-month-10 = octubre
format-month-11 = noviembre
format-month-12 = diciembre
