mail-frame-subject-for = Für { $name } – { $subject }
mail-frame-ask = Bei Fragen wenden Sie sich bitte an { $contact }.
mail-frame-reply = Bei Fragen antworten Sie einfach auf diese E-Mail.
mail-frame-copy-link = Falls die Schaltfläche nicht funktioniert, kopieren Sie diese Adresse in Ihren Browser:
mail-frame-privacy = Datenschutz
mail-frame-imprint = Impressum

mail-invitation-subject = { $title }: Ihr Link zur Abstimmung
mail-invitation-heading = { $title }
mail-invitation-button = Zum Stimmzettel
mail-invitation-text =
    Guten Tag { $name },

    wir laden Sie zur Abstimmung „{ $title }“ ein. Die Stimmabgabe dauert nur wenige Minuten. Ein Passwort brauchen Sie nicht.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-reminder-subject = { $title }: Sie können noch abstimmen
mail-reminder-heading = { $title }
mail-reminder-button = Zum Stimmzettel
mail-reminder-text =
    Guten Tag { $name },

    für die Abstimmung „{ $title }“ liegt uns noch keine Stimme von Ihnen vor. Sie können noch teilnehmen.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-proxies-subject = { $title }: Sie können noch in Vollmacht abstimmen
mail-proxies-heading = { $title }
mail-proxies-button = In Vollmacht abstimmen
mail-proxies-text =
    Guten Tag { $name },

    Sie haben für die Abstimmung „{ $title }“ eine Vollmacht. Für mindestens ein Mitglied, das Sie vertreten, liegt uns noch keine Stimme vor. Sie können sie noch abgeben.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-restored-subject = { $title }: Von Ihnen liegt keine Stimme vor
mail-restored-heading = { $title }
mail-restored-button = Zum Stimmzettel
mail-restored-text =
    Guten Tag { $name },

    unser Server ist ausgefallen und musste aus einer Sicherung wiederhergestellt werden. Stimmen, die nach dieser Sicherung abgegeben wurden, sind verloren gegangen. Für „{ $title }“ liegt uns keine Stimme von Ihnen vor.

    Falls Sie schon abgestimmt haben, stimmen Sie bitte noch einmal ab, auch wenn Sie eine Quittung haben. Ihre Stimme zählt nur einmal. Bitte entschuldigen Sie die Umstände.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-replacement-subject = { $title }: Bitte stimmen Sie noch einmal ab
mail-replacement-heading = { $title }
mail-replacement-button = Zum Stimmzettel
mail-replacement-text =
    Guten Tag { $name },

    „{ $title }“ musste abgebrochen und neu angesetzt werden. Falls Sie schon abgestimmt haben, müssen Sie noch einmal abstimmen. Bitte entschuldigen Sie die Umstände.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-voted-subject = { $title }: Ihr Link
mail-voted-heading = { $title }
mail-voted-button = Zum Stimmzettel
mail-voted-text =
    Guten Tag { $name },

    Hier ist Ihr Link für „{ $title }“. Ihre Stimme ist bereits eingegangen und zählt.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-corrected-subject = { $title }: eine Berichtigung
mail-corrected-heading = { $title }
mail-corrected-button = Berichtigten Wortlaut ansehen
mail-corrected-text =
    Guten Tag { $name },

    wir haben einen Fehler im Wortlaut von „{ $title }“ berichtigt. Ihr Link bleibt derselbe. Falls Sie schon abgestimmt haben, zählt Ihre Stimme weiterhin.

    { $link }

    { $contact }

    { $organiser }

mail-cancelled-subject = { $title }: abgesagt
mail-cancelled-heading = { $title }
mail-cancelled-void = Es wird kein Ergebnis geben. Falls Sie schon abgestimmt haben, zählt Ihre Stimme nicht.
mail-cancelled-text =
    Guten Tag { $name },

    „{ $title }“ wurde abgesagt.

    { $contact }

    { $organiser }

