### An organisation’s own rules, and what they led to.

## Joints

sentence-both = { $first } { $second }
sentence-quoted = „{ $text }“
sentence-tag = „{ $label }: { $value }“
sentence-detailed = { $name } ({ $detail })
sentence-more = { $number } weitere
sentence-among = { " " }in der Gruppe „{ $group }“
sentence-by-weight = { " " }(nach Stimmgewicht)
sentence-by-heads = { " " }(eine Stimme pro Person)

## Amounts

sentence-people = { $number } Personen
sentence-people-one = { $number } Person
sentence-votes = { $number } Stimmen
sentence-votes-one = { $number } Stimme
sentence-points = { $number } Punkte
sentence-points-one = { $number } Punkt
sentence-seats = { $number } Sitze
sentence-seats-one = { $number } Sitz
sentence-at-least = mindestens { $amount }
sentence-more-than = mehr als { $amount }
sentence-half = die Hälfte
sentence-a-third = ein Drittel
sentence-two-thirds = zwei Drittel
sentence-a-quarter = ein Viertel
sentence-three-quarters = drei Viertel
sentence-share-of = { $share } { $base }
sentence-root-of-people = { $factor }-mal die Quadratwurzel aus der Zahl der Stimmberechtigten
sentence-root-of-votes = { $factor }-mal die Quadratwurzel aus den Stimmen aller Stimmberechtigten

## What a share is a share of

sentence-of-entitled = der Stimmberechtigten
sentence-of-present = derer, die anwesend oder vertreten sind oder vorab abgestimmt haben
sentence-of-votes-valid = der gültigen Stimmen
sentence-of-votes-with-abstentions = der Stimmen, einschließlich Enthaltungen
sentence-of-votes-entitled = der Stimmen aller Stimmberechtigten
sentence-of-votes-present = der anwesenden, vertretenen oder vorab abgegebenen Stimmen
sentence-of-ballots-valid = der gültigen Stimmzettel
sentence-of-ballots-with-blank = der Stimmzettel, einschließlich der leeren
sentence-of-points-given = aller vergebenen Punkte
sentence-of-points-valid = der möglichen Punkte, ohne leere Stimmzettel
sentence-of-points-with-blank = der möglichen Punkte, einschließlich leerer Stimmzettel
sentence-of-points-entitled = der möglichen Punkte aller Stimmberechtigten
sentence-of-points-present = der möglichen Punkte aller, die anwesend oder vertreten sind oder vorab abgestimmt haben
sentence-of-yes-and-no = ihrer Ja- und Nein-Stimmen zusammen
sentence-of-above-and-below = der Stimmen, die eine der beiden vorziehen
sentence-of-list-average = des abgerundeten Durchschnitts ihrer Liste
sentence-of-list-ballots = der Stimmen für ihre Liste

## What is measured, and for whom

sentence-noun-votes = Stimmen
sentence-noun-yes-votes = Ja-Stimmen
sentence-noun-points = Punkte
sentence-noun-first-preferences = Erstpräferenzen
sentence-noun-above-default = Stimmen vor „{ $default }“
sentence-the-motion = für den Antrag
sentence-a-list = je Liste
sentence-an-answer = je Antwort
sentence-a-candidate = je Kandidatur

## Rules: the ballot

sentence-ballot-yes-no = Zu jeder Kandidatur kann mit Ja oder Nein gestimmt werden. Die meisten Ja-Stimmen gewinnen.
sentence-ballot-yes-no-by-share = Zu jeder Kandidatur kann mit Ja oder Nein gestimmt werden. Es gewinnt der höchste Ja-Anteil an den Ja- und Nein-Stimmen.
sentence-ballot-most-yes = Höchstzahl der Ja-Stimmen je Stimmzettel: { $number }.
sentence-ballot-people = Gewählt werden Personen, und jede Stimme zählt auch für deren Liste.
sentence-ballot-people-points = Die Punkte gehen an Personen, und jeder Punkt zählt auch für deren Liste.
sentence-ballot-strike-outs = Gewählt wird eine Liste, auf der Personen gestrichen werden dürfen.
sentence-total-points = Ein Stimmzettel darf insgesamt bis zu { $total } vergeben, davon bis zu { $most } je Kandidatur.

## Rules: conditions

