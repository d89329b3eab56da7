### Refusals that voters can meet, and which every language should therefore have. `en/refusals.ftl` says how to write them.

## Voting

refusal-ballot-on-old-wording = the meeting has amended this motion, so a vote on its original wording would not count; vote on the new wording when the chair puts it to the meeting

## Downloading the ballots

refusal-export-secret = the ballots of this question are secret, and have never been decrypted one by one
refusal-export-struck-lists = a file cannot show the ballots that strike out a whole list, so counting it might give another result
refusal-export-only-totals = the tellers have entered only totals for the paper ballots, so a file would be incomplete
