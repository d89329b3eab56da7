result-change-in-question = « { $title } » : { $sentence }
result-change-quoted = « { $title } »
result-change-and-others = { $names } et { $count } autres

result-change-title = Le titre est « { $title } ».
result-change-organiser = L’organisation revient à { $name }.
result-change-dates = Les dates sont différentes.
result-change-no-longer-secret = Les bulletins ne sont plus secrets.
result-change-now-secret = Les bulletins sont désormais secrets.
result-change-trustees = Les garants, ou les règles de déchiffrement, sont différents.
result-change-description = La description est différente.
result-change-revote = La règle sur la modification d’un vote est différente.
result-change-early-figures = La règle sur l’accès aux chiffres provisoires est différente.
result-change-quorum = Le quorum est différent.
result-change-proxies = Les règles sur les procurations sont différentes.
result-change-paper = La règle sur les bulletins papier est différente.
result-change-no-striking = Il n’est plus possible de radier des électeurs.
result-change-striking = Il est désormais possible de radier des électeurs.
result-change-languages = Les langues sont différentes.
result-change-other-terms = D’autres règles sont différentes.

result-change-question-added = « { $title } » est ajouté au bulletin.
result-change-questions-left-off =
    { $number ->
        [one] { $names } ne figure plus sur le bulletin.
       *[other] { $names } ne figurent plus sur le bulletin.
    }
result-change-question-order = Les questions sont dans un autre ordre.

result-change-withdrew =
    { $number ->
        [one] { $names } a retiré sa candidature et ne figure pas sur le bulletin.
       *[other] { $names } ont retiré leur candidature et ne figurent pas sur le bulletin.
    }
result-change-left-out =
    { $number ->
        [one] { $names } ne figure pas sur le bulletin.
       *[other] { $names } ne figurent pas sur le bulletin.
    }
result-change-back =
    { $number ->
        [one] { $names } avait retiré sa candidature, mais figure de nouveau sur le bulletin.
       *[other] { $names } avaient retiré leur candidature, mais figurent de nouveau sur le bulletin.
    }
result-change-marked =
    { $number ->
        [one] La candidature de { $names } est indiquée comme retirée.
       *[other] Les candidatures de { $names } sont indiquées comme retirées.
    }
result-change-new =
    { $number ->
        [one] { $names } figure désormais sur le bulletin.
       *[other] { $names } figurent désormais sur le bulletin.
    }
result-change-presented =
    { $number ->
        [one] { $names } a une autre description, photo ou déclaration.
       *[other] { $names } ont d’autres descriptions, photos ou déclarations.
    }
result-change-labels = Les attributs de { $name } sont désormais « { $new } » au lieu de « { $old } ».
result-change-option-order = Les options sont dans un autre ordre.
result-change-awaits-candidates = Elle attend des candidatures.
result-change-off-list =
    { $number ->
        [one] { $names } ne figure plus sur une liste.
       *[other] { $names } ne figurent plus sur une liste.
    }
result-change-on-list =
    { $number ->
        [one] { $names } figure désormais sur une liste.
       *[other] { $names } figurent désormais sur une liste.
    }
result-change-list-order = Les personnes des listes sont dans un autre ordre.
result-change-office-holder = { $name } a déjà obtenu le poste « { $office } » et ne participe pas à ce vote.

result-change-retitled = Elle s’intitulait « { $title } ».
result-change-method = La méthode de dépouillement est « { $new } » au lieu de « { $old } ».
result-change-seats =
    { $number ->
        [one] { $new } siège est à pourvoir au lieu de { $old }.
       *[other] { $new } sièges sont à pourvoir au lieu de { $old }.
    }
result-change-most =
    { $number ->
        [one] On ne peut choisir qu’une option au lieu de { $old }.
       *[other] On peut choisir jusqu’à { $new } options au lieu de { $old }.
    }
result-change-still-most =
    { $number ->
        [one] On ne peut toujours choisir qu’une option.
       *[other] On ne peut toujours choisir que { $new } options.
    }
