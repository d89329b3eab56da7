### Nominations: their mails, and what they write into a ballot. An empty line begins a paragraph. A paragraph whose only variable
### has no value is left out. The call is also printed as a letter, so it must not speak of email.

mail-nominations-subject = { $title }: call for nominations
mail-nominations-heading = { $title }
mail-nominations-button = Go to the nominations
mail-nominations-text =
    Hello { $name },

    Nominations are open for “{ $title }”.

    { $call }

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    You will vote with the same link and code. Keep them to yourself: anyone who has them can act in your place.

    { $contact }

    { $organiser }

mail-nominations-posts = We are looking for candidates for: { $posts }.
mail-nominations-seat = { $post } (1 seat)
mail-nominations-seats = { $post } ({ $seats } seats)
mail-nominations-stand = You can propose somebody else, or stand yourself.
mail-nominations-stand-if-eligible = If you are eligible, you can also stand yourself.
mail-nominations-motions = Members can propose motions.
mail-nominations-supporters = Supporters needed for each proposal: { $number }. Whoever makes the proposal counts as the first, unless they propose themselves.
mail-nominations-deadline = Send your proposals by { $time }.
mail-nominations-support-deadline = You can accept or support a nomination until { $time }.

mail-nomination-consent-subject = { $title }: will you stand?
mail-nomination-consent-heading = { $title }
mail-nomination-consent-button = Accept or decline
mail-nomination-consent-text =
    Hello { $name },

    You have been proposed as a candidate for “{ $post }”. { $proposer }

    Please tell us by { $time } whether you will stand. If you accept, you can add a statement and a photo, which will be published with your name. Until then, members are not shown your nomination.

    { $link }

    If the link does not work, go to { $code_page } and enter this access code:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-admitted-subject = { $title }: the nomination has been admitted
mail-nomination-admitted-heading = { $title }
mail-nomination-admitted-button = Go to the nominations
mail-nomination-admitted-text =
    Hello { $name },

    This nomination for “{ $title }” has been admitted:

    { $nomination }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-standing-subject = { $title }: you are on the ballot
mail-nomination-standing-heading = { $title }
mail-nomination-standing-button = Go to the nominations
mail-nomination-standing-text =
    Hello { $name },

    Your nomination has been admitted. You are on the ballot for “{ $post }” in “{ $title }”.

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-refused-subject = { $title }: the nomination has not been admitted
mail-nomination-refused-heading = { $title }
mail-nomination-refused-button = Go to the nominations
mail-nomination-refused-text =
    Hello { $name },

    This nomination for “{ $title }” has not been admitted:

    { $nomination }

    The reason given is: { $reason }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-reworded-subject = { $title }: your support no longer counts
mail-nomination-reworded-heading = { $title }
mail-nomination-reworded-button = Go to the nominations
mail-nomination-reworded-text =
    Hello { $name },

    You supported this nomination for “{ $title }”:

    { $nomination }

    It has been changed since then, so your support no longer counts.

    { $again }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-proposer = { $name } proposed you.
mail-nomination-of-candidate = { $name }, for “{ $post }”
mail-nomination-of-motion = The motion “{ $name }”
mail-nomination-support-again = Please read the new version. If you agree with it, support it again by { $time }.
mail-nomination-support-late = Please read the new version. If you agree with it, tell the organisers, because the deadline for supporting it online has passed.
mail-nomination-own-link = Please do not forward this email. Anyone who has the link can answer in your place.

result-nominations-motions = Motions from members
result-nominations-elected = Elected unopposed for “{ $post }”, without a vote: { $names }.
result-nominations-vacancies = There are fewer candidates than the { $seats } seats, so the rest stay vacant.
result-nominations-nobody = There are no candidates for “{ $post }”, so it stays vacant.
result-nominations-cancelled = There are no candidates.
