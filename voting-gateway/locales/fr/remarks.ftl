result-correction = Rectificatif du { $at } concernant { $place } :
result-correction-in-title = le titre
result-correction-in-description = la description
result-correction-in-question = la question { $number }
result-correction-in-vote = « { $title } »
result-correction-replaces = au lieu de « { $old } », lire « { $new } ».
result-correction-adds = « { $new } » a été ajouté.
result-correction-name = { $new } (rectifié, auparavant { $old })
result-correction-during-voting = Le vote avait déjà commencé : des bulletins ont pu être déposés auparavant.

result-replaces = Ce scrutin en remplace un autre, qui a été annulé.
result-replaced-void = Les bulletins du scrutin précédent ne comptent pas.
result-replaced-known = Quelqu’un a pu en connaître les résultats provisoires avant son interruption.
result-replaced-reason = Motif de l’annulation : { $reason }

result-roll-repaired = Le serveur a perdu des modifications récentes de la liste électorale, et certains inscrits ont pu être empêchés de voter pendant un temps. Deux organisateurs l’ont rétablie le { $at }. Motif : { $reason }
result-roll-outdated = Le serveur a perdu des modifications récentes de la liste électorale, qui n’a pas été rétablie. Certains inscrits ont pu être empêchés de voter.

result-replaced-elsewhere = Nombre de votants dont le bulletin a été remplacé depuis un autre appareil : { $voters }.

result-may-reveal-few =
    { $count ->
        [one] Une seule personne peut voter : le résultat révélerait son choix
       *[other] Seules { $count } personnes peuvent voter : le résultat révélerait leur choix
    }.
result-may-reveal-weights = Les poids et les procurations sont publics. Les totaux pourraient ne s’expliquer que d’une seule façon, ce qui révélerait le vote de certains membres.
result-may-reveal-repeat =
    { $count ->
        [one] Une personne est arrivée ou partie
       *[other] { $count } personnes sont arrivées ou parties
    } depuis un tour précédent. Comparer les deux résultats pourrait révéler { $count ->
        [one] son
       *[other] leur
    } vote.

result-reveals-few =
    { $count ->
        [one] Une seule personne a voté : le résultat révèle son choix.
       *[other] Seules { $count } personnes ont voté : chacune peut en apprendre beaucoup sur le vote des autres.
    }
result-reveals-few-beside-paper =
    { $count ->
        [one] Une seule personne a
       *[other] Seules { $count } personnes ont
    } utilisé l’un des deux modes de vote, en ligne ou sur papier. Les chiffres séparés pourraient révéler ce qui a été voté.
result-reveals-alike = « { $title } » : tous les bulletins en ligne sont identiques, le résultat révèle donc le vote de chaque personne ayant voté en ligne.
result-reveals-weights = « { $title } » : les totaux et les poids permettent à quiconque de déduire le vote d’au moins une personne.
result-reveals-undecided = « { $title } » : les totaux et les poids pourraient révéler le vote de certaines personnes. La vérification n’a pas pu l’exclure.
