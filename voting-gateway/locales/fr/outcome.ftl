result-outcome = Résultat
result-outcome-of = Résultat de « { $title } »
result-outcome-undecided = Rien n’est décidé.
result-outcome-no-answer = Aucune réponse ne l’a emporté.
result-outcome-inconclusive = Des bulletins en ligne restés scellés auraient peut-être changé le résultat.
result-outcome-casting-seats = La voix prépondérante de la présidence a décidé de l’attribution des sièges.
result-outcome-casting-vote = La voix prépondérante de la présidence a tranché.

result-outcome-awaits-vote = Il n’y a pas encore de résultat.
result-outcome-awaits-round = Le résultat d’un autre tour est encore attendu.
result-outcome-awaits-publication = Le dernier vote est dépouillé, mais son résultat n’a pas été publié.
result-outcome-awaits-casting-vote = Il y a égalité des voix. La voix prépondérante de la présidence est attendue.

result-round-superseded = Ce tour ne compte plus, car le vote a été recommencé.
result-round-tied = Le scrutin s’est soldé par une égalité.
result-round-seats-tied = En raison d’une égalité, le scrutin n’a pas réglé l’attribution des sièges.
result-round-partly-tied = Le scrutin a élu { $names } et a laissé une égalité à départager.
result-round-run-off = Personne n’a été élu à ce tour, d’où un nouveau tour de scrutin.
result-round-partly-run-off = Ce tour a élu { $names } et a été suivi d’un nouveau tour.
result-round-undecided = Ce tour n’a pas tranché la question.

result-notice-dealt-with = Point déjà traité.
result-notice-amended = L’assemblée a amendé cette motion.
