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
result-amendment-carried = Der Änderungsantrag ist angenommen.
result-amendment-rejected = Der Änderungsantrag ist abgelehnt.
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

result-refused-nobody-present = Niemand ist als anwesend erfasst.
result-refused-too-many = Es sind mehr Handzeichen ({ $hands }) als stimmberechtigte Mitglieder ({ $members }).
result-refused-too-many-of-group = Es sind mehr Handzeichen ({ $hands }) als stimmberechtigte Mitglieder aus „{ $group }“ ({ $members }).
result-refused-no-quorum = Für das Quorum dieser Abstimmung nehmen zu wenige Mitglieder teil.
result-refused-missed = Die Handzeichen reichen für die Mehrheit nicht aus.
result-refused-out-of-reach = Für die Mehrheit sind zu wenige Mitglieder da, selbst wenn alle dafür sind.
result-refused-reached = Die Handzeichen ergeben die Mehrheit, eine Ablehnung ist also nicht möglich.
result-refused-needs-ballot = Nach den Regeln kann dies auch ohne mehr Stimmen dafür als dagegen angenommen sein. Das lässt sich nur mit Stimmzetteln festhalten.
result-refused-limit = Nach den Regeln können nicht alle diese Personen einen Sitz erhalten.
result-refused-not-standing = { $name } kandidiert nicht.
result-refused-no-tie = Es gibt keine Stimmengleichheit, die eine weitere Stimme entscheiden würde.
result-refused-not-a-choice = So lässt sich die Stimmengleichheit nach den Regeln nicht auflösen.

result-advice-count = Zählen Sie noch einmal.
result-advice-check-in = Erfassen Sie die Anwesenden.
result-advice-early-voters = Bevollmächtigte dürfen für Mitglieder, die vorab abgestimmt haben, nicht die Hand heben. Zählen Sie noch einmal.
result-advice-check-in-or-count = Erfassen Sie die übrigen Anwesenden oder zählen Sie noch einmal.
result-advice-check-in-or-cancel = Erfassen Sie weitere Mitglieder oder brechen Sie die Abstimmung ab.
result-advice-reject-or-count = Halten Sie die Ablehnung fest oder zählen Sie noch einmal.
result-advice-check-in-or-reject = Erfassen Sie weitere Mitglieder oder halten Sie die Ablehnung fest.
result-advice-outcome-or-count = Prüfen Sie das Ergebnis oder zählen Sie noch einmal.
result-advice-ballot = Lassen Sie mit Stimmzetteln abstimmen.
result-advice-hands-or-count = Halten Sie eine Abstimmung per Handzeichen fest oder zählen Sie noch einmal.
result-advice-hands = Halten Sie eine Abstimmung per Handzeichen fest.
result-advice-others = Nennen Sie andere Personen oder lassen Sie mit Stimmzetteln abstimmen.
result-advice-seat-names = { $names } sind gewählt, aber wegen eines Gleichstands ist offen, wer welchen Sitz erhält. Um nur das zu klären, folgen Sie Ihrer Satzung, oder legen Sie eine neue Abstimmung zwischen ihnen an.

result-no-casting-vote = Bei „{ $title }“ gibt es keinen Stichentscheid der Versammlungsleitung.
result-no-casting-vote-but-lot = Bei „{ $title }“ gibt es keinen Stichentscheid der Versammlungsleitung. Lässt sich ein Gleichstand nicht anders auflösen, entscheidet das Los.

result-early-votes-lapse = Vorab abgegebene Stimmen für { $name } zählen nicht, und ein Stimmzettel, der niemanden sonst nennt, gilt als leer. Dadurch kann eine Mehrheit unerreichbar werden.