mail-meeting-subject = { $title }: Ihr Link zur Versammlung
mail-meeting-heading = { $title }
mail-meeting-button = Zur Versammlung
mail-meeting-text =
    Guten Tag { $name },

    wir laden Sie zur Versammlung „{ $title }“ ein. Mit Ihrem persönlichen Link melden Sie sich an und stimmen ab, im Saal oder von zu Hause. Er gilt für die ganze Versammlung. Ein Passwort brauchen Sie nicht.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-moved-news-time = neuer Termin
mail-moved-news-place = neuer Ort
mail-moved-news-both = neuer Termin und neuer Ort
mail-moved-news-either = neuer Termin oder Ort
mail-moved-change-time = der Termin der Versammlung „{ $title }“ hat sich geändert.
mail-moved-change-place = der Ort der Versammlung „{ $title }“ hat sich geändert.
mail-moved-change-both = der Termin und der Ort der Versammlung „{ $title }“ haben sich geändert.
mail-moved-change-either = der Termin oder der Ort der Versammlung „{ $title }“ hat sich geändert.
mail-moved-earlier-time = Zuvor wurde bereits der Termin geändert.
mail-moved-earlier-place = Zuvor wurde bereits der Ort geändert.

mail-moved-subject = { $title }: { $news }
mail-moved-heading = { $title }
mail-moved-button = Zur Versammlung
mail-moved-text =
    Guten Tag { $name },

    { $change } Falls sie in Ihrem Kalender steht, passen Sie den Eintrag bitte an.

    { $period }

    Ihr Link bleibt derselbe. Eine Vollmacht, die Sie erteilt haben, und Ihre vorab abgegebenen Stimmen gelten weiter.

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-adjourned-subject = { $title }: Die Versammlung ist vertagt
mail-adjourned-heading = { $title }
mail-adjourned-button = Zur Versammlung
mail-adjourned-text =
    Guten Tag { $name },

    die Versammlung „{ $title }“ wurde vertagt.

    { $period }

    Ihr Link bleibt gültig, ebenso eine Vollmacht, die Sie erteilt haben. Vorab abgegebene Stimmen zählen weiter bei Punkten, die noch nicht geändert, entschieden oder zur Abstimmung gestellt wurden. Für eine wiederholte Abstimmung gelten sie nicht. Bitte melden Sie sich zur Fortsetzung erneut an, auch wenn Sie schon dabei waren.

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-correction-subject = { $title }: Ihr Link hat sich geändert
mail-correction-heading = { $title }
mail-correction-button = Neuen Link öffnen
mail-correction-text =
    Guten Tag { $name },

    hier ist Ihr neuer Link für „{ $title }“. Der bisherige Link und der bisherige Zugangscode gelten nicht mehr.

    { $period }

    { $link }

    Falls der Link nicht funktioniert, öffnen Sie { $code_page } und geben Sie diesen Zugangscode ein:
    { $access_code }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link oder den Code kennt, kann an Ihrer Stelle abstimmen.

    { $contact }

    { $organiser }

mail-recorded-subject = { $title }: Ihre Stimme ist eingegangen
mail-recorded-heading = Ihre Stimme ist eingegangen
mail-recorded-button = Stimmzettel prüfen
mail-recorded-text =
    Guten Tag { $name },

    vielen Dank für Ihre Teilnahme an „{ $title }“. Ihr Stimmzettel ist unter diesem Code gespeichert:
    { $code }

    Mit dem Code können Sie selbst prüfen, ob Ihr Stimmzettel vorliegt.

    { $link }

    Falls Sie nicht abgestimmt haben, melden Sie sich bitte sofort. Möglicherweise hat jemand anderes Ihren Link benutzt.

    { $contact }

    { $organiser }

mail-result-subject = { $title }: das Ergebnis
mail-result-heading = Ergebnis: { $title }
mail-result-button = Zum vollständigen Ergebnis
mail-result-text =
    Guten Tag { $name },

    die Ergebnisse von „{ $title }“ stehen fest. Vielen Dank an alle, die teilgenommen haben.

    { $result }

    { $link }

    { $contact }

    { $organiser }

