result-elected = Gewählt
result-answer = Entscheidung
result-most-votes = Die meisten Stimmen
result-carried = Der Antrag ist angenommen.
result-rejected = Der Antrag ist abgelehnt.
result-nobody = Niemand ist gewählt.
result-reopened =
    { $count ->
        [one] { $count } Sitz bleibt frei und wird neu ausgeschrieben.
       *[other] { $count } Sitze bleiben frei und werden neu ausgeschrieben.
    }
result-unfilled =
    { $count ->
        [one] { $count } Sitz bleibt unbesetzt.
       *[other] { $count } Sitze bleiben unbesetzt.
    }
result-no-quorum = Es ist nichts entschieden, weil das Quorum nicht erreicht wurde.
result-no-votes = Es ist nichts entschieden, weil keine gültige Stimme abgegeben wurde.
result-no-majority = Niemand ist gewählt, weil niemand die nötige Mehrheit erreicht hat.
result-tied = Wegen Stimmengleichheit ist niemand gewählt.
result-poll-tied = Wegen Stimmengleichheit ist nichts entschieden.
result-failed-no-majority = Der Antrag ist abgelehnt, weil keine Antwort die nötige Mehrheit erreicht hat.
result-failed-tied = Der Antrag ist wegen Stimmengleichheit abgelehnt.
result-withheld-beside-paper = Es gibt kein Ergebnis. Die Stimmzettel auf Papier allein entscheiden nicht, und die wenigen Online-Stimmen zu öffnen, hätte das Wahlgeheimnis gefährdet.
result-withheld = Es gibt kein Ergebnis. Bei so wenigen Stimmen hätte die Auszählung das Wahlgeheimnis gefährdet.
result-withheld-for-group = Es gibt kein Ergebnis. Nach den Regeln werden Gruppen getrennt gezählt. Aus einer Gruppe, einer Schnittmenge von Gruppen oder von außerhalb aller Gruppen kamen so wenige Stimmen, dass die Auszählung das Wahlgeheimnis gefährdet hätte.
result-outcome-only = Nur der Ausgang wurde verkündet. Die Zahlen wurden nicht veröffentlicht, weil sie verraten könnten, wer wie abgestimmt hat.

result-rule-label = Regel
result-rule-seats = Sitze
result-rule-by-head = Eine Stimme pro Person
result-rule-audience = Nur für „{ $name }“ (stimmberechtigt: { $count })
result-rule-further = Es gelten weitere Regeln
result-rule-more-for = Mehr Ja- als Nein-Stimmen
result-rule-at-least = Mindestens { $part } { $base }
result-rule-more-than = Mehr als { $part } { $base }
result-needed-unknown = ohne das Gesamtgewicht des Wählerverzeichnisses nicht bekannt

result-part-1-2 = die Hälfte
result-part-2-3 = zwei Drittel
result-part-3-4 = drei Viertel

result-base-cast = der abgegebenen Stimmen, ohne Enthaltungen
result-base-with-abstentions = der abgegebenen Stimmen, einschließlich Enthaltungen
result-base-without-blank = der abgegebenen Stimmen, ohne leere Stimmzettel
result-base-with-blank = der abgegebenen Stimmen, einschließlich leerer Stimmzettel
result-base-entitled = der Stimmen aller Stimmberechtigten
result-base-present = der anwesenden, vertretenen oder vorab abgegebenen Stimmen
result-base-members = der Stimmen aller Mitglieder, ob anwesend oder nicht
result-base-group = der Stimmen der ganzen Gruppe, ob anwesend oder nicht
result-point-base-cast = der möglichen Punkte, ohne leere Stimmzettel
result-point-base-with-abstentions = der möglichen Punkte, einschließlich leerer Stimmzettel
result-point-base-entitled = der möglichen Punkte aller Stimmberechtigten
result-point-base-present = der möglichen Punkte aller, die anwesend oder vertreten waren oder vorab abgestimmt haben
result-point-base-members = der möglichen Punkte aller Mitglieder, ob anwesend oder nicht
result-point-base-group = der möglichen Punkte der ganzen Gruppe, ob anwesend oder nicht

