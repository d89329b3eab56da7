result-partner-key = Le serveur de vote et son partenaire, { $partner }, détenaient chacun la moitié de la clé : aucun des deux ne pouvait déchiffrer seul un bulletin.
result-partner-meeting-key = Pour les votes secrets, le serveur de vote et son partenaire, { $partner }, détenaient chacun la moitié de la clé : aucun des deux ne pouvait déchiffrer seul un bulletin.
result-partner-by-name = Les votes nominatifs ne sont pas secrets.
result-partner-page = { $partner } intervient comme partenaire, avec son propre serveur. Vous pouvez comparer le résultat à son recomptage à cette adresse :
result-partner-objections = { $count } membres ont contesté ce qui a été enregistré à leur nom, d’après les signalements de { $partner } reçus jusqu’au { $at }.
result-partner-objections-one = 1 membre a contesté ce qui a été enregistré à son nom, d’après les signalements de { $partner } reçus jusqu’au { $at }.
result-partner-objections-none = Jusqu’au { $at }, { $partner } n’avait signalé aucune contestation des membres sur ce qui a été enregistré en leur nom.
result-partner-objections-of-meeting = Ce nombre vaut pour toute l’assemblée.
result-partner-objections-stay = Une contestation ne retire aucun bulletin du décompte.
result-partner-told = Membres que { $partner } avait informés par e-mail, au { $at }, de ce qui a été enregistré en leur nom : { $told } sur { $members }.
result-partner-told-unknown = { $partner } n’a pas indiqué combien de membres ses e-mails ont atteints.
result-partner-period-until = Il est possible de contester jusqu’au { $until }.
result-partner-period-over = Le délai de contestation a pris fin le { $until }.
result-partner-period-days = Il est possible de contester pendant au moins { $days } jours après la fin du vote.
result-partner-period-until-erased = Il n’est possible de contester que jusqu’à l’effacement des données personnelles.
result-partner-not-told = Jusqu’au { $at }, { $partner } n’avait pas indiqué aux membres ce qui a été enregistré à leur nom, car le scrutateur n’avait pas approuvé leurs adresses. Ils n’avaient donc aucun avis à contester.

result-partner-alarm = Le partenaire, { $partner }, a donné l’alerte le { $at }.
result-partner-alarm-in-vote = Cela ne concerne que « { $title } ».
result-partner-alarm-losses = Bulletins perdus : { $ballots }.
result-partner-alarm-accepted = L’administrateur du partenaire l’a accepté le { $at }.
result-partner-alarm-earlier = Alertes antérieures, qui figurent sur la page du partenaire : { $count }.
result-partner-cause-restored = Le serveur de vote avait été restauré, et avait perdu des entrées que le partenaire avait vérifiées.
result-partner-cause-rolled-back = Le serveur de vote avait perdu des entrées que le partenaire avait vérifiées, sans mentionner de restauration qui l’aurait expliqué.
result-partner-cause-second-history = Le serveur de vote était revenu à un état antérieur à un dépouillement que le partenaire avait aidé à déchiffrer.
result-partner-cause-changed-weight = Le poids ou les groupes d’un électeur différaient de la liste arrêtée à l’annonce du vote.
result-partner-cause-unknown-voter = Une personne avait une clé ou un bulletin papier sans avoir figuré sur la liste à l’annonce du vote ni y avoir été ajoutée publiquement.
result-partner-cause-other-terms = Le vote ne désignait pas le partenaire et sa clé comme convenu.
result-partner-cause-closed-early = D’après l’horloge du partenaire, le vote a été clos avant l’échéance.
result-partner-cause-most-struck = Plus de la moitié des bulletins ont été écartés parce que leurs auteurs ont été radiés de la liste électorale.
result-partner-cause-too-few-voters = Moins de trois personnes différentes avaient répondu à une question, dont le résultat aurait révélé leur vote.
result-partner-cause-invalid-history = Le partenaire n’a pas pu vérifier ce que le serveur de vote avait envoyé.
result-partner-cause-vanished = Le serveur de vote avait indiqué au partenaire qu’il ne connaissait plus ce vote.
result-partner-cause-partner-restored = Le serveur du partenaire avait été restauré, et avait pu oublier qu’il avait déjà aidé à déchiffrer un dépouillement.
result-partner-cause-count-dropped = Le vote a été annulé après que le partenaire a envoyé sa part du dépouillement. L’exploitant du serveur de vote a pu voir le résultat auparavant.
result-partner-cause-key-missing = Le partenaire n’avait pas sa moitié de la clé.
result-partner-cause-exposing-sum = Un total aurait pu révéler des votes : ses bulletins venaient de moins de trois personnes, ou plus de la moitié avaient été écartés ou remplacés.
result-partner-cause-other = La page du partenaire en donne la raison.

