### An organisation’s own rules, and what they led to.

## Joints

sentence-both = { $first } { $second }
sentence-quoted = « { $text } »
sentence-tag = « { $label } : { $value } »
sentence-detailed = { $name } ({ $detail })
sentence-more = { $number } autres
sentence-among = { " " }dans le groupe « { $group } »
sentence-by-weight = { " " }(en voix pondérées)
sentence-by-heads = { " " }(une voix par personne)

## Amounts

sentence-people = { $number } personnes
sentence-people-one = { $number } personne
sentence-votes = { $number } voix
sentence-votes-one = { $number } voix
sentence-points = { $number } points
sentence-points-one = { $number } point
sentence-seats = { $number } sièges
sentence-seats-one = { $number } siège
sentence-at-least = au moins { $amount }
sentence-more-than = plus de { $amount }
sentence-half = la moitié
sentence-a-third = 1/3
sentence-two-thirds = deux tiers
sentence-a-quarter = 1/4
sentence-three-quarters = trois quarts
sentence-share-of = { $share } { $base }
sentence-root-of-people = { $factor } fois la racine carrée du nombre d’inscrits
sentence-root-of-votes = { $factor } fois la racine carrée des voix de tous les inscrits

## What a share is a share of

sentence-of-entitled = des inscrits
sentence-of-present = des membres présents, représentés ou ayant voté par anticipation
sentence-of-votes-valid = des suffrages exprimés
sentence-of-votes-with-abstentions = des voix, abstentions comprises
sentence-of-votes-entitled = des voix de tous les inscrits
sentence-of-votes-present = des voix des membres présents, représentés ou ayant voté par anticipation
sentence-of-ballots-valid = des bulletins valables
sentence-of-ballots-with-blank = des bulletins, blancs compris
sentence-of-points-given = de tous les points attribués
sentence-of-points-valid = des points possibles, hors bulletins blancs
sentence-of-points-with-blank = des points possibles, bulletins blancs compris
sentence-of-points-entitled = des points que tous les inscrits peuvent donner
sentence-of-points-present = des points que peuvent donner les membres présents, représentés ou ayant voté par anticipation
sentence-of-yes-and-no = du total de ses oui et de ses non
sentence-of-above-and-below = des voix qui préfèrent l’une des deux
sentence-of-list-average = de la moyenne de leur liste (arrondie à l’entier inférieur)
sentence-of-list-ballots = des voix de leur liste

## What is measured, and for whom

sentence-noun-votes = voix
sentence-noun-yes-votes = voix pour
sentence-noun-points = points
sentence-noun-first-preferences = premières préférences
sentence-noun-above-default = voix devant « { $default } »
sentence-the-motion = pour la motion
sentence-a-list = par liste
sentence-an-answer = par réponse
sentence-a-candidate = par candidature

## Rules: the ballot

sentence-ballot-yes-no = On peut répondre oui ou non pour chaque candidature. Le plus grand nombre de oui l’emporte.
sentence-ballot-yes-no-by-share = On peut répondre oui ou non pour chaque candidature. La plus forte part de oui parmi les oui et les non l’emporte.
sentence-ballot-most-yes = Nombre maximal de oui par bulletin : { $number }.
sentence-ballot-people = On vote pour des personnes, et chaque voix compte aussi pour leur liste.
sentence-ballot-people-points = On donne des points à des personnes, et chaque point compte aussi pour leur liste.
sentence-ballot-strike-outs = On choisit une liste, dont on peut rayer des noms.
sentence-total-points = Chaque bulletin peut attribuer jusqu’à { $total } en tout, dont { $most } au plus par candidature.

## Rules: conditions

