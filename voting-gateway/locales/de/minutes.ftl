minutes-title = Niederschrift: { $title }
minutes-page = Seite { $page } von { $pages }
minutes-unpublished = Dieses Ergebnis ist noch nicht veröffentlicht.
minutes-weighted = { $people } (Stimmen: { $votes })
minutes-missing-characters = Zeichen, die dieses Dokument nicht darstellen kann, stehen als [U+…] mit ihrer Unicode-Nummer. Die Website zeigt die richtige Schreibweise.
minutes-missing-fonts = Um sie zu drucken, braucht der Server weitere Schriften. Wer ihn betreibt, installiert sie unter Debian oder Ubuntu mit: apt install { $packages }
minutes-numbered = { $number }. { $title }

minutes-units-unknown = Das Wählerverzeichnis liegt nicht mehr vor. Falls die Stimmgewichte Nachkommastellen hatten, sind die Stimmen unten in Zehnteln, Hundertsteln oder kleineren Teilen angegeben. An den Prozentzahlen und am Ergebnis ändert das nichts.
minutes-units-verify = Intern wird in Schritten von { $unit } Stimmen gezählt. Mit „{ $option }“ zeigt „voting verify“ dieselben Zahlen wie hier.

minutes-facts-voting = Wahlzeitraum
minutes-facts-entitled = Stimmberechtigt
minutes-facts-voted = Beteiligung
minutes-facts-ballot = Art der Wahl
minutes-facts-trustees = Treuhänder
minutes-facts-quorum = Quorum

minutes-secrecy-open = Offene Stimmabgabe. Die Stimmzettel sind unter Pseudonymen veröffentlicht.
minutes-secrecy-server = Geheime Stimmabgabe. Der Schlüssel lag auf dem Server; wer ihn betreibt, hätte Stimmzettel entschlüsseln können.
minutes-secrecy-trustees = Geheime Stimmabgabe. Zum Entschlüsseln nötige Treuhänder: { $threshold } von { $count }.
minutes-secrecy-weak = Bei so wenigen hätte der Betreiber des Servers zwei Ergebnisse erhalten und durch ihren Vergleich auf Stimmen schließen können.
minutes-secrecy-mixed = Rangfolgen wurden vor dem Entschlüsseln gemischt und sind anonym veröffentlicht.

minutes-quorum-of-meeting = Quorum der Versammlung
minutes-quorum-met = erreicht ({ $conditions })
minutes-quorum-missed = nicht erreicht ({ $conditions })
minutes-quorum-people = Mitglieder: { $counted }, nötig: { $needed }
minutes-quorum-votes = Stimmen: { $counted }, nötig: { $needed }

minutes-incident-added = Nachträglich aufgenommen
minutes-incident-change = { $what }, am { $at }. Grund: { $reason }
minutes-incident-restored = Server wiederhergestellt
minutes-incident-restored-at = Am { $at }, aus einer Sicherung vom { $copied }.
minutes-incident-lost = Dazwischen abgegebene Stimmen zählen nur, wenn sie erneut abgegeben wurden.
minutes-incident-nothing-lost = Es sollte keine bestätigte Stimme fehlen.
minutes-incident-extended = Die Wahl wurde bis zum { $until } verlängert.

minutes-question-attachment = Anlage „{ $name }“, SHA-256: { $hash }
minutes-question-ballots = Stimmzettel
minutes-question-invalid = Ungültig
minutes-question-share-of = Basis der Anteile
minutes-question-needed = Nötige Mehrheit
minutes-question-paper = Davon auf Papier: { $count }, ausgezählt von { $tellers }. Dieser Teil des Ergebnisses beruht auf ihren Angaben.

minutes-table-share = Anteil
minutes-table-total = Endstand
minutes-table-outcome = Ergebnis
minutes-table-step = Schritt { $number }
minutes-table-against = vor { $number }
minutes-table-pairs = „vor 1“ ist die Zahl der Stimmen, die eine Option vor Option 1 setzen, und so weiter.
minutes-table-too-wide = Die Ergebnisseite zeigt die vollständige Auszählung.

minutes-steps-surplus = Überschuss von { $names } übertragen
minutes-steps-exclusion = { $names } ausgeschieden
minutes-steps-adjustment = Anteile angepasst
minutes-steps-fill = übrige Sitze besetzt

minutes-mark-elected = Gewählt
minutes-mark-vacant = Unbesetzt

minutes-meeting-opened = Beginn
minutes-meeting-closed = Ende
minutes-meeting-members = Mitglieder
minutes-meeting-secret-votes = Stimmgeheimnis
minutes-meeting-running = Die Versammlung ist noch nicht beendet. Diese Niederschrift ist deshalb unvollständig.
minutes-meeting-no-votes = Es wurde nicht abgestimmt.
minutes-meeting-not-called = Nicht zur Abstimmung gestellt
minutes-meeting-place = Ort
minutes-meeting-announced = Einberufen auf
minutes-meeting-attendance = Höchste Teilnahme
minutes-meeting-no-quorum = Die Versammlung war zu keinem Zeitpunkt beschlussfähig.
minutes-meeting-no-quorum-yet = Die Versammlung war bisher nicht beschlussfähig.
minutes-meeting-not-reached = Nicht behandelte Punkte
minutes-meeting-waiting = Noch auf der Tagesordnung

minutes-item-continued = { $title } (Fortsetzung)
minutes-item-added = Während der Versammlung aufgenommen
minutes-item-not-put = Über diesen Punkt wurde nicht abgestimmt.

