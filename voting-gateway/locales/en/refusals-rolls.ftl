### Why the server refuses a change to members, voters or groups. `en/refusals.ftl` says how to write them.

## Voters and members

refusal-voter-unknown = `{ $label }` is not on the roll
refusal-code-of-representative = this code belongs to a representative; name the member whom they vote for
refusal-envelope-of-struck = `{ $label }` has been struck from the roll: set their envelope aside unopened
refusal-label-taken = `{ $label }` already belongs to another member
refusal-label-taken-by = `{ $label }` already belongs to { $name }
refusal-label-still-used = a current roll still knows the member `{ $other }` as `{ $label }`: wait until that election is over
refusal-weight-range = the weight is { $weight }; it must be between { $least } and { $most }

## Groups

refusal-group-columns = at most { $most } columns can make groups, not { $count }
refusal-group-heading = `{ $name }` cannot make groups: give the column a short heading without `=`
refusal-group-value = `{ $name }` cannot make groups: its value is too long or has invisible characters
refusal-group-value-in-line = `{ $name }` cannot make groups: its value in line { $line } is too long or has invisible characters
refusal-group-values = `{ $name }` cannot make groups: it has more than { $most } different values
refusal-audience-unknown = the meeting has no group with this name
refusal-audience-empty = nobody on the roll is in the group `{ $name }`: check that the roll has its members, under the same member numbers or addresses as the member list
refusal-audience-small = fewer than { $least } ballots are not decrypted, and the group `{ $name }` has only { $voters }: widen it, or set up the election with a lower `min_ballots`
refusal-quoted-label = `{ $label }`
refusal-exception-unknown = the group `{ $name }` leaves out { $labels }, who is not on the roll
refusal-exceptions-unknown = the group `{ $name }` leaves out { $labels }, who are not on the roll
refusal-many-exceptions-unknown = the group `{ $name }` leaves out { $labels } and { $more } more, who are not on the roll

## Notes on a quick vote's list. Pages show the English too, so these are whole sentences.

note-line-heading = Line { $count }, “{ $value }”, is taken for a heading.
note-line-headings = Line { $count } is taken for headings.
note-line-left-out = Line { $count }, “{ $value }”, is left out ({ $other }).
note-left-out-in-all = { $count } lines are left out in all.
note-listed-twice = “{ $value }” is listed more than once, and each line gets a vote of its own.
note-columns-ignored = Columns not read: { $value }
note-weighted = The voters have weights, and their votes count accordingly.