mail-account-invitation-subject = Ihr Konto für Wahlen
mail-account-invitation-heading = Richten Sie Ihr Konto ein
mail-account-invitation-button = Passwort festlegen
mail-account-invitation-text =
    Guten Tag { $name },

    für Sie wurde ein Konto angelegt. Sobald Sie ein Passwort festgelegt haben, können Sie sich als { $address } anmelden.

    { $link }

    Der Link ist 24 Stunden gültig und funktioniert nur einmal. Falls Sie diese E-Mail nicht erwartet haben, können Sie sie ignorieren.

mail-account-reset-subject = Ein neues Passwort
mail-account-reset-heading = Legen Sie ein neues Passwort fest
mail-account-reset-button = Passwort festlegen
mail-account-reset-text =
    Guten Tag { $name },

    für { $address } wurde ein neues Passwort angefordert.

    { $link }

    Der Link ist 24 Stunden gültig und funktioniert nur einmal. Falls die Anfrage nicht von Ihnen stammt, können Sie diese E-Mail ignorieren. Ihr Passwort bleibt dann unverändert.

mail-account-alert-subject = { $event }
mail-account-alert-heading = { $event }
mail-account-alert-button = Konto prüfen
mail-account-alert-text =
    Guten Tag { $name },

    dies ist ein Sicherheitshinweis zu Ihrem Konto { $address }.

    { $event }.
    Gerät: { $device }
    Zeit: { $time }

    Wenn Sie damit gerechnet haben, müssen Sie nichts tun. Andernfalls beenden Sie unbekannte Sitzungen, ändern Sie Ihr Passwort und informieren Sie einen Administrator.

    { $link }

mail-troubles-begun-subject = { $headline }
mail-troubles-begun-heading = { $headline }
mail-troubles-begun-button = Seite „Heute“ öffnen
mail-troubles-begun-text =
    Guten Tag { $name },

    Ihr Wahlserver unter { $server } braucht Ihre Hilfe. { $problem }

    Was das für die Wählenden bedeutet: { $voters }

    Was zu tun ist: { $action }

    Für den Betrieb des Servers: { $detail }

    { $link }

    Alle Administratoren erhalten diese E-Mail. Wir erinnern Sie einmal am Tag und melden uns, wenn die Störung behoben ist.

mail-troubles-over-subject = Behoben: { $headline }
mail-troubles-over-heading = { $headline }
mail-troubles-over-button = Seite „Heute“ öffnen
mail-troubles-over-text =
    Guten Tag { $name },

    die Störung Ihres Wahlservers unter { $server } ist behoben. { $outcome }

    { $link }

mail-troubles-reminder = Erinnerung: { $headline }

mail-troubles-copy-headline = Ihr Wahlserver kann seine laufende Kopie nicht schreiben
mail-troubles-copy-problem = Er kann seine laufende Kopie nicht aktuell halten.
mail-troubles-copy-voters = Sie können weiter abstimmen, aber bei einem Ausfall des Servers gingen ihre Stimmzettel verloren.
mail-troubles-copy-action = Prüfen Sie, ob der Ordner oder Bucket der Kopie erreichbar ist und Platz hat und ob der Zugangsschlüssel noch gilt. Der Befehl „voting doctor“ auf dem Server hilft bei der Suche. Danach holt die Kopie von selbst auf.
mail-troubles-copy-over = Die laufende Kopie meldet keinen Fehler mehr
mail-troubles-copy-outcome = Die Kopie wird wieder geschrieben, sofern kein Administrator sie abgeschaltet hat.
mail-troubles-copy-voters-waiting = Neue Stimmzettel werden erst bestätigt, wenn die Kopie wieder funktioniert.

