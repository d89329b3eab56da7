result-partner-key = Der Wahlserver und sein Partner, { $partner }, hatten je eine Hälfte des Schlüssels. Keiner von beiden konnte allein einen Stimmzettel entschlüsseln.
result-partner-meeting-key = Für geheime Abstimmungen hatten der Wahlserver und sein Partner, { $partner }, je eine Hälfte des Schlüssels. Keiner von beiden konnte allein einen Stimmzettel entschlüsseln.
result-partner-by-name = Namentliche Abstimmungen sind nicht geheim.
result-partner-page = { $partner } wirkt als Partner mit einem eigenen Server mit. Unter dieser Adresse können Sie das Ergebnis mit der dortigen Nachzählung vergleichen:
result-partner-objections = { $count } Mitglieder haben dem widersprochen, was in ihrem Namen erfasst wurde. Das hat { $partner } bis { $at } gemeldet.
result-partner-objections-one = 1 Mitglied hat dem widersprochen, was in seinem Namen erfasst wurde. Das hat { $partner } bis { $at } gemeldet.
result-partner-objections-none = Bis { $at } hat { $partner } keinen Widerspruch von Mitgliedern gegen das gemeldet, was in ihrem Namen erfasst wurde.
result-partner-objections-of-meeting = Diese Zahl gilt für die ganze Versammlung.
result-partner-objections-stay = Durch einen Widerspruch fällt kein Stimmzettel aus der Zählung.
result-partner-told = Bis { $at } hat { $partner } { $told } von { $members } Mitgliedern per E-Mail mitgeteilt, was in ihrem Namen erfasst wurde.
result-partner-told-unknown = { $partner } hat nicht gemeldet, wie viele Mitglieder per E-Mail erreicht wurden.
result-partner-period-until = Ein Widerspruch ist bis { $until } möglich.
result-partner-period-over = Die Frist für Widersprüche endete am { $until }.
result-partner-period-days = Ein Widerspruch ist nach dem Ende der Abstimmung noch mindestens { $days } Tage lang möglich.
result-partner-period-until-erased = Ein Widerspruch ist nur möglich, bis die personenbezogenen Daten gelöscht werden.
result-partner-not-told = Bis { $at } hat { $partner } den Mitgliedern nicht mitgeteilt, was in ihrem Namen erfasst wurde, weil die Wahlprüfung ihre Adressen nicht freigegeben hatte. Sie konnten dort deshalb auch nicht widersprechen.

result-partner-alarm = Der Partner, { $partner }, hat am { $at } Alarm geschlagen.
result-partner-alarm-in-vote = Dies betrifft nur „{ $title }“.
result-partner-alarm-losses = Verlorene Stimmzettel: { $ballots }.
result-partner-alarm-accepted = Die Administration des Partners hat dies am { $at } akzeptiert.
result-partner-alarm-earlier = Frühere Alarme, die auf der Seite des Partners stehen: { $count }.
result-partner-cause-restored = Der Wahlserver war wiederhergestellt worden und hatte Einträge verloren, die der Partner schon geprüft hatte.
result-partner-cause-rolled-back = Der Wahlserver hatte Einträge verloren, die der Partner schon geprüft hatte, und verzeichnete keine Wiederherstellung, die das erklärt hätte.
result-partner-cause-second-history = Der Wahlserver war auf einen Stand vor einer Auszählung zurückgegangen, die der Partner mit entschlüsselt hatte.
result-partner-cause-changed-weight = Stimmgewicht oder Gruppen einer Person wichen von dem Wählerverzeichnis ab, das bei der Ankündigung festgeschrieben wurde.
result-partner-cause-unknown-voter = Jemand hatte einen Schlüssel oder einen Papierstimmzettel, stand aber bei der Ankündigung nicht im Wählerverzeichnis und wurde auch nicht öffentlich nachgetragen.
result-partner-cause-other-terms = Die Abstimmung nannte den Partner und seinen Schlüssel nicht wie vereinbart.
result-partner-cause-closed-early = Nach der Uhr des Partners wurde die Abstimmung vor Ablauf der Frist beendet.
result-partner-cause-most-struck = Mehr als die Hälfte der Stimmzettel wurde aus der Zählung genommen, weil die Wählenden aus dem Wählerverzeichnis gestrichen wurden.
result-partner-cause-too-few-voters = Eine Frage hatten weniger als drei verschiedene Personen beantwortet. Ihr Ergebnis hätte gezeigt, wie sie gestimmt haben.
result-partner-cause-invalid-history = Der Partner konnte nicht bestätigen, was der Wahlserver geschickt hatte.
result-partner-cause-vanished = Der Wahlserver hatte dem Partner gemeldet, dass er diese Abstimmung nicht mehr kennt.
result-partner-cause-partner-restored = Der Server des Partners war wiederhergestellt worden und hatte vielleicht vergessen, dass er schon eine Auszählung mit entschlüsselt hatte.
result-partner-cause-count-dropped = Die Abstimmung wurde abgesagt, nachdem der Partner seinen Teil der Auszählung gesendet hatte. Wer den Wahlserver betreibt, kann das Ergebnis vorher gesehen haben.
result-partner-cause-key-missing = Dem Partner fehlte seine Hälfte des Schlüssels.
result-partner-cause-exposing-sum = Eine Summe hätte zeigen können, wie Einzelne gestimmt haben: Ihre Stimmzettel stammten von weniger als drei Personen, oder mehr als die Hälfte war gestrichen oder ersetzt worden.
result-partner-cause-other = Der Grund steht auf der Seite des Partners.

