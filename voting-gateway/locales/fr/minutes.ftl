minutes-title = Procès-verbal : { $title }
minutes-page = Page { $page } sur { $pages }
minutes-unpublished = Ce résultat n’a pas encore été publié.
minutes-weighted = { $people } (voix : { $votes })
minutes-missing-characters = Les caractères que ce document ne peut pas afficher figurent sous la forme [U+…], avec leur numéro Unicode. Le site donne l’orthographe d’origine.
minutes-missing-fonts = Pour les imprimer, le serveur a besoin d’autres polices. Son administrateur peut les installer sous Debian ou Ubuntu avec : apt install { $packages }
minutes-numbered = { $number }. { $title }

minutes-units-unknown = La liste électorale n’est plus disponible. Si ses pondérations avaient des décimales, les voix ci-dessous sont exprimées en dixièmes, en centièmes ou en fractions plus petites. Les pourcentages et le résultat restent les mêmes.
minutes-units-verify = Le registre compte par pas de { $unit } voix. Pour retrouver les chiffres de ce document, lancez « voting verify » avec « { $option } ».

minutes-facts-voting = Période de vote
minutes-facts-entitled = Inscrits
minutes-facts-voted = Votants
minutes-facts-ballot = Type de scrutin
minutes-facts-trustees = Garants des clés
minutes-facts-quorum = Quorum

minutes-secrecy-open = Scrutin public. Les bulletins sont publiés sous pseudonyme.
minutes-secrecy-server = Scrutin secret. Le serveur détenait la clé : son exploitant aurait pu déchiffrer des bulletins.
minutes-secrecy-trustees = Scrutin secret. Garants requis pour déchiffrer : { $threshold } sur { $count }.
minutes-secrecy-weak = Avec si peu de garants requis, l’exploitant du serveur aurait pu obtenir deux résultats et en déduire des votes en les comparant.
minutes-secrecy-mixed = Les classements ont été mélangés avant le déchiffrement et sont publiés anonymement.

minutes-quorum-of-meeting = Quorum de l’assemblée
minutes-quorum-met = atteint ({ $conditions })
minutes-quorum-missed = non atteint ({ $conditions })
minutes-quorum-people = membres : { $counted }, minimum : { $needed }
minutes-quorum-votes = voix : { $counted }, minimum : { $needed }

minutes-incident-added = Inscrits ajoutés
minutes-incident-change = { $what }, le { $at }. Motif : { $reason }
minutes-incident-restored = Serveur restauré
minutes-incident-restored-at = Le { $at }, à partir d’une sauvegarde du { $copied }.
minutes-incident-lost = Un vote émis entre ces deux moments ne compte que s’il a été émis de nouveau.
minutes-incident-nothing-lost = Aucun vote confirmé ne devrait manquer.
minutes-incident-extended = Le vote a été prolongé jusqu’au { $until }.

minutes-question-attachment = Annexe « { $name } », SHA-256 : { $hash }
minutes-question-ballots = Bulletins
minutes-question-invalid = Nuls
minutes-question-share-of = Base des pourcentages
minutes-question-needed = Majorité requise
minutes-question-paper = Dont bulletins papier : { $count }, dépouillés par { $tellers }. Cette partie du résultat repose sur leur décompte.

minutes-table-share = Part
minutes-table-total = Total final
minutes-table-outcome = Résultat
minutes-table-step = Étape { $number }
minutes-table-against = c. { $number }
minutes-table-pairs = « c. 1 » est le nombre de voix qui classent une option devant l’option 1, et ainsi de suite.
minutes-table-too-wide = La page du résultat présente le dépouillement complet.

minutes-steps-surplus = transfert de l’excédent de { $names }
minutes-steps-exclusion = élimination de { $names }
minutes-steps-adjustment = ajustement des parts
minutes-steps-fill = attribution des sièges restants

minutes-mark-elected = Élu(e)
minutes-mark-vacant = Vacant

minutes-meeting-opened = Ouverture
minutes-meeting-closed = Clôture
minutes-meeting-members = Membres
minutes-meeting-secret-votes = Secret du vote
minutes-meeting-running = L’assemblée n’est pas terminée : ce procès-verbal est incomplet.
minutes-meeting-no-votes = Aucun vote n’a eu lieu.
minutes-meeting-not-called = Points non mis aux voix
minutes-meeting-place = Lieu
minutes-meeting-announced = Convoquée pour
minutes-meeting-attendance = Participation maximale
minutes-meeting-no-quorum = Le quorum n’a jamais été atteint : l’assemblée n’a pas pu prendre de décision.
minutes-meeting-no-quorum-yet = Le quorum n’a pas encore été atteint.
minutes-meeting-not-reached = Points non traités
minutes-meeting-waiting = Points restant à l’ordre du jour

minutes-item-continued = { $title } (suite)
minutes-item-added = Ajouté en séance
minutes-item-not-put = Ce point n’a pas été mis aux voix.