sentence-needs-turnout = Nötige Beteiligung{ $among }: { $bar }{ $unit }.
sentence-needs-turnout-figure = Nötige Beteiligung{ $among }: { $bar }{ $unit }.
sentence-needs-attendance = Nötige Anwesenheit{ $among }, samt Vertretenen und vorab Abstimmenden: { $bar }{ $unit }.
sentence-needs-attendance-figure = Nötige Anwesenheit{ $among }, samt Vertretenen und vorab Abstimmenden: { $bar }{ $unit }.
sentence-needs-presence = Nötige Anwesenheit{ $among }, samt Vertretenen: { $bar }{ $unit }.
sentence-needs-presence-figure = Nötige Anwesenheit{ $among }, samt Vertretenen: { $bar }{ $unit }.
sentence-needs-valid = Nötige gültige Stimmen{ $among }: { $bar }{ $unit }.
sentence-needs = Nötig { $who }{ $among }: { $bar }{ $unit }.
sentence-needs-figure = Nötige { $noun } { $who }{ $among }: { $bar }{ $unit }.
sentence-needs-more-yes = Nötig { $who }{ $among }: mehr Ja- als Nein-Stimmen{ $unit }.
sentence-needs-above-default = Nötige Stimmen{ $among }, die eine Option vor „{ $default }“ reihen: { $bar }{ $unit }.
sentence-needs-to-beat-default = Eine Option braucht{ $among } mehr Stimmen, die sie vor „{ $default }“ reihen, als dahinter{ $unit }.
sentence-needs-more-for = Der Antrag braucht außerdem mehr Ja- als Nein-Stimmen.
sentence-only = Das gilt nur für { $names }.
sentence-except = Das gilt nicht für { $names }.
sentence-those-labelled = alle mit der Angabe { $tag }
sentence-one-office = Wer bei einer früheren Frage des Stimmzettels gewählt wird, bleibt hier unberücksichtigt.

## Rules: methods and lists

sentence-method-ers97 = Ausgezählt wird mit übertragbarer Einzelstimme nach den Regeln der Electoral Reform Society von 1997.
sentence-method-debian = Die Optionen werden paarweise nach Schulze verglichen, nach den Regeln von Debian.
sentence-method-largest-remainder = Jede Liste erhält einen Sitz je volle Quote, und die übrigen Sitze gehen an die größten Reste.
sentence-method-dhondt = Die Sitze werden nach D’Hondt auf die Listen verteilt.
sentence-method-sainte-lague = Die Sitze werden nach Sainte-Laguë auf die Listen verteilt.
sentence-quota-hare = Die Quote ist die Zahl der Stimmen, geteilt durch die der Sitze (Hare).
sentence-quota-droop = Die Quote ist die nächste ganze Zahl über den Stimmen, geteilt durch die um eins erhöhte Zahl der Sitze (Droop).
sentence-quota-hagenbach-bischoff = Die Quote ist die Zahl der Stimmen, geteilt durch die um eins erhöhte Zahl der Sitze und kaufmännisch gerundet (Hagenbach-Bischoff).
sentence-quota-without-dropped = Die Stimmen ausgeschiedener Listen zählen dabei nicht mit.
sentence-list-average = Für eine Liste zählt der Durchschnitt der Stimmen ihrer Personen.
sentence-order-listed = Die Sitze einer Liste gehen in der Reihenfolge der Liste an ihre Personen.
sentence-order-votes = Die Sitze einer Liste gehen an ihre Personen mit den meisten Stimmen. Bei Gleichstand entscheidet die Reihenfolge der Liste.
sentence-order-votes-then-ties = Die Sitze einer Liste gehen an ihre Personen mit den meisten Stimmen. Bei gleich vielen Stimmen gelten die Regeln für einen Gleichstand.
sentence-order-promote = An die Spitze rücken aber, nach Stimmen geordnet, Personen, die { $bar } erreichen.
sentence-order-demote = Ans Ende rücken aber, nach Stimmen geordnet, Personen, deren Streichungen { $bar } ausmachen.
sentence-exhausted-pass-on = Hat eine Liste zu wenige Personen, gehen ihre übrigen Sitze an die nächstfolgenden Listen.
sentence-exhausted-vacant = Hat eine Liste zu wenige Personen, bleiben ihre übrigen Sitze unbesetzt.

## Rules: limits and seats

