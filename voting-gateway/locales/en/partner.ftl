### What mails and minutes say about a partner: another organisation's server that holds half the key.

## Results

result-partner-key = The voting server and its partner, { $partner }, each held half the key, so neither could decrypt a ballot alone.
result-partner-meeting-key = For secret votes, the voting server and its partner, { $partner }, each held half the key, so neither could decrypt a ballot alone.
result-partner-by-name = Votes by name are not secret.
result-partner-page = { $partner } acts as a partner, with a server of its own. You can compare the result with its recount at this address:
result-partner-objections = { $count } members have objected to what was recorded in their name, as reported by { $partner } up to { $at }.
result-partner-objections-one = 1 member has objected to what was recorded in their name, as reported by { $partner } up to { $at }.
result-partner-objections-none = Up to { $at }, { $partner } had reported no objections from members to what was recorded in their name.
result-partner-objections-of-meeting = That number is for the whole meeting.
result-partner-objections-stay = An objection does not remove a ballot from the count.
result-partner-told = Up to { $at }, { $partner } had told { $told } of { $members } members by email what was recorded in their name.
result-partner-told-unknown = { $partner } has not reported how many members its emails reached.
result-partner-period-until = Members can object until { $until }.
result-partner-period-over = The time for objections ended on { $until }.
result-partner-period-days = Members can object for at least { $days } days after voting ends.
result-partner-period-until-erased = Members can object only until the personal data is erased.
result-partner-not-told = Up to { $at }, { $partner } had not told the members what was recorded in their name, because the scrutineer had not approved their addresses. They therefore had no notice to object to.

## Alarms. They may be read years later, so they say only what happened.

result-partner-alarm = The partner, { $partner }, raised an alarm on { $at }.
result-partner-alarm-in-vote = It concerns only “{ $title }”.
result-partner-alarm-losses = Ballots lost: { $ballots }.
result-partner-alarm-accepted = The partner’s administrator accepted this on { $at }.
result-partner-alarm-earlier = Earlier alarms, which are listed on the partner’s page: { $count }.
result-partner-cause-restored = The voting server had been restored, and had lost entries that the partner had verified.
result-partner-cause-rolled-back = The voting server had lost entries that the partner had verified, and recorded no restore that would explain it.
result-partner-cause-second-history = The voting server had gone back to before a count that the partner had helped to decrypt.
result-partner-cause-changed-weight = A voter’s weight or groups differed from the roll that was fixed at the announcement.
result-partner-cause-unknown-voter = Someone had a key or a paper ballot, but was neither on the roll at the announcement nor added to it publicly.
result-partner-cause-other-terms = The vote did not name the partner and its key as agreed.
result-partner-cause-closed-early = By the partner’s clock, voting was closed before its deadline.
result-partner-cause-most-struck = More than half of the ballots were taken out by striking their voters from the roll.
result-partner-cause-too-few-voters = Fewer than three different people had answered a question, so its result would have shown how they voted.
result-partner-cause-invalid-history = The partner could not verify what the voting server had sent.
result-partner-cause-vanished = The voting server had told the partner that it no longer knew this vote.
result-partner-cause-partner-restored = The partner’s server had been restored, and might have forgotten that it had helped to decrypt a count.
result-partner-cause-count-dropped = The vote was cancelled after the partner had sent its part of the count. Whoever operates the voting server may have seen the result first.
result-partner-cause-key-missing = The partner did not have its half of the key.
result-partner-cause-exposing-sum = A total could have shown how people voted, because fewer than three people had cast its ballots, or because more than half of them had been struck or replaced.
result-partner-cause-other = The partner’s page gives the reason.

## Minutes

minutes-partner-secret = Secret ballot.
minutes-partner-members-only = That page is only for members, who reach it through the link beside the result on the voting server.
minutes-partner-single-server = All the authorities run on one server, so their signatures are only the word of whoever operates it. The partner’s page is a second source.

## Troubles, for the administrators of either server

mail-troubles-partners-button = Open the page “Partners”

mail-troubles-partner-headline = Your voting server’s partner cannot do its part
mail-troubles-partner-problem = The partner that holds half the key is out of touch, has no working copy, or has raised an alarm.
mail-troubles-partner-voters = They can vote as usual, but their secret ballots cannot be counted without the partner.
mail-troubles-partner-action = The page “Partners” shows what is wrong. If the partner is out of touch or has no working copy, call its administrator: the count goes ahead once that is put right. After an alarm, the count waits until its administrator accepts it. If the alarm cannot be accepted and its cause cannot be put right, the vote has to be cancelled and held again.
mail-troubles-partner-over = Your voting server is no longer waiting for its partner
mail-troubles-partner-outcome = The partner is ready again, or no election needs it any more.

mail-troubles-guarding-headline = Your voting server cannot do its part as a partner
mail-troubles-guarding-problem = It guards another organisation’s elections, but has lost touch with their server, has no working copy, or has raised an alarm.
mail-troubles-guarding-voters = The other organisation’s secret ballots cannot be counted without your server. Voting does not depend on it.
mail-troubles-guarding-action = Open the page “Partners” to see what is wrong, and call the other organisation’s administrator. Accept an alarm only once you understand its cause: your decision is published.
mail-troubles-guarding-over = Your voting server no longer reports a problem as a partner
mail-troubles-guarding-outcome = It can do its part again, or the election concerned is over.

## For the administrator of a partner that is away, from the server that it guards

mail-troubles-away-subject = { $organiser } has lost touch with your voting server
mail-troubles-away-heading = We have lost touch with your voting server
mail-troubles-away-button = Open your page “Partners”
mail-troubles-away-text =
    Hello,

    Your voting server at { $partner } guards the elections of { $organiser }, but we are no longer hearing from it. Our members can still vote, but their secret ballots cannot be counted until it is back.

    Please check that it is running, and that it can reach { $server }. It then catches up by itself.

    { $link }

    This email comes from our server, because yours cannot warn you if it is down. We will write once more when it is back.

mail-troubles-back-subject = Resolved: your voting server is in touch with { $organiser } again
mail-troubles-back-heading = Your voting server is back
mail-troubles-back-button = Open your page “Partners”
mail-troubles-back-text =
    Hello,

    Your voting server at { $partner } is in touch with { $organiser } again. Thank you.

    { $link }