minutes-wording-original = Texte initial
minutes-wording-final = Texte final
minutes-wording-unchanged = La motion conserve son texte initial.

minutes-amendment = Amendement { $number }
minutes-amendment-adds = Ajouter « { $new } ».
minutes-amendment-strikes = Supprimer « { $old } ».
minutes-amendment-replaces = Remplacer « { $old } » par « { $new } ».
minutes-amendment-wording = La motion se lirait alors ainsi :
minutes-amendment-withdrawn = L’amendement { $number } a été retiré.
minutes-amendment-undecided = L’amendement { $number } n’a fait l’objet d’aucune décision.

minutes-set-aside-amended = Bulletins anticipés écartés : { $number }. Les bulletins portant sur le texte initial ne comptent pas pour la motion amendée.
minutes-set-aside-cancelled = Bulletins anticipés écartés : { $number }. Ils l’ont été lors de l’annulation de leur vote.
minutes-set-aside-repeated = Bulletins anticipés non reportés : { $number }. Ils n’ont compté qu’au premier tour.
minutes-set-aside-decided = Bulletins anticipés écartés : { $number }. Ils l’ont été lorsque la présidence a constaté une décision prise sans bulletins.

minutes-decision-on-amendment = Décision sur l’amendement { $number }
minutes-decision-tie = Le scrutin a abouti à une égalité, que la présidence a départagée. Un recomptage ne montre que l’égalité, et non cette décision.
minutes-decision-retracted = Cette décision a été retirée le { $at } et reste sans effet. Motif : { $reason }
minutes-decision-was = Avait été consigné

minutes-adjournment = Ajournement
minutes-adjourned = L’assemblée a été ajournée.
minutes-adjourned-without-quorum = Le quorum n’était pas atteint, et l’assemblée a été ajournée.
minutes-adjourned-until = Ajournée au
minutes-adjourned-place = Nouveau lieu
minutes-adjourned-second-call = Quorum sur seconde convocation
minutes-adjourned-members = Membres requis
minutes-adjourned-votes = Voix requises
minutes-adjourned-any-attendance = Aucun quorum n’est requis
minutes-adjourned-resumed = Reprise

minutes-secretary-explanation = Les passages marqués d’un trait dans la marge ont été rédigés par le secrétariat. Ils ne font pas partie du dossier vérifiable.
minutes-secretary-label = Rédigé par le secrétariat
minutes-secretary-mover = Proposé par
minutes-secretary-seconder = Appuyé par

minutes-vote-numbered = Vote { $number }
minutes-vote-secret = Vote secret
minutes-vote-by-name = Vote nominal
minutes-vote-from-floor = Proposé en séance
minutes-vote-follows = Fait suite au vote { $number }
minutes-vote-present = Présents
minutes-vote-represented = Représentés
minutes-vote-early = Absents ayant voté par anticipation
minutes-vote-held = Ce vote est dépouillé. Son résultat n’a pas été publié, car les chiffres pourraient révéler le vote de certains membres.
minutes-vote-unfinished = Ce vote n’a pas encore de résultat.
minutes-vote-cancelled = Ce vote a été annulé. Motif : { $reason }

minutes-names-title = Détail nominatif du vote { $number }
minutes-names-member = Membre
minutes-names-label = E-mail ou numéro de membre
minutes-names-choice = Vote
minutes-names-abstained = Abstention
minutes-names-by-proxy = { $name } (par procuration)
minutes-names-not-entitled = Sans droit de vote
minutes-names-on-paper = Vote sur papier

minutes-verify-title = Comment vérifier le résultat
minutes-verify-held = Tant que les chiffres d’un vote ne sont pas publiés, le dossier n’est pas public. La présidence peut le remettre à la personne chargée du contrôle. Les étapes ci-dessous seront possibles une fois tous les chiffres publiés.
minutes-verify-unpublished = Le dossier n’est pas public tant que le résultat n’est pas publié. Les étapes ci-dessous seront possibles ensuite.
minutes-verify-single-server = Toutes les autorités fonctionnent sur un seul serveur. Les signatures du dossier n’engagent donc que la personne qui l’exploite.
minutes-verify-how =
    Vous pouvez recompter les bulletins dans votre navigateur à cette adresse :
    { $address }
    Vous pouvez aussi y télécharger le dossier du vote et le contrôler avec « voting verify ». La commande doit afficher ces chiffres, cet identifiant et l’empreinte de chaque résultat, ainsi que l’empreinte du réseau sous « genesis ».
minutes-verify-id = Identifiant
minutes-verify-network = Empreinte du réseau
minutes-verify-report = Empreinte du résultat
minutes-verify-lot-seed = Graine du tirage au sort

minutes-sign-place = Lieu et date
minutes-sign-returning-officer = Présidence du bureau de vote
minutes-sign-chair = Présidence de séance
minutes-sign-secretary = Secrétaire
