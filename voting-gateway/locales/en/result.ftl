### What mails and minutes say about a result and its rules.

## Verdicts

result-elected = Elected
result-answer = Decision
result-most-votes = Most votes
result-carried = The motion is carried.
result-rejected = The motion is rejected.
result-nobody = Nobody is elected.
result-reopened =
    { $count ->
        [one] { $count } seat stays vacant, and nominations re-open.
       *[other] { $count } seats stay vacant, and nominations re-open.
    }
result-unfilled =
    { $count ->
        [one] { $count } seat is not filled.
       *[other] { $count } seats are not filled.
    }
result-no-quorum = Nothing is decided, because the quorum was not met.
result-no-votes = Nothing is decided, because no valid votes were cast.
result-no-majority = Nobody is elected, because nobody reached the required majority.
result-tied = Nobody is elected, because the vote is tied.
result-poll-tied = Nothing is decided, because the vote is tied.
result-failed-no-majority = The motion fails, because no answer reached the required majority.
result-failed-tied = The motion fails, because the vote is tied.
result-withheld-beside-paper = There is no result. The paper ballots alone do not decide it, and the online ballots were too few to be opened without revealing votes.
result-withheld = There is no result. So few voted that counting could have revealed their votes.
result-withheld-for-group = There is no result. The rules count groups of voters separately, and one group, an overlap of groups or those in no group cast so few ballots that counting could have revealed their votes.
result-outcome-only = Only the outcome was announced. The figures have not been published, because they could show how members voted.

## Rules

result-rule-label = Rule
result-rule-seats = Seats
result-rule-by-head = One vote per person
result-rule-audience = Only for “{ $name }” (entitled to vote: { $count })
result-rule-further = Further rules apply
result-rule-more-for = More votes for than against
result-rule-at-least = At least { $part } { $base }
result-rule-more-than = More than { $part } { $base }
result-needed-unknown = not known without the total weight of the voter list

## Shares that have a name

result-part-1-2 = half
result-part-2-3 = two thirds
result-part-3-4 = three quarters

## What a majority is a share of

# A motion has abstentions. Any other question has blank ballots.
result-base-cast = of the votes cast, not counting abstentions
result-base-with-abstentions = of the votes cast, including abstentions
result-base-without-blank = of the votes cast, not counting blank ballots
result-base-with-blank = of the votes cast, including blank ballots
result-base-entitled = of the votes of everyone entitled to vote
result-base-present = of the votes present, represented or cast early
result-base-members = of the votes of all members, present or not
result-base-group = of the votes of the whole group, present or not
result-point-base-cast = of the possible points, not counting blank ballots
result-point-base-with-abstentions = of the possible points, including blank ballots
result-point-base-entitled = of the points that everyone entitled to vote could give
result-point-base-present = of the points that members present, represented or voting early could give
result-point-base-members = of the points that all members could give, present or not
result-point-base-group = of the points that the whole group could give, present or not

## Count methods

result-method-plurality = Most votes win
result-method-approval = Approval voting
result-method-score = Score voting
result-method-instant-runoff = Instant runoff
result-method-scottish-stv = Single transferable vote (Scottish rules)
result-method-wigm-stv = Single transferable vote (weighted Gregory)
result-method-meek-stv = Single transferable vote (Meek)
result-method-schulze = Condorcet (Schulze)
result-method-ranked-pairs = Condorcet (ranked pairs)
result-method-borda = Borda count
result-method-dhondt = Party lists (D’Hondt)
result-method-sainte-lague = Party lists (Sainte-Laguë)

## Ties

result-tie-between = { $names } were tied.
result-tie-precedence = Placed first { $by }: { $names }.
result-tie-exclusion = Excluded { $by }: { $names }.
result-tie-surplus = Surplus transferred first { $by }: { $names }.
result-tie-lists = { $names } were tied for the last seat, with the same average. The higher number of votes decided in favour of { $picked }.
result-tie-by-lot = by lot
result-tie-by-order = by the order drawn beforehand
result-tie-by-earlier-step = on the figures of an earlier step
result-tie-by-person = by a person’s decision
result-tie-by-rule = under the question’s rules
result-tie-comparison = Several comparisons between { $names } were equally strong. One that { $picked } won was counted first ({ $by }).
result-tie-fails = The rules allow no lot, so the count ended there.
result-tie-lot = A tie was decided by lot.

## Online ballots that stay sealed beside those on paper

result-unopened = Online ballots left sealed, because they were too few to stay secret: { $ballots }.
result-unopened-harmless = They could not have changed the outcome.
result-unopened-not-ruled-out = They might have changed the outcome.
result-unopened-decisive = The paper ballots were counted, but the online ones could have changed the outcome.

## Why the server cancelled a vote

result-reason-meeting-cancelled = The meeting was cancelled.
result-reason-nobody-voted = Nobody voted.
result-reason-too-few-ballots = Too few members voted for the ballots to be counted in secret.
result-reason-not-called = The meeting ended before this vote was called.
result-reason-called-again = This vote was called again, with one vote for each member.
result-reason-amended = The motion was amended. Ballots on its original wording do not count.
result-reason-decided-without-ballot = The meeting decided this without a ballot.
result-reason-erased-later = The server was restored from a backup made before this election ended. Its personal data has since been erased.

## Tables

result-blank = Blank
result-option = Option
result-votes = Votes
result-points = Points
result-first-preferences = First preferences
result-abstentions = Abstentions
result-for = For
result-against = Against
result-final-round = Votes in the final round
result-victories = Options outranked
result-excluded = excluded
result-withdrawn = Withdrawn

## Added to the title of a run-off, and to that of a motion for the vote on its amendment

result-round = (round { $round })
result-amendment = (amendment { $number })
