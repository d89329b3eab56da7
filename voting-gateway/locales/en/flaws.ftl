### What is wrong with a question's rules, with a file of them, or with the terms of an election.
###
### `make english` compiles the English into the crates that find these mistakes, and their errors display it. So it begins in lower
### case, has no full stop, and puts names in backticks. Other languages appear only on pages: write whole sentences, with your own
### quotation marks. Leave out `$bar` and `$error`, which are English. `$detail` is English too, but only it says what to correct.

## Rules that a count cannot apply

flaw-too-many = there can be at most 16 of these
flaw-many-labelled = at most 1,000 candidates can have labels
flaw-labelled-twice = `{ $name }` has labels twice
flaw-labelled-absent = `{ $name }` has labels, but is not on the ballot
flaw-many-labels = a candidate can have at most 16 labels
flaw-label-name = a label cannot be called `name`
flaw-default-absent = the default option `{ $name }` is not on the ballot
flaw-people-ballot = voters give the people on lists marks or points, so the ballot must be that of plurality, approval or score
flaw-approval-ballot = a ballot with yes and no, or with strike-outs, must be that of approval
flaw-ballot-size = such a ballot can have at most 500 candidates
flaw-no-lists = a ballot for people on lists needs rules for lists
flaw-total = only a ballot of points can have a total
flaw-no-points = a ballot must have at least one point to give
flaw-method-ballot = { $method } cannot count this kind of ballot
flaw-quota = only largest remainders let you choose the quota
flaw-list-thresholds = where seats go to lists, a quorum or a threshold is a condition, and nominations cannot be re-opened
flaw-list-method = people on lists need a method that gives seats to lists
flaw-on-no-list = `{ $name }` is on none of the lists; the label `{ $label }` must name one
flaw-list-votes = people have no votes of their own when voters only choose a list
flaw-averages = largest remainders cannot count averages
flaw-demote = only strike-outs can move people down their list
flaw-list-bar = `promote` and `demote` need a share as their bar, and no other order has one
flaw-fraction = this fraction is too fine
flaw-fixed-number = a fixed number is not a share of anything
flaw-above-default = only a ranking can put an option above the default
flaw-against = only yes and no, or a ranking with a default option, say who is against
flaw-quorum-base = a quorum cannot be a share of the valid votes
flaw-turnout-base = the turnout cannot be a share of itself
flaw-list-base = a threshold for these lists is a share of the votes cast
flaw-quorum-options = a quorum is about the whole question, not about some of its options
flaw-absent = `{ $name }` is not on the ballot
flaw-stv-limits = a count that transfers votes must say how it meets limits, `move-up` or `recount`, because they can elect different people
flaw-not-stv = this applies only to limits in a count that transfers votes
flaw-list-limits = people on lists can have only one limit: a minimum for one value of a label
flaw-minimum-labels = where there is a minimum, the limits can use at most two labels
flaw-minimum-candidates = a question with a minimum can have at most 200 candidates
flaw-ranked-seats = a ranking can fill at most 200 seats
flaw-list-seats = seats that go to lists cannot have names
flaw-not-people = this needs a question that elects people
flaw-name-seats = a name needs at least one seat
flaw-named-seats = the named seats add up to { $named }, but the question fills { $seats }
flaw-ties-open = the last step for ties must settle them all: `lot`, `listed`, `person` or `fail`
flaw-ties-final = no tie gets past `lot`, `listed`, `person` or `fail`, so that step must be the last
flaw-pairs-ties = ranked pairs needs a lot between equal victories, so its ties cannot fail or wait for a person
flaw-list-ties = an order of people cannot break a tie between their lists; use the step `listed` instead
flaw-ties-fail = a question cannot both let ties fail and have steps for them
flaw-ties-order = a question cannot have both an order for ties and steps for them
flaw-motion-ties = a tied motion either fails or is decided by a person
flaw-no-stages = this method has no stages
flaw-no-rankings = only rankings say who beats whom
flaw-drawn-order = use `listed`, or `lowest` with a label that holds the order
flaw-empty-limit = a limit needs `at_least` or `at_most`
flaw-minimum-size = a minimum can be at most 1,000 seats
flaw-minimum-above = the minimum is above the maximum
flaw-text = a name or label { $error }

## Rules that nobody can have meant

