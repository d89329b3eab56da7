### An organisation’s own rules, and what they led to. The first letter of a sentence is capitalised later.

## Joints

sentence-both = { $first } { $second }
sentence-quoted = “{ $text }”
sentence-tag = “{ $label }: { $value }”
sentence-detailed = { $name } ({ $detail })
sentence-more = { $number } more
sentence-among = among { $group },{ " " }
sentence-by-weight = { " " }(counted by weight)
sentence-by-heads = { " " }(one vote per person)

## Amounts

sentence-people = { $number } people
sentence-people-one = { $number } person
sentence-votes = { $number } votes
sentence-votes-one = { $number } vote
sentence-points = { $number } points
sentence-points-one = { $number } point
sentence-seats = { $number } seats
sentence-seats-one = { $number } seat
sentence-at-least = at least { $amount }
sentence-more-than = more than { $amount }
sentence-half = half
sentence-a-third = a third
sentence-two-thirds = two thirds
sentence-a-quarter = a quarter
sentence-three-quarters = three quarters
sentence-share-of = { $share } { $base }
sentence-root-of-people = { $factor } times the square root of the number entitled
sentence-root-of-votes = { $factor } times the square root of the votes of those entitled

## What a share is a share of

sentence-of-entitled = of those entitled
sentence-of-present = of those present, represented or voting early
sentence-of-votes-valid = of the valid votes
sentence-of-votes-with-abstentions = of the votes, including abstentions
sentence-of-votes-entitled = of the votes of those entitled
sentence-of-votes-present = of the votes present, represented or cast early
sentence-of-ballots-valid = of the valid ballots
sentence-of-ballots-with-blank = of the ballots, including blank ones
sentence-of-points-given = of all the points given
sentence-of-points-valid = of the possible points, not counting blank ballots
sentence-of-points-with-blank = of the possible points, including blank ballots
sentence-of-points-entitled = of the points that those entitled could give
sentence-of-points-present = of the points that those present, represented or voting early could give
sentence-of-yes-and-no = of their yes and no votes together
sentence-of-above-and-below = of the votes that prefer one of the two
sentence-of-list-average = of their list’s average (rounded down)
sentence-of-list-ballots = of their list’s votes

## What is measured, and for whom

sentence-noun-votes = votes
sentence-noun-yes-votes = yes votes
sentence-noun-points = points
sentence-noun-first-preferences = first preferences
sentence-noun-above-default = votes above “{ $default }”
sentence-the-motion = the motion
sentence-a-list = a list
sentence-an-answer = an answer
sentence-a-candidate = a candidate

## Rules: the ballot

sentence-ballot-yes-no = Voters may answer yes or no for each candidate. The most yes votes win.
sentence-ballot-yes-no-by-share = Voters may answer yes or no for each candidate. Those with the highest share of yes among their yes and no votes win.
sentence-ballot-most-yes = A voter may say yes to at most { $number } of them.
sentence-ballot-people = Voters vote for people, and each vote also counts for that person’s list.
sentence-ballot-people-points = Voters give points to people, and each point also counts for that person’s list.
sentence-ballot-strike-outs = Each voter chooses one list, and may strike people off it.
sentence-total-points = Each voter may give up to { $total } in all, and up to { $most } to any one candidate.

## Rules: conditions

sentence-needs-turnout = { $among }{ $bar } must vote{ $unit }.
sentence-needs-turnout-figure = { $among }the turnout must be { $bar }{ $unit }.
sentence-needs-attendance = { $among }{ $bar } must be present or represented, or have voted early{ $unit }.
sentence-needs-attendance-figure = { $among }the attendance, with proxies and early votes, must be { $bar }{ $unit }.
sentence-needs-presence = { $among }{ $bar } must be present or represented{ $unit }.
sentence-needs-presence-figure = { $among }the attendance, with proxies, must be { $bar }{ $unit }.
sentence-needs-valid = { $among }the valid votes must come to { $bar }{ $unit }.
sentence-needs = { $among }{ $who } needs { $bar }{ $unit }.
sentence-needs-figure = { $among }the { $noun } for { $who } must come to { $bar }{ $unit }.
sentence-needs-more-yes = { $among }{ $who } needs more yes votes than no votes{ $unit }.
sentence-needs-above-default = { $among }the votes that rank an option above “{ $default }” must come to { $bar }{ $unit }.
sentence-needs-to-beat-default = { $among }more votes must rank an option above “{ $default }” than below it{ $unit }.
sentence-needs-more-for = The motion also needs more votes for it than against it.
sentence-only = This applies only to { $names }.
sentence-except = This does not apply to { $names }.
sentence-those-labelled = those labelled { $tag }
sentence-one-office = Anyone who wins an earlier question on the ballot is left out of this one.

## Rules: methods and lists