minutes-wording-original = Ursprünglicher Wortlaut
minutes-wording-final = Endgültiger Wortlaut
minutes-wording-unchanged = Der Antrag behält seinen ursprünglichen Wortlaut.

minutes-amendment = Änderungsantrag { $number }
minutes-amendment-adds = „{ $new }“ einfügen.
minutes-amendment-strikes = „{ $old }“ streichen.
minutes-amendment-replaces = „{ $old }“ durch „{ $new }“ ersetzen.
minutes-amendment-wording = Der Antrag würde dann lauten:
minutes-amendment-withdrawn = Änderungsantrag { $number } wurde zurückgezogen.
minutes-amendment-undecided = Über Änderungsantrag { $number } ist nicht entschieden worden.

minutes-set-aside-amended = Nicht gezählte Vorabstimmen: { $number }. Stimmen zum ursprünglichen Wortlaut gelten nicht für den geänderten Antrag.
minutes-set-aside-cancelled = Nicht gezählte Vorabstimmen: { $number }. Sie entfielen, als ihre Abstimmung abgebrochen wurde.
minutes-set-aside-repeated = Nicht übertragene Vorabstimmen: { $number }. Sie zählten nur im ersten Durchgang.
minutes-set-aside-decided = Nicht gezählte Vorabstimmen: { $number }. Sie entfielen, als die Versammlungsleitung eine Entscheidung ohne Stimmzettel feststellte.

minutes-decision-on-amendment = Entscheidung über Änderungsantrag { $number }
minutes-decision-tie = Die Abstimmung ergab Stimmengleichheit, sodass die Versammlungsleitung entschieden hat. Eine Nachzählung zeigt nur die Stimmengleichheit, nicht diese Entscheidung.
minutes-decision-retracted = Diese Feststellung wurde am { $at } zurückgenommen und gilt nicht. Grund: { $reason }
minutes-decision-was = Festgehalten war

minutes-adjournment = Vertagung
minutes-adjourned = Die Versammlung wurde vertagt.
minutes-adjourned-without-quorum = Die Versammlung war nicht beschlussfähig und wurde vertagt.
minutes-adjourned-until = Vertagt auf
minutes-adjourned-place = Neuer Ort
minutes-adjourned-second-call = Quorum bei zweiter Einberufung
minutes-adjourned-members = Nötige Mitglieder
minutes-adjourned-votes = Nötige Stimmen
minutes-adjourned-any-attendance = Beschlussfähig ohne Rücksicht auf die Zahl der Erschienenen
minutes-adjourned-resumed = Fortgesetzt

minutes-secretary-explanation = Die Abschnitte mit einem Strich am Rand stammen von der Schriftführung. Sie gehören nicht zu den Wahldaten, die sich prüfen lassen.
minutes-secretary-label = Text der Schriftführung
minutes-secretary-mover = Beantragt von
minutes-secretary-seconder = Unterstützt von

minutes-vote-numbered = Abstimmung { $number }
minutes-vote-secret = Geheime Abstimmung
minutes-vote-by-name = Namentliche Abstimmung
minutes-vote-from-floor = Antrag aus der Versammlung
minutes-vote-follows = Folgt auf Abstimmung { $number }
minutes-vote-present = Anwesend
minutes-vote-represented = Durch Vollmacht vertreten
minutes-vote-early = Abwesend, aber vorab abgestimmt
minutes-vote-held = Diese Abstimmung ist ausgezählt. Das Ergebnis wurde nicht veröffentlicht, weil die Zahlen verraten könnten, wer wie abgestimmt hat.
minutes-vote-unfinished = Diese Abstimmung hat noch kein Ergebnis.
minutes-vote-cancelled = Diese Abstimmung wurde abgebrochen. Grund: { $reason }

minutes-names-title = Namentliches Ergebnis der Abstimmung { $number }
minutes-names-member = Mitglied
minutes-names-label = E-Mail oder Mitgliedsnummer
minutes-names-choice = Stimme
minutes-names-abstained = Enthaltung
minutes-names-by-proxy = { $name } (per Vollmacht)
minutes-names-not-entitled = Nicht stimmberechtigt
minutes-names-on-paper = Auf Papier abgestimmt

minutes-verify-title = So prüfen Sie das Ergebnis
minutes-verify-held = Solange die Zahlen einer Abstimmung nicht veröffentlicht sind, sind die Wahldaten nicht öffentlich. Wer prüfen soll, erhält sie von der Versammlungsleitung. Die folgenden Schritte sind möglich, sobald alle Zahlen veröffentlicht sind.
minutes-verify-unpublished = Die Wahldaten sind erst öffentlich, wenn das Ergebnis veröffentlicht ist. Dann sind die folgenden Schritte möglich.
minutes-verify-single-server = Alle Instanzen laufen auf einem Server. Hinter den Signaturen in den Wahldaten steht also nur, wer ihn betreibt.
minutes-verify-how =
    Unter dieser Adresse können Sie die Stimmen im Browser nachzählen:
    { $address }
    Dort können Sie auch die Wahldaten herunterladen und mit „voting verify“ prüfen. Der Befehl muss diese Zahlen, diese Kennung und die Prüfsumme jedes Ergebnisses zeigen, und unter „genesis“ den Fingerabdruck des Netzes.
minutes-verify-id = Kennung
minutes-verify-network = Fingerabdruck des Netzes
minutes-verify-report = Prüfsumme des Ergebnisses
minutes-verify-lot-seed = Startwert für das Los

minutes-sign-place = Ort und Datum
minutes-sign-returning-officer = Wahlleitung
minutes-sign-chair = Versammlungsleitung
minutes-sign-secretary = Schriftführung