sentence-needs-turnout = Participation requise{ $among } : { $bar }{ $unit }.
sentence-needs-turnout-figure = Participation requise{ $among } : { $bar }{ $unit }.
sentence-needs-attendance = Présence requise{ $among }, procurations et votes anticipés compris : { $bar }{ $unit }.
sentence-needs-attendance-figure = Présence requise{ $among }, procurations et votes anticipés compris : { $bar }{ $unit }.
sentence-needs-presence = Présence requise{ $among }, procurations comprises : { $bar }{ $unit }.
sentence-needs-presence-figure = Présence requise{ $among }, procurations comprises : { $bar }{ $unit }.
sentence-needs-valid = Suffrages exprimés requis{ $among } : { $bar }{ $unit }.
sentence-needs = Seuil { $who }{ $among } : { $bar }{ $unit }.
sentence-needs-figure = Seuil de { $noun } { $who }{ $among } : { $bar }{ $unit }.
sentence-needs-more-yes = Seuil { $who }{ $among } : plus de oui que de non{ $unit }.
sentence-needs-above-default = Voix requises{ $among } qui classent une option devant « { $default } » : { $bar }{ $unit }.
sentence-needs-to-beat-default = Une option doit avoir{ $among } plus de voix qui la classent devant « { $default } » que derrière{ $unit }.
sentence-needs-more-for = La motion doit en outre recueillir plus de voix pour que de voix contre.
sentence-only = Cela ne vaut que pour { $names }.
sentence-except = Cela ne vaut pas pour { $names }.
sentence-those-labelled = les candidatures portant la mention { $tag }
sentence-one-office = Toute personne élue à une question précédente du bulletin est écartée de celle-ci.

## Rules: methods and lists

sentence-method-ers97 = Le dépouillement suit le vote unique transférable, selon les règles de 1997 de l’Electoral Reform Society.
sentence-method-debian = Les options sont comparées deux à deux par la méthode de Schulze, selon les règles de Debian.
sentence-method-largest-remainder = Chaque liste obtient un siège par quotient entier, et les sièges restants vont aux plus forts restes.
sentence-method-dhondt = Les sièges sont répartis entre les listes selon la méthode D’Hondt.
sentence-method-sainte-lague = Les sièges sont répartis entre les listes selon la méthode de Sainte-Laguë.
sentence-quota-hare = Le quotient est le nombre de voix divisé par le nombre de sièges (Hare).
sentence-quota-droop = Le quotient est l’entier immédiatement supérieur aux voix divisées par le nombre de sièges augmenté de un (Droop).
sentence-quota-hagenbach-bischoff = Le quotient est le nombre de voix divisé par le nombre de sièges augmenté de un, arrondi à l’entier le plus proche (Hagenbach-Bischoff).
sentence-quota-without-dropped = Les voix des listes éliminées n’entrent pas dans ce calcul.
sentence-list-average = Une liste concourt avec la moyenne des voix de ses membres.
sentence-order-listed = Les sièges d’une liste sont attribués dans l’ordre de présentation.
sentence-order-votes = Les sièges d’une liste vont à ses membres qui ont le plus de voix. À égalité, l’ordre de présentation décide.
sentence-order-votes-then-ties = Les sièges d’une liste vont à ses membres qui ont le plus de voix. À voix égales, les règles de départage s’appliquent.
sentence-order-promote = Passent toutefois en tête, par ordre de voix, les personnes qui obtiennent { $bar }.
sentence-order-demote = Passent toutefois en fin de liste, par ordre de voix, les personnes dont les ratures représentent { $bar }.
sentence-exhausted-pass-on = Si une liste est épuisée, ses sièges restants vont aux listes suivantes.
sentence-exhausted-vacant = Si une liste est épuisée, ses sièges restants demeurent vacants.

## Rules: limits and seats

