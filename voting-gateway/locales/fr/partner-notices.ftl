mail-guarded-about = { $partner } protège « { $title } » pour { $home }. Ce partenaire conserve sa propre copie du registre, détient la moitié de la clé et informe les membres de ce qui est enregistré en leur nom. À cette fin, { $home } lui a communiqué leurs noms et adresses e-mail.

mail-guarded-deed-key = Votre clé de vote a été remplacée après un changement d’appareil ou de lien
mail-guarded-deed-proxy = Une procuration a été donnée en votre nom
mail-guarded-deed-ballot = Un bulletin a été déposé en votre nom
mail-guarded-deed-ballots = Des bulletins ont été déposés en votre nom
mail-guarded-deed-proxy-ballot = Votre mandataire a déposé un bulletin pour vous
mail-guarded-deed-proxy-ballots = Votre mandataire a déposé des bulletins pour vous
mail-guarded-deed-paper = Un vote sur papier a été noté à votre nom
mail-guarded-deed-paper-undone = La mention de votre vote sur papier a été retirée
mail-guarded-deed-struck = Votre nom a été radié de la liste électorale, votre vote ne compte donc pas
mail-guarded-times = { $event } ({ $count } fois)
mail-guarded-holder = { $event } à { $holder }
mail-guarded-last-holder = { $event }, en dernier lieu à { $holder }
mail-guarded-so-far = Ce qui est enregistré en votre nom jusqu’ici
mail-guarded-only = Seul ce qui suit est enregistré :
mail-guarded-votes = Un bulletin est enregistré à votre nom dans les votes suivants :
mail-guarded-vote-several = { $title } ({ $count } bulletins, dont un seul compte)
mail-guarded-vote-cancelled = { $title } (annulé)
mail-guarded-vote-cancelled-several = { $title } (annulé, { $count } bulletins)
mail-guarded-more-votes = Vous pouvez ouvrir la liste complète ci-dessous.
mail-guarded-last = Pour ne pas encombrer votre messagerie, vous ne recevrez plus de tels e-mails avant la fin du vote. La page à laquelle mène cet e-mail affiche toujours les informations à jour.

mail-guarded-period = Vous avez au moins { $days } jours pour contester.
mail-guarded-advice-news = Si c’est exact, vous n’avez rien à faire. Sinon, vous pouvez contester ci-dessous. Votre contestation sera transmise à { $scrutineer }, qui contrôle le scrutin.
mail-guarded-advice-summary = Si c’est exact, vous n’avez rien à faire. En cas d’erreur ou d’oubli, vous pouvez contester ci-dessous. Votre contestation sera transmise à { $scrutineer }, qui contrôle le scrutin.
mail-guarded-advice-no-ballot = Si vous n’avez pas voté, vous n’avez rien à faire. Si vous avez voté, ou en cas d’autre erreur, vous pouvez contester ci-dessous. Votre contestation sera transmise à { $scrutineer }, qui contrôle le scrutin.

mail-guarded-news-subject = { $event } ({ $title })
mail-guarded-news-heading = { $event }
mail-guarded-news-button = Ce n’était pas moi
mail-guarded-news-text =
    Bonjour { $name },

    Voici ce qui est enregistré en votre nom à ce jour pour « { $title } » ({ $home }) :

    { $link }

    { $last }

    { $about }

    Vous pouvez vérifier un bulletin et le résultat sur la page de { $partner } :
    { $page }

    Ne transférez pas cet e-mail : toute personne qui l’a reçu peut contester en votre nom.

    { $organiser }

mail-guarded-summary-subject = { $title } : ce qui a été enregistré en votre nom
mail-guarded-summary-heading = Ce qui a été enregistré en votre nom
mail-guarded-summary-button = Ce n’était pas moi
mail-guarded-summary-text =
    Bonjour { $name },

    L’assemblée « { $title } » ({ $home }) est terminée. Voici ce qui est enregistré en votre nom :

    { $link }

    { $about }

    Vous pouvez vérifier un bulletin et le résultat sur la page de { $partner } :
    { $page }

    Ne transférez pas cet e-mail : toute personne qui l’a reçu peut contester en votre nom.

    { $organiser }

