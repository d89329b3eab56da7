### Why the server refuses an organiser's request.
###
### The English is also the `detail` of the API, which the command line prints after "error:". So it begins in lower case, has no full
### stop, and puts names in backticks. Other languages appear only on pages: write whole sentences, with your own quotation marks.
### Leave `$time` out of them, because it is in UTC.

## Amendments

refusal-amendment-undecided = an amendment to `{ $title }` is pending: decide or withdraw it first
refusal-amendment-open = an amendment to `{ $title }` is pending: close the vote on it first
refusal-amendment-tied = an amendment to `{ $title }` is pending: it is tied, so give the casting vote first
refusal-amendment-counted = an amendment to `{ $title }` is pending: announce or publish its result first
refusal-amendment-maybe-tied = an amendment to `{ $title }` is pending: decide its tie if it has one, or wait for its count
refusal-amendment-closed = an amendment to `{ $title }` is pending: wait for its count, or cancel that vote
refusal-amendment-withdrawn = this amendment was withdrawn: move it again
refusal-amendment-built-on = a later amendment builds on this one: withdraw that, or move another one to correct the wording
refusal-amendments-final = the vote on `{ $title }` has been called or cancelled, so its amendments are final: add a new motion
refusal-amendment-empty = give the whole motion as it is to read; to drop the motion, cancel it
refusal-amendment-unchanged = this is how the motion reads already; change the text
refusal-amendment-voted-move = members have voted on this amendment: move another one to change the wording again
refusal-no-amendment = no amendment to this motion is pending
refusal-amendment-voted-repeat = members have voted on this amendment: repeat that vote to ask them again
refusal-amend-no-motion = only a motion can be amended, and `{ $title }` is none: edit it, or add a motion
refusal-amend-too-late = the vote on `{ $title }` has been called or cancelled: add a motion with the new wording
refusal-edit-amended = amendments to `{ $title }` have been moved: move another one to change it

## The agenda

refusal-vote-taken-up = `{ $title }` has been taken up: cancel it instead, and give a reason
refusal-topic-taken-up = `{ $title }` has been taken up, so it stays in the record: go on to the next item
refusal-item-twice = an item is listed twice
refusal-item-dealt-with = `{ $title }` has been dealt with: add a topic to discuss it again
refusal-too-many-documents = a topic has at most { $most } documents; combine some of them
refusal-time-passed = { $time } has passed; give a time in the future
refusal-no-early-ballots = the meeting has dealt with this item, so it takes no early ballots: call it
refusal-sides-fixed = this motion lists the answer against it first, so its votes would count for the wrong side: cancel this vote if it is open, and put the motion to a new vote
refusal-needs-weights = the rules of `{ $title }` need its votes counted by weight: change them while it is a draft, or set up another vote
refusal-not-alone = only a candidate who stands alone for one seat can be put as For or Against
refusal-not-alone-or-rules = only a candidate who stands alone for one seat can be put as For or Against, and only under rules that set no limits, allow several offices and do not already let voters say no
refusal-proxy-no-member = only members may hold proxies here
refusal-renamed-holds-proxies = { $name } holds proxies in `{ $title }`, and this change could hand them to somebody else: end those proxies first. If it is still the same person, write the new name beside the old one, or end the proxies between votes and record them again
refusal-renamed-gave-proxy = { $name } has given a proxy in `{ $title }`, and after this change it could be used for somebody else's vote: end that proxy first. If it is still the same person, write the new name beside the old one, or end the proxy between votes and record it again
refusal-renamed-after-proxies = { $name } held or gave a proxy when `{ $title }` ended, so their entry on that roll cannot pass to somebody else: make the change on the roll of the next round or election instead. If it is still the same person, record the proxy again there

## Decisions without a ballot

