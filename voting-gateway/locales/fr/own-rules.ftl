### What mails and minutes add for an organisation’s own rules, and for struck voters.

## Methods that only own rules can choose

result-method-ers97 = Vote unique transférable (ERS97)
result-method-debian = Condorcet (Schulze, règles de Debian)
result-method-largest-remainder = Scrutin de liste (plus fort reste)
result-method-yes-no = Oui ou non pour chaque candidature

## Verdicts and remarks

result-nobody-qualified = Personne n’est élu, en raison des règles de cette question.
result-no-answer-qualified = Aucune réponse ne l’emporte, en raison des règles de cette question.
result-one-office-in-meeting = Toute personne élue lors d’un vote précédent de cette assemblée est écartée.
result-entitled-with-absent = Dans ces règles, les inscrits comprennent les membres absents.
result-struck-from-question = Personnes radiées de la liste électorale : { $voters }. Aucun chiffre ne tient compte d’elles ni de leurs bulletins.
result-struck = Personnes radiées de la liste électorale : { $voters }. Aucun chiffre ne tient compte d’elles ni de leurs bulletins. Motifs indiqués : { $reasons }.
result-struck-reason = « { $reason } » ({ $voters })
result-struck-otherwise = d’autres motifs ({ $voters })
result-strike =
    { $voters ->
        [one] { $voters } électeur a été radié
       *[other] { $voters } électeurs ont été radiés
    } de la liste électorale{ $ballots ->
        [0] { "" }
        [one] , et { $ballots } bulletin a été retiré du décompte
       *[other] , et { $ballots } bulletins ont été retirés du décompte
    } : « { $reason } »

## Tables

result-yes = Oui
result-no = Non
mail-figures-yes-no = { $yes } oui, { $no } non
mail-figures-more-rules = Le procès-verbal en dit plus sur les règles de cette question.
minutes-table-person = Nom
minutes-table-list = Liste
minutes-mark-substitute = Suppléant(e) { $number }
minutes-mark-passed-over = Sans siège selon les règles
minutes-mark-too-little-support = Soutien insuffisant
result-label-unpublished = Aucune règle n’a besoin de l’étiquette « { $label } », qui sera donc omise à l’enregistrement. Elle a été saisie pour { $names }.
