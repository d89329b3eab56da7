### Refusals that voters can meet, and which every language should therefore have. `en/refusals.ftl` says how to write them.

## Voting

refusal-ballot-on-old-wording = Die Versammlung hat diesen Antrag geändert. Eine Stimme zum ursprünglichen Wortlaut würde nicht zählen. Stimmen Sie über den neuen ab, sobald er aufgerufen wird.
reason-option_withdrawn = Eine Option, die Sie gewählt haben, wurde zurückgezogen. Laden Sie die Seite neu, und wählen Sie noch einmal.
reason-not_entitled = Der Stimmzettel enthält eine Frage, bei der Sie nicht stimmberechtigt sind. Laden Sie die Seite neu.
reason-unanswered = Auf dem Stimmzettel fehlt eine Ihrer Fragen. Laden Sie die Seite neu.
reason-too_many_challenges = Weitere Stimmzettel können Sie nicht prüfen. Abstimmen können Sie weiterhin.
reason-ballot_voided = Dieser Stimmzettel wurde zum Prüfen geöffnet und zählt nicht. Stimmen Sie noch einmal ab.
reason-short_link_expired = Dieser Link ist abgelaufen. Kehren Sie zu der Website zurück, von der Sie gekommen sind, und beginnen Sie neu.
reason-no_practice = Diese Probe ist beendet.
reason-election_secret_missing = Dem Server fehlen Daten dieser Wahl. Wer ihn betreibt, muss eine Sicherung einspielen.

## Meetings, partners and trustees

reason-unknown_voter = Diese Person wurde nicht gefunden. Suchen Sie noch einmal.
reason-not_the_member = Sie haben das Gerät gewechselt oder einen neuen Link erhalten. Laden Sie die Seite neu.
reason-objections_closed = Die Widerspruchsfrist ist abgelaufen. Wenden Sie sich an Ihre Organisation oder an die Wahlprüfung.
reason-trustee_key_sent = Mit diesem Link wurde schon ein Schlüssel gesendet. Waren Sie das nicht, oder haben Sie die Datei verloren, sagen Sie es der Person, von der Sie den Link haben.

## Downloading the ballots

refusal-export-secret = Die Stimmzettel zu dieser Frage sind geheim und wurden nie einzeln entschlüsselt.
refusal-export-struck-lists = Eine Datei kann Stimmzettel nicht abbilden, auf denen eine ganze Liste gestrichen ist. Ihre Auszählung könnte deshalb abweichen.
refusal-export-only-totals = Für die Papierstimmzettel wurden nur Summen erfasst. Eine Datei wäre deshalb unvollständig.

## Delays

reason-archive_unavailable = Das Archiv dieser Wahl wird gerade neu aufgebaut. Kein Stimmzettel ist verloren. Versuchen Sie es gleich noch einmal.
reason-not_certified_yet = Die neuesten Einträge sind noch nicht bestätigt. Versuchen Sie es gleich noch einmal.
reason-not_copied_yet = Der Server wartet noch auf seine Sicherungskopie. Versuchen Sie es gleich noch einmal.
reason-slow_body = Die Verbindung war zu langsam. Versuchen Sie es gleich noch einmal.
reason-already_done = Das ist schon erledigt. Laden Sie die Seite neu.
reason-maybe_done = Ein früherer Versuch wurde unterbrochen und war vielleicht erfolgreich. Sehen Sie nach, bevor Sie es wiederholen.
