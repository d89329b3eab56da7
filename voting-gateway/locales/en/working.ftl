### What mails and minutes say about the working of a count.

## Quotas and transfers

result-quota = Quota
result-last-quota = Quota in the last step
mail-figures-left-out = left out (first preferences: { $votes })
mail-figures-passed-on = votes transferred (first preferences: { $votes })
minutes-sheet-count = Count { $number } of { $count }
minutes-sheet-left-out = Left out
minutes-sheet-last-majority = Majority needed in the last step
minutes-sheet-exhausted = No further preference
minutes-sheet-lost = Lost in rounding
minutes-sheet-value = transfer value { $value }
minutes-sheet-chosen = the count chooses { $names }

## A result that today’s counting rules would change

result-other-rules = This result was certified under the earlier counting rules.
result-other-elected = Today’s counting rules would elect { $names }.
result-other-nobody = Today’s counting rules would elect nobody.
result-other-carried = Under today’s counting rules, the motion would be carried.
result-other-rejected = Under today’s counting rules, the motion would not be carried.
result-other-chosen = Under today’s counting rules, the decision would be: { $names }.
result-other-no-proposal = Under today’s counting rules, no proposal would be adopted.
result-other-tie = Under today’s counting rules, a person would have to decide a tie.
result-other-then-tie = A person would then have to decide a tie.

## A motion whose options were announced in a misleading order

result-misleading-sides = This result may not be what the voters meant. Because of the order of the options, votes for “{ $first }” count in favour of the motion, and votes for “{ $second }” count against it.
