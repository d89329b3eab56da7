### Remarks beside a vote or its result: corrections, replaced elections, and risks to secrecy.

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

## What a secret vote may reveal, and what its result does reveal

result-may-reveal-few =
    { $count ->
        [one] Only 1 person
       *[other] Only { $count } people
    } can vote, so the result would show how they voted.
result-may-reveal-weights = Voting weights and proxies are public. The totals may add up in only one way, which would show how some members voted.
result-may-reveal-repeat =
    { $count ->
        [one] 1 person has
       *[other] { $count } people have
    } come or gone since an earlier round. Comparing the two results may show how they voted.

result-reveals-few =
    { $count ->
        [one] Only 1 person voted, so the result shows how.
       *[other] Only { $count } people voted, so each voter can learn a lot about how the others voted.
    }
result-reveals-few-beside-paper =
    Only { $count ->
        [one] 1 person
       *[other] { $count } people
    } used one of the two ways to vote, online or paper. The separate figures may show how.
result-reveals-alike = “{ $title }”: all online ballots are the same, so the result shows how everyone voted online.
result-reveals-weights = “{ $title }”: anyone can work out from the totals and the weights how at least one person voted.
result-reveals-undecided = “{ $title }”: the totals and the weights may show how some people voted. The check could not rule this out.