mail-troubles-backup-headline = Ihr Wahlserver kann keine Sicherungen erstellen
mail-troubles-backup-problem = Entweder ließ sich die letzte planmäßige Sicherung nicht erstellen, oder die Sicherungen sind ausgeschaltet.
mail-troubles-backup-voters = Die Stimmabgabe hängt nicht von den Sicherungen ab. Gingen die Daten des Servers jetzt verloren, würden in seinen Sicherungen aber die neuesten Änderungen fehlen.
mail-troubles-backup-action = Bitten Sie die Person, die den Server betreibt, die unten genannte Ursache zu beheben. Der Server versucht es mindestens einmal pro Stunde und nach jedem Neustart erneut. Bewahren Sie die vorhandenen Sicherungen auf.
mail-troubles-backup-over = Die Sicherungen schlagen nicht mehr fehl
mail-troubles-backup-outcome = Sofern die Sicherungen nicht abgeschaltet wurden, gibt es wieder eine aktuelle.

mail-troubles-old-backups-headline = Alte Sicherungen Ihres Wahlservers enthalten noch gelöschte Daten
mail-troubles-old-backups-problem = Vor mehr als 30 Tagen wurden personenbezogene Daten gelöscht, aber die Sicherungen mit diesen Daten sind noch vorhanden.
mail-troubles-old-backups-voters = Sie können wie gewohnt abstimmen, aber ihre Daten bleiben länger gespeichert als vorgesehen.
mail-troubles-old-backups-action = Bitten Sie die Person, die den Server betreibt, die unten genannte Ursache zu beheben. Der Server entfernt diese Sicherungen selbst, sobald er eine neuere hat und die alten löschen darf.
mail-troubles-old-backups-over = Bei den alten Sicherungen ist nichts mehr zu tun
mail-troubles-old-backups-outcome = Der Server findet keine überfälligen Sicherungen mehr. Ordner, die er nicht lesen kann oder nicht mehr verwendet, und die Ordner anderer Gateways kann er nicht prüfen.

mail-troubles-redis-headline = Es gibt ein Problem mit der Datenbank Ihres Wahlservers
mail-troubles-redis-problem = Er speichert Konten, Wählerlisten und die Schlüssel geheimer Wahlen in einer Redis-Datenbank. Diese könnte Daten verlieren oder keine Änderungen mehr speichern.
mail-troubles-redis-voters = Gespeicherte Stimmzettel sind sicher. Es kann aber sein, dass sich manche nicht anmelden oder nicht abstimmen können.
mail-troubles-redis-action = Bitten Sie die Person, die den Server betreibt, die unten genannte Ursache zu beheben. Bewahren Sie die vorhandenen Sicherungen auf.
mail-troubles-redis-over = Die Datenbank arbeitet wieder normal
mail-troubles-redis-outcome = Die letzte Prüfung seiner Datenbank war in Ordnung.

mail-troubles-outdated-headline = Ihr Wahlserver hat die neuesten Änderungen verloren
mail-troubles-outdated-problem = Ein Teil seiner Daten ist veraltet. Das kann nach einem Ausfall der Datenbank oder nach dem Einspielen einer Sicherung vorkommen.
mail-troubles-outdated-voters = Gespeicherte Stimmzettel sind sicher. Bei den betroffenen Wahlen können manche aber womöglich erst wieder abstimmen, wenn das behoben ist.
mail-troubles-outdated-action = Auf der Seite „Heute“ sehen Sie, was betroffen ist. Wie Sie es beheben, steht im Handbuch unter „When something fails“.
mail-troubles-outdated-over = Der Datenverlust ist geklärt
mail-troubles-outdated-outcome = Es muss nichts mehr repariert werden.

mail-troubles-disk-headline = Der Speicherplatz Ihres Wahlservers wird knapp
mail-troubles-disk-problem = Seine Festplatte ist voll oder fast voll.
mail-troubles-disk-voters = Ist die Festplatte voll, kann kein Stimmzettel mehr gespeichert werden, und der Server kann ausfallen. Bereits gespeicherte Stimmzettel bleiben erhalten.
mail-troubles-disk-action = Löschen Sie Dateien, die Sie nicht mehr brauchen, etwa alte Protokolle, oder vergrößern Sie die Festplatte. Löschen Sie nichts im Datenordner des Servers. War die Festplatte ganz voll, starten Sie den Server danach neu.
mail-troubles-disk-over = Ihr Wahlserver hat wieder genug Speicherplatz
mail-troubles-disk-outcome = Auf seiner Festplatte ist wieder genug Platz.