refusal-retract-after-run-off = a run-off has been called for the seats that this casting vote left open, so it cannot be taken back
refusal-no-casting-vote = the meeting's rules give the chair no casting vote: a tie fails, or members vote again
refusal-decision-untitled = say what was decided, or give the `subject` on the agenda
refusal-decision-retitled = an item of the agenda keeps its own; leave out either this or the `subject`
refusal-decision-reworded = only an amendment can change the wording of a vote; leave this out
refusal-decided-by-ballot = members have voted on this by ballot, so only another ballot can change or complete its result: hold a run-off, or repeat the vote
refusal-no-tie = this vote has no tie that one more vote would decide: its result stands, or members vote again
refusal-tie-for-a-person = the rules of this vote leave its ties to a person: if its count has stopped at one, decide that tie instead
refusal-result-not-public = the result of this vote is not public yet: wait for its count, then announce or publish it
refusal-name-one-in-order = name 1 person in the order of their seats
refusal-name-in-order = name { $seats } people in the order of their seats
refusal-decision-has-question = only a casting vote after a ballot names a question; leave this out
refusal-rejected-elects = what is rejected elects nobody
refusal-no-outcome = say whether it was carried or rejected, or who is elected
refusal-no-election = this is no election: it is either carried or rejected
refusal-nobody-named = say who is elected
refusal-item-cancelled = `{ $title }` was cancelled: record it as a matter from the floor
refusal-name-on-tied-ballot = `{ $right }` was `{ $typo }` on the tied ballot: give that name, and the outcome will have the corrected one
refusal-default-option = this vote has a default option, so say who is elected
refusal-name-by-seat = name { $names }, in the order of the seats: { $order }
refusal-lists-need-ballots = `{ $title }` shares its seats out between lists, so it needs ballots: call the vote
refusal-questions-need-ballots = `{ $title }` has several questions, so it needs ballots: call the vote
refusal-no-candidate-left = no candidate is left who could be elected
refusal-choose-from = choose from { $names }
refusal-more-than-one-named = name no more than 1 person
refusal-too-many-named = name no more than { $seats } people
refusal-not-standing = `{ $name }` cannot be elected here; choose from { $names }
refusal-named-twice = `{ $name }` is named twice
refusal-all-tied-barred = all who are tied hold another office or have withdrawn: members must vote again
refusal-tie-choose = choose { $seats } of { $names }
refusal-tie-choose-by-seat = choose { $seats } of { $names }, in the order of the seats: { $order }
refusal-tie-impossible = the tie cannot end that way; choose { $seats } of { $names }
refusal-tie-impossible-by-seat = the tie cannot end that way; choose { $seats } of { $names }, in the order of the seats: { $order }
refusal-elects-withdrawn = that would elect `{ $name }`, who has withdrawn: choose another, or vote again
refusal-not-unopposed = `{ $name }` is also standing, so this is not unopposed: record a show of hands, or put it to the vote

## One office for each person

refusal-already-elected = `{ $name }` is already elected to `{ $office }`, and may hold only one office
refusal-also-elects = that would also elect `{ $name }`, who is already elected to `{ $office }`: choose another, or vote again
refusal-barred-on-list = { $name } has been elected to `{ $office }`, and cannot stand for `{ $title }`: take them off their list first
refusal-barred-too-few-left = { $name } has been elected to `{ $office }`, and cannot stand for `{ $title }`: too few candidates would be left, so add more candidates, or cancel the vote
refusal-office-awaited = { $name } also stands for `{ $office }`, and may hold only one office: finish that vote first, and announce or publish its result
refusal-office-by-motion = `{ $title }` was put as a motion, so `one_office` cannot tell whether it has elected { $name }: if it has, leave { $name } out of this question; if not, ask the question without `one_office`
refusal-second-office-by-motion = `{ $title }` is a motion, so `one_office` cannot keep it from giving { $name } a second office beside `{ $office }`: cancel it, or reword its title if it elects nobody

## Corrections

refusal-corrected-holds-office = { $name } has been elected to `{ $office }`, and may hold only one office: withdraw `{ $shown }` from this vote instead
refusal-correct-amendment = a motion takes an amendment's words as they were moved: if this one is carried, correct the typo once the amended motion is put to the vote, or move a further amendment
refusal-correct-amended = an amendment to this motion has been moved, so its wording can only be changed by another amendment
refusal-correct-meaning = `{ $corrected }` would change the meaning of a choice in `{ $title }`, but its votes would still count as announced: replace the election instead
refusal-correct-parts-person = a correction cannot change the count, which would still take `{ $corrected }` here and `{ $shown }` in `{ $title }` for one person: withdraw them from one of the offices, or replace the election
refusal-correct-joins-people = a correction cannot change the count, which would still take `{ $corrected }` here and `{ $shown }` in `{ $title }` for two people, who could win both offices: withdraw them from one of the offices, or replace the election
refusal-correct-unvoted-posts = a correction cannot change which posts are filled without a vote, or their order: replace the election instead
refusal-edit-loses-post = the result takes the outcome of `{ $title }` from this sentence, so keep it as a paragraph of its own, or put the post back on the ballot: { $sentence }
refusal-correct-loses-post = the result takes the outcome of `{ $title }` from this sentence, so keep it as a paragraph of its own, and correct only the names in it: { $sentence }

