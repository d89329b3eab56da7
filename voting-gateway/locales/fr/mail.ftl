mail-frame-subject-for = Pour { $name } – { $subject }
mail-frame-ask = Pour toute question, contactez { $contact }.
mail-frame-reply = Pour toute question, répondez simplement à cet e-mail.
mail-frame-copy-link = Si le bouton ne fonctionne pas, copiez cette adresse dans votre navigateur :
mail-frame-privacy = Politique de confidentialité
mail-frame-imprint = Mentions légales

mail-invitation-subject = { $title } : votre lien pour voter
mail-invitation-heading = { $title }
mail-invitation-button = Accéder à mon bulletin
mail-invitation-text =
    Bonjour { $name },

    Nous vous invitons à participer au vote « { $title } ». Cela ne prend que quelques minutes, et aucun mot de passe n’est nécessaire.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-reminder-subject = { $title } : vous pouvez encore voter
mail-reminder-heading = { $title }
mail-reminder-button = Accéder à mon bulletin
mail-reminder-text =
    Bonjour { $name },

    Nous n’avons pas encore reçu votre vote pour « { $title } ». Il est encore temps de participer.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-proxies-subject = { $title } : vous pouvez encore voter par procuration
mail-proxies-heading = { $title }
mail-proxies-button = Voter par procuration
mail-proxies-text =
    Bonjour { $name },

    Vous avez une procuration pour « { $title } », et nous n’avons pas encore reçu le vote d’au moins un membre que vous représentez. Il est encore temps de voter en son nom.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-restored-subject = { $title } : nous n’avons pas votre vote
mail-restored-heading = { $title }
mail-restored-button = Accéder à mon bulletin
mail-restored-text =
    Bonjour { $name },

    Notre serveur de vote est tombé en panne et a dû être restauré à partir d’une sauvegarde. Les votes exprimés après cette sauvegarde ont été perdus, et nous n’avons aucun vote de votre part pour « { $title } ».

    Si vous avez déjà voté, merci de voter à nouveau, même si vous avez un reçu. Votre vote ne comptera qu’une fois. Veuillez nous excuser pour ce désagrément.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-replacement-subject = { $title } : merci de voter à nouveau
mail-replacement-heading = { $title }
mail-replacement-button = Accéder à mon bulletin
mail-replacement-text =
    Bonjour { $name },

    Le scrutin « { $title } » a dû être interrompu et recommencé. Si vous avez déjà voté, vous devez voter à nouveau. Veuillez nous excuser pour ce désagrément.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-voted-subject = { $title } : votre lien
mail-voted-heading = { $title }
mail-voted-button = Accéder à mon bulletin
mail-voted-text =
    Bonjour { $name },

    Voici votre lien pour « { $title } ». Votre vote est déjà enregistré, et il compte.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-corrected-subject = { $title } : un rectificatif
mail-corrected-heading = { $title }
mail-corrected-button = Voir le texte rectifié
mail-corrected-text =
    Bonjour { $name },

    Nous avons corrigé une erreur dans le texte de « { $title } ». Votre lien reste le même. Si vous avez déjà voté, votre vote compte toujours.

    { $link }

    { $contact }

    { $organiser }

mail-cancelled-subject = { $title } : annulation
mail-cancelled-heading = { $title }
mail-cancelled-void = Il n’y aura pas de résultat. Si vous avez déjà voté, votre bulletin ne compte pas.
mail-cancelled-text =
    Bonjour { $name },

    Nous vous informons de l’annulation de « { $title } ».

    { $contact }

    { $organiser }

mail-meeting-subject = { $title } : votre lien pour l’assemblée
mail-meeting-heading = { $title }
mail-meeting-button = Accéder à l’assemblée
mail-meeting-text =
    Bonjour { $name },

    Nous vous invitons à l’assemblée « { $title } ». Votre lien personnel vous permet de signaler votre présence et de voter, dans la salle ou à distance. Il est valable pour toute l’assemblée, et aucun mot de passe n’est nécessaire.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-moved-news-time = changement de date ou d’heure
