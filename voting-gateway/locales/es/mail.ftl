mail-frame-subject-for = Para { $name } – { $subject }
mail-frame-ask = Si tiene alguna duda, póngase en contacto con { $contact }.
mail-frame-reply = Si tiene alguna duda, responda a este correo.
mail-frame-copy-link = Si el botón no funciona, copie esta dirección en su navegador:
mail-frame-privacy = Política de privacidad
mail-frame-imprint = Aviso legal

mail-invitation-subject = { $title }: su enlace para votar
mail-invitation-heading = { $title }
mail-invitation-button = Ir a mi papeleta
mail-invitation-text =
    Hola, { $name }:

    Le invitamos a participar en la votación «{ $title }». Solo le llevará unos minutos y no necesita contraseña.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-reminder-subject = { $title }: todavía puede votar
mail-reminder-heading = { $title }
mail-reminder-button = Ir a mi papeleta
mail-reminder-text =
    Hola, { $name }:

    Aún no hemos recibido su voto en «{ $title }». Todavía está a tiempo de participar.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-proxies-subject = { $title }: todavía puede votar por delegación
mail-proxies-heading = { $title }
mail-proxies-button = Votar por delegación
mail-proxies-text =
    Hola, { $name }:

    Tiene un voto delegado en «{ $title }», y aún no hemos recibido el voto de al menos un miembro al que representa. Todavía está a tiempo de votar en su nombre.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-restored-subject = { $title }: no nos consta su voto
mail-restored-heading = { $title }
mail-restored-button = Ir a mi papeleta
mail-restored-text =
    Hola, { $name }:

    Nuestro servidor de votación sufrió una avería y hubo que restaurarlo a partir de una copia de seguridad. Los votos emitidos después de esa copia se han perdido, y no nos consta su voto en «{ $title }».

    Si ya había votado, vuelva a hacerlo, aunque tenga un comprobante. Su voto solo contará una vez. Disculpe las molestias.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-replacement-subject = { $title }: vuelva a votar, por favor
mail-replacement-heading = { $title }
mail-replacement-button = Ir a mi papeleta
mail-replacement-text =
    Hola, { $name }:

    Ha habido que interrumpir «{ $title }» y convocar la votación de nuevo. Si ya había votado, debe volver a votar. Disculpe las molestias.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-voted-subject = { $title }: su enlace
mail-voted-heading = { $title }
mail-voted-button = Ir a mi papeleta
mail-voted-text =
    Hola, { $name }:

    Aquí tiene su enlace para «{ $title }». Su voto ya ha quedado registrado y es válido.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-corrected-subject = { $title }: una corrección
mail-corrected-heading = { $title }
mail-corrected-button = Ver el texto corregido
mail-corrected-text =
    Hola, { $name }:

    Hemos corregido un error en el texto de «{ $title }». Su enlace sigue siendo el mismo. Si ya ha votado, su voto sigue contando.

    { $link }

    { $contact }

    { $organiser }

mail-cancelled-subject = { $title }: cancelación
mail-cancelled-heading = { $title }
mail-cancelled-void = No habrá resultado. Si ya había votado, su voto no cuenta.
mail-cancelled-text =
    Hola, { $name }:

    Se ha cancelado «{ $title }».

    { $contact }

    { $organiser }

mail-meeting-subject = { $title }: su enlace para la asamblea
mail-meeting-heading = { $title }
mail-meeting-button = Ir a la asamblea
mail-meeting-text =
    Hola, { $name }:

    Le invitamos a la asamblea «{ $title }». Con su enlace personal puede registrar su asistencia y votar, en la sala o desde casa. Sirve para toda la asamblea y no necesita contraseña.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-moved-news-time = cambio de fecha u hora
mail-moved-news-place = cambio de lugar
mail-moved-news-both = nuevo horario y nuevo lugar
mail-moved-news-either = cambio de fecha o de lugar
mail-moved-change-time = Ha cambiado la fecha o la hora de la asamblea «{ $title }».
mail-moved-change-place = Ha cambiado el lugar de la asamblea «{ $title }».
mail-moved-change-both = La asamblea «{ $title }» se celebrará en otro momento y en otro lugar.
mail-moved-change-either = Ha cambiado la fecha, la hora o el lugar de la asamblea «{ $title }».
mail-moved-earlier-time = Antes ya había cambiado la fecha o la hora.
mail-moved-earlier-place = Antes ya había cambiado el lugar.

