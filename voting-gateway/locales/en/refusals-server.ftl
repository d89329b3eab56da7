### Why the server refuses settings for mail, webhooks, accounts or partners. `en/refusals.ftl` says how to write them.

## Mail

refusal-mail-unsent = it could not be sent: { $cause }
refusal-mail-refused = the mail server refuses it: { $cause }
refusal-mail-password = enter the password; a stored one is not kept when the servers or the account change
refusal-mail-client-secret = enter the client secret; a stored one is not kept when the servers or the account change
refusal-mail-certificate = that is no certificate in the PEM format
refusal-mail-consent-stale = this answer is too old, or to somebody else's request: connect again

## Webhooks and accounts

refusal-too-many-webhooks = a server has at most { $most } webhooks: remove one
refusal-webhook-unreadable = it was stored with other keys: remove it, and add it again

## Pairing with a partner

refusal-invitation-needs-url = a partner needs this server's address: set `public_url`, and start the server again
refusal-invitation-incomplete = this is not a complete invitation link: copy all of it again
refusal-invitation-own = this link is from this very server: send it to the other organisation's administrator
refusal-invitation-used = this server has already used this link
refusal-invitation-of-other = the server at { $url } is not the one that made this link: ask for a new one
refusal-invitation-fails = the link leads to { $url }, but { $cause }
refusal-invitation-spent = the link leads to { $url }, but { $cause }; ask for a new link
refusal-invitation-unreachable = the link leads to { $url }, but { $cause }; try the same link again
refusal-paired-already = this server is already paired with { $name }: end that pairing before you invite a partner
refusal-partner-already = this server is already the partner of { $name }: end that pairing first
refusal-partner-of-too-many = this server is already the partner of { $most } others: end a pairing first
refusal-partner-needs-copy = a partner needs a working continuous copy, because losing its half of a key loses the result: set one up, and paste the link again
refusal-partner-needs-https = voters must be able to reach a partner: set `public_url` to an https:// address, and paste the link again
refusal-partner-needs-name = ballots name a partner, so your organisation needs a name, and `public_url` may have at most { $most } characters
refusal-pairing-over = this pairing has ended
refusal-pairing-ended-ask = this pairing has been ended: ask for a new link
refusal-pairing-ended-invite = this pairing has been ended: invite the partner again
refusal-objection-days = the time to object must be between { $least } and { $most } days
refusal-scrutineer-address = the scrutineer's email address is not valid
refusal-scrutineer-name = give the scrutineer's name
refusal-scrutineer-needs-mail = this server cannot tell members anything until you set up its mail
refusal-home-address = give the complete address, such as https://vote.example.org
refusal-home-not-found = this server has looked for { $name } at { $url }, but { $cause }