sentence-at-most-alike = Au plus { $number } personnes élues peuvent avoir la même mention pour « { $label } ».
sentence-no-two-alike = Deux personnes élues ne peuvent pas avoir la même mention pour « { $label } ».
sentence-at-most-for = Les candidatures portant la mention { $tag } obtiennent au plus { $seats }.
sentence-no-seat-for = Les candidatures portant la mention { $tag } n’obtiennent aucun siège.
sentence-no-seat-for-any = Les candidatures ayant une mention pour « { $label } » n’obtiennent aucun siège.
sentence-at-least-for = Les candidatures portant la mention { $tag } doivent obtenir au moins { $seats }.
sentence-at-least-each = Pour « { $label } », chaque mention portée par une candidature doit obtenir au moins { $seats }.
sentence-sitting-count = Les membres en exercice sont pris en compte : { $held }.
sentence-minimum-on-lists = Pour cela, les titulaires des derniers sièges cèdent leur place, si possible à quelqu’un de leur propre liste.
sentence-too-few-lapse = Si c’est impossible, ces sièges peuvent aller à d’autres.
sentence-too-few-vacant = Si c’est impossible, ces sièges restent vacants.
sentence-limits-move-up = Si l’élection d’une personne enfreint une limite, la suivante dans le classement final prend sa place.
sentence-limits-recount = Si le résultat enfreint une limite, la dernière personne élue qui l’enfreint est écartée, et les bulletins sont recomptés.
sentence-limits-recount-keeping = Si l’élection d’une personne enfreint une limite, les autres personnes élues gardent leur siège, et les bulletins sont recomptés sans toutes celles qui ne peuvent plus l’emporter.
sentence-label-values = Les candidatures selon « { $label } » : { $values }.
sentence-label-missing = Les règles n’indiquent pas cette mention pour { $names }.
sentence-label-unused = Les règles citent { $tags }, ce qui ne correspond à aucune candidature.
sentence-named-seats = Les personnes élues reçoivent les sièges dans cet ordre : { $names }.
sentence-substitutes = Jusqu’à { $number } personnes classées ensuite deviennent suppléantes, dans l’ordre.
sentence-substitutes-one = La première personne classée ensuite devient suppléante.
sentence-substitutes-per-list = Sur chaque liste qui obtient un siège, les { $number } personnes suivantes deviennent suppléantes.
sentence-substitutes-per-list-one = Sur chaque liste qui obtient un siège, la personne suivante devient suppléante.
sentence-substitutes-whole-list = Sur chaque liste qui obtient un siège, les autres personnes deviennent suppléantes.
sentence-allows-vacancies = S’il y a trop peu de candidatures, les sièges restants demeurent vacants.

## Rules: ties

sentence-ties-decided = Une égalité est départagée { $steps }.
sentence-then = { $first }, puis { $next }
sentence-ties-fail = Une égalité n’est pas départagée : aucun des ex æquo ne l’emporte, et le dépouillement s’arrête là.
sentence-ties-then-fail = Si elle persiste, aucun des ex æquo ne l’emporte, et le dépouillement s’arrête là.
sentence-motion-ties-fail = Une égalité des voix ne suffit pas à adopter la motion.
sentence-motion-ties-person = En cas d’égalité, une personne tranche, et le dépouillement attend sa décision.
sentence-by-earlier-rounds = par les voix des tours précédents (le plus récent d’abord)
sentence-by-first-rounds = par les voix des tours précédents (à partir du premier)
sentence-by-votes = par le nombre de voix
sentence-by-first-preferences = par le nombre de premières préférences
sentence-by-victories = par le nombre de duels gagnés
sentence-by-lowest = par la mention « { $label } » (la plus basse ou la plus ancienne l’emporte)
sentence-by-listed = par l’ordre de présentation
sentence-by-lot = par tirage au sort
sentence-by-person = par une personne, dont le dépouillement attend la décision
sentence-by-drawn-order = selon l’ordre tiré au sort à l’avance

## Results: conditions