mail-moved-news-place = changement de lieu
mail-moved-news-both = nouvel horaire et nouveau lieu
mail-moved-news-either = changement de date ou de lieu
mail-moved-change-time = La date ou l’heure de l’assemblée « { $title } » a changé.
mail-moved-change-place = Le lieu de l’assemblée « { $title } » a changé.
mail-moved-change-both = L’assemblée « { $title } » se tiendra à un autre moment et dans un autre lieu.
mail-moved-change-either = La date, l’heure ou le lieu de l’assemblée « { $title } » a changé.
mail-moved-earlier-time = La date ou l’heure avait déjà été modifiée.
mail-moved-earlier-place = Le lieu avait déjà été modifié.

mail-moved-subject = { $title } : { $news }
mail-moved-heading = { $title }
mail-moved-button = Accéder à l’assemblée
mail-moved-text =
    Bonjour { $name },

    { $change } Si elle figure dans votre agenda, pensez à le mettre à jour.

    { $period }

    Votre lien reste le même. Si vous avez donné une procuration ou voté par anticipation, cela reste valable.

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-adjourned-subject = { $title } : l’assemblée est ajournée
mail-adjourned-heading = { $title }
mail-adjourned-button = Accéder à l’assemblée
mail-adjourned-text =
    Bonjour { $name },

    L’assemblée « { $title } » a été ajournée.

    { $period }

    Votre lien reste valable, tout comme votre procuration, le cas échéant. Les votes par anticipation comptent toujours pour les points qui n’ont pas encore été amendés, tranchés ou mis aux voix. Ils ne sont pas reportés sur un nouveau vote. Merci de signaler à nouveau votre présence à la reprise, même si vous l’aviez déjà fait.

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-correction-subject = { $title } : votre lien a changé
mail-correction-heading = { $title }
mail-correction-button = Ouvrir mon nouveau lien
mail-correction-text =
    Bonjour { $name },

    Voici votre nouveau lien pour « { $title } ». Votre ancien lien et votre ancien code d’accès ne sont plus valables.

    { $period }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.

    { $contact }

    { $organiser }

mail-recorded-subject = { $title } : votre vote est enregistré
mail-recorded-heading = Votre vote est enregistré
mail-recorded-button = Vérifier mon bulletin
mail-recorded-text =
    Bonjour { $name },

    Merci d’avoir participé au vote « { $title } ». Votre bulletin est enregistré sous ce code :
    { $code }

    Ce code vous permet de vérifier que votre bulletin se trouve bien dans l’urne.

    { $link }

    Si vous n’avez pas voté, prévenez-nous sans attendre : quelqu’un a peut-être utilisé votre lien.

    { $contact }

    { $organiser }

mail-result-subject = { $title } : les résultats
mail-result-heading = Résultats : { $title }
mail-result-button = Voir les résultats complets
mail-result-text =
    Bonjour { $name },

    Les résultats de « { $title } » sont disponibles. Merci à toutes les personnes qui ont participé.

    { $result }

    { $link }

    { $contact }

    { $organiser }

mail-account-invitation-subject = Votre compte pour les élections
mail-account-invitation-heading = Activez votre compte
mail-account-invitation-button = Choisir un mot de passe
mail-account-invitation-text =
    Bonjour { $name },

    Un compte a été créé pour vous. Après avoir choisi un mot de passe, vous pourrez vous connecter avec l’adresse { $address }.

    { $link }

    Ce lien est valable 24 heures et ne fonctionne qu’une fois. Si vous n’attendiez pas cet e-mail, vous pouvez l’ignorer.

mail-account-reset-subject = Un nouveau mot de passe
mail-account-reset-heading = Choisissez un nouveau mot de passe
mail-account-reset-button = Choisir un mot de passe
mail-account-reset-text =
    Bonjour { $name },

    Nous avons reçu une demande de réinitialisation du mot de passe pour { $address }.

    { $link }

    Ce lien est valable 24 heures et ne fonctionne qu’une fois. Si vous n’êtes pas à l’origine de cette demande, ignorez cet e-mail : votre mot de passe restera inchangé.

