### The language itself: its name, and how it writes numbers, lists and times.

## Name

# The language’s own name for itself. If a model has translated the folder, add: language-translated-by = model
language-name = English

## Numbers and lists

# Write a no-break space as { "\u00A0" }.
format-thousands = ,
format-decimal = .
format-percent = { $number }%
format-labelled = { $label }: { $value }
# The other items are already joined with commas.
format-list = { $others } and { $last }

## Times

format-time = { $day } { $month } { $year }, { $clock } { $zone }
format-period = { $from } to { $to }
format-time-with-weekday = { $weekday }, { $day } { $month } { $year }, { $hour }:{ $minute } ({ $zone })
# The first day of a month, in format-time-with-weekday.
format-first-day = 1
# Any abbreviation of a time zone can be translated like this.
format-zone-cet = CET
format-zone-cest = CEST

## Weekdays

format-weekday-1 = Monday
format-weekday-2 = Tuesday
format-weekday-3 = Wednesday
format-weekday-4 = Thursday
format-weekday-5 = Friday
format-weekday-6 = Saturday
format-weekday-7 = Sunday

## Months

format-month-1 = January
format-month-2 = February
format-month-3 = March
format-month-4 = April
format-month-5 = May
format-month-6 = June
format-month-7 = July
format-month-8 = August
format-month-9 = September
format-month-10 = October
format-month-11 = November
format-month-12 = December
