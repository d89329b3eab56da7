### A partner's mails to the members of the organisation that it guards (`$home`), and to the scrutineer. An empty line begins a
### paragraph. The list of what is recorded and the advice are put before the link.

mail-guarded-about = { $partner } guards “{ $title }” for { $home }. It keeps its own copy of the records, holds half the key, and tells members what is recorded in their name. For this, { $home } has given it their names and email addresses.

mail-guarded-deed-key = Your voting key was replaced after a change of device or link
mail-guarded-deed-proxy = A proxy was appointed in your name
mail-guarded-deed-ballot = A ballot was cast in your name
mail-guarded-deed-ballots = Ballots were cast in your name
mail-guarded-deed-proxy-ballot = Your proxy cast a ballot for you
mail-guarded-deed-proxy-ballots = Your proxy cast ballots for you
mail-guarded-deed-paper = You were marked as having voted on paper
mail-guarded-deed-paper-undone = The mark for your paper ballot was removed
mail-guarded-deed-struck = You were struck from the roll, so no ballot of yours counts
mail-guarded-times = { $event } ({ $count } times)
mail-guarded-holder = { $event }: { $holder }
mail-guarded-last-holder = { $event }, most recently { $holder }
mail-guarded-so-far = What is recorded in your name so far
mail-guarded-only = Only the following is recorded:
mail-guarded-votes = These votes have a ballot in your name:
mail-guarded-vote-several = { $title } ({ $count } ballots, of which only one counts)
mail-guarded-vote-cancelled = { $title } (cancelled)
mail-guarded-vote-cancelled-several = { $title } (cancelled, { $count } ballots)
mail-guarded-more-votes = You can open the full list below.
mail-guarded-last = To keep your inbox from filling up, you will get no more of these emails until voting ends. The page that this email leads to always shows the latest record.

mail-guarded-period = You have at least { $days } days to object.
mail-guarded-advice-news = If this is right, you do not need to do anything. If not, you can object below. Your objection goes to the scrutineer, { $scrutineer }.
mail-guarded-advice-summary = If this is right, you do not need to do anything. If something is wrong or missing, you can object below. Your objection goes to the scrutineer, { $scrutineer }.
mail-guarded-advice-no-ballot = If you did not vote, you do not need to do anything. If you did, or something else is wrong, you can object below. Your objection goes to the scrutineer, { $scrutineer }.

mail-guarded-news-subject = { $event } ({ $title })
mail-guarded-news-heading = { $event }
mail-guarded-news-button = That was not me
mail-guarded-news-text =
    Hello { $name },

    So far, this is recorded in your name in “{ $title }”, held by { $home }:

    { $link }

    { $last }

    { $about }

    You can check a ballot and the result on the page of { $partner }:
    { $page }

    Please do not forward this email. Anyone who has it can object in your name.

    { $organiser }

mail-guarded-summary-subject = { $title }: what was recorded in your name
mail-guarded-summary-heading = What was recorded in your name
mail-guarded-summary-button = That was not me
mail-guarded-summary-text =
    Hello { $name },

    The meeting “{ $title }”, held by { $home }, has ended. This is recorded in your name:

    { $link }

    { $about }

    You can check a ballot and the result on the page of { $partner }:
    { $page }

    Please do not forward this email. Anyone who has it can object in your name.

    { $organiser }

mail-guarded-no-ballot-subject = { $title }: no ballot was recorded in your name
mail-guarded-no-ballot-heading = No ballot was recorded in your name
mail-guarded-no-ballot-button = I did vote
mail-guarded-no-ballot-text =
    Hello { $name },

    Voting has ended in “{ $title }”, held by { $home }. No ballot is recorded in your name.

    { $link }

    { $about }

    You can check a ballot and the result on the page of { $partner }:
    { $page }

    Please do not forward this email. Anyone who has it can object in your name.

    { $organiser }

mail-guarded-no-ballot-yet-subject = { $title }: no ballot is recorded in your name so far
mail-guarded-no-ballot-yet-heading = No ballot is recorded in your name so far
mail-guarded-no-ballot-yet-button = I did vote
mail-guarded-no-ballot-yet-text =
    Hello { $name },

    Votes have been taken in the meeting “{ $title }”, held by { $home }, which has not been closed yet. So far, no ballot is recorded in your name.

    { $link }

    { $about }

    You can check a ballot and the result on the page of { $partner }:
    { $page }

    Please do not forward this email. Anyone who has it can object in your name.

    { $organiser }

mail-guarded-replaced-subject = { $home } has changed your email address
mail-guarded-replaced-heading = Your email address was changed
mail-guarded-replaced-text =
    Hello { $name },

    { $partner } guards the elections of { $home }, and tells members what is recorded in their name. { $home } has replaced or removed this address on its list of members, so these notices will no longer come here.

    If you asked for this change, you do not need to do anything. If not, please tell the scrutineer, { $scrutineer }, straight away. Someone could otherwise vote in your name without your noticing.

    { $organiser }

mail-guarded-list-first = No member is told anything until you approve the list.
mail-guarded-list-changed = The list has changed since it was last approved, and you will see only the changes. Until you approve them, notices go only to addresses that were approved before.

mail-guarded-list-subject = { $title }: please check the members’ addresses
mail-guarded-list-heading = Please check the members’ addresses
mail-guarded-list-button = Check the list
mail-guarded-list-text =
    Hello { $name },

    You are the scrutineer for “{ $title }”, held by { $home }. Please check that the names and addresses on its list really are those of the members. A member whose address is wrong would not notice a ballot cast in their name.

    { $effect }

    { $link }

    { $about }

    Please do not forward this email. Anyone who has the link can read and approve the list.

    { $organiser }

mail-guarded-objections-subject = { $title }: there are new objections
mail-guarded-objections-heading = There are new objections
mail-guarded-objections-button = See who objects
mail-guarded-objections-text =
    Hello { $name },

    You are the scrutineer for “{ $title }”, held by { $home }. Members can object if what is recorded in their name is wrong.

    Objections so far: { $count }

    Please contact these members and find out what happened. An objection can be mistaken, so it never removes a ballot. The number of objections is shown beside the result.

    { $link }

    { $about }

    Please do not forward this email. Anyone who has the link can read and approve the list.

    { $organiser }