mail-account-alert-subject = { $event }
mail-account-alert-heading = { $event }
mail-account-alert-button = Vérifier mon compte
mail-account-alert-text =
    Bonjour { $name },

    Ceci est une alerte de sécurité concernant votre compte { $address }.

    { $event }.
    Appareil : { $device }
    Date : { $time }

    Si vous vous y attendiez, vous n’avez rien à faire. Sinon, fermez les sessions que vous ne reconnaissez pas, changez votre mot de passe et prévenez un administrateur.

    { $link }

mail-troubles-begun-subject = { $headline }
mail-troubles-begun-heading = { $headline }
mail-troubles-begun-button = Ouvrir la page « Aujourd’hui »
mail-troubles-begun-text =
    Bonjour { $name },

    Votre serveur de vote { $server } a besoin de vous. { $problem }

    Conséquences pour les votants : { $voters }

    Que faire : { $action }

    Pour la personne qui gère le serveur : { $detail }

    { $link }

    Tous les administrateurs reçoivent cet e-mail. Nous vous enverrons un rappel par jour, puis un message quand le problème sera résolu.

mail-troubles-over-subject = Résolu : { $headline }
mail-troubles-over-heading = { $headline }
mail-troubles-over-button = Ouvrir la page « Aujourd’hui »
mail-troubles-over-text =
    Bonjour { $name },

    Le problème de votre serveur de vote { $server } est résolu. { $outcome }

    { $link }

mail-troubles-reminder = Rappel : { $headline }

mail-troubles-copy-headline = Votre serveur de vote ne peut pas écrire sa copie continue
mail-troubles-copy-problem = Il ne parvient pas à tenir sa copie continue à jour.
mail-troubles-copy-voters = Ils peuvent toujours voter, mais leurs bulletins seraient perdus si le serveur tombait en panne maintenant.
mail-troubles-copy-action = Vérifiez que le dossier ou le bucket de la copie est accessible, qu’il y reste de la place et que sa clé d’accès est toujours valable. La commande « voting doctor » sur le serveur aide à trouver la cause. La copie rattrapera ensuite son retard toute seule.
mail-troubles-copy-over = La copie continue n’est plus en échec
mail-troubles-copy-outcome = La copie est de nouveau écrite, sauf si un administrateur l’a désactivée.
mail-troubles-copy-voters-waiting = Les nouveaux bulletins restent en attente, et personne ne reçoit de reçu tant que la copie ne fonctionne pas.

mail-troubles-backup-headline = Votre serveur de vote ne parvient pas à faire ses sauvegardes
mail-troubles-backup-problem = Soit sa dernière sauvegarde planifiée n’a pas pu être faite, soit les sauvegardes sont désactivées.
mail-troubles-backup-voters = Le vote ne dépend pas des sauvegardes. Mais si le serveur perdait ses données maintenant, ses sauvegardes ne contiendraient pas les dernières modifications.
mail-troubles-backup-action = Demandez à la personne qui gère le serveur de corriger le problème indiqué ci-dessous. Le serveur réessaie au moins une fois par heure, ainsi qu’à chaque redémarrage. Conservez les sauvegardes existantes.
mail-troubles-backup-over = Les sauvegardes n’échouent plus
mail-troubles-backup-outcome = À moins que les sauvegardes aient été désactivées, il en existe de nouveau une récente.

mail-troubles-old-backups-headline = D’anciennes sauvegardes de votre serveur de vote contiennent encore des données effacées
mail-troubles-old-backups-problem = Des données personnelles ont été effacées il y a plus de 30 jours, mais les sauvegardes qui les contiennent n’ont pas été supprimées.
mail-troubles-old-backups-voters = Le vote se déroule normalement, mais ces données sont conservées plus longtemps que prévu.
mail-troubles-old-backups-action = Demandez à la personne qui gère le serveur de corriger le problème indiqué ci-dessous. Le serveur supprime lui-même ces sauvegardes, à condition d’en avoir une plus récente et de disposer des droits nécessaires.
mail-troubles-old-backups-over = Les anciennes sauvegardes ne posent plus de problème
mail-troubles-old-backups-outcome = Le serveur ne trouve plus de sauvegarde expirée. Il ne peut pas vérifier un dossier illisible ou qu’il n’utilise plus, ni celui d’une autre passerelle.

