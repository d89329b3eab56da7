### What mails and minutes say about corrections, and about an election that replaces another.

result-correction = Correction to { $place }, made on { $at }:
result-correction-in-title = the title
result-correction-in-description = the description
result-correction-in-question = question { $number }
result-correction-in-vote = “{ $title }”
result-correction-replaces = “{ $old }” should read “{ $new }”.
result-correction-adds = “{ $new }” has been added.
result-correction-name = { $new } (corrected from { $old })
result-correction-during-voting = Voting had already begun, so some ballots may have been cast before this.

result-replaces = This election replaces an earlier one, which was cancelled.
result-replaced-void = Ballots cast in the earlier election do not count.
result-replaced-known = Somebody may have seen the running totals before voting was stopped.
result-replaced-reason = Reason for the cancellation: { $reason }

result-roll-repaired = The server lost recent changes to the roll, and some voters may have been unable to vote for a while. Two organisers repaired it on { $at }. Reason: { $reason }
result-roll-outdated = The server has lost recent changes to the roll, which has not been repaired. Some voters may have been unable to vote.

result-replaced-elsewhere = Number of voters whose ballot was replaced from another device: { $voters }.
