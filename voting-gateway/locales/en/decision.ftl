### Decisions that a meeting takes without ballots. Mails and minutes say the same.

## The outcome, and how it was reached. None has a full stop: the figures may follow.

result-hands-carried = Carried on a show of hands
result-hands-rejected = Rejected on a show of hands
result-hands-elected = Elected on a show of hands: { $names }
result-unopposed-carried = Carried without objection
result-unopposed-elected = Elected unopposed: { $names }
result-casting-carried = Carried on the chair’s casting vote
result-casting-rejected = Rejected on the chair’s casting vote
result-casting-elected = Elected on the chair’s casting vote: { $names }

## The whole sentence

result-decision-plain = { $outcome }.
result-decision-counted = { $outcome }: { $hands }.
result-decision-named = { $outcome } ({ $hands }).
result-decision-after-tie = { $outcome }, after a tied show of hands ({ $hands }).

## The figures

result-hands-figures = { $for } for, { $against } against
result-hands-no-abstention = no abstentions
result-hands-one-abstention = 1 abstention
result-hands-abstentions = { $count } abstentions

## Stands beside every such decision

result-chairs-word = Declared by the chair. There are no ballots to check this against.
result-chairs-word-after-tie = Declared by the chair. The ballots show only the tie.
result-amendment-carried = The amendment is carried.
result-amendment-rejected = The amendment is rejected.
result-amendment-tied = The ballot is tied. The amendment awaits the chair’s casting vote.

## Follows that, if the figures do not show that the decision meets its rule

result-unchecked-attendance = There is no record of who was present, so this was not checked against the rules.
result-unchecked-figures = The hands were not counted, so this was not checked against the rules.
result-unchecked-weights = Hands do not show voting weights, so this was not checked against the rules.
result-unchecked-groups = Hands do not show how each group voted, so this was not checked against the rules.
result-unchecked-abstentions = Abstentions were not counted, so this was not checked against the rules.
result-unchecked-marks = Hands do not show rankings or points, so this was not checked against the rules.
result-unchecked-choice = A ballot would have given members a choice, so this was not checked against the rules.
result-unchecked-rule = More hands were for it than against it. Whether it needed a larger majority was not checked.
result-unchecked-contradicted = The recorded figures and attendance do not support this outcome under the rule.

## Why a decision is refused

result-refused-nobody-present = Nobody is checked in.
result-refused-too-many = There are more hands ({ $hands }) than members who can vote ({ $members }).
result-refused-too-many-of-group = There are more hands ({ $hands }) than members of “{ $group }” who can vote ({ $members }).
result-refused-no-quorum = Too few members are taking part for this vote’s quorum.
result-refused-missed = The hands fall short of the majority.
result-refused-out-of-reach = Too few members are here for the majority, even if all of them are in favour.
result-refused-reached = The hands reach the majority, so this cannot be rejected.
result-refused-needs-ballot = The rules can carry this without more hands for than against, and only a ballot can record that.
result-refused-limit = The rules do not let all of these people have a seat.
result-refused-not-standing = { $name } is not a candidate.
result-refused-no-tie = There is no tie that one more vote would decide.
result-refused-not-a-choice = The rules do not let the tie end that way.

## What the chair can do instead

result-advice-count = Count again.
result-advice-check-in = Check in those who are here.
result-advice-early-voters = A proxy cannot raise a hand for a member who has voted early. Count again.
result-advice-check-in-or-count = Check the others in, or count again.
result-advice-check-in-or-cancel = Check more members in, or cancel the vote.
result-advice-reject-or-count = Record it as rejected, or count again.
result-advice-check-in-or-reject = Check more members in, or record it as rejected.
result-advice-outcome-or-count = Check the outcome, or count again.
result-advice-ballot = Put it to the vote.
result-advice-hands-or-count = Record a show of hands, or count again.
result-advice-hands = Record a show of hands.
result-advice-others = Name others, or put it to the vote.
result-advice-seat-names = { $names } are elected, but a tie has left open who has which seat. To settle only that, follow your own rules, or add a new vote between them.

## Beside a question that the casting vote cannot decide

result-no-casting-vote = The chair has no casting vote on “{ $title }”.
result-no-casting-vote-but-lot = The chair has no casting vote on “{ $title }”. If nothing else breaks a tie, lots are drawn.

## Before the holder of another office is left out of a vote

result-early-votes-lapse = Any early votes for { $name } will not count, and a ballot that names nobody else will be blank. That may put a majority out of reach.