mail-troubles-redis-headline = La base de données de votre serveur de vote demande votre attention
mail-troubles-redis-problem = Il conserve les comptes, les listes électorales et les clés des scrutins secrets dans une base Redis. Celle-ci risque de perdre des données ou de ne plus enregistrer les modifications.
mail-troubles-redis-voters = Les bulletins déjà enregistrés sont en sécurité, mais certaines personnes risquent de ne pas pouvoir se connecter ou voter.
mail-troubles-redis-action = Demandez à la personne qui gère le serveur de corriger le problème indiqué ci-dessous. Conservez les sauvegardes existantes.
mail-troubles-redis-over = La base de données fonctionne de nouveau normalement
mail-troubles-redis-outcome = Le dernier contrôle de sa base de données n’a révélé aucun problème.

mail-troubles-outdated-headline = Votre serveur de vote a perdu des modifications récentes
mail-troubles-outdated-problem = Une partie de ses données n’est plus à jour. Cela peut arriver après une panne de la base de données ou la restauration d’une sauvegarde.
mail-troubles-outdated-voters = Les bulletins déjà enregistrés sont en sécurité, mais certaines personnes risquent de ne pas pouvoir voter dans les scrutins concernés tant que ce n’est pas corrigé.
mail-troubles-outdated-action = Ouvrez la page « Aujourd’hui » pour voir ce qui est concerné. Le manuel explique comment y remédier, au chapitre « When something fails ».
mail-troubles-outdated-over = La perte de modifications est réglée
mail-troubles-outdated-outcome = Il ne reste plus rien à réparer.

mail-troubles-disk-headline = Votre serveur de vote manque d’espace disque
mail-troubles-disk-problem = Son disque est plein ou presque plein.
mail-troubles-disk-voters = Une fois le disque plein, aucun bulletin ne peut plus être enregistré et le serveur risque de s’arrêter. Les bulletins déjà enregistrés sont conservés.
mail-troubles-disk-action = Supprimez les fichiers devenus inutiles, comme les anciens journaux, ou agrandissez le disque. Ne supprimez rien dans le dossier de données du serveur. Si le disque était complètement plein, redémarrez ensuite le serveur.
mail-troubles-disk-over = Votre serveur de vote a de nouveau assez d’espace disque
mail-troubles-disk-outcome = Il y a de nouveau assez de place sur son disque.

mail-troubles-clock-headline = L’horloge de votre serveur de vote a fait un saut
mail-troubles-clock-problem = Son horloge a fait un saut, et la date est peut-être fausse.
mail-troubles-clock-voters = Tant que l’heure n’est pas corrigée ou confirmée, aucun scrutin ne peut être clos ni dépouillé, même manuellement, et aucune donnée n’est effacée en raison de cette date. Le vote peut être interrompu.
mail-troubles-clock-action = Vérifiez la date et l’heure du serveur, et corrigez-les si nécessaire. Si elles sont exactes, confirmez l’heure sur la page « Aujourd’hui ».
mail-troubles-clock-over = Votre serveur de vote se fie de nouveau à son horloge
mail-troubles-clock-outcome = Les scrutins se terminent de nouveau à l’heure prévue. Si le vote a été interrompu, pensez à le prolonger.

mail-troubles-certificate-headline = Votre serveur de vote ne peut pas renouveler son certificat
mail-troubles-certificate-problem = Il ne parvient pas à obtenir ou à renouveler le certificat qui sécurise son adresse web.
mail-troubles-certificate-voters = Une fois le certificat expiré, les navigateurs afficheront un avertissement et il ne sera plus possible de voter.
mail-troubles-certificate-action = Vérifiez que le domaine pointe toujours vers ce serveur et que les ports 80 et 443 sont accessibles depuis Internet. Le serveur continue d’essayer. Si vous utilisez votre propre certificat, remplacez ses fichiers.
mail-troubles-certificate-over = Votre serveur de vote a un certificat valide
mail-troubles-certificate-outcome = Il dispose de nouveau d’un certificat valide.

