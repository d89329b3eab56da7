mail-proxy-granted-subject = { $title } : vous avez reçu une procuration
mail-proxy-granted-heading = { $title }
mail-proxy-granted-button = Voir vos procurations
mail-proxy-granted-text =
    Bonjour { $name },

    Vous avez reçu procuration pour voter au nom de { $members } lors de « { $title } ». { $note }

    { $ended }

    { $period }

    { $place }

    { $link }

    Si vous ne pouvez pas ou ne souhaitez pas vous en charger, ouvrez le lien et refusez la procuration. Le membre pourra alors désigner quelqu’un d’autre.

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-ended-subject = { $title } : une procuration a pris fin
mail-proxy-ended-heading = { $title }
mail-proxy-ended-button = Voir vos procurations
mail-proxy-ended-text =
    Bonjour { $name },

    Vos procurations pour « { $title } » ont changé.

    { $ended }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-declined-subject = { $title } : votre procuration a été refusée
mail-proxy-declined-heading = { $title }
mail-proxy-declined-button = Voter ou désigner quelqu’un d’autre
mail-proxy-declined-text =
    Bonjour { $name },

    { $holder } a refusé votre procuration pour « { $title } ». Pour faire entendre votre voix, participez vous-même ou désignez quelqu’un d’autre. { $note }

    { $period }

    { $place }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-moved-subject = { $title } : { $news }
mail-proxy-moved-heading = { $title }
mail-proxy-moved-button = Voir vos procurations
mail-proxy-moved-text =
    Bonjour { $name },

    { $change } Votre lien et les procurations que vous détenez restent valables. { $note }

    { $period }

    { $place }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-no-longer = Vous ne représentez plus { $members }. Les votes que vous avez déjà exprimés par procuration restent valables, sauf si le membre les remplace.
mail-proxy-ballot-stays = Un vote déjà exprimé en votre nom reste valable. Vous pouvez le remplacer par le vôtre tant que le vote est ouvert.
mail-proxy-no-own-vote = Vous ne figurez pas sur la liste des votants et n’avez donc pas de voix propre.
mail-proxy-check-in = Vous pourrez voter par procuration dès que votre présence à l’assemblée sera enregistrée.
mail-proxy-do-not-forward = Merci de ne pas transférer cet e-mail : toute personne disposant du lien ou du code peut voter à votre place.
mail-proxy-sign-in = Sur cette page, connectez-vous ou saisissez le code d’accès que vous avez reçu.

mail-set-aside-subject = { $title } : votre vote par anticipation a été écarté
mail-set-aside-heading = { $title }
mail-set-aside-button = Accéder à l’assemblée
mail-set-aside-text =
    Bonjour { $name },

    { $change }

    { $note }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-set-aside-amended = L’assemblée a amendé « { $item } ». Votre vote par anticipation sur le texte initial ne compte donc pas.
mail-set-aside-decided = La présidence a constaté une décision sans scrutin sur « { $item } ». Votre vote par anticipation ne compte donc pas.
mail-set-aside-cancelled = Le vote sur « { $item } » a été annulé. Votre vote par anticipation ne compte donc pas.
mail-set-aside-repeated = La présidence a ouvert un nouveau vote sur « { $item } ». Votre vote par anticipation a compté au premier tour, mais ne peut pas être reporté.
mail-set-aside-vote-now = Merci de voter à nouveau dès maintenant. Vous pouvez le faire de n’importe où avec votre lien, jusqu’à la clôture du vote.
mail-set-aside-left-out = Vous ne pouvez pas prendre part au nouveau vote, car ni votre présence ni celle de votre mandataire n’était enregistrée à son ouverture.
mail-set-aside-vote-later = Si la question est remise aux voix, merci de voter à nouveau. Ce ne sera possible que si votre présence ou celle de votre mandataire est enregistrée à l’ouverture du vote.
mail-set-aside-holder-bound = Tant que la question reste inchangée, votre mandataire ne peut pas voter pour vous sur ce point.
mail-set-aside-holder-free = Votre mandataire peut voter pour vous. Si vous votez vous-même, votre vote remplace le sien.