minutes-partner-secret = Scrutin secret.
minutes-partner-members-only = Cette page est réservée aux membres, qui y accèdent par le lien placé près du résultat sur le serveur de vote.
minutes-partner-single-server = Toutes les autorités fonctionnent sur un seul serveur. Leurs signatures n’engagent donc que la personne qui l’exploite. La page du partenaire est une seconde source.

mail-troubles-partners-button = Ouvrir la page des partenaires

mail-troubles-partner-headline = Le partenaire de votre serveur de vote ne peut pas jouer son rôle
mail-troubles-partner-problem = Le partenaire qui détient la moitié de la clé ne se manifeste plus, n’a pas de copie en état de marche ou a donné l’alerte.
mail-troubles-partner-voters = Ils peuvent voter normalement, mais leurs bulletins secrets ne peuvent pas être dépouillés sans le partenaire.
mail-troubles-partner-action = La page des partenaires indique ce qui ne va pas. Si le partenaire est injoignable ou si sa copie ne fonctionne pas, appelez son administrateur. Le dépouillement reprend dès que le problème est réglé. Après une alerte, le dépouillement attend que son administrateur l’accepte. Si l’alerte ne peut pas être acceptée ni sa cause corrigée, il faut annuler le vote et le recommencer.
mail-troubles-partner-over = Votre serveur de vote n’attend plus son partenaire
mail-troubles-partner-outcome = Le partenaire est de nouveau prêt, ou plus aucune élection n’a besoin de lui.

mail-troubles-guarding-headline = Votre serveur de vote ne peut pas jouer son rôle de partenaire
mail-troubles-guarding-problem = Il protège les élections d’une autre organisation, mais ne parvient plus à joindre son serveur, n’a pas de copie en état de marche ou a donné l’alerte.
mail-troubles-guarding-voters = Les bulletins secrets de l’autre organisation ne peuvent pas être dépouillés sans votre serveur. Le vote lui-même n’en dépend pas.
mail-troubles-guarding-action = Ouvrez la page des partenaires pour voir ce qui ne va pas, et appelez l’administrateur de l’autre organisation. N’acceptez une alerte qu’après en avoir compris la cause : votre décision est publiée.
mail-troubles-guarding-over = Votre serveur de vote ne signale plus de problème en tant que partenaire
mail-troubles-guarding-outcome = Il peut de nouveau jouer son rôle, ou l’élection concernée est terminée.

mail-troubles-away-subject = { $organiser } a perdu le contact avec votre serveur de vote
mail-troubles-away-heading = Nous avons perdu le contact avec votre serveur de vote
mail-troubles-away-button = Ouvrir votre page des partenaires
mail-troubles-away-text =
    Bonjour,

    Votre serveur de vote { $partner } protège les élections de { $organiser }, mais il ne se manifeste plus. Nos membres peuvent toujours voter, mais leurs bulletins secrets ne pourront être dépouillés qu’à son retour.

    Merci de vérifier qu’il fonctionne et qu’il peut joindre { $server }. Il rattrapera ensuite son retard tout seul.

    { $link }

    Cet e-mail vient de notre serveur, car le vôtre ne peut pas vous prévenir s’il est en panne. Nous vous écrirons de nouveau à son retour.

mail-troubles-back-subject = Résolu : votre serveur de vote est de nouveau en contact avec { $organiser }
mail-troubles-back-heading = Votre serveur de vote est de retour
mail-troubles-back-button = Ouvrir votre page des partenaires
mail-troubles-back-text =
    Bonjour,

    Votre serveur de vote { $partner } est de nouveau en contact avec { $organiser }. Merci.

    { $link }
