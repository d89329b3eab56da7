practice-title = PROBELAUF: { $title }

practice-name = Probelauf
practice-banner = Hier zählt nichts, und kein Mitglied erhält eine E-Mail.
practice-page = Seite des Probelaufs
