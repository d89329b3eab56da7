### Mails. Organisers see the texts of mails to voters as templates that they can change, so keep these to plain text and
### variables, without selectors. An empty line begins a paragraph, and a paragraph of only the link becomes a button.

mail-frame-subject-for = For { $name } – { $subject }
mail-frame-ask = If you have any questions, contact { $contact }.
mail-frame-reply = If you have any questions, just reply to this email.
mail-frame-copy-link = If the button does not work, copy this address into your browser:
mail-frame-privacy = Privacy notice
mail-frame-imprint = Legal notice

mail-invitation-subject = { $title }: your voting link
mail-invitation-heading = { $title }
mail-invitation-button = Go to your ballot
mail-invitation-text =
    Hello { $name },

    You are invited to vote in “{ $title }”. It takes only a few minutes, and you do not need a password.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-reminder-subject = { $title }: you can still vote
mail-reminder-heading = { $title }
mail-reminder-button = Go to your ballot
mail-reminder-text =
    Hello { $name },

    We have not received your vote in “{ $title }” yet. There is still time to take part.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-proxies-subject = { $title }: you can still vote as a proxy
mail-proxies-heading = { $title }
mail-proxies-button = Vote as a proxy
mail-proxies-text =
    Hello { $name },

    You hold a proxy in “{ $title }”, and at least one member you represent has no vote recorded yet. There is still time to vote on their behalf.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-restored-subject = { $title }: we have no vote from you
mail-restored-heading = { $title }
mail-restored-button = Go to your ballot
mail-restored-text =
    Hello { $name },

    Our voting server failed and had to be restored from a backup. Votes cast after that backup was made were lost, and we have no vote from you in “{ $title }”.

    If you have already voted, please vote again, even if you have a receipt. Your vote will count only once. We are sorry for the trouble.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-replacement-subject = { $title }: please vote again
mail-replacement-heading = { $title }
mail-replacement-button = Go to your ballot
mail-replacement-text =
    Hello { $name },

    “{ $title }” had to be stopped and set up again. If you have already voted, you must vote again. We are sorry for the trouble.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-voted-subject = { $title }: your link
mail-voted-heading = { $title }
mail-voted-button = Go to your ballot
mail-voted-text =
    Hello { $name },

    Here is your link for “{ $title }”. Your vote has already been recorded, and it counts.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-corrected-subject = { $title }: a correction
mail-corrected-heading = { $title }
mail-corrected-button = See the corrected wording
mail-corrected-text =
    Hello { $name },

    We have corrected a mistake in the wording of “{ $title }”. Your link stays the same. If you have already voted, your vote still counts.

    { $link }

    { $contact }

    { $organiser }

mail-cancelled-subject = { $title }: cancelled
mail-cancelled-heading = { $title }
mail-cancelled-void = It will have no result. If you have already voted, your ballot does not count.
mail-cancelled-text =
    Hello { $name },

    “{ $title }” has been cancelled.

    { $contact }

    { $organiser }

mail-meeting-subject = { $title }: your link for the meeting
mail-meeting-heading = { $title }
mail-meeting-button = Go to the meeting
mail-meeting-text =
    Hello { $name },

    You are invited to “{ $title }”. Use your personal link to check in and to vote, in the hall or from home. It works for the whole meeting, and you do not need a password.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-moved-news-time = new time
mail-moved-news-place = new place
mail-moved-news-both = new time and place
mail-moved-news-either = new time or place
mail-moved-change-time = The time of “{ $title }” has changed.
mail-moved-change-place = The place of “{ $title }” has changed.
mail-moved-change-both = The time and the place of “{ $title }” have changed.
mail-moved-change-either = The time or place of “{ $title }” has changed.
mail-moved-earlier-time = The time was also changed earlier.
mail-moved-earlier-place = The place was also changed earlier.

