### Why the server refuses settings for mail, webhooks, accounts or partners. `en/refusals.ftl` says how to write them.

## Mail

refusal-mail-unsent = Die E-Mail ließ sich nicht senden: { $cause }
refusal-mail-refused = Der Mailserver lehnt die E-Mail ab: { $cause }
refusal-mail-password = Geben Sie das Passwort ein. Wenn sich Server oder Konto ändern, wird das gespeicherte nicht übernommen.
refusal-mail-client-secret = Geben Sie das Client-Secret ein. Wenn sich Server oder Konto ändern, wird das gespeicherte nicht übernommen.
refusal-mail-certificate = Das ist kein Zertifikat im PEM-Format.
refusal-mail-consent-stale = Diese Antwort ist zu alt oder gehört zur Anfrage einer anderen Person. Stellen Sie die Verbindung noch einmal her.
reason-mail-sender = „{ $value }“ ist kein gültiger Absender. Schreiben Sie ihn so: Verein <wahl@example.org>.
reason-mail-host = „{ $value }“ ist kein Servername. Schreiben Sie ihn so: mail.example.org.
reason-mail-in-clear = Ohne Verschlüsselung geht es nur mit einem Mailserver auf demselben Rechner. Wählen Sie für „{ $value }“ STARTTLS oder TLS.
reason-mail-login = Der Benutzername oder das zugehörige Passwort fehlt.
reason-mail-zone = „{ $value }“ ist keine Zeitzone. Schreiben Sie sie so: Europe/Vienna.
reason-mail-placeholder = Den Platzhalter { $placeholder } gibt es in dieser E-Mail nicht ({ $language }).
reason-mail-no-link = Im Text fehlt { $placeholder } ({ $language }). Ohne seinen Link kann niemand abstimmen.
reason-mail-link-in-subject = Link und Zugangscode gehören in den Text, denn den Betreff können andere mitlesen ({ $language }).
reason-mail-subject = Der Betreff ist leer, zu lang oder enthält unsichtbare Zeichen ({ $language }).
reason-mail-text = Der Text ist leer oder zu lang ({ $language }).
reason-too_many_mailings = Weitere Aussendungen sind für diese Wahl nicht möglich.
reason-no_mail_server = Dieser Server versendet keine E-Mails. Die Verwaltung muss zuerst einen Mailserver einrichten.
reason-no_address = Ihr Konto hat keine E-Mail-Adresse.
reason-mail_setup_fixed = Der Versand von E-Mails lässt sich nur in der Konfiguration des Servers ändern.

## Webhooks and accounts

refusal-too-many-webhooks = Ein Server kann höchstens { $most } Webhooks haben. Entfernen Sie einen.
refusal-webhook-unreadable = Der Webhook wurde mit anderen Schlüsseln gespeichert. Entfernen Sie ihn, und legen Sie ihn neu an.
reason-webhook-url = Geben Sie eine vollständige, nicht zu lange Adresse an, etwa https://verein.example/webhook.
reason-webhook-host = Der Servername in dieser Adresse lässt sich nicht finden. Prüfen Sie die Schreibweise.
reason-webhook-private = Diese Adresse führt in ein privates oder reserviertes Netz. Dafür muss in der Konfiguration des Servers „private_webhooks = true“ stehen.
reason-webhook-plain = Die Adresse muss mit https:// beginnen, wenn sie nicht in ein privates Netz führt.
reason-webhook-tls = Diese Ausgabe des Servers kann keine Adressen mit https:// aufrufen.
reason-unknown_webhook = Diesen Webhook gibt es nicht mehr.
reason-unknown_delivery = Diese Zustellung ist nicht mehr gespeichert.
reason-unknown_person = Dieses Konto gibt es nicht mehr.
reason-invalid_welcome_link = Dieser Link wurde schon verwendet oder ist abgelaufen. Melden Sie sich an, oder legen Sie mit „voting people add“ ein Konto für die Verwaltung an.

## Pairing with a partner

refusal-invitation-needs-url = Ein Partner braucht die Adresse dieses Servers. Setzen Sie „public_url“, und starten Sie den Server neu.
refusal-invitation-incomplete = Der Einladungslink ist unvollständig. Kopieren Sie ihn noch einmal ganz.
refusal-invitation-own = Dieser Link stammt von Ihrem eigenen Server. Schicken Sie ihn an die Verwaltung der anderen Organisation.
refusal-invitation-used = Dieser Server hat den Link schon verwendet.
refusal-invitation-of-other = Der Server unter { $url } hat diesen Link nicht erzeugt. Bitten Sie um einen neuen.
refusal-invitation-fails = Der Link führt zu { $url }, aber die Anfrage dort ist gescheitert ({ $cause }).
refusal-invitation-spent = { $url } nimmt den Link nicht an ({ $cause }). Bitten Sie um einen neuen.
refusal-invitation-unreachable = { $url } ist nicht erreichbar ({ $cause }). Versuchen Sie es mit demselben Link noch einmal.
refusal-paired-already = Dieser Server hat schon { $name } als Partner. Beenden Sie diese Partnerschaft, bevor Sie jemand anderen einladen.
refusal-partner-already = Dieser Server ist schon Partner von { $name }. Beenden Sie zuerst diese Partnerschaft.
refusal-partner-of-too-many = Dieser Server ist schon Partner von { $most } anderen. Beenden Sie zuerst eine Partnerschaft.
refusal-partner-needs-copy = Ein Partner braucht eine funktionierende laufende Kopie, denn mit seiner Hälfte des Schlüssels ginge auch das Ergebnis verloren. Richten Sie eine ein, und fügen Sie den Link noch einmal ein.
refusal-partner-needs-https = Die Wählenden müssen einen Partner erreichen können. Setzen Sie „public_url“ auf eine Adresse mit https://, und fügen Sie den Link noch einmal ein.
refusal-partner-needs-name = Der Partner steht auf dem Stimmzettel. Deshalb braucht Ihre Organisation einen Namen, und „public_url“ darf höchstens { $most } Zeichen haben.
refusal-pairing-over = Diese Partnerschaft ist beendet.
refusal-pairing-ended-ask = Diese Partnerschaft wurde beendet. Bitten Sie um einen neuen Link.
refusal-pairing-ended-invite = Diese Partnerschaft wurde beendet. Laden Sie den Partner noch einmal ein.
refusal-objection-days = Die Widerspruchsfrist muss zwischen { $least } und { $most } Tagen liegen.
refusal-scrutineer-address = Die E-Mail-Adresse für die Wahlprüfung ist ungültig.
refusal-scrutineer-name = Geben Sie den Namen für die Wahlprüfung an.
refusal-scrutineer-needs-mail = Dieser Server kann Mitglieder erst benachrichtigen, wenn Sie seinen E-Mail-Versand eingerichtet haben.
refusal-home-address = Geben Sie die vollständige Adresse an, etwa https://wahl.example.org.
refusal-home-not-found = Dieser Server hat { $name } unter { $url } nicht gefunden ({ $cause }).
