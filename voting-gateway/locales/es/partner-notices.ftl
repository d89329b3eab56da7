mail-guarded-about = { $partner } protege «{ $title }» para { $home }. Conserva su propia copia del registro, guarda la mitad de la clave e informa a los miembros de lo que se registra a su nombre. Para ello, { $home } le ha facilitado sus nombres y direcciones de correo.

mail-guarded-deed-key = Se ha sustituido su clave de voto tras un cambio de dispositivo o de enlace
mail-guarded-deed-proxy = Se ha delegado el voto en su nombre
mail-guarded-deed-ballot = Se ha emitido una papeleta a su nombre
mail-guarded-deed-ballots = Se han emitido papeletas a su nombre
mail-guarded-deed-proxy-ballot = Su representante ha emitido una papeleta por usted
mail-guarded-deed-proxy-ballots = Su representante ha emitido papeletas por usted
mail-guarded-deed-paper = Se ha anotado que usted ha votado en papel
mail-guarded-deed-paper-undone = Se ha retirado la anotación de su voto en papel
mail-guarded-deed-struck = Se le ha excluido del censo, por lo que su voto no cuenta
mail-guarded-times = { $event } ({ $count } veces)
mail-guarded-holder = { $event }, a favor de { $holder }
mail-guarded-last-holder = { $event }, la última a favor de { $holder }
mail-guarded-so-far = Lo registrado en su nombre hasta ahora
mail-guarded-only = Solo consta lo siguiente:
mail-guarded-votes = En estas votaciones consta una papeleta a su nombre:
mail-guarded-vote-several = { $title } ({ $count } papeletas, de las que solo cuenta una)
mail-guarded-vote-cancelled = { $title } (cancelada)
mail-guarded-vote-cancelled-several = { $title } (cancelada, { $count } papeletas)
mail-guarded-more-votes = Más abajo puede abrir la lista completa.
mail-guarded-last = Para no llenar su buzón, no recibirá más correos como este hasta que termine la votación. La página a la que lleva este correo muestra siempre la información actualizada.

mail-guarded-period = Tiene al menos { $days } días para presentar una objeción.
mail-guarded-advice-news = Si es correcto, no tiene que hacer nada. Si no, puede presentar una objeción más abajo. La recibirá { $scrutineer }, que supervisa la votación.
mail-guarded-advice-summary = Si es correcto, no tiene que hacer nada. Si hay algún error o falta algo, puede presentar una objeción más abajo. La recibirá { $scrutineer }, que supervisa la votación.
mail-guarded-advice-no-ballot = Si no ha votado, no tiene que hacer nada. Si ha votado, o si hay otro error, puede presentar una objeción más abajo. La recibirá { $scrutineer }, que supervisa la votación.

mail-guarded-news-subject = { $event } ({ $title })
mail-guarded-news-heading = { $event }
mail-guarded-news-button = No he sido yo
mail-guarded-news-text =
    Hola, { $name }:

    Hasta ahora, esto es lo que consta a su nombre en «{ $title }», de { $home }:

    { $link }

    { $last }

    { $about }

    Puede comprobar una papeleta y el resultado en la página de { $partner }:
    { $page }

    No reenvíe este correo: quien lo tenga puede presentar una objeción en su nombre.

    { $organiser }

mail-guarded-summary-subject = { $title }: lo que se ha registrado a su nombre
mail-guarded-summary-heading = Lo que se ha registrado a su nombre
mail-guarded-summary-button = No he sido yo
mail-guarded-summary-text =
    Hola, { $name }:

    La asamblea «{ $title }», de { $home }, ha terminado. Esto es lo que consta a su nombre:

    { $link }

    { $about }

    Puede comprobar una papeleta y el resultado en la página de { $partner }:
    { $page }

    No reenvíe este correo: quien lo tenga puede presentar una objeción en su nombre.

    { $organiser }

mail-guarded-no-ballot-subject = { $title }: no consta ninguna papeleta a su nombre
mail-guarded-no-ballot-heading = No consta ninguna papeleta a su nombre
mail-guarded-no-ballot-button = Sí he votado
mail-guarded-no-ballot-text =
    Hola, { $name }:

    La votación de «{ $title }», de { $home }, ha terminado. No consta ninguna papeleta a su nombre.

    { $link }

    { $about }

    Puede comprobar una papeleta y el resultado en la página de { $partner }:
    { $page }

    No reenvíe este correo: quien lo tenga puede presentar una objeción en su nombre.

    { $organiser }

mail-guarded-no-ballot-yet-subject = { $title }: por ahora no consta ninguna papeleta a su nombre
mail-guarded-no-ballot-yet-heading = Por ahora no consta ninguna papeleta a su nombre
mail-guarded-no-ballot-yet-button = Sí he votado
mail-guarded-no-ballot-yet-text =
    Hola, { $name }:

    Se han celebrado votaciones en la asamblea «{ $title }» de { $home }, que aún no se ha cerrado. Por ahora no consta ninguna papeleta a su nombre.

    { $link }

    { $about }

    Puede comprobar una papeleta y el resultado en la página de { $partner }:
    { $page }

    No reenvíe este correo: quien lo tenga puede presentar una objeción en su nombre.

    { $organiser }

mail-guarded-replaced-subject = { $home } ha cambiado su dirección de correo
mail-guarded-replaced-heading = Su dirección de correo ha cambiado
mail-guarded-replaced-text =
    Hola, { $name }:

    { $partner } protege las votaciones de { $home } e informa a los miembros de lo que se registra a su nombre. { $home } ha sustituido o eliminado esta dirección en su lista de miembros, así que esos avisos ya no llegarán aquí.

    Si usted pidió este cambio, no tiene que hacer nada. Si no, avise cuanto antes a { $scrutineer }, que supervisa la votación: alguien podría votar en su nombre sin que usted lo advierta.

    { $organiser }

mail-guarded-list-first = No se avisará a ningún miembro hasta que usted apruebe la lista.
mail-guarded-list-changed = La lista ha cambiado desde su última aprobación, y usted verá solo los cambios. Hasta que los apruebe, los avisos irán solo a las direcciones ya aprobadas.

mail-guarded-list-subject = { $title }: compruebe las direcciones de los miembros
mail-guarded-list-heading = Compruebe las direcciones de los miembros
mail-guarded-list-button = Comprobar la lista
mail-guarded-list-text =
    Hola, { $name }:

    Usted supervisa «{ $title }», de { $home }. Compruebe que los nombres y las direcciones de la lista son realmente los de los miembros. Un miembro con una dirección errónea no se enteraría de una papeleta emitida en su nombre.

    { $effect }

    { $link }

    { $about }

    No reenvíe este correo: quien tenga el enlace puede leer y aprobar la lista.

    { $organiser }

mail-guarded-objections-subject = { $title }: hay nuevas objeciones
mail-guarded-objections-heading = Hay nuevas objeciones
mail-guarded-objections-button = Ver las objeciones
mail-guarded-objections-text =
    Hola, { $name }:

    Usted supervisa «{ $title }», de { $home }. Los miembros pueden presentar una objeción si lo que consta a su nombre no es correcto.

    Objeciones hasta ahora: { $count }

    Póngase en contacto con estos miembros para averiguar qué ha ocurrido. Una objeción puede ser infundada, por lo que nunca elimina una papeleta. El número de objeciones aparece junto al resultado.

    { $link }

    { $about }

    No reenvíe este correo: quien tenga el enlace puede leer y aprobar la lista.

    { $organiser }
