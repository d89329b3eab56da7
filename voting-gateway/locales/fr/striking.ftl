mail-struck-subject = { $title } : votre nom a été radié de la liste électorale
mail-struck-heading = Votre nom a été radié de la liste électorale
mail-struck-text =
    Bonjour { $name },

    Les organisateurs de « { $title } » ont radié votre nom de la liste électorale. Vous ne pouvez donc plus y voter. Voici le motif indiqué :

    { $reason }

    { $ballot }

    Si vous pensez qu’il s’agit d’une erreur, contactez les organisateurs sans attendre.

    { $contact }

    { $organiser }

mail-struck-ballot-secret = Si vous aviez déjà voté, votre bulletin ne compte pas. Il a été écarté sans être déchiffré.
mail-struck-ballot-open = Si vous aviez déjà voté, votre bulletin ne compte pas.

mail-striking-announced = Toute personne qui n’a pas le droit de voter peut être radiée de la liste électorale, auquel cas son bulletin ne compte pas.