sentence-at-most-alike = Höchstens { $number } der Gewählten dürfen bei „{ $label }“ dieselbe Angabe haben.
sentence-no-two-alike = Keine zwei Gewählten dürfen bei „{ $label }“ dieselbe Angabe haben.
sentence-at-most-for = Personen mit der Angabe { $tag } erhalten höchstens { $seats }.
sentence-no-seat-for = Personen mit der Angabe { $tag } erhalten keinen Sitz.
sentence-no-seat-for-any = Personen mit einer Angabe bei „{ $label }“ erhalten keinen Sitz.
sentence-at-least-for = Personen mit der Angabe { $tag } müssen mindestens { $seats } erhalten.
sentence-at-least-each = Bei „{ $label }“ muss jede Angabe, mit der jemand antritt, mindestens { $seats } erhalten.
sentence-sitting-count = Amtierende Mitglieder zählen mit: { $held }.
sentence-minimum-on-lists = Dafür weichen die Personen auf den letzten Sitzen, möglichst jemandem aus ihrer eigenen Liste.
sentence-too-few-lapse = Ist das nicht möglich, können andere diese Sitze erhalten.
sentence-too-few-vacant = Ist das nicht möglich, bleiben diese Sitze unbesetzt.
sentence-limits-move-up = Würde eine gewählte Person eine Grenze verletzen, rückt die nächste in der Endreihenfolge der Auszählung nach.
sentence-limits-recount = Verletzen die Gewählten eine Grenze, scheidet die letzte von ihnen aus, die sie verletzt, und es wird neu ausgezählt.
sentence-limits-recount-keeping = Würde eine gewählte Person eine Grenze verletzen, behalten die übrigen Gewählten ihre Sitze, und es wird ohne alle neu ausgezählt, die nicht mehr gewinnen können.
sentence-label-values = Die Kandidaturen nach „{ $label }“: { $values }.
sentence-label-missing = Für { $names } ist diese Angabe in den Regeln nicht vermerkt.
sentence-label-unused = Die Regeln nennen { $tags }, doch das trifft auf keine Kandidatur zu.
sentence-named-seats = Die Gewählten erhalten die Sitze in dieser Reihenfolge: { $names }.
sentence-substitutes = Bis zu { $number } Nächstplatzierte werden der Reihe nach Ersatzmitglieder.
sentence-substitutes-one = Die nächstplatzierte Person wird Ersatzmitglied.
sentence-substitutes-per-list = Auf jeder Liste mit einem Sitz werden die nächsten { $number } Personen Ersatzmitglieder.
sentence-substitutes-per-list-one = Auf jeder Liste mit einem Sitz wird die nächste Person Ersatzmitglied.
sentence-substitutes-whole-list = Auf jeder Liste mit einem Sitz werden die übrigen Personen Ersatzmitglieder.
sentence-allows-vacancies = Treten zu wenige an, bleiben die übrigen Sitze unbesetzt.

## Rules: ties

sentence-ties-decided = Ein Gleichstand wird { $steps } entschieden.
sentence-then = { $first }, dann { $next }
sentence-ties-fail = Ein Gleichstand wird nicht aufgelöst: Niemand der Gleichplatzierten gewinnt, und die Auszählung endet dort.
sentence-ties-then-fail = Bleibt er bestehen, gewinnt niemand der Gleichplatzierten, und die Auszählung endet dort.
sentence-motion-ties-fail = Stimmengleichheit genügt nicht für die Annahme des Antrags.
sentence-motion-ties-person = Bei Stimmengleichheit entscheidet eine Person, und die Auszählung wartet darauf.
sentence-by-earlier-rounds = nach den Stimmen früherer Runden (die letzte zuerst)
sentence-by-first-rounds = nach den Stimmen früherer Runden (von der ersten an)
sentence-by-votes = nach der Stimmenzahl
sentence-by-first-preferences = nach der Zahl der Erstpräferenzen
sentence-by-victories = nach der Zahl der Siege im direkten Vergleich
sentence-by-lowest = nach der Angabe „{ $label }“ (die niedrigste oder früheste gewinnt)
sentence-by-listed = nach der Reihenfolge der Aufstellung
sentence-by-lot = durch Los
sentence-by-person = durch eine Person (die Auszählung wartet darauf)
sentence-by-drawn-order = nach der vorab ausgelosten Reihenfolge

## Results: conditions

