### Why the server refuses the setup of an election or a meeting. `en/refusals.ftl` says how to write them.

## Keys and trustees

refusal-key-is-servers = Diesen Schlüssel verwahrt der Server. Der Treuhänder muss deshalb „{ $name }“ heißen.
refusal-name-is-servers = „{ $name }“ erzeugt seinen Schlüssel selbst. Lassen Sie den Schlüssel weg, oder wählen Sie einen anderen Namen.
refusal-key-of-erased = Die Daten von „{ $title }“ wurden gelöscht, und die Treuhänder haben ihre Schlüssel vielleicht nicht mehr.
refusal-key-of-itself = „{ $title }“ ist diese Wahl selbst.
refusal-key-of-partnered = „{ $title }“ hat einen Partner, der für jede Wahl einen neuen Schlüssel erzeugt.
refusal-key-for-partnered = Ein Entwurf mit Partner kann den Schlüssel von „{ $title }“ nicht übernehmen. Wählen Sie zuerst Treuhänder.
refusal-key-of-unguarded = „{ $title }“ hat keine Treuhänder und damit keinen Schlüssel, der sich übernehmen ließe.
refusal-key-of-cancelled = „{ $title }“ wurde abgebrochen.
refusal-key-of-unfinished = Die Schlüsselzeremonie von „{ $title }“ ist nicht abgeschlossen.
refusal-trustees-awaited = Diese Treuhänder haben ihren Schlüssel noch nicht erzeugt: { $names }. Schicken Sie ihnen ihre Links, oder benennen Sie andere.
reason-trustee-key-typed = Der Schlüssel von „{ $name }“ ist unvollständig oder fehlerhaft. Kopieren Sie ihn noch einmal.
reason-question-unsealable = Frage { $number } lässt sich so nicht verschlüsseln. Vereinfachen Sie den Stimmzettel, oder lassen Sie offen abstimmen.

## Questions

refusal-answer-twice = Die Antwort „{ $answer }“ kommt zweimal vor, ihre Stimmen würden sich aufteilen. Entfernen Sie eine.
refusal-answer-abstains = Entfernen Sie die Antwort für Enthaltungen. Sie würde wie jede andere zählen und könnte gewinnen oder eine Mehrheit verhindern. Ein leerer Stimmzettel ist immer möglich.
refusal-stray-separator = Zeile { $line } enthält ein Komma, ein Semikolon, einen Tabulator oder ein Anführungszeichen und könnte deshalb eine oder mehrere Personen meinen. Schreiben Sie in jede Zeile eine Person ohne diese Zeichen, etwa „Ann Lee“.
refusal-names-or-table = Zeile { $line } enthält ein Komma, ein Semikolon, einen Tabulator oder ein Anführungszeichen. Die Liste wird deshalb als Tabelle gelesen, doch keine Spalte enthält E-Mail-Adressen oder Mitgliedsnummern. Schreiben Sie in jede Zeile einen Namen ohne diese Zeichen, etwa „Anna Berg“, oder nennen Sie eine Spalte „E-Mail“ oder „Mitgliedsnummer“.
refusal-tie-order-stranger = „{ $name }“ steht in der Reihenfolge für Stimmengleichheit, aber nicht auf dem Stimmzettel.
refusal-tie-order-incomplete = Die Reihenfolge für Stimmengleichheit muss alle genau einmal nennen, auch „{ $name }“.
refusal-time-missing = Eine Abstimmung zu festen Zeiten braucht einen Beginn und ein Ende.
refusal-too-many-rules = Die Organisation hat schon { $most } Regelwerke gespeichert. Löschen oder ersetzen Sie eines.
refusal-post-exhausted = Für dieses Amt gab es schon zu viele Wahlen.
refusal-post-unknown = Dieses Amt gibt es nicht, oder ein weiterer Wahlgang steht noch aus.
reason-name-reserved = Einer dieser Namen ist reserviert. Ändern Sie ihn.
reason-majority = Eine solche Mehrheit lässt sich nicht verlangen. Prüfen Sie den Anteil.
reason-quorum = Ein solches Quorum lässt sich nicht verlangen. Prüfen Sie die Zahl oder den Anteil.
reason-file-gone = Diese Datei ist nicht mehr gespeichert. Laden Sie sie noch einmal hoch.

## Meetings and their minutes

refusal-note-without-item = Diesen Punkt oder Änderungsantrag gibt es in der Versammlung nicht mehr. Laden Sie die Seite neu.
refusal-text-bytes = Der Text ist { $bytes } Bytes lang, erlaubt sind { $most }.
reason-place = Die Ortsangabe ist zu lang oder enthält unsichtbare Zeichen.
reason-zone = Der Server kennt die Zeitzone dieses Geräts nicht.
