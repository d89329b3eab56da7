mail-nominations-subject = { $title } : appel à propositions
mail-nominations-heading = { $title }
mail-nominations-button = Voir les propositions
mail-nominations-text =
    Bonjour { $name },

    Vous pouvez désormais faire des propositions pour « { $title } ».

    { $call }

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    Vous voterez avec le même lien et le même code. Ne les communiquez à personne : toute personne qui en dispose peut agir à votre place.

    { $contact }

    { $organiser }

mail-nominations-posts = Nous recherchons des candidatures pour : { $posts }.
mail-nominations-seat = { $post } (1 siège)
mail-nominations-seats = { $post } ({ $seats } sièges)
mail-nominations-stand = Vous pouvez proposer une autre personne ou vous présenter vous-même.
mail-nominations-stand-if-eligible = Si vous remplissez les conditions, vous pouvez aussi vous présenter vous-même.
mail-nominations-motions = Les membres peuvent déposer des motions.
mail-nominations-supporters = Soutiens requis pour chaque proposition : { $number }. La personne qui la dépose compte comme premier soutien, sauf pour sa propre candidature.
mail-nominations-deadline = Envoyez vos propositions au plus tard le { $time }.
mail-nominations-support-deadline = Vous pouvez accepter ou soutenir une proposition jusqu’au { $time }.

mail-nomination-consent-subject = { $title } : souhaitez-vous vous présenter ?
mail-nomination-consent-heading = { $title }
mail-nomination-consent-button = Accepter ou refuser
mail-nomination-consent-text =
    Bonjour { $name },

    Votre candidature a été proposée pour « { $post } ». { $proposer }

    Merci de nous indiquer au plus tard le { $time } si vous vous présentez. Si vous acceptez, vous pourrez ajouter une profession de foi et une photo, qui seront publiées avec votre nom. D’ici là, votre candidature n’est pas montrée aux membres.

    { $link }

    Si le lien ne fonctionne pas, rendez-vous sur { $code_page } et saisissez ce code d’accès :
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-admitted-subject = { $title } : la proposition est retenue
mail-nomination-admitted-heading = { $title }
mail-nomination-admitted-button = Voir les propositions
mail-nomination-admitted-text =
    Bonjour { $name },

    Cette proposition pour « { $title } » a été retenue :

    { $nomination }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-standing-subject = { $title } : votre nom figure sur le bulletin
mail-nomination-standing-heading = { $title }
mail-nomination-standing-button = Voir les propositions
mail-nomination-standing-text =
    Bonjour { $name },

    Votre candidature a été retenue. Votre nom figure sur le bulletin de « { $title } » pour « { $post } ».

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-refused-subject = { $title } : la proposition n’est pas retenue
mail-nomination-refused-heading = { $title }
mail-nomination-refused-button = Voir les propositions
mail-nomination-refused-text =
    Bonjour { $name },

    Cette proposition pour « { $title } » n’a pas été retenue :

    { $nomination }

    Motif indiqué : { $reason }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-reworded-subject = { $title } : votre soutien ne compte plus
mail-nomination-reworded-heading = { $title }
mail-nomination-reworded-button = Voir les propositions
mail-nomination-reworded-text =
    Bonjour { $name },

    Vous avez soutenu cette proposition pour « { $title } » :

    { $nomination }

    Elle a été modifiée depuis, et votre soutien ne compte donc plus.

    { $again }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-proposer = La proposition vient de { $name }.
mail-nomination-of-candidate = { $name }, pour « { $post } »
mail-nomination-of-motion = La motion « { $name } »
mail-nomination-support-again = Merci de lire la nouvelle version. Si elle vous convient, renouvelez votre soutien au plus tard le { $time }.
mail-nomination-support-late = Merci de lire la nouvelle version. Si elle vous convient, prévenez les organisateurs, car le délai pour la soutenir en ligne est passé.
mail-nomination-own-link = Merci de ne pas transférer cet e-mail : toute personne disposant du lien peut répondre à votre place.

result-nominations-motions = Motions des membres
result-nominations-elected = Élection sans opposition ni scrutin pour « { $post } » : { $names }.
result-nominations-vacancies = Il y a moins de candidatures que les { $seats } sièges à pourvoir : les autres restent vacants.
result-nominations-nobody = Il n’y a aucune candidature pour « { $post } » : le poste reste vacant.
result-nominations-cancelled = Il n’y a aucune candidature.
