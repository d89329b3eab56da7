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
result-amendment-carried = L’amendement est adopté.
result-amendment-rejected = L’amendement est rejeté.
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

result-refused-nobody-present = Personne n’est enregistré comme présent.
result-refused-too-many = Il y a plus de mains levées ({ $hands }) que de membres pouvant voter ({ $members }).
result-refused-too-many-of-group = Il y a plus de mains levées ({ $hands }) que de membres de « { $group } » pouvant voter ({ $members }).
result-refused-no-quorum = Trop peu de membres participent pour atteindre le quorum de ce vote.
result-refused-missed = Les mains levées n’atteignent pas la majorité.
result-refused-out-of-reach = Trop peu de membres sont là pour atteindre la majorité, même si tous votent pour.
result-refused-reached = Les mains levées atteignent la majorité, un rejet est donc impossible.
result-refused-needs-ballot = Les règles permettent une adoption sans plus de voix pour que contre, ce que seul un scrutin peut consigner.
result-refused-limit = Les règles ne permettent pas à toutes ces personnes d’obtenir un siège.
result-refused-not-standing = { $name } ne se présente pas.
result-refused-no-tie = Il n’y a pas d’égalité qu’une voix de plus trancherait.
result-refused-not-a-choice = Les règles ne permettent pas de trancher ainsi l’égalité.

result-advice-count = Recomptez.
result-advice-check-in = Enregistrez les personnes présentes.
result-advice-early-voters = Un mandataire ne peut pas lever la main pour un membre qui a voté par anticipation. Recomptez.
result-advice-check-in-or-count = Enregistrez les autres, ou recomptez.
result-advice-check-in-or-cancel = Enregistrez d’autres membres, ou annulez le vote.
result-advice-reject-or-count = Consignez le rejet, ou recomptez.
result-advice-check-in-or-reject = Enregistrez d’autres membres, ou consignez le rejet.
result-advice-outcome-or-count = Vérifiez le résultat, ou recomptez.
result-advice-ballot = Procédez à un scrutin.
result-advice-hands-or-count = Consignez un vote à main levée, ou recomptez.
result-advice-hands = Consignez un vote à main levée.
result-advice-others = Désignez d’autres personnes, ou procédez à un scrutin.
result-advice-seat-names = L’élection de { $names } est acquise, mais une égalité laisse ouverte l’attribution des sièges. Pour ne trancher que ce point, suivez vos propres règles ou ajoutez un nouveau vote entre ces personnes.

result-no-casting-vote = La voix de la présidence n’est pas prépondérante pour « { $title } ».
result-no-casting-vote-but-lot = La voix de la présidence n’est pas prépondérante pour « { $title } ». Si rien d’autre ne permet de trancher une égalité, un tirage au sort a lieu.

result-early-votes-lapse = Les votes anticipés pour { $name } ne compteront pas, et un bulletin qui ne désigne personne d’autre sera blanc. Cela peut rendre une majorité inatteignable.