sentence-out-of = { $figure } von { $base }
sentence-out-of-votes = { $figure } von { $base } Stimmen
sentence-out-of-possible-votes = { $figure } von { $base } möglichen Stimmen
sentence-turnout-was = Die Beteiligung betrug { $figure }
sentence-attendance-was = Die Anwesenheit betrug { $figure }
sentence-valid-were = Die Zahl der gültigen Stimmen betrug { $figure }
sentence-quorum-met = { $measured }{ $among }{ $unit }. Das Quorum von { $needed } ist erreicht.
sentence-quorum-missed = { $measured }{ $among }{ $unit }. Das Quorum von { $needed } ist nicht erreicht.
sentence-no-quorum = Ohne Quorum ist nichts entschieden.
sentence-base-unknown = Eine Bedingung{ $among }{ $unit } gilt als nicht erfüllt, weil das gesamte Stimmgewicht der Stimmberechtigten unbekannt ist.
sentence-for-the-motion = Der Antrag erhielt{ $among } { $votes }{ $unit }; er brauchte { $needed }.
sentence-for-the-motion-one = Der Antrag erhielt{ $among } { $votes }{ $unit }; er brauchte { $needed }.
sentence-threshold-was = ; die Schwelle lag bei { $needed }
sentence-own-threshold = { $figure }, nötig: { $needed }
sentence-dropped-out = Zu wenige { $noun }{ $among }{ $unit } und daher ausgeschieden: { $names }{ $threshold }.
sentence-had-enough = Genug { $noun }{ $among }{ $unit }: { $names }{ $threshold }.
sentence-none-dropped-out = Alle, die sie brauchten, hatten{ $among } genug { $noun }{ $unit }{ $threshold }.

## Results: seats

sentence-left-out = { $names } blieben wegen ihrer Wahl bei „{ $question }“ unberücksichtigt.
sentence-left-out-one = { $names } blieb wegen der Wahl bei „{ $question }“ unberücksichtigt.
sentence-passed-over = { $names } wurden übergangen, { $because }.
sentence-passed-over-one = { $names } wurde übergangen, { $because }.
sentence-recounted = Es wurde ohne { $names } neu ausgezählt, { $because }.
sentence-rounds-of-recount = Die erste Runde einer neuen Auszählung kann von den Erstpräferenzen laut Stimmzettel abweichen.
sentence-left-out-of-recount = An der letzten Auszählung nahm nicht teil, wer nicht mehr gewinnen konnte: { $names }.
sentence-seats-kept = Vor der letzten Auszählung gewählt und von ihr nicht betroffen: { $names }.
sentence-rejection-in-recount = Ob „{ $option }“ einen Sitz gewinnt, entscheidet allein die erste Auszählung.
sentence-below-rejection = Eine Beschränkung verhilft niemandem zu einem Sitz, der hinter „{ $option }“ liegt: { $names }.
sentence-without-votes = Ohne eine einzige Stimme gewählt, weil das Verfahren die letzten Sitze an die Verbliebenen vergibt: { $names }.
sentence-either-way = Gewählt, wie auch immer der Gleichstand ausgeht: { $names }.
sentence-withdrawn-passed-on = Stimmen für { $names } (zurückgezogen) zählen von der ersten Runde an für die nächste Präferenz.
sentence-because-held = weil { $holders } schon die { $number } Sitze haben, die { $group } höchstens zustehen
sentence-because-held-one = weil { $holders } schon den einzigen Sitz hat, der { $group } zusteht
sentence-because-maximum = weil { $group } höchstens { $seats } haben darf
sentence-because-no-seat = weil { $group } keinen Sitz haben darf
sentence-because-minimum = weil Personen mit der Angabe { $tag } mindestens { $seats } erhalten müssen
sentence-sitting = amtierende Mitglieder
sentence-sitting-one = ein amtierendes Mitglied
sentence-shortfall = Die Mindestzahl für Personen mit der Angabe { $tag } wurde um { $seats } verfehlt.
sentence-shortfall-vacant = Solche Sitze bleiben unbesetzt.
sentence-shortfall-lapsed = Dafür wurde kein Sitz frei gehalten.
sentence-quota-was = Die Quote betrug { $quota }.
sentence-quota-was-about = Die Quote betrug rund { $quota }.
sentence-average = { $total }, im Durchschnitt { $votes } pro Person
sentence-average-about = { $total }, im Durchschnitt rund { $votes } pro Person
sentence-list-won = { $list } erhält { $seats } ({ $votes }).
sentence-list-won-for = { $list } erhält { $seats } ({ $votes }): { $names }.
sentence-list-unfilled = Davon unbesetzt: { $seats }.
sentence-reordered-by-votes = Die persönlichen Stimmen haben die Reihenfolge der Liste verändert.
sentence-reordered-by-promotion = Die Reihenfolge der Liste hat sich geändert, weil nach vorn rückte, wer genug persönliche Stimmen hatte.
sentence-reordered-by-strike-outs = Die Reihenfolge der Liste hat sich geändert, weil ans Ende rückte, wer oft genug gestrichen wurde.
sentence-won-no-seat = Ohne Sitz: { $names }.
sentence-seats-go-to = Die Sitze „{ $seat }“ gehen an { $names }.
sentence-seats-go-to-one = Der Sitz „{ $seat }“ geht an { $names }.
sentence-substitutes-are = Ersatzmitglieder{ $list } sind der Reihe nach { $names }.
sentence-substitutes-are-one = Ersatzmitglied{ $list } ist { $names }.
sentence-substitutes-undecided = Die Auszählung endete mit Stimmengleichheit, und die Ersatzmitglieder{ $list } stehen nicht vollständig fest.
sentence-substitutes-missing = Es fanden sich zu wenige Ersatzmitglieder{ $list }, deshalb bleiben { $number } Plätze frei.
sentence-substitutes-missing-one = Es fanden sich zu wenige Ersatzmitglieder{ $list }, deshalb bleibt ein Platz frei.
sentence-for-list = { " " }für { $list }
sentence-left-vacant = Die Auszählung ließ { $seats } unbesetzt.