mail-troubles-webhook-headline = Votre serveur de vote ne parvient pas à joindre une application connectée
mail-troubles-webhook-problem = Une autre application n’accepte pas les webhooks qui l’informent de vos élections.
mail-troubles-webhook-voters = Le vote se déroule normalement, mais l’autre application risque d’afficher l’état ou le résultat d’une élection en retard, voire pas du tout.
mail-troubles-webhook-action = Demandez à la personne qui gère cette application de vérifier. Ouvrez ensuite la page Webhooks des paramètres et envoyez un test. Si l’application ne sert plus, supprimez-y son webhook.
mail-troubles-webhook-over = Les webhooks de votre serveur de vote n’échouent plus
mail-troubles-webhook-outcome = Plus aucun webhook n’est en échec.

mail-trial-subject = E-mail de test de votre serveur de vote
mail-trial-heading = L’envoi fonctionne
mail-trial-text =
    Bonjour,

    Votre serveur de vote peut envoyer des e-mails. Les invitations des membres ressembleront à ce message.

mail-events-new-device = Connexion depuis un nouvel appareil
mail-events-password-changed = Votre mot de passe a été modifié
mail-events-passkey-added = Une clé d’accès a été ajoutée
mail-events-passkey-removed = Une clé d’accès a été supprimée
mail-events-authenticator-added = Une application d’authentification a été configurée
mail-events-authenticator-removed = Votre application d’authentification a été supprimée
mail-events-recovery-codes-renewed = Vos codes de récupération ont été remplacés
mail-events-recovery-code-used = Un code de récupération a été utilisé
mail-events-wrong-codes = Plusieurs codes à usage unique erronés ont été saisis
mail-events-factors-reset = Un administrateur a supprimé vos seconds facteurs
mail-events-token-created = Un jeton a été créé pour un programme
mail-events-provider-linked = L’identifiant d’une organisation a été associé à votre compte

mail-period-between = Vous pouvez voter du { $opens } au { $closes }.
mail-period-until = Vous pouvez voter jusqu’au { $closes }.
mail-period-not-open = Vous pourrez voter dès l’ouverture du scrutin.
mail-period-open = Le scrutin est ouvert jusqu’à sa clôture par les organisateurs.
mail-period-opens = début du scrutin
mail-period-closes = terme du scrutin

mail-meeting-period-begun = L’assemblée a commencé.
mail-meeting-period-begins = L’assemblée commence le { $opens }.
mail-meeting-period-continues = L’assemblée reprendra le { $opens }.
mail-meeting-period-not-open = Vous pourrez signaler votre présence dès l’ouverture de la séance.
mail-meeting-period-opens = début de l’assemblée
mail-meeting-period-closes = terme de l’assemblée

mail-notice-place = Lieu
mail-notice-agenda = Ordre du jour
mail-notice-early = Vous pouvez voter sur ce point dès maintenant, avec votre lien.
mail-notice-early-amended = Si l’assemblée amende une motion, les votes par anticipation sur son texte initial ne comptent pas.
mail-notice-audience = Réservé à « { $name } »
mail-notice-exceptions = Certains membres sont exclus de ce vote
mail-notice-paper = Document
mail-notice-statement = Présentation de { $name }
mail-notice-too-long = Une partie de ce texte est trop longue pour un e-mail. Ouvrez votre lien pour le lire en entier.
mail-notice-more-items = L’ordre du jour est trop long pour un e-mail. Ouvrez votre lien pour le voir en entier.
mail-notice-details = Ouvrez votre lien pour lire l’ordre du jour détaillé.
mail-notice-private-files = Ouvrez votre lien pour lire les documents et les présentations.

