### What mails and minutes add for an organisation’s own rules, and for struck voters.

## Methods that only own rules can choose

result-method-ers97 = Single transferable vote (ERS97)
result-method-debian = Condorcet (Schulze, Debian’s rules)
result-method-largest-remainder = Party lists (largest remainders)
result-method-yes-no = Yes or no for each candidate

## Verdicts and remarks

result-nobody-qualified = Nobody is elected, because of the rules for this question.
result-no-answer-qualified = No answer wins, because of the rules for this question.
result-one-office-in-meeting = Anyone who has been elected in an earlier vote of this meeting is left out.
result-entitled-with-absent = In these rules, those entitled include the members who are absent.
result-struck-from-question = Voters struck from the voter list: { $voters }. No figure includes them or their ballots.
result-struck = Voters struck from the voter list: { $voters }. No figure includes them or their ballots. Reasons given: { $reasons }.
result-struck-reason = “{ $reason }” ({ $voters })
result-struck-otherwise = other reasons ({ $voters })
result-strike =
    { $voters ->
        [one] { $voters } voter was
       *[other] { $voters } voters were
    } struck from the roll{ $ballots ->
        [0] { "" }
        [one] , and { $ballots } ballot was taken out of the count
       *[other] , and { $ballots } ballots were taken out of the count
    }: “{ $reason }”

## Tables

result-yes = Yes
result-no = No
mail-figures-yes-no = { $yes } yes, { $no } no
mail-figures-more-rules = The minutes have more on the rules for this question.
minutes-table-person = Name
minutes-table-list = List
minutes-mark-substitute = Substitute { $number }
minutes-mark-passed-over = Passed over
minutes-mark-too-little-support = Too little support
result-label-unpublished = No rule needs the label “{ $label }”, so it is left out when you save. It was entered for { $names }.
