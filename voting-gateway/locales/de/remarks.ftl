result-correction = Berichtigung { $place } vom { $at }:
result-correction-in-title = des Titels
result-correction-in-description = der Beschreibung
result-correction-in-question = zu Frage { $number }
result-correction-in-vote = zu „{ $title }“
result-correction-replaces = Statt „{ $old }“ muss es „{ $new }“ heißen.
result-correction-adds = „{ $new }“ wurde ergänzt.
result-correction-name = { $new } (berichtigt, zuvor { $old })
result-correction-during-voting = Die Stimmabgabe hatte schon begonnen; manche Stimmen können also vorher abgegeben worden sein.

result-replaces = Diese Wahl ersetzt eine frühere, die abgebrochen wurde.
result-replaced-void = Stimmen aus der früheren Wahl zählen nicht.
result-replaced-known = Möglicherweise kannte jemand deren Zwischenstand, bevor sie abgebrochen wurde.
result-replaced-reason = Grund für den Abbruch: { $reason }

result-roll-repaired = Der Server hatte Änderungen am Wählerverzeichnis verloren; manche konnten deshalb womöglich zeitweise nicht abstimmen. Zwei Personen der Wahlleitung haben es am { $at } wiederhergestellt. Grund: { $reason }
result-roll-outdated = Der Server hat Änderungen am Wählerverzeichnis verloren, und es wurde nicht wiederhergestellt. Manche konnten deshalb womöglich nicht abstimmen.

result-replaced-elsewhere = Zahl der Stimmberechtigten, deren Stimmzettel von einem anderen Gerät aus ersetzt wurde: { $voters }.

result-may-reveal-few =
    { $count ->
        [one] Nur 1 Person kann
       *[other] Nur { $count } Personen können
    } abstimmen. Das Ergebnis würde deshalb zeigen, wer wie abgestimmt hat.
result-may-reveal-weights = Stimmgewichte und Vollmachten sind öffentlich. Die Summen gehen womöglich nur auf eine Weise auf, und das würde zeigen, wie einzelne Mitglieder abgestimmt haben.
result-may-reveal-repeat =
    Seit einem früheren Durchgang { $count ->
        [one] ist 1 Person
       *[other] sind { $count } Personen
    } gekommen oder gegangen. Der Vergleich beider Ergebnisse kann ihre Stimme verraten.

result-reveals-few =
    { $count ->
        [one] Nur 1 Person hat abgestimmt: Das Ergebnis zeigt, wie.
       *[other] Nur { $count } Personen haben abgestimmt: Wer dabei war, erfährt viel über die anderen.
    }
result-reveals-few-beside-paper =
    Auf einem der beiden Wege, online oder auf Papier, { $count ->
        [one] hat nur 1 Person
       *[other] haben nur { $count } Personen
    } abgestimmt. Die getrennten Zahlen können verraten, wie.
result-reveals-alike = „{ $title }“: Alle Online-Stimmzettel sind gleich. Das Ergebnis zeigt also, wie jede Person online gestimmt hat.
result-reveals-weights = „{ $title }“: Aus den Summen und den Gewichten lässt sich errechnen, wie mindestens eine Person gestimmt hat.
result-reveals-undecided = „{ $title }“: Die Summen und die Gewichte verraten vielleicht, wie Einzelne gestimmt haben. Die Prüfung konnte das nicht ausschließen.
