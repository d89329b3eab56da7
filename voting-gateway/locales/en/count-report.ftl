### What only the reports of `voting count` say. They are in English only, so this file is not translated.

## The result

report-answer-accepts = The answer is “{ $name }”, so the proposal is accepted.
report-answer-rejects = The answer is “{ $name }”, so the proposal is rejected.
report-vacant =
    { $count ->
        [one] { $count } seat stays vacant
       *[other] { $count } seats stay vacant
    }
report-vacant-by-choice = { $vacant }: the voters chose “{ $name }”.

## The result in one line, for programs to show

report-line-carried = the motion is carried
report-line-rejected = the motion is not carried
report-line-no-answer = no answer has won
report-line-nobody = nobody is elected
report-line-answer = answer: { $names }
report-line-elected = elected: { $names }

## Majorities

report-majority-simple = Simple majority
report-majority-two-thirds = Majority of two thirds
report-majority-absolute = Absolute majority
report-majority-other = Majority of { $required }
report-majority-unreachable = voters weigh differently, so nobody can reach it.

## Counts and their stages

report-count-of-all = Nobody is left out of this count.
report-count-without = This count leaves out { $names }.
report-step-surplus = Surplus of { $name }: each vote goes on with { $value }
report-step-exclude-one = { $names } is excluded
report-step-exclude = { $names } are excluded
report-step-adjust = Surpluses go on: the shares that the elected keep are adjusted
report-step-fill = As many are left as there are seats
report-step-seat = A seat for { $name }
report-step-vacant = { $name } wins a seat, which stays vacant
report-step-overruled = { $names } would have a seat, but the rules do not allow it (see the result)

## Ties

report-tie-in-stage = Stage { $number }: { $tie }
report-tie-for-seat = Seat { $number }: { $tie }
report-tie-harmless = { $names } were tied, but no seat depends on it.
report-tie-narrowed = Earlier stages narrowed the tie to { $names }.
report-tie-ranked = They were ranked { $by }: { $names }.
report-tie-victories = The order of equally strong victories was decided { $by }.
report-tie-by-stage = by how they stood in stage { $number }
report-tie-among = { $by } between { $names }
report-tie-all-seated = { $names } were tied with the same average, and each got a seat for it.
report-tie-advice = If your rules do not put more votes first, count again with `--ties lot`.