mail-moved-subject = { $title }: { $news }
mail-moved-heading = { $title }
mail-moved-button = Ir a la asamblea
mail-moved-text =
    Hola, { $name }:

    { $change } Si la tiene en su calendario, actualícelo.

    { $period }

    Su enlace sigue siendo el mismo. Si ha delegado su voto o ha votado por anticipado, todo ello sigue siendo válido.

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-adjourned-subject = { $title }: la asamblea se ha aplazado
mail-adjourned-heading = { $title }
mail-adjourned-button = Ir a la asamblea
mail-adjourned-text =
    Hola, { $name }:

    La asamblea «{ $title }» se ha aplazado.

    { $period }

    Su enlace sigue siendo válido, al igual que su delegación de voto, si la hay. Los votos anticipados siguen contando en los puntos que aún no se han enmendado, decidido ni sometido a votación. No se trasladan a una votación que se repita. Vuelva a registrar su asistencia cuando se reanude, aunque ya lo hubiera hecho.

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-correction-subject = { $title }: su enlace ha cambiado
mail-correction-heading = { $title }
mail-correction-button = Abrir mi nuevo enlace
mail-correction-text =
    Hola, { $name }:

    Este es su nuevo enlace para «{ $title }». El enlace y el código de acceso anteriores ya no son válidos.

    { $period }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    No reenvíe este correo: cualquier persona que tenga el enlace o el código puede votar en su lugar.

    { $contact }

    { $organiser }

mail-recorded-subject = { $title }: su voto ha quedado registrado
mail-recorded-heading = Su voto ha quedado registrado
mail-recorded-button = Comprobar mi papeleta
mail-recorded-text =
    Hola, { $name }:

    Gracias por votar en «{ $title }». Su papeleta ha quedado registrada con este código:
    { $code }

    Con el código puede comprobar que su papeleta está en la urna.

    { $link }

    Si usted no ha votado, avísenos cuanto antes: es posible que otra persona haya usado su enlace.

    { $contact }

    { $organiser }

mail-result-subject = { $title }: el resultado
mail-result-heading = Resultado: { $title }
mail-result-button = Ver el resultado completo
mail-result-text =
    Hola, { $name }:

    Ya está disponible el resultado de «{ $title }». Gracias a todas las personas que han participado.

    { $result }

    { $link }

    { $contact }

    { $organiser }

mail-account-invitation-subject = Su cuenta para las elecciones
mail-account-invitation-heading = Active su cuenta
mail-account-invitation-button = Elegir una contraseña
mail-account-invitation-text =
    Hola, { $name }:

    Se ha creado una cuenta para usted. Cuando haya elegido una contraseña, podrá iniciar sesión como { $address }.

    { $link }

    El enlace es válido durante 24 horas y solo funciona una vez. Si no esperaba este correo, puede ignorarlo.

mail-account-reset-subject = Una nueva contraseña
mail-account-reset-heading = Elija una nueva contraseña
mail-account-reset-button = Elegir una contraseña
mail-account-reset-text =
    Hola, { $name }:

    Hemos recibido una solicitud para restablecer la contraseña de { $address }.

    { $link }

    El enlace es válido durante 24 horas y solo funciona una vez. Si no lo ha solicitado usted, ignore este correo: su contraseña no cambiará.

mail-account-alert-subject = { $event }
mail-account-alert-heading = { $event }
mail-account-alert-button = Revisar mi cuenta
mail-account-alert-text =
    Hola, { $name }:

    Este es un aviso de seguridad sobre su cuenta { $address }.

    { $event }.
    Dispositivo: { $device }
    Fecha: { $time }

    Si lo esperaba, no tiene que hacer nada. De lo contrario, cierre las sesiones que no reconozca, cambie su contraseña y avise a un administrador.

    { $link }

mail-troubles-begun-subject = { $headline }
mail-troubles-begun-heading = { $headline }
mail-troubles-begun-button = Abrir la página «Hoy»
mail-troubles-begun-text =
    Hola, { $name }:

    Su servidor de votación en { $server } necesita su ayuda. { $problem }

    Qué supone para los votantes: { $voters }

    Qué hacer: { $action }

    Para quien gestiona el servidor: { $detail }

    { $link }

    Todos los administradores reciben este correo. Se lo recordaremos una vez al día y le avisaremos cuando el problema esté resuelto.