sentence-out-of = { $figure } sur { $base }
sentence-out-of-votes = { $figure } voix sur { $base }
sentence-out-of-possible-votes = { $figure } voix sur { $base } possibles
sentence-turnout-was = La participation a été de { $figure }
sentence-attendance-was = La présence a été de { $figure }
sentence-valid-were = Le nombre de suffrages exprimés a été de { $figure }
sentence-quorum-met = { $measured }{ $among }{ $unit }. Le quorum de { $needed } est atteint.
sentence-quorum-missed = { $measured }{ $among }{ $unit }. Le quorum de { $needed } n’est pas atteint.
sentence-no-quorum = Faute de quorum, aucune décision n’est prise.
sentence-base-unknown = Une condition{ $among }{ $unit } est réputée non remplie, car le total des voix des inscrits est inconnu.
sentence-for-the-motion = La motion a obtenu{ $among } { $votes }{ $unit } ; il en fallait { $needed }.
sentence-for-the-motion-one = La motion a obtenu{ $among } { $votes }{ $unit } ; il en fallait { $needed }.
sentence-threshold-was = { "\u00A0" }; le seuil était de { $needed }
sentence-own-threshold = { $figure }, seuil : { $needed }
sentence-dropped-out = Élimination faute d’assez de { $noun }{ $among }{ $unit } : { $names }{ $threshold }.
sentence-had-enough = Assez de { $noun }{ $among }{ $unit } : { $names }{ $threshold }.
sentence-none-dropped-out = Aucune élimination faute d’assez de { $noun }{ $among }{ $unit }{ $threshold }.

## Results: seats

sentence-left-out = Candidatures écartées en raison d’une élection à « { $question } » : { $names }.
sentence-left-out-one = Candidature écartée en raison d’une élection à « { $question } » : { $names }.
sentence-passed-over = { $names } n’obtiennent pas de siège, { $because }.
sentence-passed-over-one = { $names } n’obtient pas de siège, { $because }.
sentence-recounted = Les bulletins ont été recomptés sans { $names }, { $because }.
sentence-rounds-of-recount = Le premier tour d’un recomptage peut différer des premières préférences exprimées.
sentence-left-out-of-recount = Le dernier recomptage a écarté les personnes qui ne pouvaient plus être élues : { $names }.
sentence-seats-kept = Élection acquise avant le dernier recomptage, qui ne la remet pas en cause : { $names }.
sentence-rejection-in-recount = Seul le premier dépouillement décide si « { $option } » remporte un siège.
sentence-below-rejection = Une limite ne peut faire élire une personne classée après « { $option } » : { $names }.
sentence-without-votes = Élection sans aucune voix, car la méthode attribue les derniers sièges aux candidatures restantes : { $names }.
sentence-either-way = Élection acquise quelle que soit l’issue de l’égalité : { $names }.
sentence-withdrawn-passed-on = Après le retrait de { $names }, les voix correspondantes vont à la préférence suivante dès le premier tour.
sentence-because-held = car { $holders } occupent déjà les { $number } sièges permis pour { $group }
sentence-because-held-one = car { $holders } occupe déjà le seul siège permis pour { $group }
sentence-because-maximum = car la limite pour { $group } est de { $seats }
sentence-because-no-seat = car aucun siège n’est permis pour { $group }
sentence-because-minimum = en raison du minimum de { $seats } pour les candidatures portant la mention { $tag }
sentence-sitting = des membres en exercice
sentence-sitting-one = un membre en exercice
sentence-shortfall = Il manque { $seats } pour atteindre le minimum des candidatures portant la mention { $tag }.
sentence-shortfall-vacant = Ces sièges-là restent vacants.
sentence-shortfall-lapsed = Aucun siège n’a été laissé vacant pour autant.
sentence-quota-was = Le quotient était de { $quota }.
sentence-quota-was-about = Le quotient était d’environ { $quota }.
sentence-average = { $total } et une moyenne de { $votes } par personne
sentence-average-about = { $total } et une moyenne d’environ { $votes } par personne
sentence-list-won = { $list } obtient { $seats } avec { $votes }.
sentence-list-won-for = { $list } obtient { $seats } avec { $votes } : { $names }.
sentence-list-unfilled = Reste à pourvoir : { $seats }.
sentence-reordered-by-votes = Les voix personnelles ont modifié l’ordre de la liste.
sentence-reordered-by-promotion = L’ordre de la liste a changé, car les personnes ayant assez de voix personnelles sont passées en tête.
sentence-reordered-by-strike-outs = L’ordre de la liste a changé, car les personnes rayées assez souvent sont passées en fin de liste.
sentence-won-no-seat = Sans siège : { $names }.
sentence-seats-go-to = Les sièges « { $seat } » reviennent à { $names }.
sentence-seats-go-to-one = Le siège « { $seat } » revient à { $names }.
sentence-substitutes-are = Suppléance{ $list }, dans l’ordre : { $names }.
sentence-substitutes-are-one = Suppléance{ $list } : { $names }.
sentence-substitutes-undecided = Le dépouillement s’est terminé sur une égalité, et la désignation des suppléants{ $list } reste incomplète.
sentence-substitutes-missing = Faute de personnes, { $number } places de suppléance{ $list } restent vacantes.
sentence-substitutes-missing-one = Faute de personnes, une place de suppléance{ $list } reste vacante.
sentence-for-list = { " " }pour { $list }
sentence-left-vacant = Le dépouillement a laissé { $seats } à pourvoir.

