# Tells a voter that they have been struck from the roll.

mail-struck-subject = { $title }: you have been struck from the roll
mail-struck-heading = You have been struck from the roll
mail-struck-text =
    Hello { $name },

    The organisers of “{ $title }” have struck you from the voter roll, so you can no longer vote in it. They gave this reason:

    { $reason }

    { $ballot }

    If you think this is a mistake, please contact the organisers straight away.

    { $contact }

    { $organiser }

mail-struck-ballot-secret = If you had already voted, your ballot does not count. It was taken out without being decrypted.
mail-struck-ballot-open = If you had already voted, your ballot does not count.

# Added to the invitation if voters may be struck.
mail-striking-announced = The organisers may strike anyone who is not eligible to vote from the roll, and that person’s ballot then does not count.
