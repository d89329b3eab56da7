mail-nominations-subject = { $title }: Aufruf zu Vorschlägen
mail-nominations-heading = { $title }
mail-nominations-button = Zu den Vorschlägen
mail-nominations-text =
    Guten Tag { $name },

    Für „{ $title }“ können Sie jetzt Vorschläge einreichen.

    { $call }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Mit demselben Link und Code stimmen Sie später ab. Geben Sie beides nicht weiter: Wer sie kennt, kann an Ihrer Stelle handeln.

    { $contact }

    { $organiser }

mail-nominations-posts = Wir suchen Kandidatinnen und Kandidaten für: { $posts }.
mail-nominations-seat = { $post } (1 Sitz)
mail-nominations-seats = { $post } ({ $seats } Sitze)
mail-nominations-stand = Sie können jemanden vorschlagen oder selbst kandidieren.
mail-nominations-stand-if-eligible = Wenn Sie die Voraussetzungen erfüllen, können Sie auch selbst kandidieren.
mail-nominations-motions = Mitglieder können Anträge stellen.
mail-nominations-supporters = Nötige Unterstützungen je Vorschlag: { $number }. Wer den Vorschlag einreicht, zählt mit, außer bei der eigenen Kandidatur.
mail-nominations-deadline = Reichen Sie Ihre Vorschläge bis { $time } ein.
mail-nominations-support-deadline = Annehmen oder unterstützen können Sie einen Vorschlag bis { $time }.

mail-nomination-consent-subject = { $title }: Möchten Sie kandidieren?
mail-nomination-consent-heading = { $title }
mail-nomination-consent-button = Annehmen oder ablehnen
mail-nomination-consent-text =
    Guten Tag { $name },

    Sie wurden für „{ $post }“ vorgeschlagen. { $proposer }

    Bitte teilen Sie uns bis { $time } mit, ob Sie kandidieren. Wenn Sie annehmen, können Sie einen Text und ein Foto hinzufügen, die mit Ihrem Namen veröffentlicht werden. Vorher wird der Vorschlag den Mitgliedern nicht angezeigt.

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-admitted-subject = { $title }: Der Vorschlag ist zugelassen
mail-nomination-admitted-heading = { $title }
mail-nomination-admitted-button = Zu den Vorschlägen
mail-nomination-admitted-text =
    Guten Tag { $name },

    Dieser Vorschlag für „{ $title }“ wurde zugelassen:

    { $nomination }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-standing-subject = { $title }: Sie stehen auf dem Stimmzettel
mail-nomination-standing-heading = { $title }
mail-nomination-standing-button = Zu den Vorschlägen
mail-nomination-standing-text =
    Guten Tag { $name },

    Ihre Kandidatur ist zugelassen. Sie stehen bei „{ $title }“ für „{ $post }“ auf dem Stimmzettel.

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-refused-subject = { $title }: Der Vorschlag ist nicht zugelassen
mail-nomination-refused-heading = { $title }
mail-nomination-refused-button = Zu den Vorschlägen
mail-nomination-refused-text =
    Guten Tag { $name },

    Dieser Vorschlag für „{ $title }“ wurde nicht zugelassen:

    { $nomination }

    Die Begründung lautet: { $reason }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-reworded-subject = { $title }: Ihre Unterstützung zählt nicht mehr
mail-nomination-reworded-heading = { $title }
mail-nomination-reworded-button = Zu den Vorschlägen
mail-nomination-reworded-text =
    Guten Tag { $name },

    Sie haben diesen Vorschlag für „{ $title }“ unterstützt:

    { $nomination }

    Er wurde inzwischen geändert. Ihre Unterstützung zählt deshalb nicht mehr.

    { $again }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-proposer = Der Vorschlag kommt von { $name }.
mail-nomination-of-candidate = { $name }, für „{ $post }“
mail-nomination-of-motion = Der Antrag „{ $name }“
mail-nomination-support-again = Bitte lesen Sie die neue Fassung. Wenn Sie einverstanden sind, unterstützen Sie den Vorschlag bis { $time } erneut.
mail-nomination-support-late = Bitte lesen Sie die neue Fassung. Wenn Sie einverstanden sind, teilen Sie das der Wahlleitung mit, denn online ist die Frist abgelaufen.
mail-nomination-own-link = Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link kennt, kann an Ihrer Stelle antworten.

result-nominations-motions = Anträge von Mitgliedern
result-nominations-elected = Für „{ $post }“ ohne Gegenkandidatur und ohne Abstimmung gewählt: { $names }.
result-nominations-vacancies = Für die { $seats } Sitze gibt es zu wenige Kandidaturen. Die übrigen Sitze bleiben unbesetzt.
result-nominations-nobody = Für „{ $post }“ gibt es keine Kandidatur. Das Amt bleibt unbesetzt.
result-nominations-cancelled = Es gibt keine Kandidatur.