## Results: ties

sentence-tied = Égalité entre { $names }{ $round }.
sentence-lists-tied = { $names } pouvaient prétendre à égalité { $seats } ({ $claim }).
sentence-people-tied = { $names } ont obtenu autant de voix sur leur liste.
sentence-weakest-tied = { $names } détenaient des sièges aussi faibles, et quelqu’un devait céder sa place pour atteindre le minimum.
sentence-last-seats = aux { $number } derniers sièges
sentence-last-seats-one = au dernier siège
sentence-a-seat = à un siège
sentence-same-average = même moyenne après division
sentence-same-remainder = même reste
sentence-in-round = { " " }au tour { $round }
sentence-tie-narrowed = Les premiers critères de départage ont laissé { $names } à égalité.
sentence-tie-narrowed-picked = Les premiers critères de départage ont désigné { $picked } et laissé { $names } à égalité.
sentence-tie-election = L’égalité a été départagée { $by }, en faveur de { $picked }.
sentence-tie-exclusion = L’égalité a été départagée { $by }. Élimination : { $picked }.
sentence-tie-gives-way = L’égalité a été départagée { $by }. La personne de { $picked } cède sa place.
sentence-tie-surplus = L’égalité a été départagée { $by }. Excédent transféré en premier : { $picked }.
sentence-tie-failed = Les règles ne permettent pas de les départager : le dépouillement s’est arrêté là.
sentence-tie-failed-for-name = Les règles ne permettent pas de les départager. Leur élection est acquise, mais l’attribution des sièges reste ouverte.
sentence-motion-tied = La motion a recueilli autant de voix pour que de voix contre.
sentence-tie-for-motion = L’égalité a été départagée { $by }, en faveur de la motion.
sentence-tie-against-motion = L’égalité a été départagée { $by }, contre la motion.
sentence-by-round = par les voix du tour { $round }
sentence-by-decision = par une personne (« { $person } »)
sentence-by-steps = selon les critères de départage
sentence-open-election = Égalité entre { $names }. Le dépouillement attend qu’une personne en désigne { $number }.
sentence-open-lists = { $names } peuvent prétendre à égalité { $seats } ({ $claim }). Le dépouillement attend qu’une personne en désigne { $number }.
sentence-open-people = { $names } ont autant de voix sur leur liste. Le dépouillement attend qu’une personne en désigne { $number }.
sentence-open-weakest = { $names } détiennent des sièges aussi faibles, et quelqu’un doit céder sa place pour atteindre le minimum. Le dépouillement attend qu’une personne en désigne { $number }.
sentence-open-exclusion = Égalité entre { $names }. Le dépouillement attend qu’une personne décide de l’élimination.
sentence-open-surplus = Égalité entre { $names }. Le dépouillement attend qu’une personne décide quel excédent est transféré en premier.
sentence-open-motion = Le dépouillement attend qu’une personne tranche.