## Striking voters from the roll

refusal-strike-size = name between 1 and { $most } voters at a time, not { $given }
refusal-struck-already = everybody in this request has been struck already
refusal-strike-on-paper = `{ $label }` is marked as having voted on paper: set their envelope aside unopened, and take back the mark first
refusal-strike-not-on-roll = `{ $label }` had no key when the roll was frozen, and so is not on it: leave them out

## The groups of late voters

refusal-groups-differ = the row of `{ $label }` and the member list differ under `{ $name }`: correct one of them
refusal-no-such-group = `{ $label }` has `{ $value }` under `{ $name }`, which is no group. { $advice }
refusal-group-unlisted = the member list does not say which group `{ $label }` is in. { $advice }
refusal-give-group = Give their group in a column headed `{ $name }`, or `{ $none }` for none; its groups include { $groups }

## Partners

refusal-partner-too-many-voters = a partner cannot guard an election with { $voters } voters: that is more than { $most }
refusal-partner-refuses = the partner, { $partner }, will not guard this election: { $reason }
refusal-too-few-after-marks = with these marks, only one or two people have cast the online ballots that count on `{ $title }`, so the partner would count none of the questions. Check the marks of those who also voted online. If they are right, cancel the vote and hold it again
refusal-too-few-in-vote = only one or two people have cast the ballots on `{ $title }`, with proxies, so the partner would count none of the questions. Wait until a third person has voted on it. Otherwise, cancel this vote, and repeat it with more people or ask the question by name
refusal-too-few-in-election = only one or two people have cast the ballots on `{ $title }`, with proxies, so the partner would count none of the questions. Wait until a third person has voted on it; a member whose proxy has voted can still vote in person. Otherwise, replace or cancel the election

## Paper ballots

refusal-paper-alone-outdated = too few have voted online for a decryption, and { $name } runs a version that cannot count the paper alone: ask the operator to upgrade it
refusal-paper-no-question = `{ $label }` is not entitled to vote on any of the questions, so nobody was marked: set their envelope aside unopened
refusal-paper-no-option = option { $option } does not exist
refusal-paper-too-many-options = no question has { $number } options
refusal-paper-too-many-rankings = there are { $given } different rankings, and about { $room } of this length fit
refusal-paper-incomplete = the figures add up to { $counted }, but those who voted on paper have { $marked } votes: count each ballot with all its votes, or enter the other { $missing } as invalid if they really are invalid or missing
refusal-paper-no-multiple = the figure { $odd } cannot be right, because every paper ballot carries a multiple of { $divisor } votes: count each ballot with all its votes
refusal-paper-exceeds = the figures add up to { $counted }, but those who voted on paper have only { $marked } votes
refusal-paper-votes = `{ $name }` has { $votes }, but the valid ballots can give at most { $most }
refusal-paper-sum = the votes add up to { $sum }, but the valid ballots give at least { $least } and at most { $most }

## While nominations are open

refusal-awaits-nominations = `{ $title }` is waiting for nominations: close them first, or fill the ballot yourself
refusal-before-deadline = members have until { $time }: wait, or close nominations early
refusal-nominee-left = { $name } is no longer on the roll, and only members may stand: refuse the nomination, or put them back on the roll; if only their name has changed, put both names on the roll
refusal-stands-twice = { $name } and { $other } are the same member, who can stand only once: refuse one of the two nominations
refusal-nominee-left-group = { $name } is no longer in a group that may stand: refuse the nomination, or correct the member list
refusal-close-nominations = close nominations first
refusal-announce-while-nominating = nominations are open: close them, then announce the election
refusal-post-keeps-title = members are nominating for `{ $title }`, so it must keep its title until nominations close
refusal-nominee-admitted = `{ $name }` has been admitted: rename or refuse them in the nominations
refusal-motion-admitted = the motion `{ $title }` was admitted in its own words: refuse it, or keep them
refusal-place-for-motions = members are proposing motions, so `{ $title }` must stay for now

## Nominations

