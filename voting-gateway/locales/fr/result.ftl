result-elected = Élu(e)s
result-answer = Décision
result-most-votes = Le plus de voix
result-carried = La motion est adoptée.
result-rejected = La motion est rejetée.
result-nobody = Personne n’est élu.
result-reopened =
    { $count ->
        [one] { $count } siège reste vacant et ouvert à de nouvelles candidatures.
       *[other] { $count } sièges restent vacants et ouverts à de nouvelles candidatures.
    }
result-unfilled =
    { $count ->
        [one] { $count } siège n’est pas pourvu.
       *[other] { $count } sièges ne sont pas pourvus.
    }
result-no-quorum = Aucune décision n’est prise, faute de quorum.
result-no-votes = Aucune décision n’est prise, faute de suffrages exprimés.
result-no-majority = Personne n’est élu, faute d’avoir atteint la majorité requise.
result-tied = Personne n’est élu en raison d’une égalité des voix.
result-poll-tied = Rien n’est décidé en raison d’une égalité des voix.
result-failed-no-majority = La motion est rejetée, aucune réponse n’ayant atteint la majorité requise.
result-failed-tied = La motion est rejetée en raison d’une égalité des voix.
result-withheld-beside-paper = Il n’y a pas de résultat. Les bulletins papier ne suffisent pas à trancher, et les bulletins en ligne étaient trop peu nombreux pour être ouverts sans révéler les votes.
result-withheld = Il n’y a pas de résultat. Avec si peu de votants, le dépouillement aurait pu révéler leurs votes.
result-withheld-for-group = Il n’y a pas de résultat. Les règles prévoient un décompte séparé par groupe. Les votants d’un groupe, de plusieurs groupes à la fois ou d’aucun groupe étaient si peu nombreux que le dépouillement aurait pu révéler leurs votes.
result-outcome-only = Seule l’issue du vote a été annoncée. Les chiffres n’ont pas été publiés, car ils pourraient révéler le vote de certains membres.

result-rule-label = Règle
result-rule-seats = Sièges
result-rule-by-head = Une voix par personne
result-rule-audience = Réservé à « { $name } » (inscrits : { $count })
result-rule-further = D’autres règles s’appliquent
result-rule-more-for = Plus de voix pour que de voix contre
result-rule-at-least = Au moins { $part } { $base }
result-rule-more-than = Plus de { $part } { $base }
result-needed-unknown = inconnue sans le poids total de la liste électorale

result-part-1-2 = la moitié
result-part-2-3 = deux tiers
result-part-3-4 = trois quarts

result-base-cast = des suffrages exprimés
result-base-with-abstentions = des voix, abstentions comprises
result-base-without-blank = des suffrages exprimés
result-base-with-blank = des voix, bulletins blancs compris
result-base-entitled = des voix de tous les inscrits
result-base-present = des voix des membres présents, représentés ou ayant voté par anticipation
result-base-members = des voix de tous les membres, présents ou non
result-base-group = des voix de tous les membres du groupe, présents ou non
result-point-base-cast = des points possibles, hors bulletins blancs
result-point-base-with-abstentions = des points possibles, bulletins blancs compris
result-point-base-entitled = des points que tous les inscrits pouvaient donner
result-point-base-present = des points que pouvaient donner les membres présents, représentés ou ayant voté par anticipation
result-point-base-members = des points que pouvaient donner tous les membres, présents ou non
result-point-base-group = des points que pouvaient donner tous les membres du groupe, présents ou non

result-method-plurality = Majorité relative
result-method-approval = Vote par approbation
result-method-score = Vote par notes
result-method-instant-runoff = Vote à second tour instantané
result-method-scottish-stv = Vote unique transférable (règles écossaises)
result-method-wigm-stv = Vote unique transférable (Gregory pondéré)
result-method-meek-stv = Vote unique transférable (Meek)
result-method-schulze = Condorcet (Schulze)
result-method-ranked-pairs = Condorcet (paires ordonnées)
result-method-borda = Méthode de Borda
result-method-dhondt = Scrutin de liste (D’Hondt)
result-method-sainte-lague = Scrutin de liste (Sainte-Laguë)

result-tie-between = Égalité entre { $names }.
result-tie-precedence = Priorité { $by } : { $names }.
result-tie-exclusion = Élimination { $by } : { $names }.
result-tie-surplus = Excédent transféré en premier { $by } : { $names }.
result-tie-lists = Égalité entre { $names } pour le dernier siège, avec la même moyenne. Le nombre de voix a tranché en faveur de { $picked }.
result-tie-by-lot = par tirage au sort
result-tie-by-order = selon l’ordre tiré au sort à l’avance
result-tie-by-earlier-step = selon les chiffres d’une étape précédente
result-tie-by-person = par la décision d’une personne
result-tie-by-rule = selon les règles de la question
result-tie-comparison = Plusieurs duels entre { $names } étaient de même force. L’un de ceux remportés par { $picked } a été compté en premier ({ $by }).
result-tie-fails = Les règles excluent le tirage au sort : le dépouillement s’est donc arrêté là.
result-tie-lot = Une égalité a été départagée par tirage au sort.

result-unopened = Bulletins en ligne restés scellés, car trop peu nombreux pour garantir le secret : { $ballots }.
result-unopened-harmless = Ils n’auraient pas pu changer l’issue du vote.
result-unopened-not-ruled-out = Il n’est pas exclu qu’ils aient pu changer l’issue de ce vote.
result-unopened-decisive = Les bulletins papier ont été dépouillés, mais les bulletins en ligne auraient pu changer l’issue du vote.

result-reason-meeting-cancelled = L’assemblée a été annulée.
result-reason-nobody-voted = Personne n’a voté.
result-reason-too-few-ballots = Trop peu de membres ont voté pour que le dépouillement préserve le secret du vote.
result-reason-not-called = L’assemblée a pris fin avant l’ouverture de ce vote.
result-reason-called-again = Ce vote a été recommencé, avec une voix par membre.
result-reason-amended = La motion a été amendée. Les bulletins portant sur son texte initial ne comptent pas.
result-reason-decided-without-ballot = L’assemblée s’est prononcée sans bulletins de vote.
result-reason-erased-later = Le serveur a été restauré à partir d’une sauvegarde antérieure à la fin de ce scrutin. Ses données personnelles ont été effacées depuis.

result-blank = Blancs
result-option = Option
result-votes = Voix
result-points = Points
result-first-preferences = Premiers choix
result-abstentions = Abstentions
result-for = Pour
result-against = Contre
result-final-round = Voix au dernier tour
result-victories = Options devancées
result-excluded = élimination
result-withdrawn = Retrait

result-round = ({ $round }e tour)
result-amendment = (amendement { $number })