sentence-method-ers97 = The count uses the single transferable vote, under the Electoral Reform Society’s rules of 1997.
sentence-method-debian = The options are compared in pairs by Schulze’s method, under Debian’s rules.
sentence-method-largest-remainder = Each list gets a seat for every full quota of votes, and the largest remainders get the seats that are left.
sentence-method-dhondt = The seats go to the lists in proportion, by D’Hondt’s method.
sentence-method-sainte-lague = The seats go to the lists in proportion, by Sainte-Laguë’s method.
sentence-quota-hare = The quota is the votes divided by the seats (Hare).
sentence-quota-droop = The quota is the next whole number above the votes divided by one more than the seats (Droop).
sentence-quota-hagenbach-bischoff = The quota is the votes divided by one more than the seats, rounded to the nearest whole number (Hagenbach-Bischoff).
sentence-quota-without-dropped = The votes of lists that drop out are not included.
sentence-list-average = A list competes with the average of its people’s votes.
sentence-order-listed = A list’s seats go to its people in the order in which they are listed.
sentence-order-votes = A list’s seats go to its people with the most votes. Between equal votes, the order of the list decides.
sentence-order-votes-then-ties = A list’s seats go to its people with the most votes. Equal votes are a tie.
sentence-order-promote = But those with { $bar } move to the top, in order of votes.
sentence-order-demote = But those who are struck off by { $bar } move to the end, in order of votes.
sentence-exhausted-pass-on = If a list runs out of people, its further seats go to the lists that are next in line.
sentence-exhausted-vacant = If a list runs out of people, its further seats stay vacant.

## Rules: limits and seats

sentence-at-most-alike = At most { $number } of the winners may have the same { $label }.
sentence-no-two-alike = No two winners may have the same { $label }.
sentence-at-most-for = At most { $seats } may go to candidates labelled { $tag }.
sentence-no-seat-for = No seat may go to a candidate labelled { $tag }.
sentence-no-seat-for-any = No seat may go to a candidate who has the label “{ $label }”.
sentence-at-least-for = At least { $seats } must go to candidates labelled { $tag }.
sentence-at-least-each = Each { $label } that has a candidate must get at least { $seats }.
sentence-sitting-count = Sitting members count towards this: { $held }.
sentence-minimum-on-lists = To meet this, the holders of the last seats give way, to someone from their own list if possible.
sentence-too-few-lapse = If that is not possible, others may have those seats.
sentence-too-few-vacant = If that is not possible, those seats stay vacant.
sentence-limits-move-up = If a winner would break a limit, the next in the final order of the count moves up.
sentence-limits-recount = If the winners break a limit, the lowest winner who breaks it is left out, and the ballots are counted again.
sentence-limits-recount-keeping = If a winner would break a limit, the other winners keep their seats, and the ballots are counted again without everyone who can no longer win.
sentence-label-values = The candidates by “{ $label }”: { $values }.
sentence-label-missing = The rules do not record this label for { $names }.
sentence-label-unused = The rules name { $tags }, which no candidate has.
sentence-named-seats = The winners get the seats in this order: { $names }.
sentence-substitutes = Up to { $number } runners-up become substitutes, in order.
sentence-substitutes-one = The first runner-up becomes a substitute.
sentence-substitutes-per-list = On each list that wins a seat, the next { $number } people become substitutes.
sentence-substitutes-per-list-one = On each list that wins a seat, the next person becomes a substitute.
sentence-substitutes-whole-list = On each list that wins a seat, the remaining people become substitutes.
sentence-allows-vacancies = If there are too few candidates, the remaining seats stay vacant.

## Rules: ties

sentence-ties-decided = A tie is decided { $steps }.
sentence-then = { $first }, then { $next }
sentence-ties-fail = A tie is not broken: none of those tied wins, and the count ends there.
sentence-ties-then-fail = If it remains, none of those still tied wins, and the count ends there.
sentence-motion-ties-fail = A tie does not carry the motion.
sentence-motion-ties-person = If the vote is tied, a person decides, and the count waits for that decision.
sentence-by-earlier-rounds = by the votes in earlier rounds (the latest first)
sentence-by-first-rounds = by the votes in earlier rounds (from the first on)
sentence-by-votes = by the number of votes
sentence-by-first-preferences = by the number of first preferences
sentence-by-victories = by the number of head-to-head wins
sentence-by-lowest = by the label “{ $label }” (the lowest or earliest wins)
sentence-by-listed = by the order in which they are listed
sentence-by-lot = by lot
sentence-by-person = by a person, for whose decision the count waits
sentence-by-drawn-order = by the order drawn beforehand

## Results: conditions

