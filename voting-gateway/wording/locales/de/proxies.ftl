mail-proxy-granted-subject = { $title }: Sie haben eine Vollmacht erhalten
mail-proxy-granted-heading = { $title }
mail-proxy-granted-button = Vollmachten ansehen
mail-proxy-granted-text =
    Guten Tag { $name },

    Sie wurden bevollmächtigt, bei „{ $title }“ für { $members } abzustimmen. { $note }

    { $ended }

    { $period }

    { $place }

    { $link }

    Wenn Sie das nicht übernehmen können oder möchten, öffnen Sie den Link und lehnen Sie die Vollmacht ab. Das Mitglied kann dann jemand anderen bevollmächtigen.

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-ended-subject = { $title }: Eine Vollmacht ist erloschen
mail-proxy-ended-heading = { $title }
mail-proxy-ended-button = Vollmachten ansehen
mail-proxy-ended-text =
    Guten Tag { $name },

    An Ihren Vollmachten für „{ $title }“ hat sich etwas geändert.

    { $ended }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-declined-subject = { $title }: Ihre Vollmacht wurde abgelehnt
mail-proxy-declined-heading = { $title }
mail-proxy-declined-button = Selbst abstimmen oder neu bevollmächtigen
mail-proxy-declined-text =
    Guten Tag { $name },

    { $holder } hat Ihre Vollmacht für „{ $title }“ abgelehnt. Damit Ihre Stimme zählt, nehmen Sie bitte selbst teil oder bevollmächtigen Sie jemand anderen. { $note }

    { $period }

    { $place }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-moved-subject = { $title }: { $news }
mail-proxy-moved-heading = { $title }
mail-proxy-moved-button = Vollmachten ansehen
mail-proxy-moved-text =
    Guten Tag { $name },

    { $change } Ihr Link und Ihre Vollmachten bleiben gültig. { $note }

    { $period }

    { $place }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-no-longer = Sie vertreten { $members } nicht mehr. Stimmen, die Sie bereits in Vollmacht abgegeben haben, zählen weiterhin, sofern das Mitglied sie nicht ersetzt.
mail-proxy-ballot-stays = Eine Stimme, die bereits für Sie abgegeben wurde, zählt weiterhin. Solange die Abstimmung läuft, können Sie sie durch Ihre eigene ersetzen.
mail-proxy-no-own-vote = Sie stehen nicht auf der Liste der Stimmberechtigten und haben daher keine eigene Stimme.
mail-proxy-check-in = Sie können in Vollmacht abstimmen, sobald Sie sich bei der Versammlung angemeldet haben.
mail-proxy-do-not-forward = Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.
mail-proxy-sign-in = Melden Sie sich auf dieser Seite an, oder geben Sie den Zugangscode ein, den Sie erhalten haben.