refusal-name-reserved = this name is reserved
refusal-no-such-post = the call has no such post
refusal-no-motions = the call is not for motions, so name a post
refusal-which-post = say which post they are to stand for
refusal-own-statement = the nominee writes their own statement
refusal-own-seat = the nominee says this when they accept
refusal-who-stands = say who is to stand
refusal-too-many-words = it has { $words } words, and the limit is { $limit }
refusal-motion-photo = a motion has no photo
refusal-name-is-answer = the count would take `{ $name }` for an answer, not a person: give the full name
refusal-only-motions = the call is for motions only
refusal-search-too-short = it needs at least { $least } letters of a name
refusal-no-email-address = this is not an email address
refusal-nominee-unnamed = give the nominee's name too
refusal-nominee-twice = give only one of `member`, `label` and `email`
refusal-nominee-is-member = this nominee is a member, and uses their voting link
refusal-no-reserved-seat = this post has no seat reserved for `{ $tag }`
refusal-other-reserved-seats = this post has no seat reserved for `{ $tag }`, only for { $others }
refusal-label-not-agreed = the meeting is announced, so saving would publish a label at once, and for good, without the consent of { $candidates }
refusal-one-value-of-label = a candidate can have only one value of `{ $label }`

## The call for nominations

refusal-call-for-nothing = say which questions need candidates, or call for motions
refusal-deadline-passed = { $time } has passed
refusal-support-before-deadline = it is before the deadline for proposals
refusal-word-limit = it must be between 1 and { $most }
refusal-number-or-share = give either a number of supporters or a share
refusal-too-many-supporters = a nomination can have { $most } supporters
refusal-share-range = it must be above 0, and at most 1
refusal-share-bounds = its floor is above its ceiling
refusal-support-under-other-rule = members have given their support under another rule
refusal-vacancy-needs-vote = a vacant seat needs a published result: let members vote even if too few stand
refusal-post-needs-vote = a post of a meeting, and no other, names a vote that is still on the agenda
refusal-no-such-question = there is no such question
refusal-post-elects-nobody = `{ $title }` elects nobody
refusal-post-of-lists = `{ $title }` shares its seats out between lists
refusal-post-has-tie-order = `{ $title }` has an order for ties, which can be drawn only once the candidates are known
refusal-post-title-twice = `{ $title }` is the title of several questions

## Authorities with an older version

refusal-outdated-replace = { $features } need format version { $format } on every authority, but { $reasons }: ask the operator to upgrade them, or replace the election
refusal-outdated-do-without = { $features } need format version { $format } on every authority, but { $reasons }: ask the operator to upgrade them, or set up the election without these
refusal-authority-older = { $name } runs an older version
refusal-authority-unheard = { $name } is not responding
refusal-needed-for-rankings = secret rankings, the short ceremony, shared keys, paper ballots and a question's further rules
refusal-needed-for-meetings = meetings and proxies
refusal-needed-for-proceedings = a meeting's place, further rules, topics, amendments, adjournments and decisions without ballots
refusal-needed-for-corrections = corrections and nominations
refusal-needed-for-translations = translations
refusal-needed-for-lists = withdrawing and correcting people on closed lists
refusal-needed-for-own-rules = a question's own rules, more seats than candidates and striking voters from the roll

## Run-offs

