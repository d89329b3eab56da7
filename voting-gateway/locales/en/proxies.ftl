### Mails about proxies. An empty line begins a paragraph. A paragraph whose only variable has no value is left out.

mail-proxy-granted-subject = { $title }: you have been appointed as a proxy
mail-proxy-granted-heading = { $title }
mail-proxy-granted-button = See whom you represent
mail-proxy-granted-text =
    Hello { $name },

    You have been appointed to vote on behalf of { $members } in “{ $title }”. { $note }

    { $ended }

    { $period }

    { $place }

    { $link }

    If you cannot or do not want to do this, open the link and decline the proxy. The member can then appoint someone else.

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-ended-subject = { $title }: a proxy has ended
mail-proxy-ended-heading = { $title }
mail-proxy-ended-button = See whom you represent
mail-proxy-ended-text =
    Hello { $name },

    This confirms that a proxy you held in “{ $title }” has ended.

    { $ended }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-declined-subject = { $title }: your proxy was declined
mail-proxy-declined-heading = { $title }
mail-proxy-declined-button = Vote or appoint someone else
mail-proxy-declined-text =
    Hello { $name },

    { $holder } has declined to be your proxy in “{ $title }”. To have your say, take part yourself or appoint someone else. { $note }

    { $period }

    { $place }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-moved-subject = { $title }: { $news }
mail-proxy-moved-heading = { $title }
mail-proxy-moved-button = See whom you represent
mail-proxy-moved-text =
    Hello { $name },

    { $change } Your link stays valid, and so do the proxies that you hold. { $note }

    { $period }

    { $place }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-no-longer = You no longer represent { $members }. Any vote you have already cast on their behalf still counts, unless they replace it.
mail-proxy-ballot-stays = A vote already cast on your behalf still counts. You can replace it with your own while voting is open.
mail-proxy-no-own-vote = You are not on the list of voters, so you have no vote of your own.
mail-proxy-check-in = You can vote as a proxy once you have checked in at the meeting.
mail-proxy-do-not-forward = Please do not forward this email. Anyone who has the link or the code can vote in your place.
mail-proxy-sign-in = On that page, sign in or enter the access code you were given.

mail-set-aside-subject = { $title }: your early vote has been set aside
mail-set-aside-heading = { $title }
mail-set-aside-button = Go to the meeting
mail-set-aside-text =
    Hello { $name },

    { $change }

    { $note }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-set-aside-amended = The meeting has amended “{ $item }”, so your early vote on the original wording does not count.
mail-set-aside-decided = The chair declared “{ $item }” decided without a ballot, so your early vote does not count.
mail-set-aside-cancelled = The vote on “{ $item }” has been cancelled, so your early vote does not count.
mail-set-aside-repeated = The chair has called another vote on “{ $item }”. Your early vote counted in the first round, but cannot be carried over.
mail-set-aside-vote-now = Please vote again now. You can do so from anywhere with your link, until the chair closes the vote.
mail-set-aside-left-out = You cannot take part in the new vote, because you were neither checked in nor represented when it was called.
mail-set-aside-vote-later = If the question is put again, please vote again. You can only do so if you or your proxy are checked in at the meeting when the vote is called.
mail-set-aside-holder-bound = While the question is unchanged, your proxy cannot vote for you on it.
mail-set-aside-holder-free = Your proxy can vote for you. A vote of your own replaces theirs.
