### What is wrong with a question's rules, with a file of them, or with the terms of an election. See the English file.

## Rules that a count cannot apply

flaw-too-many = Davon sind höchstens 16 möglich.
flaw-many-labelled = Höchstens 1.000 Kandidierende können Merkmale haben.
flaw-labelled-twice = Die Merkmale von „{ $name }“ sind doppelt angegeben.
flaw-labelled-absent = „{ $name }“ hat Merkmale, steht aber nicht auf dem Stimmzettel.
flaw-many-labels = Eine Person kann höchstens 16 Merkmale haben.
flaw-label-name = Ein Merkmal darf nicht „name“ heißen.
flaw-default-absent = Die Standardoption „{ $name }“ steht nicht auf dem Stimmzettel.
flaw-people-ballot = Personen auf Listen erhalten Kreuze oder Punkte. Der Stimmzettel muss deshalb der einer Mehrheits-, Zustimmungs- oder Punktewahl sein.
flaw-approval-ballot = Ja und Nein oder Streichungen gibt es nur auf dem Stimmzettel einer Zustimmungswahl.
flaw-ballot-size = Auf einem solchen Stimmzettel können höchstens 500 Kandidierende stehen.
flaw-no-lists = Ein Stimmzettel mit Personen auf Listen braucht Regeln für die Listen.
flaw-total = Eine Gesamtpunktzahl gibt es nur, wenn Punkte vergeben werden.
flaw-no-points = Es muss mindestens ein Punkt zu vergeben sein.
flaw-method-ballot = Das Verfahren „{ $method }“ kann solche Stimmzettel nicht auszählen.
flaw-quota = Die Quote lässt sich nur beim Verfahren der größten Reste wählen.
flaw-list-thresholds = Wenn die Sitze an Listen gehen, müssen Quorum und Sperrklausel als Bedingungen angegeben werden, und man kann nicht für eine neue Nominierung stimmen.
flaw-list-method = Personen auf Listen brauchen ein Verfahren, das die Sitze an Listen verteilt.
flaw-on-no-list = „{ $name }“ steht auf keiner der Listen. Das Merkmal „{ $label }“ muss eine davon nennen.
flaw-list-votes = Wenn nur Listen angekreuzt werden, erhalten die Personen keine eigenen Stimmen.
flaw-averages = Das Verfahren der größten Reste kann nicht mit Durchschnitten rechnen.
flaw-demote = Nur durch Streichungen kann jemand auf der Liste nach hinten rücken.
flaw-list-bar = Zum Vorrücken („promote“) oder Zurückfallen („demote“) gehört ein Anteil als Hürde. Andere Reihenfolgen haben keine Hürde.
flaw-fraction = Zähler oder Nenner dieses Bruchs sind zu groß.
flaw-fixed-number = Eine feste Zahl ist kein Anteil und hat deshalb keine Bezugsgröße.
flaw-above-default = Nur in einer Rangfolge kann eine Option vor der Standardoption stehen.
flaw-against = Gegenstimmen gibt es nur bei Ja und Nein oder bei einer Rangfolge mit Standardoption.
flaw-quorum-base = Ein Quorum kann kein Anteil der gültigen Stimmen sein.
flaw-turnout-base = Die Beteiligung kann nicht an sich selbst gemessen werden.
flaw-list-base = Bei diesen Listen muss die Sperrklausel ein Anteil der abgegebenen Stimmen sein.
flaw-quorum-options = Ein Quorum gilt für die ganze Frage, nicht für einzelne Optionen.
flaw-absent = „{ $name }“ steht nicht auf dem Stimmzettel.
flaw-stv-limits = Wenn Stimmen übertragen werden, muss feststehen, wie die Grenzen eingehalten werden: durch Nachrücken („move-up“) oder durch neues Auszählen („recount“). Je nachdem können andere Personen gewählt sein.
flaw-not-stv = Das gilt nur für Grenzen bei einem Verfahren, das Stimmen überträgt.
flaw-list-limits = Für Personen auf Listen ist nur eine Grenze möglich: eine Mindestzahl für einen Wert eines Merkmals.
flaw-minimum-labels = Wenn es eine Mindestzahl gibt, dürfen die Grenzen höchstens zwei Merkmale verwenden.
flaw-minimum-candidates = Eine Frage mit einer Mindestzahl kann höchstens 200 Kandidierende haben.
flaw-ranked-seats = Mit einer Rangfolge lassen sich höchstens 200 Sitze besetzen.
flaw-list-seats = Sitze, die an Listen gehen, können keine Namen haben.
flaw-not-people = Das geht nur bei einer Frage, mit der Personen gewählt werden.
flaw-name-seats = Zu jedem Namen gehört mindestens ein Sitz.
flaw-named-seats = Die Zahl der benannten Sitze ist { $named }, die Frage hat aber { $seats }.
flaw-ties-open = Der letzte Schritt muss jeden Gleichstand entscheiden: durch das Los („lot“), die Reihenfolge („listed“), eine Person („person“) oder dadurch, dass niemand gewinnt („fail“).
flaw-ties-final = Nach „lot“, „listed“, „person“ oder „fail“ bleibt kein Gleichstand übrig. Dieser Schritt muss deshalb der letzte sein.
flaw-pairs-ties = Bei Ranked Pairs entscheidet zwischen gleich hohen Siegen das Los. Ein Gleichstand kann deshalb weder offen bleiben noch von einer Person entschieden werden.
flaw-list-ties = Eine Reihenfolge von Personen kann keinen Gleichstand zwischen ihren Listen entscheiden. Verwenden Sie stattdessen den Schritt „listed“.
flaw-ties-fail = Eine Frage kann einen Gleichstand nicht offen lassen und zugleich Schritte haben, die ihn entscheiden.
flaw-ties-order = Für einen Gleichstand kann eine Frage eine Reihenfolge oder Schritte haben, aber nicht beides.
flaw-motion-ties = Bei Gleichstand ist ein Antrag abgelehnt, oder eine Person entscheidet.
flaw-no-stages = Dieses Verfahren zählt nicht in Runden aus.
flaw-no-rankings = Wer wen schlägt, lässt sich nur aus Rangfolgen ablesen.
flaw-drawn-order = Verwenden Sie „listed“, oder „lowest“ mit einem Merkmal, das die Reihenfolge enthält.
flaw-empty-limit = Eine Grenze braucht eine Mindestzahl oder eine Höchstzahl.
flaw-minimum-size = Die Mindestzahl darf 1.000 Sitze nicht übersteigen.
flaw-minimum-above = Die Mindestzahl ist größer als die Höchstzahl.
flaw-text = Ein Name oder Merkmal ist leer oder zu lang, oder enthält ein unsichtbares Zeichen.

