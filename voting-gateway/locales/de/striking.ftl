mail-struck-subject = { $title }: Sie wurden aus dem Wählerverzeichnis gestrichen
mail-struck-heading = Sie wurden aus dem Wählerverzeichnis gestrichen
mail-struck-text =
    Guten Tag { $name },

    die Wahlleitung von „{ $title }“ hat Sie aus dem Wählerverzeichnis gestrichen. Sie können dort daher nicht mehr abstimmen. Die Begründung lautet:

    { $reason }

    { $ballot }

    Wenn Sie das für einen Irrtum halten, wenden Sie sich bitte umgehend an die Wahlleitung.

    { $contact }

    { $organiser }

mail-struck-ballot-secret = Falls Sie bereits abgestimmt hatten, zählt Ihr Stimmzettel nicht. Er wurde aus der Zählung genommen, ohne entschlüsselt zu werden.
mail-struck-ballot-open = Falls Sie bereits abgestimmt hatten, zählt Ihr Stimmzettel nicht.

mail-striking-announced = Wer nicht wahlberechtigt ist, kann aus dem Wählerverzeichnis gestrichen werden; der Stimmzettel dieser Person zählt dann nicht.