mail-troubles-clock-headline = Die Uhr Ihres Wahlservers ist gesprungen
mail-troubles-clock-problem = Seine Uhr ist gesprungen, das Datum könnte also falsch sein.
mail-troubles-clock-voters = Bis die Uhrzeit stimmt oder bestätigt ist, lässt sich keine Wahl beenden oder auszählen, auch nicht von Hand, und wegen dieses Datums werden keine Daten gelöscht. Die Stimmabgabe kann unterbrochen sein.
mail-troubles-clock-action = Prüfen Sie Datum und Uhrzeit des Servers und korrigieren Sie sie, falls nötig. Stimmen sie, bestätigen Sie die Uhrzeit auf der Seite „Heute“.
mail-troubles-clock-over = Ihr Wahlserver vertraut seiner Uhr wieder
mail-troubles-clock-outcome = Wahlen enden wieder planmäßig. War die Stimmabgabe unterbrochen, sollten Sie eine Verlängerung erwägen.

mail-troubles-certificate-headline = Ihr Wahlserver kann sein Zertifikat nicht erneuern
mail-troubles-certificate-problem = Er kann das Zertifikat, das seine Webadresse absichert, nicht beziehen oder erneuern.
mail-troubles-certificate-voters = Sobald das Zertifikat abläuft, warnen Browser vor der Seite, und niemand kann mehr abstimmen.
mail-troubles-certificate-action = Prüfen Sie, ob die Domain noch auf diesen Server zeigt und die Ports 80 und 443 aus dem Internet erreichbar sind. Der Server versucht es weiter. Wenn Sie ein eigenes Zertifikat verwenden, ersetzen Sie dessen Dateien.
mail-troubles-certificate-over = Ihr Wahlserver hat ein gültiges Zertifikat
mail-troubles-certificate-outcome = Er hat wieder ein gültiges Zertifikat.

mail-troubles-webhook-headline = Ihr Wahlserver erreicht eine angebundene Anwendung nicht
mail-troubles-webhook-problem = Eine andere Anwendung nimmt die Webhooks nicht an, die sie über Ihre Wahlen informieren.
mail-troubles-webhook-voters = Sie können wie gewohnt abstimmen, aber die andere Anwendung zeigt den Stand oder das Ergebnis einer Wahl vielleicht verspätet oder gar nicht an.
mail-troubles-webhook-action = Bitten Sie die Person, die diese Anwendung betreibt, nachzusehen. Öffnen Sie dann Einstellungen → Webhooks und senden Sie einen Test. Wird die Anwendung nicht mehr genutzt, entfernen Sie dort ihren Webhook.
mail-troubles-webhook-over = Die Webhooks Ihres Wahlservers schlagen nicht mehr fehl
mail-troubles-webhook-outcome = Kein Webhook schlägt mehr fehl.

mail-trial-subject = Testmail von Ihrem Wahlserver
mail-trial-heading = Der Versand funktioniert
mail-trial-text =
    Guten Tag,

    Ihr Wahlserver kann E-Mails versenden. Die Einladungen an die Mitglieder werden so aussehen wie diese Nachricht.

mail-events-new-device = Anmeldung auf einem neuen Gerät
mail-events-password-changed = Ihr Passwort wurde geändert
mail-events-passkey-added = Ein Passkey wurde hinzugefügt
mail-events-passkey-removed = Ein Passkey wurde entfernt
mail-events-authenticator-added = Eine Authenticator-App wurde eingerichtet
mail-events-authenticator-removed = Ihre Authenticator-App wurde entfernt
mail-events-recovery-codes-renewed = Ihre Wiederherstellungscodes wurden ersetzt
mail-events-recovery-code-used = Ein Wiederherstellungscode wurde verwendet
mail-events-wrong-codes = Mehrere falsche Einmalcodes wurden eingegeben
mail-events-factors-reset = Ein Administrator hat Ihre zweiten Faktoren entfernt
mail-events-token-created = Ein Token für ein Programm wurde erstellt
mail-events-provider-linked = Die Anmeldung einer Organisation wurde mit Ihrem Konto verknüpft