result-change-least =
    { $number ->
        [one] Il faut choisir au moins une option au lieu de { $old }.
       *[other] Il faut choisir au moins { $new } options au lieu de { $old }.
    }
result-change-blank = Il est désormais possible de voter blanc.
result-change-no-blank = Il n’est plus possible de voter blanc.
result-change-score = La note maximale est { $new } au lieu de { $old }.
result-change-few-candidates = Il y a moins de candidatures que de sièges.
result-change-majority = La majorité requise est « { $new } » au lieu de « { $old } ».
result-change-majority-gone = Cette majorité n’est plus requise : « { $old } ».
result-change-majority-new = Cette majorité est désormais requise : « { $new } ».
result-change-quorum-percent = Le quorum est de { $new } au lieu de { $old }.
result-change-quorum-base = Le quorum est calculé autrement.
result-change-quorum-of-weight = Le quorum est désormais pondéré, comme prévu. Dans l’élection précédente, il comptait les personnes.
result-change-ties = Les égalités sont départagées autrement.
result-change-tie-order-gone = L’ordre de départage ne s’applique plus. S’il vous en faut un, fixez-le une fois les candidatures connues.
result-change-shown-order = Les options sont présentées dans un autre ordre.
result-change-counting = Un autre paramètre du dépouillement a changé.
result-change-motion = C’est désormais une motion.
result-change-no-motion = Ce n’est plus une motion.
result-change-wording = Le texte est différent.
result-change-documents = Les documents sont différents.
result-change-reopen = Il est désormais possible de voter pour rouvrir les candidatures.
result-change-no-reopen = Il n’est plus possible de voter pour rouvrir les candidatures.
result-change-by-head = Chaque personne a une voix, quel que soit son poids.
result-change-by-weight = Les voix sont pondérées, au lieu d’une par personne.
result-change-everybody = Tout le monde peut voter sur cette question.
result-change-audience = Seul le groupe « { $name } » peut voter sur cette question.
result-change-translation = Une traduction est différente.
result-change-rule-gone = Cette règle ne s’applique plus : { $rule }
result-change-rule-new = Cette règle est nouvelle : { $rule }
result-change-own-rules = Un détail de ses règles a changé.
result-change-still-withdrawn = « { $title } » : { $name } reste sur le bulletin, avec la mention du retrait, car les règles ne s’appliqueraient pas sinon.
result-change-quorum-of-heads = « { $title } » : le quorum compte les personnes, alors qu’il a été défini comme pondéré dans une version antérieure de ce programme. Pour le pondérer, définissez-le de nouveau avant d’annoncer l’élection.
result-change-quorum-without-unit = « { $title } » : le quorum compte les personnes, et non leur poids. La version 0.1.3 enregistrait aussi de cette façon un quorum pondéré. S’il doit être pondéré, définissez-le de nouveau avant l’ouverture du vote.
result-change-unanswered-withdrawal = Une demande de retrait de { $name } est restée sans réponse et n’est pas reprise. Cette personne peut être élue lors de ce vote, sauf si vous l’en retirez.
result-change-sitting = Toujours en fonction : { $names }. Une personne en fonction ne peut pas se présenter. Le serveur ne le vérifie pas : refusez sa candidature.
result-change-sitting-unknown = Le serveur ignore la mention « { $label } » de { $name }, dont le siège ne compte donc pas dans cette limite. S’il doit compter, ajoutez-le dans les règles.
result-change-seat-names-unknown = Le serveur ne peut pas savoir quels sièges nommés sont libres : le brouillon n’en nomme donc aucun. Ajoutez les noms dans les règles.
result-change-from-first-election = Les règles sont celles de la première élection à cette fonction. Les règles modifiées pour une élection partielle ne sont pas reprises.
result-change-restored = Le serveur a été restauré à partir d’une sauvegarde depuis l’annonce de l’élection précédente. Si ce scrutin a déjà eu lieu avant la restauration, le serveur l’a perdu, mais son résultat peut rester valable. Vérifiez-le avant de le refaire.
result-change-added-limit = Une limite pour « { $label } » a été ajoutée après le vote précédent. Si une personne occupe déjà un siège qui compte dans cette limite, ce siège doit figurer dans « held ».
result-change-by-election = Cette élection pourvoit un siège vacant. Une personne qui occupe encore un siège dans cette fonction ne peut pas se présenter. Le serveur ne le vérifie pas. Contrôlez vous-même les candidatures.
result-change-other-offices = Les personnes qui occupent une autre fonction ne sont pas écartées automatiquement. Vérifiez-le avant d’admettre une candidature.
result-change-outside-meeting = Cette élection a lieu hors de l’assemblée : son quorum et ses procurations ne s’appliquent pas.
result-change-same-voters = Le brouillon reprend les électeurs du dernier scrutin pour cette fonction. Tenez compte des arrivées et des départs, et ajoutez ceux qui votent avec leur propre clé.
result-change-no-voters = L’ancienne liste électorale a été effacée : le brouillon n’a pas encore d’électeurs.