refusal-vacancy-under-way = the election { $election } is already set up for “{ $title }”: finish it first, or delete or cancel it and fill all the open seats in one election
refusal-vacancy-group-erased = this post’s rules name a group of voters, which was erased with the voter list: create the new election by hand
refusal-vacancy-stranger = { $name } has not won a seat in “{ $title }”
refusal-vacancy-none = every seat of “{ $title }” is filled: say who has resigned
refusal-vacancy-name-all = name everybody who has left “{ $title }” so far, including those whose seats have already been put to a new election (at least { $count })
refusal-vacancy-other-team = who holds this post also depends on the election { $election }, which you do not run: ask an administrator to add you to its team
refusal-by-election-one-question = an election for vacant seats has one question, in which people stand: put all the candidates in it, and add “Re-open nominations” if voters should be able to reject them
refusal-by-election-overtaken = the election { $election } is for the same post, and may change its open seats or who is in office: delete one of the two if both are drafts; otherwise delete this one, and fill any seat that is left as a new vacancy
refusal-by-election-published = the open seats have gone to the election { $election }: fill any that are left as a new vacancy
refusal-by-election-pending = the open seats have gone to the election { $election }: to hold a run-off instead, delete or cancel that one first
refusal-run-off-no-choice = dropping those in last place would leave voters no choice, or a reserved seat without a candidate
refusal-run-off-other-candidates = this question already has a run-off with other candidates: delete or cancel that one first
refusal-run-off-twice = `{ $title }` already has another run-off: cancel that one, or delete this draft
refusal-run-off-no-seat = `{ $title }` has no seat left to fill: delete this draft
refusal-run-off-one-seat = `{ $title }` has only 1 seat left to fill: give its run-off no more than that
refusal-run-off-fewer-seats = `{ $title }` has only { $seats } seats left to fill: give its run-off no more than that
refusal-run-off-lost-limit = `{ $title }` limits its seats by `{ $label }` over all its rounds, and this draft no longer does: delete it, and set the run-off up again
refusal-run-off-newcomer = nobody called { $name } stood for `{ $title }`, so the rule of one office could not recognise them: keep the names of the last round, and correct a typo once the run-off is announced
refusal-run-off-withdraw-holder = { $name } has been elected to `{ $office }`, and cannot stand here: withdraw them, or cancel this run-off
refusal-run-off-has-holder = { $name } has been elected to `{ $office }`, and cannot stand here: delete this draft, and set the run-off up again
refusal-run-off-second-office = { $name } has been elected to `{ $office }`, and may hold only one office, so this result cannot be published: cancel this run-off, and hold it again without them
refusal-run-off-awaited = { $name } also stands in the vote for `{ $office }`, and may hold only one office: wait until its result is published, or cancel it
refusal-run-off-nobody-eligible = the rules let none of the remaining candidates have a seat
refusal-run-off-of-lists = seats that go to lists are shared out in one count, so they have no run-off
refusal-run-off-default-option = this question's default option has decided what stays open: put the whole question again
refusal-run-off-named-seats = all seats are filled, and a run-off cannot decide who has which: settle the tie by your rules, or in a new vote
refusal-run-off-seats-kept = the rules keep the open seats for a minimum that none of these candidates can meet
refusal-run-off-unfit-rules = the rules do not fit a run-off: { $flaw }. Fill the open seats as a vacancy or in a new vote, and settle this in its rules
refusal-run-off-overtaken = this question has been put again since: go on from its latest round
refusal-run-off-later-round = `{ $title }` has left a seat open: go on from that round
refusal-run-off-same-title = an earlier question is also called `{ $title }`, so this one has no run-off: add a new vote
refusal-run-off-needs-team = a new run-off takes the roll of the cancelled one, so somebody who runs that one must set it up

## The editor

refusal-number-range = the number must be between 1 and { $most }
refusal-two-spellings = `{ $one }` in `{ $earlier }` and `{ $other }` in `{ $later }` would count as two people, and could win both offices: if they are one person, give them the same name and the same label `person`, or none; if they are two, give each a different label `person`
refusal-office-after-motion = `{ $office }` is a motion, so `one_office` cannot keep { $name } from winning `{ $title }` as well: put { $name } on a ballot of yes and no instead (`ballot = "yes-no"`), or reword the motion's title if it elects nobody
refusal-office-after-unopposed = { $name } was elected unopposed for `{ $office }`, and `{ $title }` allows only one office: take { $name } off that question
refusal-edit-loses-vacancy = the result needs the sentence about the vacant seats of `{ $title }`, so keep it as a paragraph of its own, or give the question all its { $seats } seats
refusal-label-needed = the rules of `{ $title }` need the label `{ $label }`: edit the question, and add it for { $names }
refusal-label-needed-for-maximum = the rules of `{ $title }` need the label `{ $label }`: edit the question, and add it for { $names }. If a nominee has none, enter a value that nobody else has, such as their own name
refusal-decimal-weights = the weights on the roll have decimals, so `{ $title }` cannot ask for a fixed number of votes or for a root: ask for a share, or count heads
refusal-group-lost = the server no longer knows who is in the group `{ $name }`: choose its members again
refusal-key-of-server = the server holds this key: make one of your own
refusal-partner-min-ballots = a partner decrypts no fewer than { $least } ballots
refusal-partner-name = only this server's partner can have such a name. It shares the key with the server and nobody else, and both are needed to decrypt: choose either the partner or other trustees
