mail-guarded-about = { $partner } schützt „{ $title }“ für { $home }: Der dortige Server führt eine eigene Kopie der Aufzeichnungen, verwahrt die Hälfte des Schlüssels und teilt den Mitgliedern mit, was in ihrem Namen erfasst wird. Dafür hat { $partner } von { $home } deren Namen und E-Mail-Adressen erhalten.

mail-guarded-deed-key = Ihr Wahlschlüssel wurde nach einem Wechsel des Geräts oder des Links ersetzt
mail-guarded-deed-proxy = In Ihrem Namen wurde eine Vollmacht erteilt
mail-guarded-deed-ballot = In Ihrem Namen wurde ein Stimmzettel abgegeben
mail-guarded-deed-ballots = In Ihrem Namen wurden Stimmzettel abgegeben
mail-guarded-deed-proxy-ballot = Für Sie wurde in Vollmacht ein Stimmzettel abgegeben
mail-guarded-deed-proxy-ballots = Für Sie wurden in Vollmacht Stimmzettel abgegeben
mail-guarded-deed-paper = Es wurde vermerkt, dass Sie auf Papier abgestimmt haben
mail-guarded-deed-paper-undone = Der Vermerk über Ihren Papierstimmzettel wurde zurückgenommen
mail-guarded-deed-struck = Sie wurden aus dem Wählerverzeichnis gestrichen, Ihre Stimme zählt daher nicht
mail-guarded-times = { $event } ({ $count }-mal)
mail-guarded-holder = { $event }, und zwar an { $holder }
mail-guarded-last-holder = { $event }, zuletzt an { $holder }
mail-guarded-so-far = Was bisher in Ihrem Namen erfasst ist
mail-guarded-only = Erfasst ist nur Folgendes:
mail-guarded-votes = In diesen Abstimmungen ist ein Stimmzettel in Ihrem Namen erfasst:
mail-guarded-vote-several = { $title } ({ $count } Stimmzettel, von denen nur einer zählt)
mail-guarded-vote-cancelled = { $title } (abgebrochen)
mail-guarded-vote-cancelled-several = { $title } (abgebrochen, { $count } Stimmzettel)
mail-guarded-more-votes = Die vollständige Liste können Sie unten öffnen.
mail-guarded-last = Damit Ihr Postfach nicht überläuft, erhalten Sie bis zum Ende der Abstimmung keine weitere solche E-Mail. Die Seite, zu der diese E-Mail führt, zeigt immer den aktuellen Stand.

mail-guarded-period = Für einen Widerspruch haben Sie mindestens { $days } Tage Zeit.
mail-guarded-advice-news = Wenn das stimmt, müssen Sie nichts tun. Andernfalls können Sie unten widersprechen. Ihr Widerspruch geht an { $scrutineer } (Wahlprüfung).
mail-guarded-advice-summary = Wenn das stimmt, müssen Sie nichts tun. Ist etwas falsch oder fehlt etwas, können Sie unten widersprechen. Ihr Widerspruch geht an { $scrutineer } (Wahlprüfung).
mail-guarded-advice-no-ballot = Wenn Sie nicht abgestimmt haben, müssen Sie nichts tun. Haben Sie doch abgestimmt oder stimmt etwas anderes nicht, können Sie unten widersprechen. Ihr Widerspruch geht an { $scrutineer } (Wahlprüfung).

mail-guarded-news-subject = { $event } ({ $title })
mail-guarded-news-heading = { $event }
mail-guarded-news-button = Das war ich nicht
mail-guarded-news-text =
    Guten Tag { $name },

    bei „{ $title }“ von { $home } ist in Ihrem Namen bisher Folgendes erfasst:

    { $link }

    { $last }

    { $about }

    Stimmzettel und Ergebnis können Sie auf der Seite von { $partner } prüfen:
    { $page }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer sie hat, kann in Ihrem Namen widersprechen.

    { $organiser }

mail-guarded-summary-subject = { $title }: Was in Ihrem Namen erfasst ist
mail-guarded-summary-heading = Was in Ihrem Namen erfasst ist
mail-guarded-summary-button = Das war ich nicht
mail-guarded-summary-text =
    Guten Tag { $name },

    die Versammlung „{ $title }“ von { $home } ist beendet. In Ihrem Namen ist Folgendes erfasst:

    { $link }

    { $about }

    Stimmzettel und Ergebnis können Sie auf der Seite von { $partner } prüfen:
    { $page }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer sie hat, kann in Ihrem Namen widersprechen.

    { $organiser }

