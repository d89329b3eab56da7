result-outcome = Ergebnis
result-outcome-of = Ergebnis zu „{ $title }“
result-outcome-undecided = Es ist nichts entschieden.
result-outcome-no-answer = Keine Antwort hat sich durchgesetzt.
result-outcome-inconclusive = Online-Stimmzettel, die versiegelt blieben, hätten das Ergebnis möglicherweise geändert.
result-outcome-casting-seats = Wer welchen Sitz erhält, wurde durch Stichentscheid bestimmt.
result-outcome-casting-vote = Der Stichentscheid der Versammlungsleitung hat den Ausschlag gegeben.

result-outcome-awaits-vote = Es gibt noch kein Ergebnis.
result-outcome-awaits-round = Das Ergebnis eines weiteren Durchgangs steht noch aus.
result-outcome-awaits-publication = Die letzte Abstimmung ist ausgezählt, ihr Ergebnis aber nicht veröffentlicht.
result-outcome-awaits-casting-vote = Es besteht Stimmengleichheit. Der Stichentscheid der Versammlungsleitung steht noch aus.

result-round-superseded = Dieser Durchgang zählt nicht mehr, weil die Abstimmung wiederholt wurde.
result-round-tied = Die Abstimmung ergab Stimmengleichheit.
result-round-seats-tied = Wegen Stimmengleichheit ließ die Abstimmung offen, wer welchen Sitz erhält.
result-round-partly-tied = In der Abstimmung gewählt: { $names }. Außerdem gab es Stimmengleichheit.
result-round-run-off = In diesem Wahlgang wurde niemand gewählt, daher kam es zur Stichwahl.
result-round-partly-run-off = In diesem Wahlgang gewählt: { $names }. Danach folgte eine Stichwahl.
result-round-undecided = Dieser Durchgang hat die Frage nicht entschieden.

result-notice-dealt-with = Bereits behandelt.
result-notice-amended = Die Versammlung hat diesen Antrag geändert.