mail-moved-subject = { $title }: { $news }
mail-moved-heading = { $title }
mail-moved-button = Go to the meeting
mail-moved-text =
    Hello { $name },

    { $change } If the meeting is in your calendar, please update it.

    { $period }

    Your link stays the same. Any proxy that you have given and any early votes that you have cast still count.

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-adjourned-subject = { $title }: the meeting is adjourned
mail-adjourned-heading = { $title }
mail-adjourned-button = Go to the meeting
mail-adjourned-text =
    Hello { $name },

    “{ $title }” has been adjourned to a later time.

    { $period }

    Your link stays valid, and so does any proxy that you have given. Early votes still count on items that have not been amended, decided or put to the vote yet. They do not carry over to a vote that is held again. Please check in again when the meeting continues, even if you were there before.

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-correction-subject = { $title }: your link has changed
mail-correction-heading = { $title }
mail-correction-button = Use your new link
mail-correction-text =
    Hello { $name },

    Here is your new link for “{ $title }”. Your old link and access code no longer work.

    { $period }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    Please do not forward this email. Anyone who has the link or the code can vote in your place.

    { $contact }

    { $organiser }

mail-recorded-subject = { $title }: your vote is recorded
mail-recorded-heading = Your vote is recorded
mail-recorded-button = Check your ballot
mail-recorded-text =
    Hello { $name },

    Thank you for voting in “{ $title }”. Your ballot has been recorded under this code:
    { $code }

    You can use the code to check that your ballot is there.

    { $link }

    If you did not vote, tell us straight away. Someone else may have used your link.

    { $contact }

    { $organiser }

mail-result-subject = { $title }: the result
mail-result-heading = Result: { $title }
mail-result-button = See the full result
mail-result-text =
    Hello { $name },

    The result of “{ $title }” is ready. Thank you to everyone who took part.

    { $result }

    { $link }

    { $contact }

    { $organiser }

mail-account-invitation-subject = Your account for elections
mail-account-invitation-heading = Set up your account
mail-account-invitation-button = Choose a password
mail-account-invitation-text =
    Hello { $name },

    An account has been created for you. Once you have chosen a password, you can sign in as { $address }.

    { $link }

    The link works once, within 24 hours. If you were not expecting this email, you can ignore it.

mail-account-reset-subject = A new password
mail-account-reset-heading = Choose a new password
mail-account-reset-button = Choose a password
mail-account-reset-text =
    Hello { $name },

    We received a request to reset the password for { $address }.

    { $link }

    The link works once, within 24 hours. If you did not ask for it, you can ignore this email. Your password will stay the same.

mail-account-alert-subject = { $event }
mail-account-alert-heading = { $event }
mail-account-alert-button = Review your account
mail-account-alert-text =
    Hello { $name },

    This is a security notice for your account { $address }.

    { $event }.
    Device: { $device }
    Time: { $time }

    If you expected this, you do not need to do anything. If not, end any sessions that you do not recognise, change your password and tell an administrator.

    { $link }

mail-troubles-begun-subject = { $headline }
mail-troubles-begun-heading = { $headline }
mail-troubles-begun-button = Open the page “Today”
mail-troubles-begun-text =
    Hello { $name },

    Your voting server at { $server } needs your help. { $problem }

    What this means for voters: { $voters }

    What to do: { $action }

    For whoever runs the server: { $detail }

    { $link }

    Every administrator gets this email. We will remind you once a day, and tell you when the problem is over.

mail-troubles-over-subject = Resolved: { $headline }
mail-troubles-over-heading = { $headline }
mail-troubles-over-button = Open the page “Today”
mail-troubles-over-text =
    Hello { $name },

    The problem with your voting server at { $server } is over. { $outcome }

    { $link }

mail-troubles-reminder = Reminder: { $headline }

mail-troubles-copy-headline = Your voting server cannot write its continuous copy
mail-troubles-copy-problem = It cannot keep its continuous copy up to date.
mail-troubles-copy-voters = They can still vote, but their ballots would be lost if the server failed now.
mail-troubles-copy-action = Check that the copy’s folder or bucket can be reached and has room, and that its access key is still valid. The command “voting doctor” on the server helps to find the cause. The copy then catches up by itself.
mail-troubles-copy-over = The continuous copy is no longer failing
mail-troubles-copy-outcome = Unless an administrator has turned the copy off, it is being written again.
mail-troubles-copy-voters-waiting = New ballots stay pending, and nobody gets a receipt until the copy works again.

