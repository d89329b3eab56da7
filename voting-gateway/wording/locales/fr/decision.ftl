result-hands-carried = Adopté à main levée
result-hands-rejected = Rejeté à main levée
result-hands-elected = Élection à main levée : { $names }
result-unopposed-carried = Adopté sans opposition
result-unopposed-elected = Élection sans opposition : { $names }
result-casting-carried = Adopté par la voix prépondérante de la présidence
result-casting-rejected = Rejeté par la voix prépondérante de la présidence
result-casting-elected = Élection par la voix prépondérante de la présidence : { $names }

result-decision-plain = { $outcome }.
result-decision-counted = { $outcome } : { $hands }.
result-decision-named = { $outcome } ({ $hands }).
result-decision-after-tie = { $outcome }, après une égalité à main levée ({ $hands }).

result-hands-figures = { $for } pour, { $against } contre
result-hands-no-abstention = aucune abstention
result-hands-one-abstention = 1 abstention
result-hands-abstentions = { $count } abstentions

result-chairs-word = Constaté par la présidence. Aucun bulletin ne permet de le vérifier.
result-chairs-word-after-tie = Constaté par la présidence. Les bulletins ne montrent que l’égalité.
result-amendment-tied = Il y a égalité des voix. L’amendement attend la voix prépondérante de la présidence.

result-unchecked-attendance = La règle n’a pas été vérifiée, car les présences n’ont pas été consignées.
result-unchecked-figures = La règle n’a pas été vérifiée, car les mains n’ont pas été comptées.
result-unchecked-weights = La règle n’a pas été vérifiée, car un vote à main levée ne montre pas le poids des voix.
result-unchecked-groups = La règle n’a pas été vérifiée, car un vote à main levée ne montre pas comment chaque groupe a voté.
result-unchecked-abstentions = La règle n’a pas été vérifiée, car les abstentions n’ont pas été comptées.
result-unchecked-marks = La règle n’a pas été vérifiée, car un vote à main levée ne montre ni classements ni points.
result-unchecked-choice = La règle n’a pas été vérifiée, car un bulletin aurait laissé un choix aux membres.
result-unchecked-rule = Il y a eu plus de voix pour que contre. Il n’a pas été vérifié si une majorité plus large était requise.
result-unchecked-contradicted = Au regard de la règle, les chiffres et les présences consignés ne justifient pas ce résultat.