mail-troubles-over-subject = Resuelto: { $headline }
mail-troubles-over-heading = { $headline }
mail-troubles-over-button = Abrir la página «Hoy»
mail-troubles-over-text =
    Hola, { $name }:

    El problema de su servidor de votación en { $server } está resuelto. { $outcome }

    { $link }

mail-troubles-reminder = Recordatorio: { $headline }

mail-troubles-copy-headline = Su servidor de votación no puede escribir su copia continua
mail-troubles-copy-problem = No consigue mantener al día su copia continua.
mail-troubles-copy-voters = Pueden seguir votando, pero sus papeletas se perderían si el servidor fallara ahora.
mail-troubles-copy-action = Compruebe que la carpeta o el bucket de la copia está accesible y tiene espacio, y que su clave de acceso sigue siendo válida. El comando «voting doctor» en el servidor ayuda a encontrar la causa. Después, la copia se pondrá al día por sí sola.
mail-troubles-copy-over = La copia continua ya no falla
mail-troubles-copy-outcome = La copia vuelve a escribirse, salvo que un administrador la haya desactivado.
mail-troubles-copy-voters-waiting = Las nuevas papeletas quedan pendientes y nadie recibe su comprobante hasta que la copia vuelva a funcionar.

mail-troubles-backup-headline = Su servidor de votación no puede hacer copias de seguridad
mail-troubles-backup-problem = No se ha podido hacer la última copia de seguridad programada, o bien las copias están desactivadas.
mail-troubles-backup-voters = La votación no depende de las copias de seguridad. Pero si el servidor perdiera ahora sus datos, sus copias de seguridad no incluirían los últimos cambios.
mail-troubles-backup-action = Pida a quien gestione el servidor que corrija el problema indicado más abajo. El servidor vuelve a intentarlo al menos una vez por hora y cada vez que se reinicia. Conserve las copias de seguridad que ya tiene.
mail-troubles-backup-over = Las copias de seguridad ya no fallan
mail-troubles-backup-outcome = Salvo que se hayan desactivado las copias de seguridad, vuelve a haber una reciente.

mail-troubles-old-backups-headline = Las copias de seguridad antiguas de su servidor de votación aún contienen datos borrados
mail-troubles-old-backups-problem = Hace más de 30 días se borraron datos personales, pero no se han eliminado las copias de seguridad que los contienen.
mail-troubles-old-backups-voters = Se puede votar con normalidad, pero esos datos se están conservando más tiempo del previsto.
mail-troubles-old-backups-action = Pida a quien gestione el servidor que corrija el problema indicado más abajo. El servidor elimina esas copias por sí solo, siempre que tenga una más reciente y los permisos necesarios.
mail-troubles-old-backups-over = Las copias de seguridad antiguas ya no requieren su atención
mail-troubles-old-backups-outcome = El servidor ya no encuentra copias de seguridad caducadas. No puede comprobar las carpetas que no puede leer o que ya no usa, ni las de otra pasarela.

mail-troubles-redis-headline = La base de datos de su servidor de votación requiere atención
mail-troubles-redis-problem = Guarda las cuentas, las listas de votantes y las claves de las votaciones secretas en una base de datos Redis, que podría perder datos o dejar de guardar cambios.
mail-troubles-redis-voters = Las papeletas ya registradas están a salvo, pero es posible que algunas personas no puedan iniciar sesión ni votar.
mail-troubles-redis-action = Pida a quien gestione el servidor que corrija el problema indicado más abajo. Conserve las copias de seguridad que ya tiene.
mail-troubles-redis-over = La base de datos vuelve a funcionar con normalidad
mail-troubles-redis-outcome = Su base de datos ha superado la última comprobación.

mail-troubles-outdated-headline = Su servidor de votación ha perdido cambios recientes
mail-troubles-outdated-problem = Parte de sus datos está desactualizada. Puede ocurrir tras un fallo de la base de datos o al restaurar una copia de seguridad.
mail-troubles-outdated-voters = Las papeletas ya registradas están a salvo, pero es posible que algunas personas no puedan votar en las votaciones afectadas hasta que se corrija.
mail-troubles-outdated-action = Abra la página «Hoy» para ver qué se ha visto afectado. El manual explica cómo repararlo, en «When something fails».
mail-troubles-outdated-over = La pérdida de cambios está resuelta
mail-troubles-outdated-outcome = Ya no queda nada por reparar.

