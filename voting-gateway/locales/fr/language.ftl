language-name = Français
language-translated-by = model

format-thousands = { "\u00A0" }
format-decimal = ,
format-percent = { $number } %
format-labelled = { $label } : { $value }
format-list = { $others } et { $last }

format-time = { $day } { $month } { $year }, { $clock } ({ $zone })
format-period = du { $from } au { $to }
format-time-with-weekday = { $weekday } { $day } { $month } { $year } à { $hour } h { $minute } ({ $zone })
format-first-day = 1er
format-zone-cet = CET
format-zone-cest = CEST

format-weekday-1 = lundi
format-weekday-2 = mardi
format-weekday-3 = mercredi
format-weekday-4 = jeudi
format-weekday-5 = vendredi
format-weekday-6 = samedi
format-weekday-7 = dimanche

format-month-1 = janvier
format-month-2 = février
format-month-3 = mars
format-month-4 = avril
format-month-5 = mai
format-month-6 = juin
format-month-7 = juillet
format-month-8 = août
format-month-9 = septembre
format-month-10 = octobre
format-month-11 = novembre
format-month-12 = décembre