mail-notice-proxies = Si vous ne pouvez pas participer
mail-notice-proxy-how = Ouvrez votre lien et donnez procuration à un autre membre, qui votera en votre nom. Vous pouvez aussi nous envoyer une procuration écrite.
mail-notice-proxy-chair = La personne qui préside l’assemblée accepte elle aussi les procurations.
mail-notice-proxy-outsider = Vous pouvez aussi désigner une personne qui n’est pas membre.
mail-notice-proxy-limit-one = Un membre ne peut détenir qu’une seule procuration.
mail-notice-proxy-limit = Un membre peut détenir jusqu’à { $count } procurations.
mail-notice-proxy-instructions = Pour décider vous-même d’un point, votez par anticipation lorsque l’ordre du jour le permet : votre mandataire ne pourra pas modifier ce vote.

mail-notice-rules = Règles
mail-notice-quorum = Pour délibérer, l’assemblée doit réunir { $quorum }.
mail-notice-casting-vote = En cas d’égalité, la voix de la présidence est prépondérante.
mail-notice-second-call = Si l’assemblée est ajournée faute de quorum, la séance suivante devra réunir { $quorum }.
mail-notice-second-call-any = Si l’assemblée est ajournée faute de quorum, la séance suivante pourra délibérer quel que soit le nombre de membres présents.
mail-notice-second-call-now = L’assemblée a été ajournée faute de quorum. Elle doit désormais réunir { $quorum }.
mail-notice-second-call-now-any = L’assemblée a été ajournée faute de quorum. Elle peut désormais délibérer quel que soit le nombre de membres présents.
mail-notice-in-person = Les membres représentés ne comptent pas pour ce quorum.
mail-notice-at-least = au moins { $part } { $base }
mail-notice-more-than = plus de { $part } { $base }
mail-notice-of-members = des membres
mail-notice-of-votes = de l’ensemble des voix

mail-figures-ballots = Bulletins déposés : { $ballots }.
mail-figures-more = Les autres chiffres figurent dans les résultats complets.
mail-figures-amendment = Amendement { $number } à « { $title } »
mail-figures-wording = Texte
mail-figures-changes = Modifications
mail-figures-further-round = Un autre tour a suivi.
mail-figures-final-wording = Texte amendé
mail-figures-long-wording = Le texte figure au procès-verbal.
mail-figures-first-round-only = Votes par anticipation comptés au premier tour seulement : { $ballots }.
mail-figures-set-aside = Votes par anticipation écartés et non comptés : { $ballots }.
mail-figures-unpublished-title = Pas encore publié
mail-figures-unpublished = Au moins un vote est dépouillé, mais son résultat n’a pas été publié.
mail-figures-more-decisions = Les autres décisions figurent au procès-verbal.

mail-trustee-greeting = Bonjour { $name },
mail-trustee-subject = { $subject } ({ $title })
mail-trustee-reminder = Rappel : { $subject } ({ $title })

mail-trustee-key-subject = Merci de créer votre clé de garant
mail-trustee-key-purpose = Le rôle de garant vous a été confié pour « { $title } ». Les garants protègent le secret du vote : chacun détient une clé, et il en faut { $threshold } sur { $count } pour déchiffrer le résultat.
mail-trustee-key-action = La création de votre clé prend environ cinq minutes. Ce lien est strictement personnel : merci de ne pas transférer cet e-mail.
mail-trustee-key-button = Créer ma clé

mail-trustee-ceremony-subject = C’est votre tour dans la cérémonie des clés
mail-trustee-ceremony-purpose = Les garants de « { $title } » créent la clé qui chiffrera les bulletins. La prochaine étape vous revient, et le scrutin ne peut pas s’ouvrir sans elle.
mail-trustee-ceremony-action = Ouvrez ce lien sur l’appareil où se trouve votre clé, ou munissez-vous de votre fichier de clé. Cela prend environ une minute.
mail-trustee-ceremony-button = Accéder à la cérémonie

