practice-title = SIMULACRO: { $title }
practice-nominee = Candidatura ficticia { $number }

practice-name = Simulacro
practice-banner = Aquí nada cuenta y ningún miembro recibe correos.
practice-page = Página del simulacro
