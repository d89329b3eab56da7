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