## Rules that nobody can have meant

flaw-each-room = Für jeden Wert von „{ $label }“ ist die Mindestzahl an Sitzen { $wanted }, die Höchstzahl aber { $room }.
flaw-capitals = „{ $first }={ $spelling }“ und „{ $label }={ $value }“ unterscheiden sich nur in der Groß- und Kleinschreibung. Schreiben Sie beides gleich.
flaw-omitted-values = Diese Regel braucht das Merkmal „{ $label }“ von { $name }, doch es ist beim Speichern entfallen. Tragen Sie überall dort den echten Wert ein, wo „≠“ steht.
flaw-idle-rule = Niemand hat das Merkmal „{ $label }“. Diese Regel hätte deshalb keine Wirkung.
flaw-room = Für „{ $value }“ ist die Mindestzahl an Sitzen { $wanted }, die Höchstzahl aber { $room }.
flaw-minimums = Die Mindestzahlen für „{ $label }“ ergeben zusammen { $sum } Sitze, die Frage hat aber nur { $seats }.
flaw-one-vote = Jeder Stimmzettel hat nur eine Stimme. Deshalb können nicht alle { $seats } Gewählten diesen Anteil erreichen.
flaw-no-default = Geben Sie die Standardoption an, etwa „Keine der genannten“. Die letzte Option sieht nach einer Person aus.
flaw-few-points = Eine Person kann { $points } Punkte erhalten, aber so viele sind insgesamt nicht zu vergeben.
flaw-casting-vote = Bei Gleichstand ist die Mehrheit verfehlt, ein Stichentscheid könnte dem Antrag also nie zum Erfolg verhelfen. Verzichten Sie auf die Mehrheit oder auf den Stichentscheid.
flaw-pairs-lot = Bei Ranked Pairs entscheidet zwischen gleich hohen Siegen das Los. Der letzte Schritt bei Gleichstand muss deshalb das Los sein.
flaw-unsortable = „{ $value }“ lässt sich nicht einordnen. Schreiben Sie eine ganze Zahl oder ein Datum wie 1961-04-23.
flaw-bar-high = Dieser Anteil ist unerreichbar, weil er mehr als das Ganze verlangt.
flaw-bar-zero = Eine Hürde von null verlangt nichts.
flaw-people-method = Wenn Personen auf Listen gewählt werden, muss das Verfahren D’Hondt, Sainte-Laguë oder das der größten Reste sein.
flaw-motion = Ein Antrag hat zwei Optionen, dafür und dagegen, und wird nach der Mehrheit der Stimmen ausgezählt.
flaw-points = Punkte gibt es nur bei einer Punktewahl oder für Personen auf Listen.
flaw-strike-marks = Bei Streichungen wird genau eine Liste angekreuzt. Die Zahl der Kreuze lässt sich deshalb nicht festlegen.