mail-period-between = Sie können von { $opens } bis { $closes } abstimmen.
mail-period-until = Sie können bis { $closes } abstimmen.
mail-period-not-open = Sie können abstimmen, sobald die Wahlleitung die Abstimmung eröffnet.
mail-period-open = Die Abstimmung läuft, bis die Wahlleitung sie beendet.
mail-period-opens = Beginn der Abstimmung
mail-period-closes = Ende der Abstimmung

mail-meeting-period-begun = Die Versammlung hat begonnen.
mail-meeting-period-begins = Die Versammlung beginnt am { $opens }.
mail-meeting-period-continues = Die Versammlung wird am { $opens } fortgesetzt.
mail-meeting-period-not-open = Sie können sich anmelden, sobald die Versammlung eröffnet ist.
mail-meeting-period-opens = Beginn der Versammlung
mail-meeting-period-closes = Ende der Versammlung

mail-notice-place = Ort
mail-notice-agenda = Tagesordnung
mail-notice-early = Darüber können Sie mit Ihrem Link schon jetzt abstimmen.
mail-notice-early-amended = Ändert die Versammlung einen Antrag, zählen vorab abgegebene Stimmen zum ursprünglichen Wortlaut nicht.
mail-notice-audience = Nur für „{ $name }“
mail-notice-exceptions = Einzelne Mitglieder sind von dieser Abstimmung ausgeschlossen
mail-notice-paper = Unterlage
mail-notice-statement = Vorstellung von { $name }
mail-notice-too-long = Ein Teil davon ist zu lang für eine E-Mail. Über Ihren Link können Sie alles lesen.
mail-notice-more-items = Die Tagesordnung ist zu lang für eine E-Mail. Über Ihren Link sehen Sie alle Punkte.
mail-notice-details = Die ausführliche Tagesordnung finden Sie über Ihren Link.
mail-notice-private-files = Die Unterlagen und Vorstellungen finden Sie über Ihren Link.

mail-notice-proxies = Wenn Sie nicht teilnehmen können
mail-notice-proxy-how = Öffnen Sie Ihren Link und erteilen Sie einem anderen Mitglied eine Vollmacht. Es stimmt dann für Sie ab. Sie können uns auch eine schriftliche Vollmacht schicken.
mail-notice-proxy-chair = Auch die Versammlungsleitung übernimmt Vollmachten.
mail-notice-proxy-outsider = Sie können auch jemanden benennen, der kein Mitglied ist.
mail-notice-proxy-limit-one = Ein Mitglied kann nur eine Vollmacht übernehmen.
mail-notice-proxy-limit = Ein Mitglied kann bis zu { $count } Vollmachten übernehmen.
mail-notice-proxy-instructions = Wenn Sie einen Punkt selbst entscheiden möchten, stimmen Sie vorab ab, wo die Tagesordnung das anbietet. Ihre Vertretung kann diese Stimme nicht ändern.

mail-notice-rules = Regeln
mail-notice-quorum = Für die Beschlussfähigkeit erforderlich: { $quorum }.
mail-notice-casting-vote = Bei Stimmengleichheit gibt die Versammlungsleitung den Ausschlag.
mail-notice-second-call = Wird die Versammlung vertagt, weil sie nicht beschlussfähig ist, gilt für die Fortsetzung dieses Quorum: { $quorum }.
mail-notice-second-call-any = Wird die Versammlung vertagt, weil sie nicht beschlussfähig ist, ist die Fortsetzung ohne Rücksicht auf die Zahl der Anwesenden beschlussfähig.
mail-notice-second-call-now = Die Versammlung wurde vertagt, weil sie nicht beschlussfähig war. Jetzt gilt dieses Quorum: { $quorum }.
mail-notice-second-call-now-any = Die Versammlung wurde vertagt, weil sie nicht beschlussfähig war. Jetzt ist sie ohne Rücksicht auf die Zahl der Anwesenden beschlussfähig.
mail-notice-in-person = Mitglieder, die sich vertreten lassen, zählen dabei nicht mit.
mail-notice-at-least = mindestens { $part } { $base }
mail-notice-more-than = mehr als { $part } { $base }
mail-notice-of-members = der Mitglieder
mail-notice-of-votes = aller Stimmen