mail-guarded-no-ballot-subject = { $title }: Kein Stimmzettel in Ihrem Namen
mail-guarded-no-ballot-heading = Kein Stimmzettel in Ihrem Namen
mail-guarded-no-ballot-button = Ich habe abgestimmt
mail-guarded-no-ballot-text =
    Guten Tag { $name },

    die Stimmabgabe bei „{ $title }“ von { $home } ist beendet. In Ihrem Namen ist kein Stimmzettel erfasst.

    { $link }

    { $about }

    Stimmzettel und Ergebnis können Sie auf der Seite von { $partner } prüfen:
    { $page }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer sie hat, kann in Ihrem Namen widersprechen.

    { $organiser }

mail-guarded-no-ballot-yet-subject = { $title }: Bisher ist kein Stimmzettel in Ihrem Namen erfasst
mail-guarded-no-ballot-yet-heading = Bisher ist kein Stimmzettel in Ihrem Namen erfasst
mail-guarded-no-ballot-yet-button = Ich habe abgestimmt
mail-guarded-no-ballot-yet-text =
    Guten Tag { $name },

    in der Versammlung „{ $title }“ von { $home } wurde abgestimmt. Sie ist noch nicht geschlossen. Bisher ist kein Stimmzettel in Ihrem Namen erfasst.

    { $link }

    { $about }

    Stimmzettel und Ergebnis können Sie auf der Seite von { $partner } prüfen:
    { $page }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer sie hat, kann in Ihrem Namen widersprechen.

    { $organiser }

mail-guarded-replaced-subject = { $home } hat Ihre E-Mail-Adresse geändert
mail-guarded-replaced-heading = Ihre E-Mail-Adresse wurde geändert
mail-guarded-replaced-text =
    Guten Tag { $name },

    { $partner } schützt die Wahlen von { $home } und teilt den Mitgliedern mit, was in ihrem Namen erfasst wird. { $home } hat diese Adresse in der Mitgliederliste ersetzt oder entfernt. Solche Mitteilungen kommen deshalb nicht mehr hierher.

    Wenn Sie die Änderung veranlasst haben, müssen Sie nichts tun. Andernfalls wenden Sie sich bitte sofort an { $scrutineer } (Wahlprüfung). Sonst könnte jemand unbemerkt in Ihrem Namen abstimmen.

    { $organiser }

mail-guarded-list-first = Solange Sie die Liste nicht freigeben, wird kein Mitglied benachrichtigt.
mail-guarded-list-changed = Die Liste hat sich seit der letzten Freigabe geändert. Sie sehen nur die Änderungen. Bis Sie diese freigeben, gehen Mitteilungen nur an bereits freigegebene Adressen.

mail-guarded-list-subject = { $title }: Bitte prüfen Sie die Adressen der Mitglieder
mail-guarded-list-heading = Bitte prüfen Sie die Adressen der Mitglieder
mail-guarded-list-button = Liste prüfen
mail-guarded-list-text =
    Guten Tag { $name },

    Sie sind bei „{ $title }“ von { $home } für die Wahlprüfung zuständig. Bitte prüfen Sie, ob die Namen und Adressen auf der Liste wirklich die der Mitglieder sind. Ein Mitglied mit falscher Adresse würde nicht bemerken, dass in seinem Namen abgestimmt wird.

    { $effect }

    { $link }

    { $about }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link hat, kann die Liste lesen und freigeben.

    { $organiser }

mail-guarded-objections-subject = { $title }: Es gibt neue Widersprüche
mail-guarded-objections-heading = Es gibt neue Widersprüche
mail-guarded-objections-button = Widersprüche ansehen
mail-guarded-objections-text =
    Guten Tag { $name },

    Sie sind bei „{ $title }“ von { $home } für die Wahlprüfung zuständig. Mitglieder können widersprechen, wenn in ihrem Namen etwas Falsches erfasst ist.

    Widersprüche bisher: { $count }

    Bitte klären Sie mit diesen Mitgliedern, was geschehen ist. Ein Widerspruch kann unbegründet sein und entfernt deshalb nie einen Stimmzettel. Die Zahl der Widersprüche steht neben dem Ergebnis.

    { $link }

    { $about }

    Bitte leiten Sie diese E-Mail nicht weiter. Wer den Link hat, kann die Liste lesen und freigeben.

    { $organiser }