## What depends on a tie

sentence-stake-motion = La décision entraîne l’adoption ou le rejet de la motion.
sentence-stake-exclusion = La candidature désignée est éliminée.
sentence-stake-gives-way = Sur la liste désignée, la personne qui détient ce siège cède sa place.
sentence-stake-surplus = L’excédent de la candidature désignée est transféré en premier.
sentence-stake-seat = Un siège est en jeu.
sentence-stake-named-seat = Un siège « { $seat } » est en jeu.
sentence-stake-which-seat = Toutes ces personnes sont élues de toute façon ; la désignation donne un siège « { $seat } ».
sentence-stake-substitute = Aucun siège n’est en jeu, seulement la place de suppléance numéro { $number }.
sentence-stake-was-seat = Un siège était en jeu.
sentence-stake-was-named-seat = Un siège « { $seat } » était en jeu.
sentence-stake-was-which-seat = Toutes ces personnes sont élues ; il s’agissait d’attribuer un siège « { $seat } ».
sentence-stake-was-substitute = Aucun siège n’était en jeu, seulement la place de suppléance numéro { $number }.

## Cautions for organisers

sentence-caution-alike = { $one } et { $other } se ressemblent, mais comptent comme des valeurs différentes. Vérifiez l’orthographe.
sentence-caution-unused = Une règle porte sur { $tag }, mais aucune candidature n’a cette mention. Vérifiez l’orthographe.
sentence-caution-last-in-ties = Toute candidature sans la mention « { $label } » passe en dernier en cas d’égalité. Cette mention manque pour { $names }.
sentence-caution-no-limit = Aucune limite liée à « { $label } » ne s’applique aux candidatures sans cette mention. Elle manque pour { $names }.
sentence-caution-no-value = { $tag } compte comme toute autre valeur, et la limite s’applique donc à toutes les candidatures qui la portent. S’il n’y a pas de valeur, laissez le champ vide.
sentence-caution-empty-list-pass-on = Personne n’est inscrit pour { $names }. Les sièges ainsi obtenus vont donc à d’autres listes. Ajoutez les personnes aux mentions.
sentence-caution-empty-list-vacant = Personne n’est inscrit pour { $names }. Les sièges ainsi obtenus restent donc vacants. Ajoutez les personnes aux mentions.
sentence-caution-not-a-name = « { $name } » compte comme un vote contre toutes les candidatures. S’il s’agit d’une personne, saisissez son nom complet.
sentence-caution-none-of-these = Selon les règles de dépouillement actuelles, « { $name } » peut obtenir plusieurs sièges, qui demeurent alors vacants.
sentence-caution-abstention = « { $name } » compte comme toute autre option : elle peut l’emporter, et ses voix relèvent le seuil de la majorité. Pour permettre l’abstention, supprimez-la et autorisez le vote blanc.
sentence-caution-counts-as-list = « { $name } » compte comme une liste parmi les autres et peut obtenir des sièges.
sentence-caution-no-tie = La moitié des voix n’est pas une majorité. Personne ne sera donc invité à trancher une égalité. Pour qu’une personne la tranche, retirez la majorité.
sentence-caution-tie-carries = La motion est adoptée même à égalité des voix. Pour l’éviter, exigez la majorité simple.
sentence-caution-year-and-day = { $one } ressemble à une année, et { $other } à une date qu’un tableur a convertie en nombre. En cas d’égalité, ces valeurs sont comparées comme des nombres.
sentence-caution-more-no = Une candidature qui a plus de non que de oui peut l’emporter. Pour l’éviter, ajoutez la condition qu’il faut plus de oui que de non (dans un fichier de règles : { $condition }).