result-method-plurality = Relative Mehrheit
result-method-approval = Wahl durch Zustimmung
result-method-score = Bewertungswahl
result-method-instant-runoff = Integrierte Stichwahl
result-method-scottish-stv = Übertragbare Einzelstimme (schottische Regeln)
result-method-wigm-stv = Übertragbare Einzelstimme (gewichtet nach Gregory)
result-method-meek-stv = Übertragbare Einzelstimme (Meek)
result-method-schulze = Condorcet (Schulze)
result-method-ranked-pairs = Condorcet (Ranked Pairs)
result-method-borda = Borda-Wahl
result-method-dhondt = Listenwahl (D’Hondt)
result-method-sainte-lague = Listenwahl (Sainte-Laguë)

result-tie-between = { $names } lagen gleichauf.
result-tie-precedence = Vorrang { $by }: { $names }.
result-tie-exclusion = Ausgeschieden { $by }: { $names }.
result-tie-surplus = Überschuss { $by } zuerst übertragen: { $names }.
result-tie-lists = { $names } lagen beim letzten Sitz mit derselben Höchstzahl gleichauf. Die höhere Stimmenzahl entschied zugunsten von { $picked }.
result-tie-by-lot = durch Los
result-tie-by-order = nach der vorab ausgelosten Reihenfolge
result-tie-by-earlier-step = nach dem Stand eines früheren Schritts
result-tie-by-person = durch die Entscheidung einer Person
result-tie-by-rule = nach den Regeln der Frage
result-tie-comparison = Mehrere Vergleiche zwischen { $names } waren gleich deutlich. Zuerst zählte einer, den { $picked } gewann ({ $by }).
result-tie-fails = Die Regeln sehen kein Los vor, deshalb endete die Auszählung hier.
result-tie-lot = Bei Stimmengleichheit hat das Los entschieden.

result-unopened = Online-Stimmzettel, die versiegelt bleiben, weil es für das Wahlgeheimnis zu wenige waren: { $ballots }.
result-unopened-harmless = Sie hätten am Ausgang nichts ändern können.
result-unopened-not-ruled-out = Es ist nicht ausgeschlossen, dass sie den Ausgang geändert hätten.
result-unopened-decisive = Die Stimmzettel auf Papier wurden ausgezählt, aber die Online-Stimmen hätten den Ausgang ändern können.

result-reason-meeting-cancelled = Die Versammlung wurde abgesagt.
result-reason-nobody-voted = Niemand hat abgestimmt.
result-reason-too-few-ballots = Für eine geheime Auszählung haben zu wenige Mitglieder abgestimmt.
result-reason-not-called = Die Versammlung endete, bevor diese Abstimmung aufgerufen wurde.
result-reason-called-again = Die Abstimmung wurde neu aufgerufen, mit einer Stimme je Mitglied.
result-reason-amended = Der Antrag wurde geändert. Stimmen zum ursprünglichen Wortlaut zählen nicht.
result-reason-decided-without-ballot = Die Versammlung hat darüber ohne Stimmzettel entschieden.
result-reason-erased-later = Der Server wurde aus einer Sicherung wiederhergestellt, die vor dem Ende dieser Wahl angelegt wurde. Ihre personenbezogenen Daten wurden inzwischen gelöscht.

result-blank = Leer
result-option = Option
result-votes = Stimmen
result-points = Punkte
result-first-preferences = Erstpräferenzen
result-abstentions = Enthaltungen
result-for = Dafür
result-against = Dagegen
result-final-round = Stimmen in der letzten Runde
result-victories = Übertroffene Optionen
result-excluded = ausgeschieden
result-withdrawn = Zurückgezogen

result-round = ({ $round }. Wahlgang)
result-amendment = (Änderungsantrag { $number })
