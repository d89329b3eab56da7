mail-proxy-granted-subject = { $title }: le han delegado un voto
mail-proxy-granted-heading = { $title }
mail-proxy-granted-button = Ver a quién representa
mail-proxy-granted-text =
    Hola, { $name }:

    Ha recibido una delegación para votar en nombre de { $members } en «{ $title }». { $note }

    { $ended }

    { $period }

    { $place }

    { $link }

    Si no puede o no quiere hacerlo, abra el enlace y rechace la delegación. El miembro podrá entonces delegar en otra persona.

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-ended-subject = { $title }: una delegación ha terminado
mail-proxy-ended-heading = { $title }
mail-proxy-ended-button = Ver a quién representa
mail-proxy-ended-text =
    Hola, { $name }:

    Ha habido un cambio en los votos que tiene delegados en «{ $title }».

    { $ended }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-declined-subject = { $title }: su delegación ha sido rechazada
mail-proxy-declined-heading = { $title }
mail-proxy-declined-button = Votar o delegar en otra persona
mail-proxy-declined-text =
    Hola, { $name }:

    { $holder } ha rechazado su delegación de voto para «{ $title }». Para que su voto cuente, participe personalmente o delegue en otra persona. { $note }

    { $period }

    { $place }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-moved-subject = { $title }: { $news }
mail-proxy-moved-heading = { $title }
mail-proxy-moved-button = Ver a quién representa
mail-proxy-moved-text =
    Hola, { $name }:

    { $change } Su enlace y las delegaciones que ha recibido siguen siendo válidos. { $note }

    { $period }

    { $place }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-proxy-no-longer = Ya no representa a { $members }. Los votos que ya haya emitido por delegación siguen siendo válidos, salvo que el miembro los sustituya.
mail-proxy-ballot-stays = Un voto ya emitido en su nombre sigue siendo válido. Puede sustituirlo por el suyo mientras la votación esté abierta.
mail-proxy-no-own-vote = No figura en la lista de votantes, por lo que no tiene voto propio.
mail-proxy-check-in = Podrá votar por delegación en cuanto haya registrado su asistencia a la asamblea.
mail-proxy-do-not-forward = No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.
mail-proxy-sign-in = En esa página, inicie sesión o introduzca el código de acceso que ha recibido.

mail-set-aside-subject = { $title }: su voto anticipado se ha descartado
mail-set-aside-heading = { $title }
mail-set-aside-button = Ir a la asamblea
mail-set-aside-text =
    Hola, { $name }:

    { $change }

    { $note }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-set-aside-amended = La asamblea ha enmendado «{ $item }», por lo que su voto anticipado sobre el texto original no cuenta.
mail-set-aside-decided = La presidencia declaró «{ $item }» decidido sin papeletas, por lo que su voto anticipado no cuenta.
mail-set-aside-cancelled = La votación sobre «{ $item }» se ha cancelado, por lo que su voto anticipado no cuenta.
mail-set-aside-repeated = La presidencia ha abierto otra votación sobre «{ $item }». Su voto anticipado contó en la primera vuelta, pero no se puede trasladar.
mail-set-aside-vote-now = Vuelva a votar ahora. Puede hacerlo desde cualquier lugar con su enlace, hasta que la presidencia cierre la votación.
mail-set-aside-left-out = No puede participar en la nueva votación, porque al abrirse no constaba su asistencia ni la de su representante.
mail-set-aside-vote-later = Si la cuestión se somete de nuevo a votación, vuelva a votar. Solo podrá hacerlo si usted o su representante han registrado su asistencia cuando se abra la votación.
mail-set-aside-holder-bound = Mientras la cuestión no cambie, su representante no puede votar por usted en ella.
mail-set-aside-holder-free = Su representante puede votar por usted. Si vota usted, su voto sustituye al de su representante.