mail-troubles-disk-headline = Su servidor de votación se está quedando sin espacio en disco
mail-troubles-disk-problem = Su disco está lleno o casi lleno.
mail-troubles-disk-voters = Cuando el disco se llene, no se podrá registrar ninguna papeleta y el servidor podría detenerse. Las papeletas ya registradas se conservan.
mail-troubles-disk-action = Borre los archivos que ya no necesite, como registros antiguos, o amplíe el disco. No borre nada de la carpeta de datos del servidor. Si el disco llegó a llenarse del todo, reinicie después el servidor.
mail-troubles-disk-over = Su servidor de votación vuelve a tener espacio en disco
mail-troubles-disk-outcome = Vuelve a haber espacio suficiente en su disco.

mail-troubles-clock-headline = El reloj de su servidor de votación ha dado un salto
mail-troubles-clock-problem = Su reloj ha dado un salto, por lo que la fecha podría ser incorrecta.
mail-troubles-clock-voters = Hasta que la hora se corrija o se confirme, no se puede cerrar ni escrutar ninguna votación, ni siquiera manualmente, y no se borra ningún dato a causa de esa fecha. La votación puede quedar interrumpida.
mail-troubles-clock-action = Compruebe la fecha y la hora del servidor y corríjalas si hace falta. Si son correctas, confirme la hora en la página «Hoy».
mail-troubles-clock-over = Su servidor de votación vuelve a fiarse de su reloj
mail-troubles-clock-outcome = Las votaciones vuelven a cerrarse a la hora prevista. Si alguna quedó interrumpida, considere ampliar el plazo.

mail-troubles-certificate-headline = Su servidor de votación no puede renovar su certificado
mail-troubles-certificate-problem = No consigue obtener o renovar el certificado que protege su dirección web.
mail-troubles-certificate-voters = Cuando caduque el certificado, los navegadores mostrarán una advertencia y no será posible votar.
mail-troubles-certificate-action = Compruebe que el dominio sigue apuntando a este servidor y que los puertos 80 y 443 son accesibles desde Internet. El servidor lo sigue intentando. Si usa su propio certificado, sustituya sus archivos.
mail-troubles-certificate-over = Su servidor de votación tiene un certificado válido
mail-troubles-certificate-outcome = Vuelve a tener un certificado válido.

mail-troubles-webhook-headline = Su servidor de votación no consigue comunicarse con una aplicación conectada
mail-troubles-webhook-problem = Otra aplicación no acepta los webhooks que le informan de sus elecciones.
mail-troubles-webhook-voters = Se puede votar con normalidad, pero es posible que la otra aplicación muestre tarde el estado o el resultado de una elección, o que no los muestre.
mail-troubles-webhook-action = Pida a quien gestione esa aplicación que lo revise. Después abra la página Webhooks de los ajustes y envíe una prueba. Si la aplicación ya no se usa, elimine allí su webhook.
mail-troubles-webhook-over = Los webhooks de su servidor de votación ya no fallan
mail-troubles-webhook-outcome = Ya no falla ningún webhook.

mail-trial-subject = Correo de prueba de su servidor de votación
mail-trial-heading = El envío funciona
mail-trial-text =
    Hola:

    Su servidor de votación puede enviar correos. Las invitaciones a los miembros tendrán el aspecto de este mensaje.

mail-events-new-device = Inicio de sesión desde un dispositivo nuevo
mail-events-password-changed = Se ha cambiado su contraseña
mail-events-passkey-added = Se ha añadido una llave de acceso
mail-events-passkey-removed = Se ha eliminado una llave de acceso
mail-events-authenticator-added = Se ha configurado una aplicación de autenticación
mail-events-authenticator-removed = Se ha eliminado su aplicación de autenticación
mail-events-recovery-codes-renewed = Se han sustituido sus códigos de recuperación
mail-events-recovery-code-used = Se ha usado un código de recuperación
mail-events-wrong-codes = Se han introducido varios códigos de un solo uso incorrectos
mail-events-factors-reset = Un administrador ha eliminado sus segundos factores
mail-events-token-created = Se ha creado un token para un programa
mail-events-provider-linked = Se ha vinculado a su cuenta el inicio de sesión de una organización

mail-period-between = Puede votar desde el { $opens } hasta el { $closes }.
mail-period-until = Puede votar hasta el { $closes }.
mail-period-not-open = Podrá votar en cuanto se abra la votación.
mail-period-open = La votación está abierta hasta que la organización la cierre.
mail-period-opens = inicio de la votación
mail-period-closes = cierre de la votación