flaw-each-room = each `{ $label }` is to win at least { $wanted } of the seats, but can win at most { $room }
flaw-capitals = `{ $first }={ $spelling }` and `{ $label }={ $value }` differ only in their capitals; spell them alike
flaw-omitted-values = this rule needs to know `{ $label }` for { $name }, but that was left out when the rules were saved. Replace each value that begins with `≠` with the real one
flaw-idle-rule = no candidate has the label `{ $label }`, so this rule would do nothing
flaw-room = `{ $value }` is to win at least { $wanted } of the seats, but may win at most { $room }
flaw-minimums = the minimums for `{ $label }` add up to { $sum } seats, but the question fills { $seats }
flaw-one-vote = a ballot has one vote, so { $seats } winners cannot each have { $bar } of them
flaw-no-default = say which option is the default, such as "None of the above"; the last one looks like a candidate
flaw-few-points = a candidate can get { $points } points, but a ballot has fewer to give
flaw-casting-vote = a tie has no majority, so a casting vote could never carry this motion; drop the majority or the casting vote
flaw-pairs-lot = ranked pairs draws a lot between equal victories, so its last step for ties must be `lot`
flaw-unsortable = `{ $value }` cannot be put in order; write a whole number, or a date such as 1961-04-23
flaw-bar-high = nothing can reach { $bar } of the whole
flaw-bar-zero = a bar of zero asks for nothing
flaw-people-method = where voters choose people on lists, the method must be dhondt, sainte-lague or largest-remainder
flaw-motion = a motion has two options, for and against, and is counted by plurality
flaw-points = only the method `score`, or a ballot for `people` on lists, has points
flaw-strike-marks = with strike-outs, a voter marks one list, so there is no number of marks to set

## Names and labels that match nobody

flaw-absent-near = `{ $name }` is not on the ballot; did you mean `{ $near }`?
flaw-idle-maximum = no candidate has `{ $label }={ $value }`, so this maximum would apply to nobody; { $advice }
flaw-list-label = `{ $item }` cannot select a list, because only its people have labels, so { $effect }; name the list
flaw-label-absent = nobody with `{ $item }` is on the ballot, so { $effect }; check the names beside the labels
flaw-no-value = no candidate has `{ $item }`, so { $effect }; { $advice }
flaw-no-label = no candidate has the label `{ $label }`, so { $effect }; { $advice }
flaw-idle-condition = this condition would apply to nobody
flaw-idle-exception = this exception would apply to nobody
flaw-give-label = give the label to those whom it is meant for (in a table, the heading must be exactly that), or remove the rule
flaw-respell = did you mean `{ $near }`? Correct the spelling, or remove the rule
flaw-values-are = its values are { $names }. Correct the spelling, or remove the rule
flaw-labels-are = the labels are { $names }. Correct the spelling, or remove the rule
flaw-quoted = `{ $text }`
flaw-idle-rule-near = no candidate has the label `{ $label }`, so this rule would do nothing; did you mean `{ $near }`?
flaw-number-and-date = `{ $label }` is { $number } for { $one } but { $date } for { $other }, and a year or number cannot be compared with a date; give everybody a full date, or everybody a number

## Rules that do not fit the election

flaw-no-group = the election has no group called `{ $group }`
flaw-group-question = a question for one group cannot have conditions for groups
flaw-no-meeting = only a vote in a meeting has people who are present
flaw-mixed = secret rankings are mixed, so they cannot also be counted by group or in another unit
flaw-paper = tellers count paper ballots in one pile, so they cannot also be counted by group or in another unit

## Rules that a file of ballots cannot follow

flaw-long-rankings = some ballots rank more candidates than the rules allow
flaw-file-groups = a file of ballots does not say who is in which group; count each group's ballots apart
flaw-file-attendance = a file of ballots does not say who attended; use a condition on the turnout
flaw-file-units = one count of a file cannot add up both heads and weights; count it once with its weights, and once without
flaw-file-weights = these rules count every voter once, but the ballots are to be weighted
flaw-file-noes = this file does not say who voted no; it needs a column for each candidate, with yes or no in its cells
flaw-file-turnout = a table of totals does not say how many people voted, so it cannot show a quorum

## Files of rules

