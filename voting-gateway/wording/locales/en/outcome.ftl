### What stands on a question after all its rounds. Pages, mails, minutes and the command line all take it from here.

result-outcome = Outcome
result-outcome-of = Outcome of “{ $title }”
result-outcome-undecided = Nothing has been decided.
result-outcome-no-answer = No answer has won.
result-outcome-inconclusive = Online ballots that were left sealed might have changed the outcome.
result-outcome-casting-vote = The chair’s casting vote decided this.

## What it is waiting for

result-outcome-awaits-vote = There is no result yet.
result-outcome-awaits-round = A further round has no result yet.
result-outcome-awaits-publication = The latest vote is counted, but its result has not been published.
result-outcome-awaits-casting-vote = The ballot is tied, and awaits the chair’s casting vote.

## In place of a round's own verdict

result-round-superseded = This round no longer counts, because the vote was repeated.
result-round-tied = The ballot was tied.
result-round-partly-tied = This round elected { $names }. The rest of the ballot ended in a tie.
result-round-undecided = This round did not decide the question.

## Beside an item in a meeting's notice

result-notice-dealt-with = Already dealt with.
result-notice-amended = The meeting has amended this motion.