mail-figures-ballots = Abgegebene Stimmzettel: { $ballots }.
mail-figures-more = Die übrigen Zahlen finden Sie im vollständigen Ergebnis.
mail-figures-amendment = Änderungsantrag { $number } zu „{ $title }“
mail-figures-wording = Wortlaut
mail-figures-changes = Änderungen
mail-figures-further-round = Es folgte ein weiterer Durchgang.
mail-figures-final-wording = Geänderter Wortlaut
mail-figures-long-wording = Der Wortlaut steht im Protokoll.
mail-figures-first-round-only = Vorab abgegebene Stimmen, die nur im ersten Durchgang zählten: { $ballots }.
mail-figures-set-aside = Vorab abgegebene Stimmen, die nicht gezählt wurden: { $ballots }.
mail-figures-unpublished-title = Noch nicht veröffentlicht
mail-figures-unpublished = Mindestens eine Abstimmung ist ausgezählt, ihr Ergebnis aber nicht veröffentlicht.
mail-figures-more-decisions = Die übrigen Beschlüsse stehen im Protokoll.

mail-trustee-greeting = Guten Tag { $name },
mail-trustee-subject = { $subject } ({ $title })
mail-trustee-reminder = Erinnerung: { $subject } ({ $title })

mail-trustee-key-subject = Bitte erstellen Sie Ihren Treuhänder-Schlüssel
mail-trustee-key-purpose = Sie wurden für „{ $title }“ als Treuhänder benannt. Treuhänder schützen das Wahlgeheimnis: Jeder hat einen Schlüssel, und nur mit { $threshold } von { $count } Schlüsseln lässt sich das Ergebnis entschlüsseln.
mail-trustee-key-action = Ihren Schlüssel zu erstellen dauert etwa fünf Minuten. Der Link ist nur für Sie bestimmt. Bitte leiten Sie diese E-Mail nicht weiter.
mail-trustee-key-button = Schlüssel erstellen

mail-trustee-ceremony-subject = Sie sind in der Schlüsselzeremonie an der Reihe
mail-trustee-ceremony-purpose = die Treuhänder von „{ $title }“ erstellen gerade den Schlüssel, mit dem die Stimmzettel verschlüsselt werden. Jetzt sind Sie an der Reihe. Vorher kann die Abstimmung nicht beginnen.
mail-trustee-ceremony-action = Öffnen Sie den Link auf dem Gerät mit Ihrem Schlüssel oder halten Sie Ihre Schlüsseldatei bereit. Es dauert etwa eine Minute.
mail-trustee-ceremony-button = Zur Schlüsselzeremonie

mail-trustee-mix-subject = Bitte mischen Sie die Stimmzettel
mail-trustee-mix-purpose = die Abstimmung „{ $title }“ ist beendet. Vor dem Entschlüsseln werden die Stimmzettel von { $threshold } der { $count } Treuhänder gemischt, damit sich keiner einer Person zuordnen lässt.
mail-trustee-mix-action = Öffnen Sie den Link auf dem Gerät mit Ihrem Schlüssel oder halten Sie Ihre Schlüsseldatei bereit. Lassen Sie die Seite geöffnet, bis sie fertig ist: etwa eine Minute, bei Tausenden Stimmzetteln länger.
mail-trustee-mix-button = Stimmzettel mischen

