language-name = Deutsch

format-thousands = .
format-decimal = ,
format-percent = { $number } %
format-labelled = { $label }: { $value }
format-list = { $others } und { $last }

format-time = { $day }. { $month } { $year }, { $clock } Uhr ({ $zone })
format-period = { $from } bis { $to }
format-time-with-weekday = { $weekday }, { $day }. { $month } { $year }, { $hour }:{ $minute } Uhr ({ $zone })
format-first-day = 1
format-zone-cet = MEZ
format-zone-cest = MESZ

format-weekday-1 = Montag
format-weekday-2 = Dienstag
format-weekday-3 = Mittwoch
format-weekday-4 = Donnerstag
format-weekday-5 = Freitag
format-weekday-6 = Samstag
format-weekday-7 = Sonntag

format-month-1 = Januar
format-month-2 = Februar
format-month-3 = März
format-month-4 = April
format-month-5 = Mai
format-month-6 = Juni
format-month-7 = Juli
format-month-8 = August
format-month-9 = September
format-month-10 = Oktober
format-month-11 = November
format-month-12 = Dezember