flaw-at-line = line { $line }: { $reason }
flaw-at-key = `{ $key }`: { $reason }
flaw-at-line-and-key = line { $line }, `{ $key }`: { $reason }
flaw-file-size = a file of rules can have at most { $most } MiB
flaw-not-text = this is not plain text; save the rules as text in UTF-8
flaw-syntax = { $detail }
flaw-backslash = a backslash must be written twice; in the name of a file, use / instead
flaw-curly = { $mark } is a curly quotation mark: use the straight one, ". Word processors put these in, so edit the file in a plain text editor
flaw-hard-space = this is a non-breaking space: type an ordinary one. Word processors put these in, so edit the file in a plain text editor
flaw-not-keys = rules are keys with their values, such as method = "schulze"
flaw-label-twice = this candidate has the label `{ $label }` twice, with different capitals; keep one
flaw-range = this must be a number from 1 to { $most }
flaw-name = the name { $error }
flaw-too-deep = too many lists and tables are inside each other
flaw-key-twice = the key `{ $key }` appears twice
flaw-no-choice = this cannot be "{ $word }"; { $advice }
flaw-choices = choose one of: { $choices }
flaw-choices-near = did you mean "{ $near }"? If not, choose one of: { $choices }
flaw-key-missing = `{ $key }` is missing
flaw-no-method = there is no method "{ $word }"; { $advice }
flaw-no-bar = { $error }
flaw-unreadable = { $error }
flaw-not-number = this must be a whole number from 0 to 65535, without quotation marks
flaw-not-switch = this must be true or false, without quotation marks
flaw-not-string = this must be a text in quotation marks
flaw-not-list = this must be a list in [square brackets]; in TOML, each of several tables begins with its name in [[double ones]]
flaw-not-labelled = this must be written with its label, as in { $example }
flaw-not-table = this must be a table of keys and values
flaw-not-expected = this must be { $error }
flaw-no-key = there is no such key; the keys here are { $keys }
flaw-no-key-in-table = there is no such key; the keys here are { $keys }; in TOML, a key for the whole question must stand above the first [table]
flaw-no-key-near = there is no such key; did you mean `{ $near }`?
flaw-no-key-write = there is no such key; write { $example }
flaw-formula-error = { $name } has the spreadsheet error `{ $value }` under `{ $label }`; enter the real value, or leave it empty
flaw-slipped = `{ $label }` looks like a setting, but here it is a label of one candidate, and no rule uses it; move it above the first [[candidates]], or remove it

## Tables of labels

flaw-table-size = a table of labels can have at most { $most } MiB
flaw-table = { $error }
flaw-row-name = this row needs a candidate's name, of at most { $most } bytes
flaw-row-cells = this row has more cells than there are headings; put quotation marks around a cell that has a comma
flaw-row-twice = `{ $name }` already has a row, in line { $first }
flaw-many-rows = at most { $most } candidates can have labels
flaw-no-rows = the table has headings, but no candidates below them
flaw-position = { $error }
flaw-no-headings = a table of labels needs a column of names and one for each label, with headings
flaw-many-columns = a table of labels can have at most { $most } columns
flaw-column-twice = two columns are called `{ $label }`

## The terms of an election. Their errors keep only the English, and find the id by it. So these have no variables, and no two are alike.

terms-questions = the terms must have one entry per question, and say something about at least one
terms-many-groups = an election can have at most 32 different groups of people who may answer a question
terms-idle-group = a group has no question to answer
terms-attachments = a question has at most 10 attachments
terms-no-group = there is no such group
terms-motion-options = a motion has two options, for and against, of which voters choose one
terms-motion-abstention = voters must be able to abstain from a motion
terms-motion-lot = no lot can decide a motion: a tie must fail
terms-motion-reopen = a motion has no nominations to re-open
terms-presentation-order = each must belong to another option of the question, in ascending order
terms-presentation-empty = each needs a photo or a statement
terms-majority-fraction = the fraction must be above 0, at most 1, and in its lowest terms
terms-majority-method = only plurality, approval and score can require a majority
terms-majority-twice = the question already requires another majority
terms-majority-plain = this majority belongs in the question's thresholds
terms-majority-scores = scores do not say who agrees; choose approval, or a majority of the votes cast
terms-majority-seats = so many winners cannot all reach it; let voters mark more options
terms-no-option = there is no such option
terms-reopen-lists = nominations cannot be re-opened where seats go to lists
terms-translations = an election can have 1 to 16 translations
terms-language-code = a language is written as two or three small letters, such as `fr`
terms-language-order = translations must be in alphabetical order, and no language may appear twice
terms-translation-shape = a translation must have the same questions and options as the original
terms-many-sums = the conditions need more sums than the trustees can decrypt at once
terms-bylaws = the terms must have bylaws for each question, and say something about at least one
terms-striking = voters cannot be struck in a meeting, or where there are proxies
terms-meeting-timing = a meeting and its votes are opened and closed by hand
terms-vote-proxies = a vote has the proxies of its meeting
terms-vote-quorum = a vote has the quorum of its meeting
terms-majority-present = only a vote in a meeting can require a majority of the members present
terms-meeting-paper = paper ballots belong to a meeting's votes, not to the meeting
terms-order = terms must be in order and not repeat, and an election gets its key in only one way
terms-open-key = an open election has no key
terms-other-key = the shared key was made by other trustees, or for another threshold
terms-unfinished-key = the ceremony of the shared key is not finished
terms-proxies-held = the limit on one member's proxies must be 1 to 1,000
terms-proxies-share = the limit on one member's share of the votes must be 1 to 100 percent
terms-proxies-either = a choice between two limits on proxies needs a limit on the share of the votes
terms-quorum = a quorum is a fraction of the whole roll, in its lowest terms
terms-open-at-once = only a meeting's vote can be defined and opened at once
terms-format = the act is not of the format version that this election needs
