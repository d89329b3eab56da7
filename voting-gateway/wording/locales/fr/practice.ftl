practice-title = ESSAI : { $title }

practice-name = Essai
practice-banner = Rien ne compte ici, et aucun membre ne reçoit d’e-mail.
practice-page = Page de l’essai
