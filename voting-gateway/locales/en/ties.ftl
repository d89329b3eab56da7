### For the person who must decide a tie.

## The figure beside each of the tied

result-choice-one-vote = 1 vote
result-choice-votes = { $number } votes
result-choice-one-point = 1 point
result-choice-points = { $number } points
result-choice-one-victory = 1 head-to-head win
result-choice-victories = { $number } head-to-head wins

## What one choice leads to. Several of these may follow each other.

result-choice-if-unopened-harmless = If the online ballots that stay sealed could change the outcome, this question will have no result. Otherwise:
result-choice-carries = This carries the motion.
result-choice-rejects = This rejects the motion.
result-choice-elects = This elects { $names }.
result-choice-answer = This decides in favour of “{ $name }”.
result-choice-list-one-seat = This gives { $name } one seat.
result-choice-list-seats = This gives { $name } { $number } seats in all.
result-choice-named-seat = { $name } gets the seat “{ $seat }”.
result-choice-gives-way = { $name } loses the seat because of a required minimum.
result-choice-substitute = { $name } becomes substitute number { $number }.
result-choice-one-vacancy = One seat stays vacant.
result-choice-vacancies = { $number } seats stay vacant.
result-choice-no-seat-yet = This does not decide a seat yet.
result-choice-another-tie = Another tie follows.
result-choice-no-change = This does not change who has a seat.
