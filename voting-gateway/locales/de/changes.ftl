result-change-in-question = „{ $title }“: { $sentence }
result-change-quoted = „{ $title }“
result-change-and-others = { $names } und { $count } weitere

result-change-title = Der Titel lautet „{ $title }“.
result-change-organiser = Die Wahlleitung hat { $name }.
result-change-dates = Die Termine sind anders.
result-change-no-longer-secret = Die Stimmzettel sind nicht mehr geheim.
result-change-now-secret = Die Stimmzettel sind jetzt geheim.
result-change-trustees = Die Treuhänder oder die Regeln für das Entschlüsseln sind anders.
result-change-description = Die Beschreibung ist anders.
result-change-revote = Die Regel zum Ändern der Stimme ist anders.
result-change-early-figures = Die Regel, wer Zwischenstände sehen darf, ist anders.
result-change-quorum = Das Quorum ist anders.
result-change-proxies = Die Regeln für Vollmachten sind anders.
result-change-paper = Die Regel für Papierstimmzettel ist anders.
result-change-no-striking = Stimmberechtigte können nicht mehr gestrichen werden.
result-change-striking = Stimmberechtigte können jetzt gestrichen werden.
result-change-languages = Die Sprachen sind anders.
result-change-other-terms = Weitere Regeln sind anders.

result-change-question-added = „{ $title }“ kommt auf den Stimmzettel.
result-change-questions-left-off =
    { $number ->
        [one] { $names } entfällt.
       *[other] { $names } entfallen.
    }
result-change-question-order = Die Fragen haben eine andere Reihenfolge.

result-change-withdrew =
    { $number ->
        [one] { $names } hat zurückgezogen und steht nicht auf dem Stimmzettel.
       *[other] { $names } haben zurückgezogen und stehen nicht auf dem Stimmzettel.
    }
result-change-left-out =
    { $number ->
        [one] { $names } steht nicht auf dem Stimmzettel.
       *[other] { $names } stehen nicht auf dem Stimmzettel.
    }
result-change-back =
    { $number ->
        [one] { $names } hatte zurückgezogen, steht aber wieder auf dem Stimmzettel.
       *[other] { $names } hatten zurückgezogen, stehen aber wieder auf dem Stimmzettel.
    }
result-change-marked =
    { $number ->
        [one] { $names } ist als zurückgezogen gekennzeichnet.
       *[other] { $names } sind als zurückgezogen gekennzeichnet.
    }
result-change-new =
    { $number ->
        [one] { $names } steht neu auf dem Stimmzettel.
       *[other] { $names } stehen neu auf dem Stimmzettel.
    }
result-change-presented =
    { $number ->
        [one] { $names } hat eine andere Beschreibung, ein anderes Foto oder eine andere Vorstellung.
       *[other] { $names } haben andere Beschreibungen, Fotos oder Vorstellungen.
    }
result-change-labels = Die Merkmale von { $name } sind jetzt „{ $new }“ statt „{ $old }“.
result-change-option-order = Die Optionen haben eine andere Reihenfolge.
result-change-awaits-candidates = Es stehen noch Nominierungen aus.
result-change-off-list =
    { $number ->
        [one] { $names } steht auf keiner Liste mehr.
       *[other] { $names } stehen auf keiner Liste mehr.
    }
result-change-on-list =
    { $number ->
        [one] { $names } steht neu auf einer Liste.
       *[other] { $names } stehen neu auf einer Liste.
    }
result-change-list-order = Die Personen auf den Listen haben eine andere Reihenfolge.
result-change-office-holder = { $name } ist bereits für „{ $office }“ gewählt und steht hier nicht zur Wahl.

result-change-retitled = Sie hieß bisher „{ $title }“.
result-change-method = Das Zählverfahren ist „{ $new }“ statt „{ $old }“.
result-change-seats =
    { $number ->
        [one] Zu vergeben ist { $new } Sitz statt { $old }.
       *[other] Zu vergeben sind { $new } Sitze statt { $old }.
    }
result-change-most =
    { $number ->
        [one] Man kann nur eine Option wählen statt { $old }.
       *[other] Man kann bis zu { $new } Optionen wählen statt { $old }.
    }
result-change-still-most =
    { $number ->
        [one] Man kann weiterhin nur eine Option wählen.
       *[other] Man kann weiterhin nur { $new } Optionen wählen.
    }
result-change-least =
    { $number ->
        [one] Man muss mindestens eine Option wählen statt { $old }.
       *[other] Man muss mindestens { $new } Optionen wählen statt { $old }.
    }