## Names and labels that match nobody

flaw-absent-near = „{ $name }“ steht nicht auf dem Stimmzettel. Meinten Sie „{ $near }“?
flaw-idle-maximum = Niemand hat „{ $label }={ $value }“. Diese Höchstzahl würde deshalb für niemanden gelten. { $advice }
flaw-list-label = Mit „{ $item }“ lässt sich keine Liste auswählen, denn nur ihre Personen haben Merkmale. { $effect } Nennen Sie die Liste beim Namen.
flaw-label-absent = Niemand mit „{ $item }“ steht auf dem Stimmzettel. { $effect } Prüfen Sie die Namen bei den Merkmalen.
flaw-no-value = Niemand hat „{ $item }“. { $effect } { $advice }
flaw-no-label = Niemand hat das Merkmal „{ $label }“. { $effect } { $advice }
flaw-idle-condition = Diese Bedingung würde deshalb für niemanden gelten.
flaw-idle-exception = Diese Ausnahme würde deshalb für niemanden gelten.
flaw-give-label = Tragen Sie das Merkmal bei denen ein, für die es gedacht ist (in einer Tabelle muss die Überschrift genau so lauten), oder entfernen Sie die Regel.
flaw-respell = Meinten Sie „{ $near }“? Korrigieren Sie die Schreibweise, oder entfernen Sie die Regel.
flaw-values-are = Es gibt nur { $names }. Korrigieren Sie die Schreibweise, oder entfernen Sie die Regel.
flaw-labels-are = An Merkmalen gibt es nur { $names }. Korrigieren Sie die Schreibweise, oder entfernen Sie die Regel.
flaw-quoted = „{ $text }“
flaw-idle-rule-near = Niemand hat das Merkmal „{ $label }“. Diese Regel hätte deshalb keine Wirkung. Meinten Sie „{ $near }“?
flaw-number-and-date = „{ $label }“ ist bei { $one } { $number }, bei { $other } aber { $date }. Ein Jahr oder eine Zahl lässt sich nicht mit einem Datum vergleichen. Tragen Sie bei allen ein vollständiges Datum oder bei allen eine Zahl ein.

## Rules that do not fit the election

