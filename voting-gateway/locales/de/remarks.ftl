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
