### The minutes of elections and meetings.

minutes-title = Minutes: { $title }
minutes-page = Page { $page } of { $pages }
minutes-unpublished = This result has not been published yet.
minutes-weighted = { $people } (votes: { $votes })
minutes-missing-characters = Characters that this document cannot show appear as [U+…], with their Unicode number. The website has the original spelling.
minutes-missing-fonts = To print them, the server needs more fonts. Ask its operator to run this on Debian or Ubuntu: apt install { $packages }
minutes-numbered = { $number }. { $title }

minutes-units-unknown = The voter list is no longer available. If its weights had decimals, the votes below are in tenths, hundredths or smaller parts of a vote. The percentages and the outcome are not affected.
minutes-units-verify = The ledger counts in steps of { $unit } votes. To see the same figures as here, run “voting verify” with “{ $option }”.

minutes-facts-voting = Voting period
minutes-facts-entitled = Entitled to vote
minutes-facts-voted = Turnout
minutes-facts-ballot = Type of ballot
minutes-facts-trustees = Trustees
minutes-facts-quorum = Quorum

minutes-secrecy-open = Open ballot. The ballots are published under pseudonyms.
minutes-secrecy-server = Secret ballot. The server held the key, so its operator could have decrypted ballots.
minutes-secrecy-trustees = Secret ballot. Trustees needed to decrypt: { $threshold } of { $count }.
minutes-secrecy-weak = So few were needed that the server’s operator could have obtained two results, and worked out votes by comparing them.
minutes-secrecy-mixed = Rankings were shuffled before decryption, and are published anonymously.

minutes-quorum-of-meeting = Quorum of the meeting
minutes-quorum-met = met ({ $conditions })
minutes-quorum-missed = not met ({ $conditions })
minutes-quorum-people = members: { $counted }, needed: { $needed }
minutes-quorum-votes = votes: { $counted }, needed: { $needed }

minutes-incident-added = Voters added later
minutes-incident-change = { $what }, on { $at }. Reason: { $reason }
minutes-incident-restored = Server restored
minutes-incident-restored-at = On { $at }, from a backup made on { $copied }.
minutes-incident-lost = Any vote cast between those times counts only if it was cast again.
minutes-incident-nothing-lost = No confirmed vote should be missing.
minutes-incident-extended = Voting was extended until { $until }.

minutes-question-attachment = Attachment “{ $name }”, SHA-256: { $hash }
minutes-question-ballots = Ballots
minutes-question-invalid = Invalid
minutes-question-share-of = Base for percentages
minutes-question-needed = Majority needed
minutes-question-paper = Paper ballots included: { $count }, counted by { $tellers }. That part of the result relies on their count.

minutes-table-share = Share
minutes-table-total = Final count
minutes-table-outcome = Outcome
minutes-table-step = Step { $number }
minutes-table-against = v { $number }
minutes-table-pairs = “v 1” is the number of votes that rank an option above option 1, and so on.
minutes-table-too-wide = The result page shows the count in full.

minutes-steps-surplus = surplus of { $names } transferred
minutes-steps-exclusion = { $names } excluded
minutes-steps-adjustment = shares adjusted
minutes-steps-fill = remaining seats filled

minutes-mark-elected = Elected
minutes-mark-vacant = Vacant

minutes-meeting-opened = Opened
minutes-meeting-closed = Closed
minutes-meeting-members = Members
minutes-meeting-secret-votes = Secrecy
minutes-meeting-running = The meeting is not over yet, so these minutes are incomplete.
minutes-meeting-no-votes = No votes have been held.
minutes-meeting-not-called = Not put to the vote
minutes-meeting-place = Place
minutes-meeting-announced = Called for
minutes-meeting-attendance = Highest attendance
minutes-meeting-no-quorum = The meeting never had a quorum, so it could not take decisions.
minutes-meeting-no-quorum-yet = The meeting has not had a quorum so far.
minutes-meeting-not-reached = Items not dealt with
minutes-meeting-waiting = Still on the agenda

