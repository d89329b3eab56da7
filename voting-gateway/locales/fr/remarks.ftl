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