mail-meeting-period-begun = La asamblea ha comenzado.
mail-meeting-period-begins = La asamblea comienza el { $opens }.
mail-meeting-period-continues = La asamblea se reanuda el { $opens }.
mail-meeting-period-not-open = Podrá registrar su asistencia en cuanto se abra la sesión.
mail-meeting-period-opens = inicio de la asamblea
mail-meeting-period-closes = final de la asamblea

mail-notice-place = Lugar
mail-notice-agenda = Orden del día
mail-notice-early = Ya puede votar este punto con su enlace.
mail-notice-early-amended = Si la asamblea enmienda una moción, los votos anticipados sobre su texto original no cuentan.
mail-notice-audience = Solo para «{ $name }»
mail-notice-exceptions = Algunos miembros quedan excluidos de esta votación
mail-notice-paper = Documento
mail-notice-statement = Presentación de { $name }
mail-notice-too-long = Parte de este texto es demasiado larga para un correo. Abra su enlace para leerlo entero.
mail-notice-more-items = El orden del día es demasiado largo para un correo. Abra su enlace para verlo entero.
mail-notice-details = Abra su enlace para leer el orden del día completo.
mail-notice-private-files = Abra su enlace para leer los documentos y las presentaciones.

mail-notice-proxies = Si no puede asistir
mail-notice-proxy-how = Abra su enlace y delegue su voto en otro miembro, que votará en su nombre. También puede enviarnos una delegación por escrito.
mail-notice-proxy-chair = Quien preside la asamblea también acepta delegaciones.
mail-notice-proxy-outsider = También puede designar a alguien que no sea miembro.
mail-notice-proxy-limit-one = Cada miembro puede recibir una sola delegación.
mail-notice-proxy-limit = Cada miembro puede recibir hasta { $count } delegaciones.
mail-notice-proxy-instructions = Si quiere decidir personalmente un punto, vote por anticipado cuando el orden del día lo permita: su representante no podrá cambiar ese voto.

mail-notice-rules = Reglas
mail-notice-quorum = Para tener cuórum, la asamblea debe reunir { $quorum }.
mail-notice-casting-vote = En caso de empate, la presidencia tiene voto de calidad.
mail-notice-second-call = Si la asamblea se aplaza por falta de cuórum, en segunda convocatoria deberá reunir { $quorum }.
mail-notice-second-call-any = Si la asamblea se aplaza por falta de cuórum, en segunda convocatoria podrá decidir sea cual sea el número de asistentes.
mail-notice-second-call-now = La asamblea se aplazó por falta de cuórum. Ahora debe reunir { $quorum }.
mail-notice-second-call-now-any = La asamblea se aplazó por falta de cuórum. Ahora puede decidir sea cual sea el número de asistentes.
mail-notice-in-person = Los miembros representados no cuentan para este cuórum.
mail-notice-at-least = al menos { $part } { $base }
mail-notice-more-than = más de { $part } { $base }
mail-notice-of-members = de los miembros
mail-notice-of-votes = del total de votos

mail-figures-ballots = Papeletas emitidas: { $ballots }.
mail-figures-more = Las demás cifras están en el resultado completo.
mail-figures-amendment = Enmienda { $number } a «{ $title }»
mail-figures-wording = Texto
mail-figures-changes = Cambios
mail-figures-further-round = A continuación hubo otra ronda.
mail-figures-final-wording = Texto enmendado
mail-figures-long-wording = El texto consta en el acta.
mail-figures-first-round-only = Votos anticipados que solo contaron en la primera vuelta: { $ballots }.
mail-figures-set-aside = Votos anticipados que se descartaron y no se contaron: { $ballots }.
mail-figures-unpublished-title = Aún sin publicar
mail-figures-unpublished = Al menos una votación ya se ha escrutado, pero su resultado no se ha publicado.
mail-figures-more-decisions = Las demás decisiones constan en el acta.

mail-trustee-greeting = Hola, { $name }:
mail-trustee-subject = { $subject } ({ $title })
mail-trustee-reminder = Recordatorio: { $subject } ({ $title })

mail-trustee-key-subject = Cree su clave de custodio
mail-trustee-key-purpose = Se le ha pedido que actúe como custodio en «{ $title }». Los custodios protegen el secreto del voto: cada uno guarda una clave, y el resultado solo se descifra con { $threshold } de las { $count } claves.
mail-trustee-key-action = Crear su clave le llevará unos cinco minutos. El enlace es personal, así que no reenvíe este correo.
mail-trustee-key-button = Crear mi clave