sentence-out-of = { $figure } of { $base }
sentence-out-of-votes = { $figure } of { $base } votes
sentence-out-of-possible-votes = { $figure } of { $base } possible votes
sentence-turnout-was = the turnout was { $figure }
sentence-attendance-was = the attendance was { $figure }
sentence-valid-were = the valid votes came to { $figure }
sentence-quorum-met = { $among }{ $measured }{ $unit }, which meets the quorum of { $needed }.
sentence-quorum-missed = { $among }{ $measured }{ $unit }, which falls short of the quorum of { $needed }.
sentence-no-quorum = Without a quorum, nothing is decided.
sentence-base-unknown = { $among }a condition{ $unit } counts as missed, because the total weight of those entitled is unknown.
sentence-for-the-motion = { $among }{ $votes } were for the motion{ $unit }; it needed { $needed }.
sentence-for-the-motion-one = { $among }{ $votes } was for the motion{ $unit }; it needed { $needed }.
sentence-threshold-was = ; the threshold was { $needed }
sentence-own-threshold = { $figure }, needing { $needed }
sentence-dropped-out = { $among }{ $names } had too few { $noun }{ $unit } and dropped out{ $threshold }.
sentence-had-enough = { $among }{ $names } had enough { $noun }{ $unit }{ $threshold }.
sentence-none-dropped-out = { $among }all who needed them had enough { $noun }{ $unit }{ $threshold }.

## Results: seats

sentence-left-out = { $names } were left out, having won “{ $question }”.
sentence-left-out-one = { $names } was left out, having won “{ $question }”.
sentence-passed-over = { $names } were passed over, { $because }.
sentence-passed-over-one = { $names } was passed over, { $because }.
sentence-recounted = The ballots were counted again without { $names }, { $because }.
sentence-rounds-of-recount = The first round of a recount may differ from the first preferences as cast.
sentence-left-out-of-recount = The last count left out everyone who could no longer win: { $names }.
sentence-seats-kept = Elected before the last recount, and not affected by it: { $names }.
sentence-rejection-in-recount = Only the first count decides whether “{ $option }” wins a seat.
sentence-below-rejection = A limit cannot seat anyone whom the voters put below “{ $option }”: { $names }.
sentence-without-votes = Elected without a single vote, because the method gives the last seats to whoever is left: { $names }.
sentence-either-way = Elected however the tie ends: { $names }.
sentence-withdrawn-passed-on = Votes for { $names } (withdrawn) count for the next preference from the first round on.
sentence-because-held = because { $holders } already hold the { $number } seats that { $group } may have
sentence-because-held-one = because { $holders } already holds the only seat that { $group } may have
sentence-because-maximum = because { $group } may have at most { $seats }
sentence-because-no-seat = because { $group } may have no seat
sentence-because-minimum = because of the minimum of { $seats } for candidates labelled { $tag }
sentence-sitting = sitting members
sentence-sitting-one = a sitting member
sentence-shortfall = The minimum for candidates labelled { $tag } was missed by { $seats }.
sentence-shortfall-vacant = Such seats stay vacant.
sentence-shortfall-lapsed = No seat was kept vacant for it.
sentence-quota-was = The quota was { $quota }.
sentence-quota-was-about = The quota was about { $quota }.
sentence-average = { $total } and an average of { $votes } per candidate
sentence-average-about = { $total } and an average of about { $votes } per candidate
sentence-list-won = { $list } won { $seats } with { $votes }.
sentence-list-won-for = { $list } won { $seats } with { $votes }: { $names }.
sentence-list-unfilled = Of these, { $seats } could not be filled.
sentence-reordered-by-votes = Its people’s own votes changed the order in which they were listed.
sentence-reordered-by-promotion = The order of the list changed, because those with enough votes of their own moved to the top.
sentence-reordered-by-strike-outs = The order of the list changed, because those who were struck off often enough moved to the end.
sentence-won-no-seat = { $names } won no seat.
sentence-seats-go-to = The seats “{ $seat }” go to { $names }.
sentence-seats-go-to-one = The seat “{ $seat }” goes to { $names }.
sentence-substitutes-are = The substitutes{ $list } are, in order: { $names }.
sentence-substitutes-are-one = The substitute{ $list } is { $names }.
sentence-substitutes-missing = Too few substitutes were found{ $list }, so { $number } places stay empty.
sentence-substitutes-missing-one = Too few substitutes were found{ $list }, so one place stays empty.
sentence-substitutes-undecided = The count ended in a tie, and the choice of substitutes{ $list } is incomplete.
sentence-for-list = { " " }for { $list }
sentence-left-vacant = The count left { $seats } vacant.

## Results: ties

