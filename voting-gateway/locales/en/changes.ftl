### How a new vote differs from the one that it is made from. $number is “one” or “other”.

## Joining

result-change-in-question = “{ $title }”: { $sentence }
result-change-quoted = “{ $title }”
result-change-and-others = { $names } and { $count } others

## The election as a whole

result-change-title = The title is “{ $title }”.
result-change-organiser = The organiser is { $name }.
result-change-dates = The dates are different.
result-change-no-longer-secret = The ballots are no longer secret.
result-change-now-secret = The ballots are now secret.
result-change-trustees = The trustees, or the rules for unlocking the ballots, are different.
result-change-description = The description is different.
result-change-revote = The rule on changing a vote is different.
result-change-early-figures = The rule on who may see early figures is different.
result-change-quorum = The quorum is different.
result-change-proxies = The rules for proxies are different.
result-change-paper = The rule for paper ballots is different.
result-change-no-striking = Voters can no longer be struck from the roll.
result-change-striking = Voters can now be struck from the roll.
result-change-languages = The languages are different.
result-change-other-terms = Some other rules are different.

## Its questions

result-change-question-added = “{ $title }” is added to the ballot.
result-change-questions-left-off =
    { $number ->
        [one] { $names } is left off the ballot.
       *[other] { $names } are left off the ballot.
    }
result-change-question-order = The questions are in a different order.

## Who stands

result-change-withdrew =
    { $number ->
        [one] { $names } has withdrawn, and is not on the ballot.
       *[other] { $names } have withdrawn, and are not on the ballot.
    }
result-change-left-out =
    { $number ->
        [one] { $names } is not on the ballot.
       *[other] { $names } are not on the ballot.
    }
result-change-back =
    { $number ->
        [one] { $names } had withdrawn, but is on the ballot again.
       *[other] { $names } had withdrawn, but are on the ballot again.
    }
result-change-marked =
    { $number ->
        [one] { $names } is marked as withdrawn.
       *[other] { $names } are marked as withdrawn.
    }
result-change-new =
    { $number ->
        [one] { $names } is new on the ballot.
       *[other] { $names } are new on the ballot.
    }
result-change-presented =
    { $number ->
        [one] { $names } has a different description, photo or statement.
       *[other] { $names } have different descriptions, photos or statements.
    }
result-change-labels = The labels of { $name } are now “{ $new }”, not “{ $old }”.
result-change-option-order = The options are in a different order.
result-change-awaits-candidates = It is waiting for nominations.
result-change-off-list =
    { $number ->
        [one] { $names } is no longer on a list.
       *[other] { $names } are no longer on a list.
    }
result-change-on-list =
    { $number ->
        [one] { $names } has been added to a list.
       *[other] { $names } have been added to a list.
    }
result-change-list-order = The people on the lists are in a different order.
result-change-office-holder = { $name } has been elected to “{ $office }”, and is left out of this vote.

## How a question is asked and counted

result-change-retitled = It was called “{ $title }”.
result-change-method = The counting method is “{ $new }”, not “{ $old }”.
result-change-seats =
    { $number ->
        [one] It fills { $new } seat, not { $old }.
       *[other] It fills { $new } seats, not { $old }.
    }
result-change-most =
    { $number ->
        [one] Voters can choose only one option, not { $old }.
       *[other] Voters can choose up to { $new } options, not { $old }.
    }
result-change-still-most =
    { $number ->
        [one] Voters can still choose only one option.
       *[other] Voters can still choose only { $new } options.
    }
result-change-least =
    { $number ->
        [one] Voters must choose at least one option, not { $old }.
       *[other] Voters must choose at least { $new } options, not { $old }.
    }