mail-trustee-decrypt-subject = Bitte entschlüsseln Sie das Ergebnis
mail-trustee-decrypt-purpose = die Abstimmung „{ $title }“ ist beendet. Für die Auszählung muss das Ergebnis von { $threshold } der { $count } Treuhänder entschlüsselt werden.
mail-trustee-decrypt-action = Öffnen Sie den Link auf dem Gerät mit Ihrem Schlüssel oder halten Sie Ihre Schlüsseldatei bereit. Es dauert etwa eine Minute.
mail-trustee-decrypt-button = Ergebnis entschlüsseln

mail-trustee-delete-key-subject = Bitte löschen Sie Ihren Treuhänder-Schlüssel
mail-trustee-delete-key-purpose = die personenbezogenen Daten der Abstimmung „{ $title }“ sind gelöscht, und Ihr Schlüssel wird nicht mehr gebraucht. Ohne die Schlüssel der Treuhänder kann niemand mehr einen Stimmzettel entschlüsseln. Das Ergebnis lässt sich weiterhin prüfen.
mail-trustee-delete-key-action = Öffnen Sie den Link in jedem Browser, in dem Ihr Schlüssel gespeichert ist: Die Seite entfernt ihn dort. Löschen Sie danach Ihre Schlüsseldatei und alle Kopien davon.
mail-trustee-delete-key-button = Schlüssel entfernen

mail-trustee-start-ceremony-subject = Alle Treuhänder haben ihre Schlüssel
mail-trustee-start-ceremony-purpose = alle Treuhänder von „{ $title }“ haben ihre Schlüssel erstellt.
mail-trustee-start-ceremony-action = Sobald die Fragen und das Wählerverzeichnis fertig sind, können Sie die Schlüsselzeremonie starten.
mail-trustee-start-ceremony-button = Zur Schlüsselzeremonie

mail-trustee-publish-subject = Die Wahl kann angekündigt werden
mail-trustee-publish-purpose = die Schlüsselzeremonie für „{ $title }“ ist abgeschlossen.
mail-trustee-publish-action = Abgestimmt werden kann erst, wenn Sie die Wahl ankündigen.
mail-trustee-publish-button = Zur Wahl

mail-trustee-publish-meeting-subject = Die Versammlung kann angekündigt werden
mail-trustee-publish-meeting-purpose = die Schlüsselzeremonie für „{ $title }“ ist abgeschlossen.
mail-trustee-publish-meeting-action = Die Links der Mitglieder funktionieren erst, wenn Sie die Versammlung ankündigen.
mail-trustee-publish-meeting-button = Zur Versammlung

mail-trustee-visits-none = Das ist Ihr letzter Besuch vor Beginn der Abstimmung.
mail-trustee-visits-one = Danach ist vor Beginn der Abstimmung noch ein Besuch nötig.
mail-trustee-visits-several = Danach sind vor Beginn der Abstimmung noch höchstens { $visits } Besuche nötig. Einer genügt, wenn alle Treuhänder einen Termin vereinbaren und die Seite gleichzeitig öffnen.
mail-trustee-visits-during-meeting = Während der Versammlung muss Ihre Seite geöffnet bleiben, damit sie jede geheime Abstimmung entschlüsseln kann.
mail-trustee-visits-afterwards = Nach dem Ende der Abstimmung brauchen wir Sie noch einmal, um das Ergebnis zu entschlüsseln. Sie erhalten jedes Mal eine E-Mail, wenn Sie an der Reihe sind.
mail-trustee-visits-afterwards-mixed = Nach dem Ende der Abstimmung brauchen wir Sie noch ein- oder zweimal, um das Ergebnis zu entschlüsseln. Sie erhalten jedes Mal eine E-Mail, wenn Sie an der Reihe sind.
mail-trustee-visits-keep-open = Bitte lassen Sie die Seite bis zum Ende der Versammlung geöffnet. Sie entschlüsselt dann jede weitere geheime Abstimmung von selbst.
mail-trustee-visits-after-mixing = Falls die anderen noch nicht gemischt haben, kann zum Entschlüsseln ein weiterer Besuch nötig sein.
mail-trustee-visits-last = Das ist Ihr letzter Besuch für diese Wahl.
