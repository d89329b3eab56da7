### What mails and minutes add for an organisation’s own rules, and for struck voters.

## Methods that only own rules can choose

result-method-ers97 = Übertragbare Einzelstimme (ERS97)
result-method-debian = Condorcet (Schulze, nach den Regeln von Debian)
result-method-largest-remainder = Listenwahl (größte Reste)
result-method-yes-no = Ja oder Nein zu jeder Kandidatur

## Verdicts and remarks

result-nobody-qualified = Nach den Regeln dieser Frage ist niemand gewählt.
result-no-answer-qualified = Nach den Regeln dieser Frage gewinnt keine Antwort.
result-one-office-in-meeting = Wer in einer früheren Abstimmung dieser Versammlung gewählt wurde, bleibt unberücksichtigt.
result-entitled-with-absent = Zu den Stimmberechtigten zählen in diesen Regeln auch die abwesenden Mitglieder.
result-struck-from-question = Aus dem Wählerverzeichnis gestrichen: { $voters }. Diese Personen und ihre Stimmzettel sind in keiner Zahl enthalten.
result-struck = Aus dem Wählerverzeichnis gestrichen: { $voters }. Diese Personen und ihre Stimmzettel sind in keiner Zahl enthalten. Angegebene Gründe: { $reasons }.
result-struck-reason = „{ $reason }“ ({ $voters })
result-struck-otherwise = andere Gründe ({ $voters })
result-strike =
    { $voters ->
        [one] { $voters } Person wurde
       *[other] { $voters } Personen wurden
    } aus dem Wählerverzeichnis gestrichen{ $ballots ->
        [0] { "" }
        [one] , und { $ballots } Stimmzettel wurde aus der Zählung genommen
       *[other] , und { $ballots } Stimmzettel wurden aus der Zählung genommen
    }: „{ $reason }“

## Tables

result-yes = Ja
result-no = Nein
mail-figures-yes-no = { $yes } Ja, { $no } Nein
mail-figures-more-rules = Mehr zu den Regeln dieser Frage steht im Protokoll.
minutes-table-person = Name
minutes-table-list = Liste
minutes-mark-substitute = Ersatzmitglied { $number }
minutes-mark-passed-over = Übergangen
minutes-mark-too-little-support = Zu wenig Zustimmung
result-label-unpublished = Keine Regel braucht das Merkmal „{ $label }“, deshalb entfällt es beim Speichern. Eingetragen wurde es bei { $names }.
