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
result-amendment-tied = The ballot is tied. The amendment awaits the chair’s casting vote.

## Follows that, if the figures do not show that the decision meets its rule

result-unchecked-attendance = The rule was not checked, because the record does not show who was present.
result-unchecked-figures = The rule was not checked, because the hands were not counted.
result-unchecked-weights = The rule was not checked, because hands do not show voting weights.
result-unchecked-groups = The rule was not checked, because hands do not show how each group voted.
result-unchecked-abstentions = The rule was not checked, because the abstentions were not counted.
result-unchecked-marks = The rule was not checked, because hands do not show rankings or points.
result-unchecked-choice = The rule was not checked, because a ballot would have given members a choice.
result-unchecked-rule = More hands were for it than against it. Whether it needed a larger majority was not checked.
result-unchecked-contradicted = The recorded figures and attendance do not support this outcome under the rule.
