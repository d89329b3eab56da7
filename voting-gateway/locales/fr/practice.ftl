practice-title = ESSAI : { $title }
practice-nominee = Candidature fictive { $number }

practice-name = Essai
practice-banner = Rien ne compte ici, et aucun membre ne reçoit d’e-mail.
practice-page = Page de l’essai