result-change-blank = Sie darf jetzt leer bleiben.
result-change-no-blank = Sie darf nicht mehr leer bleiben.
result-change-score = Die höchste Punktzahl ist { $new } statt { $old }.
result-change-few-candidates = Es gibt weniger Kandidierende als Sitze.
result-change-majority = Nötig ist „{ $new }“ statt „{ $old }“.
result-change-majority-gone = Diese Mehrheit ist nicht mehr nötig: „{ $old }“.
result-change-majority-new = Jetzt ist diese Mehrheit nötig: „{ $new }“.
result-change-quorum-percent = Das Quorum beträgt { $new } statt { $old }.
result-change-quorum-base = Das Quorum wird anders berechnet.
result-change-quorum-of-weight = Das Quorum zählt jetzt wie vorgesehen nach Gewicht. In der früheren Wahl zählte es nach Köpfen.
result-change-ties = Stimmengleichheit wird anders aufgelöst.
result-change-tie-order-gone = Die Reihenfolge bei Stimmengleichheit gilt nicht mehr. Falls Sie eine brauchen, legen Sie sie fest, sobald die Kandidaturen feststehen.
result-change-shown-order = Die Optionen werden in anderer Reihenfolge angezeigt.
result-change-counting = Eine weitere Einstellung der Auszählung ist anders.
result-change-motion = Sie ist jetzt ein Antrag.
result-change-no-motion = Sie ist kein Antrag mehr.
result-change-wording = Der Wortlaut ist anders.
result-change-documents = Die Unterlagen sind anders.
result-change-reopen = Man kann jetzt für eine neue Nominierung stimmen.
result-change-no-reopen = Man kann nicht mehr für eine neue Nominierung stimmen.
result-change-by-head = Jede Person hat eine Stimme, unabhängig von ihrem Stimmgewicht.
result-change-by-weight = Die Stimmen zählen nach Gewicht statt nach Köpfen.
result-change-everybody = Alle dürfen darüber abstimmen.
result-change-audience = Nur die Gruppe „{ $name }“ darf darüber abstimmen.
result-change-translation = Eine Übersetzung ist anders.
result-change-rule-gone = Diese Regel gilt nicht mehr: { $rule }
result-change-rule-new = Diese Regel ist neu: { $rule }
result-change-own-rules = Eine Einzelheit ihrer Regeln ist anders.
result-change-still-withdrawn = „{ $title }“: { $name } bleibt als zurückgezogen auf dem Stimmzettel, weil die Regeln sonst nicht aufgehen.
result-change-quorum-of-heads = „{ $title }“: Das Quorum zählt nach Köpfen, obwohl es in einer früheren Version dieses Programms nach Gewicht festgelegt wurde. Soll es nach Gewicht zählen, legen Sie es vor der Ankündigung der Wahl neu fest.
result-change-quorum-without-unit = „{ $title }“: Das Quorum zählt nach Köpfen, nicht nach Gewicht. Version 0.1.3 hat auch ein Quorum nach Gewicht so gespeichert. Soll es nach Gewicht zählen, legen Sie es vor Beginn der Abstimmung neu fest.
result-change-unanswered-withdrawal = Ein Antrag, die Kandidatur von { $name } zurückzuziehen, ist unbeantwortet und wird nicht übernommen. Diese Person kann hier gewählt werden, wenn Sie die Kandidatur nicht auch hier zurückziehen.
result-change-sitting = Weiter im Amt: { $names }. Wer im Amt ist, darf nicht kandidieren. Der Server prüft das nicht; lehnen Sie eine solche Nominierung ab.
result-change-sitting-unknown = Für { $name } kennt der Server die Angabe „{ $label }“ nicht; der Sitz wird bei dieser Grenze nicht mitgezählt. Falls er zählt, tragen Sie ihn in den Regeln nach.
result-change-seat-names-unknown = Der Server kann nicht erkennen, welche der benannten Sitze frei sind; der Entwurf benennt daher keinen. Tragen Sie die Namen in den Regeln nach.
result-change-from-first-election = Die Regeln stammen aus der ersten Wahl für dieses Amt. Regeln, die Sie für eine Nachwahl geändert haben, werden nicht übernommen.
result-change-restored = Der Server wurde aus einer Sicherung wiederhergestellt, nachdem die frühere Wahl angekündigt worden war. Falls dieser Wahlgang schon vor der Wiederherstellung stattgefunden hat, kennt der Server ihn nicht mehr, sein Ergebnis kann aber weiterhin gelten. Klären Sie das, bevor Sie ihn wiederholen.
result-change-added-limit = Eine Grenze für „{ $label }“ kam erst nach der früheren Wahl hinzu. Wenn jemand schon einen Sitz hat, der dabei mitzählt, muss die Grenze ihn unter „held“ aufführen.
result-change-by-election = Dies ist eine Nachwahl. Wer in diesem Amt noch einen Sitz hat, darf nicht kandidieren. Der Server prüft das nicht; prüfen Sie die Kandidaturen selbst.
result-change-other-offices = Wer ein anderes Amt hat, wird nicht automatisch ausgeschlossen. Prüfen Sie das, bevor Sie eine Kandidatur zulassen.
result-change-outside-meeting = Diese Wahl findet außerhalb der Versammlung statt. Deren Quorum und Vollmachten gelten daher nicht.
result-change-same-voters = Der Entwurf hat die Wahlberechtigten des letzten Wahlgangs für dieses Amt. Berücksichtigen Sie Ein- und Austritte, und tragen Sie nach, wer mit eigenem Schlüssel wählt.
result-change-no-voters = Das frühere Wählerverzeichnis wurde gelöscht. Der Entwurf hat daher noch keine Wahlberechtigten.