mail-trustee-ceremony-subject = Es su turno en la ceremonia de claves
mail-trustee-ceremony-purpose = Los custodios de «{ $title }» están creando la clave que cifrará las papeletas. El siguiente paso le corresponde a usted, y sin él no puede abrirse la votación.
mail-trustee-ceremony-action = Abra este enlace en el dispositivo donde guarda su clave, o tenga a mano el archivo de la clave. Le llevará alrededor de un minuto.
mail-trustee-ceremony-button = Ir a la ceremonia

mail-trustee-mix-subject = Mezcle las papeletas
mail-trustee-mix-purpose = La votación «{ $title }» se ha cerrado. Antes de descifrarlas, las papeletas deben ser mezcladas por { $threshold } de los { $count } custodios, para que nadie pueda saber de quién es cada una.
mail-trustee-mix-action = Abra este enlace en el dispositivo donde guarda su clave, o tenga a mano el archivo de la clave. Deje la página abierta hasta que termine: alrededor de un minuto, o más si hay miles de papeletas.
mail-trustee-mix-button = Mezclar las papeletas

mail-trustee-decrypt-subject = Descifre el resultado
mail-trustee-decrypt-purpose = La votación «{ $title }» se ha cerrado. Para el recuento, el resultado debe ser descifrado por { $threshold } de los { $count } custodios.
mail-trustee-decrypt-action = Abra este enlace en el dispositivo donde guarda su clave, o tenga a mano el archivo de la clave. Le llevará alrededor de un minuto.
mail-trustee-decrypt-button = Descifrar el resultado

mail-trustee-delete-key-subject = Elimine su clave de custodio
mail-trustee-delete-key-purpose = Los datos personales de la votación «{ $title }» se han borrado y su clave ya no es necesaria. Sin las claves de los custodios, nadie podrá descifrar ninguna papeleta. El resultado se puede seguir verificando.
mail-trustee-delete-key-action = Abra este enlace en cada navegador donde guarde su clave y la página la eliminará. Después, borre el archivo de la clave y todas sus copias.
mail-trustee-delete-key-button = Eliminar mi clave

mail-trustee-start-ceremony-subject = Todos los custodios tienen su clave
mail-trustee-start-ceremony-purpose = Todos los custodios de «{ $title }» han creado su clave.
mail-trustee-start-ceremony-action = Podrá iniciar la ceremonia de claves en cuanto estén listas las preguntas y la lista de votantes.
mail-trustee-start-ceremony-button = Ir a la ceremonia

mail-trustee-publish-subject = Ya puede convocar la elección
mail-trustee-publish-purpose = La ceremonia de claves de «{ $title }» ha terminado.
mail-trustee-publish-action = Nadie podrá votar hasta que convoque la elección.
mail-trustee-publish-button = Ir a la elección

mail-trustee-publish-meeting-subject = Ya puede convocar la asamblea
mail-trustee-publish-meeting-purpose = La ceremonia de claves de «{ $title }» ha terminado.
mail-trustee-publish-meeting-action = Los enlaces de los miembros no funcionarán hasta que convoque la asamblea.
mail-trustee-publish-meeting-button = Ir a la asamblea

mail-trustee-visits-none = Esta es su última intervención antes de que se abra la votación.
mail-trustee-visits-one = Después le quedará una intervención más antes de que se abra la votación.
mail-trustee-visits-several = Después le quedarán como máximo { $visits } intervenciones antes de que se abra la votación. Basta con una si todos los custodios abren la página a la vez.
mail-trustee-visits-during-meeting = Durante la asamblea deberá mantener su página abierta para que pueda descifrar cada votación secreta.
mail-trustee-visits-afterwards = Tras el cierre, tendrá que intervenir una vez para descifrar el resultado. Le escribiremos cada vez que sea su turno.
mail-trustee-visits-afterwards-mixed = Tras el cierre, tendrá que intervenir una o dos veces para descifrar el resultado. Le escribiremos cada vez que sea su turno.
mail-trustee-visits-keep-open = Mantenga la página abierta hasta que termine la asamblea. Descifrará automáticamente las siguientes votaciones secretas.
mail-trustee-visits-after-mixing = Si los demás aún no han mezclado las papeletas, quizá tenga que volver para descifrarlas.
mail-trustee-visits-last = Esta es su última intervención en esta elección.
