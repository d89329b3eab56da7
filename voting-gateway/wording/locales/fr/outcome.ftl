result-outcome = Résultat
result-outcome-of = Résultat de « { $title } »
result-outcome-undecided = Rien n’est décidé.
result-outcome-no-answer = Aucune réponse ne l’a emporté.
result-outcome-inconclusive = Des bulletins en ligne restés scellés auraient peut-être changé le résultat.
result-outcome-casting-vote = La voix prépondérante de la présidence a tranché.

result-outcome-awaits-vote = Il n’y a pas encore de résultat.
result-outcome-awaits-round = Le résultat d’un autre tour est encore attendu.
result-outcome-awaits-publication = Le dernier vote est dépouillé, mais son résultat n’a pas été publié.
result-outcome-awaits-casting-vote = Il y a égalité des voix. La voix prépondérante de la présidence est attendue.

result-round-superseded = Ce tour ne compte plus, car le vote a été recommencé.
result-round-tied = Le scrutin s’est soldé par une égalité.
result-round-partly-tied = Le scrutin a élu { $names }, et s’est soldé pour le reste par une égalité.
result-round-run-off = Personne n’a été élu à ce tour, d’où un nouveau tour de scrutin.
result-round-partly-run-off = Ce tour a élu { $names }. Le reste a été soumis à un nouveau tour de scrutin.
result-round-undecided = Ce tour n’a pas tranché la question.

result-notice-dealt-with = Point déjà traité.
result-notice-amended = L’assemblée a amendé cette motion.