mail-troubles-backup-headline = Your voting server cannot make backups
mail-troubles-backup-problem = Either its last scheduled backup could not be made, or backups are turned off.
mail-troubles-backup-voters = Voting does not depend on backups. But if the server lost its data now, its backups would not have the latest changes.
mail-troubles-backup-action = Ask whoever runs the server to fix the cause given below. The server tries again at least once an hour, and whenever it is restarted. Keep the backups that you have.
mail-troubles-backup-over = Backups are no longer failing
mail-troubles-backup-outcome = Unless backups have been turned off, there is a recent one again.

mail-troubles-old-backups-headline = Your voting server’s old backups still hold erased data
mail-troubles-old-backups-problem = Personal data was erased more than 30 days ago, but the backups that hold it have not been deleted.
mail-troubles-old-backups-voters = They can vote as usual, but their data is being kept for longer than intended.
mail-troubles-old-backups-action = Ask whoever runs the server to fix the cause given below. The server deletes these backups by itself, provided that it has a newer one and is allowed to delete them.
mail-troubles-old-backups-over = Old backups no longer need your attention
mail-troubles-old-backups-outcome = The server no longer finds any overdue backups. It cannot check a folder that it cannot read or no longer uses, or another gateway’s folder.

mail-troubles-redis-headline = Your voting server’s database needs attention
mail-troubles-redis-problem = It keeps accounts, voter lists and the keys of secret elections in a Redis database. That database could lose data, or stop saving changes.
mail-troubles-redis-voters = Recorded ballots are safe, but people may be unable to sign in or vote.
mail-troubles-redis-action = Ask whoever runs the server to fix the cause given below. Keep the backups that you have.
mail-troubles-redis-over = The database is working normally again
mail-troubles-redis-outcome = Its database passed the latest check.

mail-troubles-outdated-headline = Your voting server has lost recent changes
mail-troubles-outdated-problem = Some of its data has gone back to an earlier state. This can happen after a database failure, or when a backup is restored.
mail-troubles-outdated-voters = Recorded ballots are safe, but some people may be unable to vote in the affected elections until this is put right.
mail-troubles-outdated-action = Open the page “Today” to see what is affected. The manual explains how to repair it, under “When something fails”.
mail-troubles-outdated-over = The lost changes have been dealt with
mail-troubles-outdated-outcome = There is nothing left to repair.

mail-troubles-disk-headline = Your voting server is running out of disk space
mail-troubles-disk-problem = Its disk is full, or nearly full.
mail-troubles-disk-voters = Once the disk is full, no ballot can be recorded and the server may stop. Ballots that are already recorded are safe.
mail-troubles-disk-action = Delete files that you no longer need, such as old logs, or enlarge the disk. Do not delete anything in the server’s data folder. If the disk was completely full, restart the server afterwards.
mail-troubles-disk-over = Your voting server has enough disk space again
mail-troubles-disk-outcome = There is enough room on its disk again.

mail-troubles-clock-headline = Your voting server’s clock has jumped
mail-troubles-clock-problem = Its clock has jumped, so the date may be wrong.
mail-troubles-clock-voters = Until the time is right or has been confirmed, no election can be closed or counted, not even by hand, and no data is erased because of that date. Voting may be interrupted.
mail-troubles-clock-action = Check the server’s date and time, and correct them if they are wrong. If they are right, confirm the time on the page “Today”.
mail-troubles-clock-over = Your voting server trusts its clock again
mail-troubles-clock-outcome = Elections close on schedule again. If voting was interrupted, consider extending it.

mail-troubles-certificate-headline = Your voting server cannot renew its certificate
mail-troubles-certificate-problem = It cannot obtain or renew the certificate that secures its web address.
mail-troubles-certificate-voters = Once the certificate expires, browsers will warn them away from the site, and they will not be able to vote.
mail-troubles-certificate-action = Check that the domain still points to this server, and that ports 80 and 443 are open to the internet. The server keeps trying. If you supply your own certificate, replace its files.
mail-troubles-certificate-over = Your voting server has a valid certificate
mail-troubles-certificate-outcome = It has a valid certificate again.

mail-troubles-webhook-headline = Your voting server cannot reach a connected application
mail-troubles-webhook-problem = Another application does not accept the webhooks that tell it about your elections.
mail-troubles-webhook-voters = They can vote as usual, but the other application may show an election’s state or result late, or not at all.
mail-troubles-webhook-action = Ask whoever runs that application to look into it. Then open Settings → Webhooks, and send a test. If the application is no longer used, remove its webhook there.
mail-troubles-webhook-over = The webhooks of your voting server no longer fail
mail-troubles-webhook-outcome = No webhook is failing any more.