result-change-superseded = Ce vote remplace le précédent, dont le résultat ne comptera plus.
result-change-lost-win =
    { $number ->
        [one] { $names } a remporté « { $title } », mais cela ne comptera plus.
       *[other] { $names } ont remporté « { $title } », mais cela ne comptera plus.
    }
result-change-held = Pour organiser plutôt un second tour sur les sièges vacants, publiez d’abord les chiffres.
result-change-out-of-office = { $name } n’occupe plus d’autre poste et se présente de nouveau.

result-change-cancelled-roll = La liste électorale a été reprise du second tour annulé, avec les modifications qui y ont été faites.
result-change-cancelled-roll-lost = La liste électorale du tour annulé n’est plus disponible. Si ses électeurs ou ses procurations ont changé, vérifiez que celui-ci en tient compte.
result-change-cancelled-withdrawal = { $name } a retiré sa candidature au second tour annulé. Vérifiez que cette personne ne figure pas sur ce bulletin sous un autre nom.
result-change-cancelled-correction = Cette correction du second tour annulé est reprise : « { $text } ».

result-change-called-seats = « { $title } » : l’appel à candidatures portait sur { $seats } sièges. Augmentez ce nombre si vous ajoutez des candidatures.
result-change-groups-follow-list = Les groupes suivent la liste des membres actuelle. Quiconque a quitté un groupe n’y vote plus.
result-change-voters =
    { $number ->
        [one] Une personne
       *[other] { $count } personnes
    }
result-change-left-group =
    { $number ->
        [one] { $names } ne fait plus partie du groupe « { $group } » et ne vote plus sur ses questions, sauf si vous modifiez le groupe ou la liste des membres.
       *[other] { $names } ne font plus partie du groupe « { $group } » et ne votent plus sur ses questions, sauf si vous modifiez le groupe ou la liste des membres.
    }
result-change-joined-group =
    { $number ->
        [one] { $names } fait désormais partie du groupe « { $group } » et peut voter sur ses questions.
       *[other] { $names } font désormais partie du groupe « { $group } » et peuvent voter sur ses questions.
    }
result-change-nominee-left = « { $title } » : la candidature de { $name } a été admise, mais cette personne ne figure plus sur la liste électorale, et seuls les membres peuvent se présenter. Vérifiez si elle est encore éligible.
result-change-nominee-left-group = « { $title } » : la candidature de { $name } a été admise, mais cette personne n’appartient plus à un groupe autorisé à se présenter. Vérifiez si elle est encore éligible.
result-change-nominee-unseen-label = « { $title } » : { $name } n’a pas donné son accord pour l’étiquette « { $label } ». Les étiquettes sont publiées avec le nom : assurez-vous que cette personne est d’accord.
result-change-nominee-lost-label = « { $title } » : { $name } se présente au siège réservé à « { $label } », mais n’a pas cette étiquette et ne compterait donc pas pour ce siège.
result-change-not-compared = Tout n’a pas pu être comparé : { $reason }.