## Results: ties

sentence-tied = { $names } lagen{ $round } gleichauf.
sentence-lists-tied = { $names } hatten den gleichen Anspruch auf { $seats } ({ $claim }).
sentence-people-tied = { $names } hatten auf ihrer Liste gleich viele Stimmen.
sentence-weakest-tied = { $names } hatten gleich schwache Sitze, und für die Mindestzahl musste jemand weichen.
sentence-last-seats = die letzten { $number } Sitze
sentence-last-seats-one = den letzten Sitz
sentence-a-seat = einen Sitz
sentence-same-average = dieselbe Höchstzahl
sentence-same-remainder = derselbe Rest
sentence-in-round = { " " }in Runde { $round }
sentence-tie-narrowed = Nach den ersten Regeln für Gleichstände blieben { $names }.
sentence-tie-narrowed-picked = Die ersten Regeln für Gleichstände bestimmten { $picked }; gleichauf blieben { $names }.
sentence-tie-election = Entschieden wurde { $by }, zugunsten von { $picked }.
sentence-tie-exclusion = Entschieden wurde { $by }. Ausgeschieden: { $picked }.
sentence-tie-gives-way = Entschieden wurde { $by }. Es weicht die Person von { $picked }.
sentence-tie-surplus = Entschieden wurde { $by }, und der Überschuss von { $picked } wurde zuerst übertragen.
sentence-tie-failed = Die Regeln lösen diesen Gleichstand nicht auf, deshalb endete die Auszählung dort.
sentence-tie-failed-for-name = Die Regeln lösen diesen Gleichstand nicht auf. Sie sind gewählt, aber es bleibt offen, wer welchen Sitz erhält.
sentence-motion-tied = Es gab gleich viele Stimmen für und gegen den Antrag.
sentence-tie-for-motion = Entschieden wurde { $by }, für den Antrag.
sentence-tie-against-motion = Entschieden wurde { $by }, gegen den Antrag.
sentence-by-round = nach den Stimmen in Runde { $round }
sentence-by-decision = durch eine Person („{ $person }“)
sentence-by-steps = nach den Regeln für Gleichstände
sentence-open-election = { $names } liegen gleichauf. Die Auszählung wartet, bis eine Person { $number } davon auswählt.
sentence-open-lists = { $names } haben den gleichen Anspruch auf { $seats } ({ $claim }). Die Auszählung wartet, bis eine Person { $number } davon auswählt.
sentence-open-people = { $names } haben auf ihrer Liste gleich viele Stimmen. Die Auszählung wartet, bis eine Person { $number } davon auswählt.
sentence-open-weakest = { $names } haben gleich schwache Sitze, und für die Mindestzahl muss jemand weichen. Die Auszählung wartet, bis eine Person { $number } davon auswählt.
sentence-open-exclusion = { $names } liegen gleichauf. Die Auszählung wartet, bis eine Person entscheidet, wer ausscheidet.
sentence-open-surplus = { $names } liegen gleichauf. Die Auszählung wartet, bis eine Person entscheidet, wessen Überschuss zuerst übertragen wird.
sentence-open-motion = Die Auszählung wartet, bis eine Person entscheidet.