result-change-superseded = Diese Abstimmung ersetzt die frühere, deren Ergebnis dann nicht mehr gilt.
result-change-lost-win =
    { $number ->
        [one] { $names } hat bei „{ $title }“ gewonnen; das gilt dann nicht mehr.
       *[other] { $names } haben bei „{ $title }“ gewonnen; das gilt dann nicht mehr.
    }
result-change-held = Für eine Stichwahl um offene Sitze müssen Sie zuerst die Zahlen veröffentlichen.
result-change-out-of-office = { $name } hat kein anderes Amt mehr und steht wieder zur Wahl.

result-change-cancelled-roll = Das Verzeichnis wurde aus der abgebrochenen Stichwahl übernommen. Was dort geändert wurde, gilt also weiter.
result-change-cancelled-roll-lost = Das Verzeichnis des abgebrochenen Wahlgangs ist nicht mehr verfügbar. Falls sich dort Stimmberechtigte oder Vollmachten geändert haben, prüfen Sie, ob das auch hier berücksichtigt ist.
result-change-cancelled-withdrawal = { $name } hat die Kandidatur in der abgebrochenen Stichwahl zurückgezogen. Prüfen Sie, ob diese Person unter einem anderen Namen auf diesem Stimmzettel steht.
result-change-cancelled-correction = Diese Berichtigung aus der abgebrochenen Stichwahl wird übernommen: „{ $text }“.

result-change-called-seats = „{ $title }“: Die Nominierung galt für { $seats } Sitze. Erhöhen Sie die Zahl, wenn Sie Kandidierende hinzufügen.
result-change-groups-follow-list = Die Gruppen folgen der heutigen Mitgliederliste. Wer eine Gruppe verlassen hat, verliert dort das Stimmrecht.
result-change-voters =
    { $number ->
        [one] Eine Person
       *[other] { $count } Personen
    }
result-change-left-group =
    { $number ->
        [one] { $names } ist nicht mehr in der Gruppe „{ $group }“ und darf über deren Fragen nicht abstimmen, solange Sie weder die Gruppe noch die Mitgliederliste ändern.
       *[other] { $names } sind nicht mehr in der Gruppe „{ $group }“ und dürfen über deren Fragen nicht abstimmen, solange Sie weder die Gruppe noch die Mitgliederliste ändern.
    }
result-change-joined-group =
    { $number ->
        [one] { $names } ist jetzt in der Gruppe „{ $group }“ und darf über deren Fragen abstimmen.
       *[other] { $names } sind jetzt in der Gruppe „{ $group }“ und dürfen über deren Fragen abstimmen.
    }
result-change-nominee-left = „{ $title }“: { $name } wurde vorgeschlagen, ist aber nicht mehr stimmberechtigt, und nur Mitglieder dürfen kandidieren. Prüfen Sie, ob die Person noch gewählt werden darf.
result-change-nominee-left-group = „{ $title }“: { $name } wurde vorgeschlagen, gehört aber zu keiner Gruppe mehr, die kandidieren darf. Prüfen Sie, ob die Person noch gewählt werden darf.
result-change-nominee-unseen-label = „{ $title }“: { $name } wurde nicht nach dem Merkmal „{ $label }“ gefragt oder hat ihm nicht zugestimmt. Merkmale werden mit dem Namen veröffentlicht; vergewissern Sie sich also, dass die Person einverstanden ist.
result-change-nominee-lost-label = „{ $title }“: { $name } kandidiert für den Sitz, der für „{ $label }“ reserviert ist, hat dieses Merkmal aber nicht und würde dafür nicht zählen.
result-change-not-compared = Nicht alles ließ sich vergleichen: { $reason }.