mail-guarded-no-ballot-subject = { $title } : aucun bulletin enregistré en votre nom
mail-guarded-no-ballot-heading = Aucun bulletin enregistré en votre nom
mail-guarded-no-ballot-button = J’ai bien voté
mail-guarded-no-ballot-text =
    Bonjour { $name },

    Le vote est clos pour « { $title } » ({ $home }). Aucun bulletin n’est enregistré en votre nom.

    { $link }

    { $about }

    Vous pouvez vérifier un bulletin et le résultat sur la page de { $partner } :
    { $page }

    Ne transférez pas cet e-mail : toute personne qui l’a reçu peut contester en votre nom.

    { $organiser }

mail-guarded-no-ballot-yet-subject = { $title } : aucun bulletin n’est enregistré en votre nom jusqu’ici
mail-guarded-no-ballot-yet-heading = Aucun bulletin n’est enregistré en votre nom jusqu’ici
mail-guarded-no-ballot-yet-button = J’ai bien voté
mail-guarded-no-ballot-yet-text =
    Bonjour { $name },

    Des votes ont eu lieu lors de l’assemblée « { $title } » de { $home }, qui n’est pas encore close. Jusqu’ici, aucun bulletin n’est enregistré en votre nom.

    { $link }

    { $about }

    Vous pouvez vérifier un bulletin et le résultat sur la page de { $partner } :
    { $page }

    Ne transférez pas cet e-mail : toute personne qui l’a reçu peut contester en votre nom.

    { $organiser }

mail-guarded-replaced-subject = { $home } a modifié votre adresse e-mail
mail-guarded-replaced-heading = Votre adresse e-mail a été modifiée
mail-guarded-replaced-text =
    Bonjour { $name },

    { $partner } protège les votes de { $home } et informe les membres de ce qui est enregistré en leur nom. { $home } a remplacé ou supprimé cette adresse dans sa liste de membres : ces avis n’arriveront donc plus ici.

    Si vous avez demandé ce changement, vous n’avez rien à faire. Sinon, prévenez sans attendre { $scrutineer }, qui contrôle le scrutin : quelqu’un pourrait voter en votre nom à votre insu.

    { $organiser }

mail-guarded-list-first = Aucun membre ne sera informé tant que vous n’aurez pas approuvé la liste.
mail-guarded-list-changed = La liste a changé depuis sa dernière approbation, et vous ne verrez que les changements. Tant que vous ne les aurez pas approuvés, les avis ne seront envoyés qu’aux adresses déjà approuvées.

mail-guarded-list-subject = { $title } : merci de vérifier les adresses des membres
mail-guarded-list-heading = Merci de vérifier les adresses des membres
mail-guarded-list-button = Vérifier la liste
mail-guarded-list-text =
    Bonjour { $name },

    Vous contrôlez le scrutin « { $title } » ({ $home }). Merci de vérifier que les noms et adresses de la liste sont bien ceux des membres. Un membre dont l’adresse est fausse ne remarquerait pas un bulletin déposé en son nom.

    { $effect }

    { $link }

    { $about }

    Ne transférez pas cet e-mail : toute personne qui a le lien peut lire et approuver la liste.

    { $organiser }

mail-guarded-objections-subject = { $title } : nouvelles contestations
mail-guarded-objections-heading = Nouvelles contestations
mail-guarded-objections-button = Voir qui conteste
mail-guarded-objections-text =
    Bonjour { $name },

    Vous contrôlez le scrutin « { $title } » ({ $home }). Les membres peuvent contester ce qui est enregistré en leur nom.

    Contestations à ce jour : { $count }

    Merci de contacter ces membres pour savoir ce qui s’est passé. Une contestation peut être infondée : elle ne retire donc jamais un bulletin. Le nombre de contestations figure à côté du résultat.

    { $link }

    { $about }

    Ne transférez pas cet e-mail : toute personne qui a le lien peut lire et approuver la liste.

    { $organiser }
