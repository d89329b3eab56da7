### Why the server refuses a change to members, voters or groups. `en/refusals.ftl` says how to write them.

## Voters and members

refusal-voter-unknown = „{ $label }“ steht nicht im Verzeichnis.
refusal-code-of-representative = Dieser Code gehört einer bevollmächtigten Person. Geben Sie das Mitglied an, für das sie abstimmt.
refusal-envelope-of-struck = Legen Sie den Umschlag von „{ $label }“ ungeöffnet beiseite.
refusal-label-taken = „{ $label }“ gehört schon einem anderen Mitglied.
refusal-label-taken-by = „{ $label }“ ist schon an { $name } vergeben.
refusal-label-still-used = Im Verzeichnis einer laufenden Wahl steht das Mitglied „{ $other }“ noch als „{ $label }“. Warten Sie, bis diese Wahl vorbei ist.
refusal-weight-range = Das Gewicht { $weight } muss zwischen { $least } und { $most } liegen.
reason-address = „{ $address }“ ist keine E-Mail-Adresse.
reason-retention = Die Aufbewahrungsfrist muss zwischen 1 und { $most } Tagen liegen.
reason-too_many_leave = Die meisten Mitglieder würden aus der Liste ausscheiden. Sehen Sie sich die Änderungen noch einmal an.
reason-paper_marked = Für diese Person ist schon vermerkt, dass sie auf Papier abgestimmt hat.
reason-paper_unmarked = Für diese Person ist nicht vermerkt, dass sie auf Papier abgestimmt hat.
reason-paper_mismatch = Diese Person hätte auf Papier ein anderes Gewicht oder andere Fragen als online.
reason-paper_unfinished = Zuerst müssen die Papierstimmzettel ausgezählt werden.
reason-not_a_teller = Zum Auszählen müssen Sie mit Ihrem eigenen Konto angemeldet sein.

## Groups

refusal-group-columns = Höchstens { $most } Spalten können Gruppen bilden, gewählt sind { $count }.
refusal-group-heading = Aus „{ $name }“ lassen sich keine Gruppen bilden. Geben Sie der Spalte eine kurze Überschrift ohne „=“.
refusal-group-value = Aus „{ $name }“ lassen sich keine Gruppen bilden: Der Wert ist zu lang oder enthält unsichtbare Zeichen.
refusal-group-value-in-line = Aus „{ $name }“ lassen sich keine Gruppen bilden: Der Wert in Zeile { $line } ist zu lang oder enthält unsichtbare Zeichen.
refusal-group-values = Aus „{ $name }“ lassen sich keine Gruppen bilden: Die Spalte hat mehr als { $most } verschiedene Werte.
refusal-audience-unknown = Die Versammlung hat keine Gruppe mit diesem Namen.
refusal-audience-empty = Niemand im Verzeichnis gehört zur Gruppe „{ $name }“. Prüfen Sie, ob ihre Mitglieder dort mit denselben Nummern oder Adressen stehen wie in der Mitgliederliste.
refusal-audience-small = Entschlüsselt wird erst ab { $least } Stimmzetteln, und die Gruppe „{ $name }“ kommt nur auf { $voters }. Erweitern Sie die Gruppe, oder senken Sie die Mindestzahl.
refusal-quoted-label = „{ $label }“
refusal-exception-unknown = { $labels } ist von der Gruppe „{ $name }“ ausgenommen, steht aber nicht im Verzeichnis.
refusal-exceptions-unknown = { $labels } sind von der Gruppe „{ $name }“ ausgenommen, stehen aber nicht im Verzeichnis.
refusal-many-exceptions-unknown = { $labels } und { $more } weitere sind von der Gruppe „{ $name }“ ausgenommen, stehen aber nicht im Verzeichnis.
reason-column-gone = Die Liste hat keine Spalte „{ $name }“.
reason-small-group = „{ $title }“ könnte ohne Ergebnis bleiben, denn die Summen der Gruppen würden die Stimmen von weniger als { $least } Personen verraten. Ändern Sie, wer zu welcher Gruppe gehört.
reason-audience = Diese Gruppe lässt sich so nicht verwenden. Sie braucht Mitglieder und einen eigenen Namen, und die Zahl der Gruppen und Ausnahmen ist begrenzt.
reason-audiences-too-large = Die Gruppen nennen zu viele Werte und Personen. Verwenden Sie weniger Ausnahmen.
reason-audiences-fixed = Die Gruppen dieser Versammlung stehen schon fest. Wählen Sie eine der vorhandenen.

## Notes on a quick vote's list. Pages show the English too, so these are whole sentences.

note-line-heading = Zeile { $count }, „{ $value }“, gilt als Überschrift.
note-line-headings = Zeile { $count } gilt als Überschriftenzeile.
note-line-left-out = Zeile { $count }, „{ $value }“, wird weggelassen ({ $other }).
note-left-out-in-all = Insgesamt werden { $count } Zeilen weggelassen.
note-listed-twice = „{ $value }“ steht mehrmals in der Liste, und jede Zeile erhält eine eigene Stimme.
note-columns-ignored = Nicht gelesene Spalten: { $value }
note-weighted = Die Wählenden haben Stimmgewichte, und ihre Stimmen zählen entsprechend.