result-change-blank = Voters can now leave it blank.
result-change-no-blank = Voters can no longer leave it blank.
result-change-score = The highest score is { $new }, not { $old }.
result-change-few-candidates = There are fewer candidates than seats.
result-change-majority = The majority needed is “{ $new }”, not “{ $old }”.
result-change-majority-gone = This majority is no longer needed: “{ $old }”.
result-change-majority-new = This majority is now needed: “{ $new }”.
result-change-quorum-percent = The quorum is { $new }, not { $old }.
result-change-quorum-base = The quorum is counted in a different way.
result-change-quorum-of-weight = The quorum now counts by weight, as it was meant to. In the earlier election, it counted voters.
result-change-ties = Ties are settled in a different way.
result-change-tie-order-gone = The order for ties no longer applies. If you need one, set it once the candidates are known.
result-change-shown-order = Voters see the options in a different order.
result-change-counting = Another counting setting has changed.
result-change-motion = It is now a motion.
result-change-no-motion = It is no longer a motion.
result-change-wording = The wording is different.
result-change-documents = The documents are different.
result-change-reopen = Voters can now choose to re-open nominations.
result-change-no-reopen = Voters can no longer choose to re-open nominations.
result-change-by-head = Every voter has one vote, whatever their weight.
result-change-by-weight = Votes count by weight, not one for each voter.
result-change-everybody = Everybody may vote on it.
result-change-audience = Only the group “{ $name }” may vote on it.
result-change-translation = A translation is different.
result-change-rule-gone = This rule no longer applies: { $rule }
result-change-rule-new = This rule is new: { $rule }
result-change-own-rules = A detail of its rules has changed.
result-change-still-withdrawn = “{ $title }”: { $name } stays on the ballot, marked as withdrawn, because its rules do not work otherwise.
result-change-quorum-of-heads = “{ $title }”: The quorum counts voters, although it was set by weight in an earlier version of this program. To count it by weight, set it again before you announce the election.
result-change-quorum-without-unit = “{ $title }”: The quorum counts voters, not their weight. Version 0.1.3 saved a quorum of weight this way too, so set it again before voting opens if it should count weight.
result-change-unanswered-withdrawal = A request to withdraw { $name } has not been answered, and does not carry over. They can be elected in this vote, unless you withdraw them from it.
result-change-sitting = Still in office: { $names }. They must not stand. The server does not check this, so refuse their nomination.
result-change-sitting-unknown = The server does not know “{ $label }” for { $name }, so their seat is not counted towards that limit. If it should be, add it in the rules.
result-change-seat-names-unknown = The server cannot tell which of the named seats are open, so the draft names none. Add the right names in the rules.
result-change-from-first-election = The rules come from this post’s first election. Rules that you changed for a later one are not carried over.
result-change-restored = The server has been restored from a backup since the earlier election was announced. If this round was already held before the restore, the server has lost it, but its result may still stand. Check that before you hold it again.
result-change-added-limit = A limit on “{ $label }” was added after the earlier vote. If somebody already has a seat that counts towards it, the limit must list that seat under “held”.
result-change-by-election = This election fills a vacancy. Nobody who still holds a seat in this post may stand. The server does not check this, so check the candidates yourself.
result-change-other-offices = Those who hold another office are not left out automatically. Check this before you admit a candidate.
result-change-outside-meeting = This election takes place outside the meeting, so the meeting’s quorum and proxies do not apply.
result-change-same-voters = The draft has the voters of the latest vote on this post. Check who has joined or left since, and add again anybody who votes with their own key.
result-change-no-voters = The earlier voter list has been erased, so the draft has no voters yet.

## What a repeat undoes

result-change-superseded = This vote takes the place of the earlier one, whose result will no longer count.
result-change-lost-win =
    { $number ->
        [one] { $names } has won “{ $title }”, but that will no longer count.
       *[other] { $names } have won “{ $title }”, but that will no longer count.
    }
result-change-held = To hold a run-off for open seats instead, publish the figures first.
result-change-out-of-office = { $name } no longer holds another office, and stands again.

## A run-off that is set up again

result-change-cancelled-roll = The roll was copied from the cancelled run-off, so any changes made there still apply.
result-change-cancelled-roll-lost = The roll of the cancelled round is no longer available. If its voters or proxies were changed, check that this one has those changes.
result-change-cancelled-withdrawal = { $name } withdrew from the cancelled run-off. Check that they are not on this ballot under another name.
result-change-cancelled-correction = This correction from the cancelled run-off carries over: “{ $text }”.

## The draft of a replacement

result-change-called-seats = “{ $title }”: Nominations were called for { $seats } seats. Raise the number if you add candidates.
result-change-groups-follow-list = The groups follow today’s member list. Anybody who has left a group loses their vote in it.
result-change-voters =
    { $number ->
        [one] One voter
       *[other] { $count } voters
    }
result-change-left-group =
    { $number ->
        [one] { $names } is no longer in the group “{ $group }”. They lose their vote on its questions, unless you change the group or the member list.
       *[other] { $names } are no longer in the group “{ $group }”. They lose their vote on its questions, unless you change the group or the member list.
    }
result-change-joined-group =
    { $number ->
        [one] { $names } is now in the group “{ $group }”, and can vote on its questions.
       *[other] { $names } are now in the group “{ $group }”, and can vote on its questions.
    }
result-change-nominee-left = “{ $title }”: { $name } was nominated, but is no longer on the roll, and only members may stand. Check whether they may still be elected.
result-change-nominee-left-group = “{ $title }”: { $name } was nominated, but is no longer in a group that may stand. Check whether they may still be elected.
result-change-nominee-unseen-label = “{ $title }”: { $name } was not asked about the label “{ $label }”, or did not agree to it. Labels are published with the name, so make sure that they agree.
result-change-nominee-lost-label = “{ $title }”: { $name } stands for the seat reserved for “{ $label }”, but does not have that label, and so would not count towards it.
result-change-not-compared = Not everything could be compared: { $reason }.
