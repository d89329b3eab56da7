result-hands-carried = Per Handzeichen angenommen
result-hands-rejected = Per Handzeichen abgelehnt
result-hands-elected = Per Handzeichen gewählt: { $names }
result-unopposed-carried = Ohne Widerspruch angenommen
result-unopposed-elected = Ohne Gegenkandidatur gewählt: { $names }
result-casting-carried = Durch Stichentscheid der Versammlungsleitung angenommen
result-casting-rejected = Durch Stichentscheid der Versammlungsleitung abgelehnt
result-casting-elected = Durch Stichentscheid der Versammlungsleitung gewählt: { $names }

result-decision-plain = { $outcome }.
result-decision-counted = { $outcome }: { $hands }.
result-decision-named = { $outcome } ({ $hands }).
result-decision-after-tie = { $outcome }, nach Stimmengleichheit per Handzeichen ({ $hands }).

result-hands-figures = { $for } dafür, { $against } dagegen
result-hands-no-abstention = keine Enthaltung
result-hands-one-abstention = 1 Enthaltung
result-hands-abstentions = { $count } Enthaltungen

result-chairs-word = Von der Versammlungsleitung festgestellt. Es gibt keine Stimmzettel, an denen sich das nachprüfen lässt.
result-chairs-word-after-tie = Von der Versammlungsleitung festgestellt. Die Stimmzettel zeigen nur die Stimmengleichheit.
result-amendment-tied = Es besteht Stimmengleichheit. Über den Änderungsantrag steht der Stichentscheid noch aus.

result-unchecked-attendance = Die Regel wurde nicht geprüft, weil nicht festgehalten ist, wer anwesend war.
result-unchecked-figures = Die Regel wurde nicht geprüft, weil die Handzeichen nicht gezählt wurden.
result-unchecked-weights = Die Regel wurde nicht geprüft, weil Handzeichen keine Stimmgewichte zeigen.
result-unchecked-groups = Die Regel wurde nicht geprüft, weil Handzeichen nicht zeigen, wie jede Gruppe gestimmt hat.
result-unchecked-abstentions = Die Regel wurde nicht geprüft, weil die Enthaltungen nicht gezählt wurden.
result-unchecked-marks = Die Regel wurde nicht geprüft, weil Handzeichen keine Rangfolgen oder Punkte zeigen.
result-unchecked-choice = Die Regel wurde nicht geprüft, weil ein Stimmzettel den Mitgliedern eine Wahl gelassen hätte.
result-unchecked-rule = Es gab mehr Stimmen dafür als dagegen. Ob eine größere Mehrheit nötig war, wurde nicht geprüft.
result-unchecked-contradicted = Die festgehaltenen Zahlen und die Anwesenheit tragen dieses Ergebnis nach der Regel nicht.
