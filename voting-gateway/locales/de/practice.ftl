practice-title = PROBELAUF: { $title }
practice-nominee = Erfundene Person { $number }

practice-name = Probelauf
practice-banner = Hier zählt nichts, und kein Mitglied erhält eine E-Mail.
practice-page = Seite des Probelaufs
