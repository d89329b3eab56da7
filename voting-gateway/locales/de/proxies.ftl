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

mail-set-aside-subject = { $title }: Ihre vorab abgegebene Stimme ist entfallen
mail-set-aside-heading = { $title }
mail-set-aside-button = Zur Versammlung
mail-set-aside-text =
    Guten Tag { $name },

    { $change }

    { $note }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-set-aside-amended = die Versammlung hat „{ $item }“ geändert. Ihre vorab abgegebene Stimme zum ursprünglichen Wortlaut zählt daher nicht.
mail-set-aside-decided = die Versammlungsleitung hat zu „{ $item }“ eine Entscheidung ohne Stimmzettel festgestellt. Ihre vorab abgegebene Stimme zählt daher nicht.
mail-set-aside-cancelled = die Abstimmung über „{ $item }“ wurde abgebrochen. Ihre vorab abgegebene Stimme zählt daher nicht.
mail-set-aside-repeated = über „{ $item }“ wird erneut abgestimmt. Ihre vorab abgegebene Stimme hat im ersten Durchgang gezählt, lässt sich aber nicht übertragen.
mail-set-aside-vote-now = Bitte stimmen Sie jetzt erneut ab. Das geht mit Ihrem Link von überall, bis die Versammlungsleitung die Abstimmung schließt.
mail-set-aside-left-out = An der neuen Abstimmung können Sie nicht teilnehmen, weil Sie bei ihrem Aufruf weder angemeldet noch vertreten waren.
mail-set-aside-vote-later = Falls die Frage noch einmal gestellt wird, stimmen Sie bitte erneut ab. Das geht nur, wenn Sie oder Ihre Vertretung beim Aufruf der Abstimmung in der Versammlung angemeldet sind.
mail-set-aside-holder-bound = Solange die Frage unverändert ist, kann Ihre Vertretung dazu nicht für Sie abstimmen.
mail-set-aside-holder-free = Ihre Vertretung kann für Sie abstimmen. Stimmen Sie selbst ab, zählt Ihre eigene Stimme.