flaw-no-group = In dieser Wahl gibt es keine Gruppe „{ $group }“.
flaw-group-question = Eine Frage an eine einzelne Gruppe kann keine Bedingungen für Gruppen haben.
flaw-no-meeting = Anwesende gibt es nur bei einer Abstimmung in einer Versammlung.
flaw-mixed = Geheime Rangfolgen werden gemischt. Sie lassen sich deshalb nicht zusätzlich nach Gruppen oder in einer anderen Einheit zählen.
flaw-paper = Papierstimmzettel werden in einem Stapel ausgezählt. Sie lassen sich deshalb nicht zusätzlich nach Gruppen oder in einer anderen Einheit zählen.

## Rules that a file of ballots cannot follow

flaw-long-rankings = Auf manchen Stimmzetteln sind mehr Kandidierende gereiht, als die Regeln erlauben.
flaw-file-groups = Aus einer Datei mit Stimmzetteln geht nicht hervor, wer zu welcher Gruppe gehört. Zählen Sie jede Gruppe für sich aus.
flaw-file-attendance = Aus einer Datei mit Stimmzetteln geht nicht hervor, wer anwesend war. Verwenden Sie eine Bedingung für die Beteiligung.
flaw-file-units = Eine Datei lässt sich nicht zugleich nach Köpfen und nach Gewicht auszählen. Zählen Sie sie einmal mit und einmal ohne Gewichte aus.
flaw-file-weights = Nach diesen Regeln zählt jede Person einmal, die Stimmzettel sollen aber gewichtet werden.
flaw-file-noes = Aus dieser Datei geht nicht hervor, wer mit Nein gestimmt hat. Sie braucht für jede Person eine Spalte mit Ja oder Nein.
flaw-file-turnout = Aus einer Tabelle mit Summen geht nicht hervor, wie viele abgestimmt haben. Ein Quorum lässt sich damit nicht prüfen.

## Files of rules

flaw-at-line = Zeile { $line }: { $reason }
flaw-at-key = „{ $key }“: { $reason }
flaw-at-line-and-key = Zeile { $line }, „{ $key }“: { $reason }
flaw-file-size = Eine Regeldatei darf höchstens { $most } MiB groß sein.
flaw-not-text = Das ist kein reiner Text. Speichern Sie die Regeln als Text in UTF-8.
flaw-syntax = Das lässt sich nicht als TOML oder JSON lesen ({ $detail }).
flaw-backslash = Ein umgekehrter Schrägstrich muss doppelt geschrieben werden. Verwenden Sie in Dateinamen stattdessen /.
flaw-curly = { $mark } ist ein typografisches Anführungszeichen. Verwenden Sie das gerade: ". Textverarbeitungen setzen solche Zeichen ein. Bearbeiten Sie die Datei deshalb in einem einfachen Texteditor.
flaw-hard-space = Hier steht ein geschütztes Leerzeichen. Ersetzen Sie es durch ein gewöhnliches. Textverarbeitungen setzen solche Zeichen ein. Bearbeiten Sie die Datei deshalb in einem einfachen Texteditor.
flaw-not-keys = Regeln bestehen aus Schlüsseln und ihren Werten, etwa method = "schulze".
flaw-label-twice = Diese Person hat das Merkmal „{ $label }“ zweimal, in verschiedener Groß- und Kleinschreibung. Behalten Sie eines davon.
flaw-range = Die Zahl muss zwischen 1 und { $most } liegen.
flaw-name = Der Name ist leer oder zu lang, oder enthält ein unsichtbares Zeichen.
flaw-too-deep = Zu viele Listen und Tabellen sind ineinander verschachtelt.
flaw-key-twice = Der Schlüssel „{ $key }“ kommt zweimal vor.
flaw-no-choice = „{ $word }“ ist hier nicht möglich. { $advice }
flaw-choices = Zur Auswahl stehen: { $choices }.
flaw-choices-near = Meinten Sie „{ $near }“? Zur Auswahl stehen: { $choices }.
flaw-key-missing = „{ $key }“ fehlt.
flaw-no-method = Das Verfahren „{ $word }“ gibt es nicht. { $advice }
flaw-no-bar = Das ist weder eine Zahl noch ein Anteil. Schreiben Sie zum Beispiel 25, 1/3, 4% oder "more than 1/2".
flaw-unreadable = Dieser Wert lässt sich nicht lesen.
flaw-not-number = Hier muss eine ganze Zahl von 0 bis 65535 stehen, ohne Anführungszeichen.
flaw-not-switch = Hier muss true oder false stehen, ohne Anführungszeichen.
flaw-not-string = Hier muss ein Text in Anführungszeichen stehen.
flaw-not-list = Hier muss eine Liste in [eckigen Klammern] stehen. In TOML beginnt jede von mehreren Tabellen mit ihrem Namen in [[doppelten Klammern]].
flaw-not-labelled = Dazu gehört ein Merkmal, etwa so: { $example }.
flaw-not-table = Hier muss eine Tabelle mit Schlüsseln und Werten stehen.
flaw-not-expected = Dieser Wert hat nicht die Form, die hier erwartet wird.
flaw-no-key = Diesen Schlüssel gibt es nicht. Möglich sind hier: { $keys }.
flaw-no-key-in-table = Diesen Schlüssel gibt es nicht. Möglich sind hier: { $keys }. In TOML muss ein Schlüssel, der für die ganze Frage gilt, über der ersten [Tabelle] stehen.
flaw-no-key-near = Diesen Schlüssel gibt es nicht. Meinten Sie „{ $near }“?
flaw-no-key-write = Diesen Schlüssel gibt es nicht. Schreiben Sie { $example }.
flaw-formula-error = Bei { $name } steht unter „{ $label }“ der Tabellenfehler „{ $value }“. Tragen Sie den richtigen Wert ein, oder lassen Sie das Feld leer.
flaw-slipped = „{ $label }“ sieht wie eine Einstellung aus, ist hier aber ein Merkmal einer einzelnen Person, das keine Regel verwendet. Setzen Sie es über das erste [[candidates]], oder entfernen Sie es.