sentence-tied = { $names } were tied{ $round }.
sentence-lists-tied = { $names } had the same claim to { $seats } ({ $claim }).
sentence-people-tied = { $names } had the same number of votes on their list.
sentence-weakest-tied = { $names } had equally weak seats, and somebody had to give way to meet the minimum.
sentence-last-seats = the last { $number } seats
sentence-last-seats-one = the last seat
sentence-a-seat = a seat
sentence-same-average = the same average after division
sentence-same-remainder = the same remainder
sentence-in-round = { " " }in round { $round }
sentence-tie-narrowed = The first steps for ties narrowed this down to { $names }.
sentence-tie-narrowed-picked = The first steps for ties picked { $picked }, and left { $names } tied.
sentence-tie-election = The tie was decided { $by }, in favour of { $picked }.
sentence-tie-exclusion = The tie was decided { $by }, and { $picked } left the count.
sentence-tie-gives-way = The tie was decided { $by }, and the holder from { $picked } gave way.
sentence-tie-surplus = The tie was decided { $by }, and the surplus of { $picked } was transferred first.
sentence-tie-failed = Nothing in the rules separates them, so the count ended there.
sentence-tie-failed-for-name = Nothing in the rules separates them. They are elected, but it stays open who has which seat.
sentence-motion-tied = There were as many votes against the motion as for it.
sentence-tie-for-motion = The tie was decided { $by }, in favour of the motion.
sentence-tie-against-motion = The tie was decided { $by }, against the motion.
sentence-by-round = by the votes in round { $round }
sentence-by-decision = by a person (“{ $person }”)
sentence-by-steps = by the rules for ties
sentence-open-election = { $names } are tied. The count waits for a person to pick { $number } of them.
sentence-open-lists = { $names } have the same claim to { $seats } ({ $claim }). The count waits for a person to pick { $number } of them.
sentence-open-people = { $names } have the same number of votes on their list. The count waits for a person to pick { $number } of them.
sentence-open-weakest = { $names } have equally weak seats, and somebody must give way to meet the minimum. The count waits for a person to pick { $number } of them.
sentence-open-exclusion = { $names } are tied. The count waits for a person to decide who leaves it.
sentence-open-surplus = { $names } are tied. The count waits for a person to decide whose surplus is transferred first.
sentence-open-motion = The count waits for a person to decide.

## What depends on a tie

sentence-stake-motion = The decision carries or rejects the motion.
sentence-stake-exclusion = Whoever is picked is excluded from the count.
sentence-stake-gives-way = On the list that is picked, the holder of that seat gives way.
sentence-stake-surplus = Whoever is picked has their surplus transferred first.
sentence-stake-seat = A seat is at stake.
sentence-stake-named-seat = A seat “{ $seat }” is at stake.
sentence-stake-which-seat = All of them are elected either way; whoever is picked gets a seat “{ $seat }”.
sentence-stake-substitute = No seat is at stake; whoever is picked becomes substitute number { $number }.
sentence-stake-was-seat = A seat was at stake.
sentence-stake-was-named-seat = A seat “{ $seat }” was at stake.
sentence-stake-was-which-seat = All of them are elected; the tie decided who gets a seat “{ $seat }”.
sentence-stake-was-substitute = No seat was at stake, only who becomes substitute number { $number }.

## Cautions for organisers

sentence-caution-alike = { $one } and { $other } look alike, but count as different values. Check the spelling.
sentence-caution-unused = A rule is about { $tag }, but no candidate has that label. Check the spelling.
sentence-caution-last-in-ties = Anyone without the label “{ $label }” comes last in a tie. It is missing for { $names }.
sentence-caution-no-limit = No limit on “{ $label }” applies to anyone without that label. It is missing for { $names }.
sentence-caution-no-value = { $tag } counts like any other value, so the limit applies to everyone who has it. If it means that there is no value, leave it empty.
sentence-caution-empty-list-pass-on = Nobody is named for { $names }, so any seats won there go to other lists. Add the people to the labels.
sentence-caution-empty-list-vacant = Nobody is named for { $names }, so any seats won there stay vacant. Add the people to the labels.
sentence-caution-not-a-name = “{ $name }” counts as a vote against all the candidates. If it is somebody’s name, enter their full name.
sentence-caution-none-of-these = Under today’s counting rules, “{ $name }” can win several seats, which then stay vacant.
sentence-caution-abstention = “{ $name }” counts like any other option: it can win, and its votes raise the number needed for a majority. To let voters abstain, remove it and allow a blank ballot.
sentence-caution-counts-as-list = “{ $name }” counts as a list like any other, and can win seats.
sentence-caution-no-tie = Half of the votes is no majority, so nobody will be asked to decide a tie. To let a person decide it, remove the majority.
sentence-caution-tie-carries = The motion passes even if as many vote against it as for it. To prevent that, require a simple majority.
sentence-caution-year-and-day = { $one } looks like a year, and { $other } like a date that a spreadsheet has turned into a number. Ties compare them as numbers.
sentence-caution-more-no = A candidate with more no votes than yes votes can win. To prevent that, add the condition that a candidate needs more yes votes than no votes (in a rules file: { $condition }).
