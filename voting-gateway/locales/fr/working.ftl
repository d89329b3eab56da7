result-quota = Quotient
result-last-quota = Quotient à la dernière étape
mail-figures-left-out = hors décompte (premiers choix : { $votes })
mail-figures-passed-on = voix transférées (premiers choix : { $votes })
minutes-sheet-count = Décompte { $number } sur { $count }
minutes-sheet-left-out = Hors décompte
minutes-sheet-last-majority = Majorité requise à la dernière étape
minutes-sheet-exhausted = Plus de préférence
minutes-sheet-lost = Perte due aux arrondis
minutes-sheet-value = valeur de transfert { $value }
minutes-sheet-chosen = le décompte désigne { $names }

result-other-rules = Ce résultat a été certifié selon les anciennes règles de dépouillement.
result-other-elected = Les règles de dépouillement actuelles éliraient { $names }.
result-other-nobody = Les règles de dépouillement actuelles n’éliraient personne.
result-other-carried = Selon les règles de dépouillement actuelles, la motion serait adoptée.
result-other-rejected = Selon les règles de dépouillement actuelles, la motion ne serait pas adoptée.
result-other-chosen = Selon les règles de dépouillement actuelles, la décision serait : { $names }.
result-other-no-proposal = Selon les règles de dépouillement actuelles, aucune proposition ne serait adoptée.
result-other-tie = Selon les règles de dépouillement actuelles, une personne devrait départager une égalité.
result-other-then-tie = Une personne devrait ensuite départager une égalité.

result-misleading-sides = Ce résultat ne reflète peut-être pas la volonté des votants. En raison de l’ordre des options, les voix pour « { $first } » comptent en faveur de la motion, et les voix pour « { $second } » comptent contre elle.
