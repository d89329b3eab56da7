### Refusals that voters can meet, and which every language should therefore have. `en/refusals.ftl` says how to write them.

## Voting

refusal-ballot-on-old-wording = L’assemblée a amendé cette motion, et un vote sur le texte initial ne compterait pas. Votez sur le nouveau texte lorsqu’il sera mis aux voix.
reason-option_withdrawn = Un de vos choix a été retiré. Rechargez la page et choisissez à nouveau.
reason-not_entitled = Le bulletin contient une question sur laquelle vous ne pouvez pas voter. Rechargez la page.
reason-unanswered = Il manque une de vos questions sur le bulletin. Rechargez la page.
reason-too_many_challenges = Vous ne pouvez pas tester d’autres bulletins. Vous pouvez toujours voter.
reason-ballot_voided = Ce bulletin a été ouvert pour un test et ne compte pas. Votez à nouveau.
reason-short_link_expired = Ce lien a expiré. Retournez sur le site d’où vous venez et recommencez.
reason-no_practice = Cet essai est terminé.
reason-election_secret_missing = Il manque au serveur des données de ce scrutin. Son responsable doit restaurer une sauvegarde.

## Meetings, partners and trustees

reason-unknown_voter = Cette personne est introuvable. Cherchez-la à nouveau.
reason-not_the_member = Vous avez changé d’appareil ou de lien. Rechargez la page.
reason-step_sequence = La présence ou la procuration de ce membre a changé entre-temps. Réessayez.
reason-no_proxies = Les procurations ne sont pas admises ici.
reason-not_called = La question doit d’abord être mise aux voix.
reason-objections_closed = Le délai de contestation est écoulé. Adressez-vous à votre organisation ou à la personne qui contrôle la liste.
reason-trustee_key_sent = Une clé a déjà été envoyée avec ce lien. Si ce n’était pas vous, ou si vous avez perdu le fichier, prévenez la personne qui vous a envoyé le lien.

## Downloading the ballots

refusal-export-secret = Les bulletins de cette question sont secrets et n’ont jamais été déchiffrés un par un.
refusal-export-struck-lists = Un fichier ne peut pas représenter les bulletins qui rayent toute une liste. Son dépouillement pourrait donc donner un autre résultat.
refusal-export-only-totals = Seuls des totaux ont été saisis pour les bulletins papier. Un fichier serait donc incomplet.

## Delays

reason-archive_unavailable = Les archives de ce scrutin sont en cours de reconstruction. Aucun bulletin n’est perdu. Réessayez dans un instant.
reason-not_certified_yet = Les dernières entrées ne sont pas encore confirmées. Réessayez dans un instant.
reason-not_copied_yet = Le serveur attend encore sa copie de sauvegarde. Réessayez dans un instant.
reason-slow_body = La connexion était trop lente. Réessayez dans un instant.
reason-already_done = C’est déjà fait. Rechargez la page.
reason-maybe_done = Une tentative précédente a été interrompue et a peut-être abouti. Vérifiez avant de réessayer.