mail-trial-subject = Test email from your voting server
mail-trial-heading = Mail is working
mail-trial-text =
    Hello,

    Your voting server can send mail. Members’ invitations will look like this message.

mail-events-new-device = A new device signed in
mail-events-password-changed = Your password was changed
mail-events-passkey-added = A passkey was added
mail-events-passkey-removed = A passkey was removed
mail-events-authenticator-added = An authenticator app was set up
mail-events-authenticator-removed = Your authenticator app was removed
mail-events-recovery-codes-renewed = Your recovery codes were replaced
mail-events-recovery-code-used = A recovery code was used
mail-events-wrong-codes = Several wrong one-time codes were entered
mail-events-factors-reset = An administrator removed your second factors
mail-events-token-created = A token for a program was created
mail-events-provider-linked = An organisation’s sign-in was linked to your account

mail-period-between = You can vote from { $opens } until { $closes }.
mail-period-until = You can vote until { $closes }.
mail-period-not-open = You can vote as soon as the organiser opens voting.
mail-period-open = Voting is open now, until the organiser closes it.
mail-period-opens = the start of voting
mail-period-closes = the close of voting

mail-meeting-period-begun = The meeting has begun.
mail-meeting-period-begins = The meeting begins on { $opens }.
mail-meeting-period-continues = The meeting continues on { $opens }.
mail-meeting-period-not-open = You can check in as soon as the chair opens the meeting.
mail-meeting-period-opens = the start of the meeting
mail-meeting-period-closes = the end of the meeting

mail-notice-place = Place
mail-notice-agenda = Agenda
mail-notice-early = You can vote on this now, with your link.
mail-notice-early-amended = If the meeting amends a motion, early votes on its original wording do not count.
mail-notice-audience = Only for “{ $name }”
mail-notice-exceptions = Some members are excluded from this vote
mail-notice-paper = Paper
mail-notice-statement = Statement by { $name }
mail-notice-too-long = Part of this is too long for an email. Open your link to read it in full.
mail-notice-more-items = The agenda is too long for an email. Open your link to see all of it.
mail-notice-details = Open your link to read the agenda in full.
mail-notice-private-files = Open your link to read the papers and statements.

mail-notice-proxies = If you cannot attend
mail-notice-proxy-how = Open your link and appoint another member as your proxy, to vote on your behalf. You can also send us a written proxy.
mail-notice-proxy-chair = The chair of the meeting also accepts proxies.
mail-notice-proxy-outsider = You can also name someone who is not a member.
mail-notice-proxy-limit-one = A member can hold only one proxy.
mail-notice-proxy-limit = A member can hold up to { $count } proxies.
mail-notice-proxy-instructions = To decide an item yourself, vote early where the agenda offers it: your proxy cannot change that vote.

mail-notice-rules = Rules
mail-notice-quorum = The quorum is { $quorum }.
mail-notice-casting-vote = If a vote is tied, the chair has a casting vote.
mail-notice-second-call = If the meeting is adjourned for lack of a quorum, the quorum for the next sitting is { $quorum }.
mail-notice-second-call-any = If the meeting is adjourned for lack of a quorum, the next sitting can take decisions however many members attend.
mail-notice-second-call-now = The meeting was adjourned for lack of a quorum. The quorum is now { $quorum }.
mail-notice-second-call-now-any = The meeting was adjourned for lack of a quorum. It can now take decisions however many members attend.
mail-notice-in-person = Members who are represented by a proxy do not count towards it.
mail-notice-at-least = at least { $part } { $base }
mail-notice-more-than = more than { $part } { $base }
mail-notice-of-members = of the members
mail-notice-of-votes = of all votes

mail-figures-ballots = Ballots cast: { $ballots }.
mail-figures-more = The full result has the remaining figures.
mail-figures-amendment = Amendment { $number } to “{ $title }”
mail-figures-wording = Wording
mail-figures-changes = Changes
mail-figures-further-round = A further round followed.
mail-figures-final-wording = Wording as amended
mail-figures-long-wording = The wording is in the minutes.
mail-figures-first-round-only = Early votes that counted in the first round only: { $ballots }.
mail-figures-set-aside = Early votes that were set aside and not counted: { $ballots }.
mail-figures-unpublished-title = Not published yet
mail-figures-unpublished = At least one vote has been counted, but its result has not been published.
mail-figures-more-decisions = The minutes have the remaining decisions.