minutes-item-continued = { $title } (continued)
minutes-item-added = Added during the meeting
minutes-item-not-put = This item was not put to the vote.

minutes-wording-original = Original wording
minutes-wording-final = Final wording
minutes-wording-unchanged = The motion keeps its original wording.

minutes-amendment = Amendment { $number }
minutes-amendment-adds = Add “{ $new }”.
minutes-amendment-strikes = Delete “{ $old }”.
minutes-amendment-replaces = Replace “{ $old }” with “{ $new }”.
minutes-amendment-wording = The motion would then read:
minutes-amendment-withdrawn = Amendment { $number } was withdrawn.
minutes-amendment-undecided = Amendment { $number } has not been decided.

minutes-set-aside-amended = Early ballots set aside: { $number }. Ballots on the original wording do not count for the amended motion.
minutes-set-aside-cancelled = Early ballots set aside: { $number }. They were dropped when their vote was cancelled.
minutes-set-aside-repeated = Early ballots set aside: { $number }. They counted in the first round only.
minutes-set-aside-decided = Early ballots set aside: { $number }. They were dropped when the chair declared a decision without ballots.

minutes-decision-on-amendment = Decision on amendment { $number }
minutes-decision-tie = The ballot ended in a tie, which the chair decided. A recount shows only the tie, and not that decision.
minutes-decision-retracted = This decision was taken back on { $at }, and has no effect. Reason: { $reason }
minutes-decision-was = What had been recorded

minutes-adjournment = Adjournment
minutes-adjourned = The meeting was adjourned.
minutes-adjourned-without-quorum = There was no quorum, and the meeting was adjourned.
minutes-adjourned-until = Adjourned to
minutes-adjourned-place = New place
minutes-adjourned-second-call = Quorum at the second call
minutes-adjourned-members = Members needed
minutes-adjourned-votes = Votes needed
minutes-adjourned-any-attendance = Any attendance is enough
minutes-adjourned-resumed = Resumed

minutes-secretary-explanation = The secretary wrote the passages that have a line in the margin. They are not part of the record that can be verified.
minutes-secretary-label = Written by the secretary
minutes-secretary-mover = Moved by
minutes-secretary-seconder = Seconded by

minutes-vote-numbered = Vote { $number }
minutes-vote-secret = Secret vote
minutes-vote-by-name = Vote by name
minutes-vote-from-floor = From the floor
minutes-vote-follows = Follows vote { $number }
minutes-vote-present = Present
minutes-vote-represented = Represented by proxy
minutes-vote-early = Voted early and did not attend
minutes-vote-held = This vote is counted. Its result has not been published, because the figures could show how members voted.
minutes-vote-unfinished = This vote has no result yet.
minutes-vote-cancelled = This vote was cancelled. Reason: { $reason }

minutes-names-title = How members voted in vote { $number }
minutes-names-member = Member
minutes-names-label = Email or member number
minutes-names-choice = Vote
minutes-names-abstained = Abstained
minutes-names-by-proxy = { $name } (by proxy)
minutes-names-not-entitled = Not entitled to vote
minutes-names-on-paper = Voted on paper

minutes-verify-title = How to verify the result
minutes-verify-held = While the figures of a vote are not published, the record is not public. An auditor can get it from the chair. The steps below work once all figures are published.
minutes-verify-unpublished = The record is not public until the result is published. The steps below work from then on.
minutes-verify-single-server = All the authorities run on one server, so the signatures in the record are only the word of whoever operates it.
minutes-verify-how =
    You can recount the ballots in your browser at this address:
    { $address }
    You can also download the record there and check it with “voting verify”. It must show these figures, this ID and every result fingerprint, and the network fingerprint as “genesis”.
minutes-verify-id = ID
minutes-verify-network = Network fingerprint
minutes-verify-report = Result fingerprint
minutes-verify-lot-seed = Seed for drawing lots

minutes-sign-place = Place and date
minutes-sign-returning-officer = Returning officer
minutes-sign-chair = Chair
minutes-sign-secretary = Secretary