## What depends on a tie

sentence-stake-motion = Mit der Entscheidung ist der Antrag angenommen oder abgelehnt.
sentence-stake-exclusion = Wer ausgewählt wird, scheidet aus.
sentence-stake-gives-way = Auf der ausgewählten Liste muss die Person weichen, die diesen Sitz hat.
sentence-stake-surplus = Wer ausgewählt wird, dessen Überschuss wird zuerst übertragen.
sentence-stake-seat = Es geht um einen Sitz.
sentence-stake-named-seat = Es geht um einen Sitz „{ $seat }“.
sentence-stake-which-seat = Gewählt sind sie in jedem Fall alle; wer ausgewählt wird, erhält einen Sitz „{ $seat }“.
sentence-stake-substitute = Es geht um keinen Sitz; wer ausgewählt wird, wird Ersatzmitglied Nummer { $number }.
sentence-stake-was-seat = Es ging um einen Sitz.
sentence-stake-was-named-seat = Es ging um einen Sitz „{ $seat }“.
sentence-stake-was-which-seat = Gewählt sind sie alle; es ging darum, wer einen Sitz „{ $seat }“ erhält.
sentence-stake-was-substitute = Es ging um keinen Sitz, sondern darum, wer Ersatzmitglied Nummer { $number } wird.

## Cautions for organisers

sentence-caution-alike = { $one } und { $other } ähneln sich, gelten aber als verschiedene Angaben. Prüfen Sie die Schreibweise.
sentence-caution-unused = Eine Regel betrifft { $tag }, doch keine Kandidatur hat diese Angabe. Prüfen Sie die Schreibweise.
sentence-caution-last-in-ties = Wer keine Angabe zu „{ $label }“ hat, wird bei Stimmengleichheit zuletzt berücksichtigt. Sie fehlt bei { $names }.
sentence-caution-no-limit = Wer keine Angabe zu „{ $label }“ hat, fällt unter keine Grenze dafür. Sie fehlt bei { $names }.
sentence-caution-no-value = { $tag } zählt wie jede andere Angabe. Die Grenze gilt also für alle, die sie haben. Wenn es keine Angabe gibt, lassen Sie das Feld leer.
sentence-caution-empty-list-pass-on = Für { $names } ist niemand benannt. Dort gewonnene Sitze gehen deshalb an andere Listen. Ergänzen Sie die Personen in den Angaben.
sentence-caution-empty-list-vacant = Für { $names } ist niemand benannt. Dort gewonnene Sitze bleiben deshalb unbesetzt. Ergänzen Sie die Personen in den Angaben.
sentence-caution-not-a-name = „{ $name }“ zählt als Stimme gegen alle Kandidierenden. Falls eine Person so heißt, geben Sie ihren vollen Namen ein.
sentence-caution-none-of-these = Nach den heutigen Zählregeln kann „{ $name }“ mehrere Sitze gewinnen, die dann unbesetzt bleiben.
sentence-caution-abstention = „{ $name }“ zählt wie jede andere Option: Sie kann gewinnen, und ihre Stimmen erhöhen die für eine Mehrheit nötige Zahl. Wenn Enthaltungen möglich sein sollen, entfernen Sie sie und lassen Sie leere Stimmzettel zu.
sentence-caution-counts-as-list = „{ $name }“ zählt als Liste wie jede andere und kann Sitze gewinnen.
sentence-caution-no-tie = Die Hälfte der Stimmen ist keine Mehrheit. Deshalb wird bei Stimmengleichheit niemand um eine Entscheidung gebeten. Soll eine Person entscheiden, entfernen Sie die Mehrheit.
sentence-caution-tie-carries = Der Antrag ist auch bei Stimmengleichheit angenommen. Um das zu verhindern, verlangen Sie eine einfache Mehrheit.
sentence-caution-year-and-day = { $one } sieht wie ein Jahr aus, { $other } wie ein Datum, das eine Tabellenkalkulation in eine Zahl verwandelt hat. Bei Stimmengleichheit werden sie als Zahlen verglichen.
sentence-caution-more-no = Auch wer mehr Nein- als Ja-Stimmen hat, kann gewinnen. Das verhindert die Bedingung, dass mehr Ja- als Nein-Stimmen nötig sind (in einer Regeldatei: { $condition }).
