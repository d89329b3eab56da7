### What stands on a question after all its rounds. Pages, mails, minutes and the command line all take it from here.

result-outcome = Outcome
result-outcome-of = Outcome of “{ $title }”
result-outcome-undecided = Nothing has been decided.
result-outcome-no-answer = None of the answers won.
result-outcome-inconclusive = Online ballots that were left sealed might have changed the outcome.
result-outcome-casting-seats = The chair’s casting vote decided who gets which seat.
result-outcome-casting-vote = This was decided by the chair’s casting vote.

## What it is waiting for

result-outcome-awaits-vote = There is no result yet.
result-outcome-awaits-round = The result of the next round is not in yet.
result-outcome-awaits-publication = The votes have been counted, but the result has not been published.
result-outcome-awaits-casting-vote = The vote is tied, so the chair has the casting vote.

## In place of a round's own verdict

result-round-superseded = This round no longer counts, because the vote was repeated.
result-round-tied = The ballot was tied.
result-round-seats-tied = The ballot left a tie over who gets which seat.
result-round-partly-tied = This round elected { $names }, and left a tie for the chair to decide.
result-round-run-off = Nobody was elected in this round, so it went to a run-off.
result-round-partly-run-off = This round elected { $names }, and was followed by a run-off.
result-round-undecided = This round did not decide the question.

## Beside an item in a meeting's notice

result-notice-dealt-with = Already dealt with.
result-notice-amended = The meeting has amended this motion.