## Tables of labels

flaw-table-size = Eine Tabelle mit Merkmalen darf höchstens { $most } MiB groß sein.
flaw-table = Die Tabelle lässt sich nicht lesen. Speichern Sie nur die nötigen Zeilen und Spalten, als Arbeitsmappe ohne Passwort oder als CSV in UTF-8.
flaw-row-name = In dieser Zeile fehlt der Name, oder er ist länger als { $most } Bytes.
flaw-row-cells = Diese Zeile hat mehr Zellen, als es Überschriften gibt. Setzen Sie Zellen, die ein Komma enthalten, in Anführungszeichen.
flaw-row-twice = „{ $name }“ steht schon in Zeile { $first }.
flaw-many-rows = Höchstens { $most } Kandidierende können Merkmale haben.
flaw-no-rows = Die Tabelle hat Überschriften, aber darunter steht niemand.
flaw-position = Hier fehlt die Nummer des Listenplatzes, oder sie ist auf dieser Liste schon vergeben.
flaw-no-headings = Die Tabelle braucht eine Spalte mit den Namen und eine für jedes Merkmal, jeweils mit Überschrift.
flaw-many-columns = Eine Tabelle mit Merkmalen darf höchstens { $most } Spalten haben.
flaw-column-twice = Zwei Spalten heißen „{ $label }“.

## The terms of an election

