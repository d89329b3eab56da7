### Why the server refuses the setup of an election or a meeting. `en/refusals.ftl` says how to write them.

## Keys and trustees

refusal-key-is-servers = the server holds this key, so the trustee must be named `{ $name }`
refusal-name-is-servers = `{ $name }` makes its own key: omit the key, or give this trustee another name
refusal-key-of-erased = `{ $title }` was erased, and its trustees may have deleted their keys
refusal-key-of-itself = `{ $title }` is this very election
refusal-key-of-partnered = `{ $title }` has a partner, which makes a new key for every election
refusal-key-for-partnered = `{ $title }` cannot lend its key to a draft that has a partner: choose trustees first
refusal-key-of-unguarded = `{ $title }` is not guarded by trustees, so it has no key to share
refusal-key-of-cancelled = `{ $title }` was cancelled
refusal-key-of-unfinished = `{ $title }` has not finished its key ceremony
refusal-trustees-awaited = these trustees have not made their keys yet: { $names }. Send them their links, or name others

## Questions

refusal-answer-twice = the answer `{ $answer }` is there twice, which would split its votes: remove one
refusal-answer-abstains = remove the answer for abstaining: it would count like any other, and could win or defeat a majority. Voters can always leave their ballot blank
refusal-stray-separator = line { $line } has a comma, semicolon, tab or quotation mark, so it may be one person or several. Write one person on each line without these characters, such as `Ann Lee`
refusal-names-or-table = line { $line } has a comma, semicolon, tab or quotation mark, so the list is read as a table, but no column has email addresses or member numbers. Write one name on each line without these characters, such as `Ann Lee`, or call a column `Email` or `Member number`
refusal-tie-order-stranger = the order for ties names `{ $name }`, who is not on the ballot
refusal-tie-order-incomplete = the order for ties must name everybody once, including `{ $name }`
refusal-time-missing = voting at fixed times needs both a start and an end
refusal-too-many-rules = the organisation has saved { $most } sets of rules: delete one, or replace one
refusal-post-exhausted = this post has had too many elections
refusal-post-unknown = there is no such post, or it is waiting for a further round

## Meetings and their minutes

refusal-note-without-item = this meeting has no item or amendment with this id
refusal-text-bytes = this is { $bytes } bytes long; the limit is { $most }