mail-trustee-greeting = Hello { $name },
mail-trustee-subject = { $subject } ({ $title })
mail-trustee-reminder = Reminder: { $subject } ({ $title })

mail-trustee-key-subject = Please create your trustee key
mail-trustee-key-purpose = You have been asked to be a trustee for “{ $title }”. Trustees keep the ballots secret: each holds a key, and it takes { $threshold } of the { $count } keys to unlock the result.
mail-trustee-key-action = Creating your key takes about five minutes. The link is for you alone, so please do not forward this email.
mail-trustee-key-button = Create your key

mail-trustee-ceremony-subject = It is your turn in the key ceremony
mail-trustee-ceremony-purpose = The trustees of “{ $title }” are creating the key that will encrypt the ballots. The next step is yours, and voting cannot open without it.
mail-trustee-ceremony-action = Open this link on the device that has your key, or have your key file ready. It takes about a minute.
mail-trustee-ceremony-button = Take your turn

mail-trustee-mix-subject = Please shuffle the ballots
mail-trustee-mix-purpose = Voting has closed for “{ $title }”. Before the rankings are decrypted, { $threshold } of the { $count } trustees must shuffle them, so that nobody can trace a ballot to its voter.
mail-trustee-mix-action = Open this link on the device that has your key, or have your key file ready. Keep the page open until it has finished: about a minute, or longer for thousands of ballots.
mail-trustee-mix-button = Shuffle the ballots

mail-trustee-decrypt-subject = Please unlock the result
mail-trustee-decrypt-purpose = Voting has closed for “{ $title }”. The votes can be counted once { $threshold } of the { $count } trustees have done their part of the decryption.
mail-trustee-decrypt-action = Open this link on the device that has your key, or have your key file ready. It takes about a minute.
mail-trustee-decrypt-button = Unlock the result

mail-trustee-delete-key-subject = Please delete your trustee key
mail-trustee-delete-key-purpose = The personal data of “{ $title }” has been erased, and your key is no longer needed. Once the trustees’ keys are gone, nobody can ever decrypt a ballot. The result can still be verified.
mail-trustee-delete-key-action = Open this link in each browser that has your key, and the page removes it there. Then delete your key file and every copy of it.
mail-trustee-delete-key-button = Remove my key

mail-trustee-start-ceremony-subject = All trustees have their keys
mail-trustee-start-ceremony-purpose = All trustees of “{ $title }” have created their keys.
mail-trustee-start-ceremony-action = You can start the key ceremony as soon as the questions and the voter list are ready.
mail-trustee-start-ceremony-button = Go to the key ceremony

mail-trustee-publish-subject = The election is ready to announce
mail-trustee-publish-purpose = The key ceremony for “{ $title }” is complete.
mail-trustee-publish-action = Nobody can vote until you announce the election.
mail-trustee-publish-button = Go to the election

mail-trustee-publish-meeting-subject = The meeting is ready to announce
mail-trustee-publish-meeting-purpose = The key ceremony for “{ $title }” is complete.
mail-trustee-publish-meeting-action = The members’ links will not work until you announce the meeting.
mail-trustee-publish-meeting-button = Go to the meeting

mail-trustee-visits-none = This is your last visit before voting opens.
mail-trustee-visits-one = After this, you need one more visit before voting opens.
mail-trustee-visits-several = After this, you need at most { $visits } more visits before voting opens. One is enough if all trustees agree on a time and open the page together.
mail-trustee-visits-during-meeting = During the meeting, you need to keep your page open, so that it can unlock each secret vote.
mail-trustee-visits-afterwards = Unlocking the result takes one visit after voting closes. We will email you each time it is your turn.
mail-trustee-visits-afterwards-mixed = Unlocking the result takes one or two visits after voting closes. We will email you each time it is your turn.
mail-trustee-visits-keep-open = Please keep the page open until the meeting ends. It then unlocks each further secret vote by itself.
mail-trustee-visits-after-mixing = If the others have not shuffled them yet, you may need one more visit to decrypt.
mail-trustee-visits-last = This is your last visit for this election.