minutes-partner-secret = Geheime Stimmabgabe.
minutes-partner-members-only = Diese Seite ist nur für Mitglieder. Sie erreichen sie über den Link beim Ergebnis auf dem Wahlserver.
minutes-partner-single-server = Alle Instanzen laufen auf einem Server. Hinter ihren Signaturen steht also nur, wer ihn betreibt. Die Seite des Partners ist eine zweite Quelle.

mail-troubles-partners-button = Seite „Partner“ öffnen

mail-troubles-partner-headline = Der Partner Ihres Wahlservers kann nicht mitwirken
mail-troubles-partner-problem = Der Partner, der die Hälfte des Schlüssels hat, meldet sich nicht, hat keine funktionierende Kopie oder hat Alarm geschlagen.
mail-troubles-partner-voters = Sie können wie gewohnt abstimmen, aber ihre geheimen Stimmzettel lassen sich ohne den Partner nicht auszählen.
mail-troubles-partner-action = Die Seite „Partner“ zeigt, woran es liegt. Ist der Partner nicht erreichbar oder hat er keine funktionierende Kopie, rufen Sie seine Administration an: Sobald das behoben ist, läuft die Auszählung weiter. Nach einem Alarm wartet die Auszählung, bis seine Administration ihn akzeptiert. Lässt sich der Alarm nicht akzeptieren und seine Ursache nicht beheben, muss die Abstimmung abgebrochen und wiederholt werden.
mail-troubles-partner-over = Ihr Wahlserver wartet nicht mehr auf seinen Partner
mail-troubles-partner-outcome = Der Partner ist wieder bereit, oder keine Wahl braucht ihn mehr.

mail-troubles-guarding-headline = Ihr Wahlserver kann als Partner nicht mitwirken
mail-troubles-guarding-problem = Er schützt die Wahlen einer anderen Organisation, erreicht aber deren Server nicht, hat keine funktionierende Kopie oder hat Alarm geschlagen.
mail-troubles-guarding-voters = Die geheimen Stimmzettel der anderen Organisation lassen sich ohne Ihren Server nicht auszählen. Die Stimmabgabe hängt nicht von ihm ab.
mail-troubles-guarding-action = Sehen Sie auf der Seite „Partner“ nach, woran es liegt, und rufen Sie die Administration der anderen Organisation an. Akzeptieren Sie einen Alarm erst, wenn Sie seine Ursache kennen: Ihre Entscheidung wird veröffentlicht.
mail-troubles-guarding-over = Ihr Wahlserver meldet als Partner keine Störung mehr
mail-troubles-guarding-outcome = Er kann wieder mitwirken, oder die betroffene Wahl ist vorbei.

mail-troubles-away-subject = { $organiser } hat den Kontakt zu Ihrem Wahlserver verloren
mail-troubles-away-heading = Wir haben den Kontakt zu Ihrem Wahlserver verloren
mail-troubles-away-button = Ihre Seite „Partner“ öffnen
mail-troubles-away-text =
    Guten Tag,

    Ihr Wahlserver unter { $partner } schützt die Wahlen von { $organiser }, meldet sich aber nicht mehr bei uns. Unsere Mitglieder können weiter abstimmen, doch ihre geheimen Stimmzettel lassen sich erst auszählen, wenn er wieder da ist.

    Bitte prüfen Sie, ob er läuft und ob er { $server } erreicht. Danach holt er von selbst auf.

    { $link }

    Diese E-Mail kommt von unserem Server, weil Ihrer Sie nicht warnen kann, wenn er ausgefallen ist. Wir schreiben noch einmal, sobald er wieder da ist.

mail-troubles-back-subject = Behoben: Ihr Wahlserver hat wieder Kontakt zu { $organiser }
mail-troubles-back-heading = Ihr Wahlserver ist wieder da
mail-troubles-back-button = Ihre Seite „Partner“ öffnen
mail-troubles-back-text =
    Guten Tag,

    Ihr Wahlserver unter { $partner } hat wieder Kontakt zu { $organiser }. Vielen Dank.

    { $link }