mail-trustee-mix-subject = Merci de mélanger les bulletins
mail-trustee-mix-purpose = Le scrutin « { $title } » est clos. Avant le déchiffrement, les bulletins doivent être mélangés par { $threshold } des { $count } garants, pour que personne ne puisse relier un bulletin à son auteur.
mail-trustee-mix-action = Ouvrez ce lien sur l’appareil où se trouve votre clé, ou munissez-vous de votre fichier de clé. Laissez la page ouverte jusqu’à la fin : environ une minute, davantage pour des milliers de bulletins.
mail-trustee-mix-button = Mélanger les bulletins

mail-trustee-decrypt-subject = Merci de déchiffrer le résultat
mail-trustee-decrypt-purpose = Le scrutin « { $title } » est clos. Pour le dépouillement, le résultat doit être déchiffré par { $threshold } des { $count } garants.
mail-trustee-decrypt-action = Ouvrez ce lien sur l’appareil où se trouve votre clé, ou munissez-vous de votre fichier de clé. Cela prend environ une minute.
mail-trustee-decrypt-button = Déchiffrer le résultat

mail-trustee-delete-key-subject = Merci de supprimer votre clé de garant
mail-trustee-delete-key-purpose = Les données personnelles du scrutin « { $title } » ont été effacées, et votre clé n’est plus nécessaire. Une fois les clés des garants supprimées, personne ne pourra plus déchiffrer un bulletin. Le résultat reste vérifiable.
mail-trustee-delete-key-action = Ouvrez ce lien dans chaque navigateur où se trouve votre clé : la page l’en retire. Supprimez ensuite votre fichier de clé et toutes ses copies.
mail-trustee-delete-key-button = Retirer ma clé

mail-trustee-start-ceremony-subject = Tous les garants ont leur clé
mail-trustee-start-ceremony-purpose = Tous les garants de « { $title } » ont créé leur clé.
mail-trustee-start-ceremony-action = Vous pourrez lancer la cérémonie des clés dès que les questions et la liste électorale seront prêtes.
mail-trustee-start-ceremony-button = Accéder à la cérémonie

mail-trustee-publish-subject = L’élection peut être annoncée
mail-trustee-publish-purpose = La cérémonie des clés de « { $title } » est terminée.
mail-trustee-publish-action = Personne ne peut voter tant que vous n’avez pas annoncé l’élection.
mail-trustee-publish-button = Accéder à l’élection

mail-trustee-publish-meeting-subject = L’assemblée peut être annoncée
mail-trustee-publish-meeting-purpose = La cérémonie des clés de « { $title } » est terminée.
mail-trustee-publish-meeting-action = Les liens des membres ne fonctionneront qu’une fois l’assemblée annoncée.
mail-trustee-publish-meeting-button = Accéder à l’assemblée

mail-trustee-visits-none = C’est votre dernière intervention avant l’ouverture du scrutin.
mail-trustee-visits-one = Il vous restera ensuite une intervention avant l’ouverture du scrutin.
mail-trustee-visits-several = Il vous restera ensuite au plus { $visits } interventions avant l’ouverture du scrutin. Une seule suffit si tous les garants ouvrent la page en même temps.
mail-trustee-visits-during-meeting = Pendant l’assemblée, votre page devra rester ouverte pour déchiffrer chaque vote secret.
mail-trustee-visits-afterwards = Après la clôture, vous interviendrez une fois pour déchiffrer le résultat. Nous vous écrirons chaque fois que ce sera votre tour.
mail-trustee-visits-afterwards-mixed = Après la clôture, vous interviendrez une ou deux fois pour déchiffrer le résultat. Nous vous écrirons chaque fois que ce sera votre tour.
mail-trustee-visits-keep-open = Merci de laisser la page ouverte jusqu’à la fin de l’assemblée. Elle déchiffrera automatiquement les votes secrets suivants.
mail-trustee-visits-after-mixing = Si les autres n’ont pas encore mélangé les bulletins, vous devrez peut-être revenir pour le déchiffrement.
mail-trustee-visits-last = C’est votre dernière intervention pour cette élection.