terms-questions = Die Angaben zu den Fragen brauchen einen Eintrag je Frage, und mindestens einer muss etwas festlegen.
terms-many-groups = Eine Wahl kann höchstens 32 verschiedene stimmberechtigte Gruppen haben.
terms-idle-group = Für eine der Gruppen gibt es keine Frage.
terms-attachments = Eine Frage kann höchstens 10 Anhänge haben.
terms-no-group = Diese Gruppe gibt es nicht.
terms-motion-options = Ein Antrag hat zwei Optionen, dafür und dagegen, von denen man eine wählt.
terms-motion-abstention = Bei einem Antrag muss man sich enthalten können.
terms-motion-lot = Über einen Antrag entscheidet nicht das Los. Bei Gleichstand muss er abgelehnt sein.
terms-motion-reopen = Bei einem Antrag kann man nicht für eine neue Nominierung stimmen.
terms-presentation-order = Jede Vorstellung muss zu einer anderen Option der Frage gehören, in der Reihenfolge der Optionen.
terms-presentation-empty = Jede Vorstellung braucht ein Foto oder einen Text.
terms-majority-fraction = Der Bruch muss größer als 0, höchstens 1 und vollständig gekürzt sein.
terms-majority-method = Eine Mehrheit lässt sich nur bei einer Mehrheits-, Zustimmungs- oder Punktewahl verlangen.
terms-majority-twice = Die Frage verlangt schon eine andere Mehrheit.
terms-majority-plain = Diese Mehrheit gehört zu den Hürden der Frage selbst.
terms-majority-scores = Aus Punkten geht nicht hervor, wer zustimmt. Wählen Sie die Zustimmungswahl oder eine Mehrheit der abgegebenen Stimmen.
terms-majority-seats = So viele Gewählte können nicht alle diese Mehrheit erreichen. Erlauben Sie mehr Kreuze.
terms-no-option = Diese Option gibt es nicht.
terms-reopen-lists = Wenn die Sitze an Listen gehen, kann man nicht für eine neue Nominierung stimmen.
terms-translations = Eine Wahl kann 1 bis 16 Übersetzungen haben.
terms-language-code = Eine Sprache wird mit zwei oder drei Kleinbuchstaben angegeben, etwa „fr“.
terms-language-order = Die Übersetzungen müssen alphabetisch geordnet sein, und keine Sprache darf zweimal vorkommen.
terms-translation-shape = Eine Übersetzung muss dieselben Fragen und Optionen haben wie das Original.
terms-many-sums = Die Bedingungen brauchen mehr Summen, als die Treuhänder auf einmal entschlüsseln können.
terms-bylaws = Die eigenen Regeln brauchen einen Eintrag je Frage, und mindestens einer muss etwas festlegen.
terms-striking = In einer Versammlung oder bei Vollmachten kann niemand aus dem Verzeichnis gestrichen werden.
terms-meeting-timing = Eine Versammlung und ihre Abstimmungen werden von Hand eröffnet und geschlossen.
terms-vote-proxies = Für eine Abstimmung gelten die Vollmachten ihrer Versammlung.
terms-vote-quorum = Für eine Abstimmung gilt das Quorum ihrer Versammlung.
terms-majority-present = Eine Mehrheit der Anwesenden lässt sich nur in einer Versammlung verlangen.
terms-meeting-paper = Papierstimmzettel gehören zu den einzelnen Abstimmungen, nicht zur Versammlung.
terms-order = Die Bestimmungen müssen geordnet sein und dürfen sich nicht wiederholen, und eine Wahl erhält ihren Schlüssel nur auf einem Weg.
terms-open-key = Eine offene Wahl hat keinen Schlüssel.
terms-other-key = Der gemeinsame Schlüssel wurde von anderen Treuhändern erzeugt, oder für eine andere Zahl nötiger Treuhänder.
terms-unfinished-key = Die Zeremonie für den gemeinsamen Schlüssel ist noch nicht abgeschlossen.
terms-proxies-held = Die Höchstzahl der Vollmachten je Mitglied muss zwischen 1 und 1.000 liegen.
terms-proxies-share = Der höchste Stimmenanteil eines Mitglieds muss zwischen 1 und 100 Prozent liegen.
terms-proxies-either = Damit eine von zwei Grenzen für Vollmachten genügt, muss auch der Stimmenanteil begrenzt sein.
terms-quorum = Ein Quorum ist ein vollständig gekürzter Bruchteil aller Stimmberechtigten.
terms-open-at-once = Nur eine Abstimmung in einer Versammlung lässt sich zugleich anlegen und eröffnen.
terms-format = Der Eintrag hat nicht die Formatversion, die diese Wahl braucht.
