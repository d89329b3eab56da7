result-partner-key = El servidor de votación y su entidad asociada, { $partner }, tenían cada uno la mitad de la clave, así que ninguno podía descifrar una papeleta por sí solo.
result-partner-meeting-key = Para las votaciones secretas, el servidor de votación y su entidad asociada, { $partner }, tenían cada uno la mitad de la clave, así que ninguno podía descifrar una papeleta por sí solo.
result-partner-by-name = Las votaciones nominales no son secretas.
result-partner-page = { $partner } participa como entidad asociada, con su propio servidor. Puede comparar el resultado con su recuento en esta dirección:
result-partner-objections = { $count } miembros han presentado una objeción a lo registrado en su nombre, según lo comunicado por { $partner } hasta el { $at }.
result-partner-objections-one = 1 miembro ha presentado una objeción a lo registrado en su nombre, según lo comunicado por { $partner } hasta el { $at }.
result-partner-objections-none = Hasta el { $at }, { $partner } no había comunicado ninguna objeción de los miembros sobre lo registrado en su nombre.
result-partner-objections-of-meeting = Esa cifra corresponde a toda la asamblea.
result-partner-objections-stay = Una objeción no retira ninguna papeleta del recuento.
result-partner-told = Hasta el { $at }, { $partner } había informado por correo a { $told } de { $members } miembros de lo registrado en su nombre.
result-partner-told-unknown = { $partner } no ha comunicado a cuántos miembros llegaron sus correos.
result-partner-period-until = Se pueden presentar objeciones hasta el { $until }.
result-partner-period-over = El plazo para presentar objeciones terminó el { $until }.
result-partner-period-days = Se pueden presentar objeciones durante al menos { $days } días tras el final de la votación.
result-partner-period-until-erased = Solo se pueden presentar objeciones hasta que se borren los datos personales.
result-partner-not-told = Hasta el { $at }, { $partner } no había comunicado a los miembros lo registrado en su nombre, porque quien supervisa la votación no había aprobado sus direcciones. Por eso no tenían ningún aviso al que objetar.

result-partner-alarm = La entidad asociada, { $partner }, dio la alarma el { $at }.
result-partner-alarm-in-vote = Solo afecta a «{ $title }».
result-partner-alarm-losses = Papeletas perdidas: { $ballots }.
result-partner-alarm-accepted = El administrador de la entidad asociada lo aceptó el { $at }.
result-partner-alarm-earlier = Alarmas anteriores, que figuran en la página de la entidad asociada: { $count }.
result-partner-cause-restored = El servidor de votación se había restaurado y había perdido entradas que la entidad asociada ya había verificado.
result-partner-cause-rolled-back = El servidor de votación había perdido entradas que la entidad asociada ya había verificado, y no constaba ninguna restauración que lo explicara.
result-partner-cause-second-history = El servidor de votación había vuelto a un estado anterior a un escrutinio que la entidad asociada había ayudado a descifrar.
result-partner-cause-changed-weight = El peso o los grupos de un votante no coincidían con el censo fijado al anunciarse la votación.
result-partner-cause-unknown-voter = Alguien tenía una clave o una papeleta en papel sin figurar en el censo al anunciarse la votación ni haber sido añadido públicamente.
result-partner-cause-other-terms = La votación no nombraba a la entidad asociada y su clave según lo acordado.
result-partner-cause-closed-early = Según el reloj de la entidad asociada, la votación se cerró antes de plazo.
result-partner-cause-most-struck = Más de la mitad de las papeletas se han retirado del recuento porque sus votantes fueron excluidos del censo.
result-partner-cause-too-few-voters = Menos de tres personas distintas habían respondido a una pregunta, y su resultado habría revelado su voto.
result-partner-cause-invalid-history = La entidad asociada no pudo verificar lo que había enviado el servidor de votación.
result-partner-cause-vanished = El servidor de votación había comunicado a la entidad asociada que ya no conocía esta votación.
result-partner-cause-partner-restored = El servidor de la entidad asociada se había restaurado, y podía haber olvidado que ya había ayudado a descifrar un escrutinio.
result-partner-cause-count-dropped = La votación se anuló después de que la entidad asociada enviara su parte del recuento. Quien opera el servidor de votación pudo ver antes el resultado.
result-partner-cause-key-missing = La entidad asociada no tenía su mitad de la clave.
result-partner-cause-exposing-sum = Un total podría haber revelado votos: sus papeletas procedían de menos de tres personas, o más de la mitad se habían retirado o sustituido.
result-partner-cause-other = La página de la entidad asociada indica el motivo.

minutes-partner-secret = Votación secreta.
minutes-partner-members-only = Esa página es solo para los miembros, que acceden a ella por el enlace que acompaña al resultado en el servidor de votación.
minutes-partner-single-server = Todas las autoridades funcionan en un mismo servidor, así que sus firmas solo valen lo que la palabra de quien lo opera. La página de la entidad asociada es una segunda fuente.

mail-troubles-partners-button = Abrir la página de entidades asociadas

mail-troubles-partner-headline = La entidad asociada a su servidor de votación no puede cumplir su función
mail-troubles-partner-problem = La entidad asociada que tiene la mitad de la clave no se comunica, no tiene una copia que funcione o ha dado la alarma.
mail-troubles-partner-voters = Pueden votar con normalidad, pero sus papeletas secretas no se pueden contar sin la entidad asociada.
mail-troubles-partner-action = La página de entidades asociadas muestra qué ocurre. Si la entidad asociada no responde o su copia no funciona, llame a su administrador: el escrutinio continúa en cuanto se solucione. Tras una alarma, el escrutinio espera a que su administrador la acepte. Si la alarma no se puede aceptar ni se puede corregir su causa, hay que cancelar la votación y repetirla.
mail-troubles-partner-over = Su servidor de votación ya no espera a su entidad asociada
mail-troubles-partner-outcome = La entidad asociada vuelve a estar lista, o ya no la necesita ninguna elección.

mail-troubles-guarding-headline = Su servidor de votación no puede cumplir su función como entidad asociada
mail-troubles-guarding-problem = Protege las elecciones de otra organización, pero ha perdido el contacto con su servidor, no tiene una copia que funcione o ha dado la alarma.
mail-troubles-guarding-voters = Las papeletas secretas de la otra organización no se pueden contar sin su servidor. La votación en sí no depende de él.
mail-troubles-guarding-action = Abra la página de entidades asociadas para ver qué ocurre y llame al administrador de la otra organización. Acepte una alarma solo cuando entienda su causa: su decisión se publica.
mail-troubles-guarding-over = Su servidor de votación ya no informa de problemas como entidad asociada
mail-troubles-guarding-outcome = Ya puede volver a cumplir su función, o la elección afectada ha terminado.

mail-troubles-away-subject = { $organiser } ha perdido el contacto con su servidor de votación
mail-troubles-away-heading = Hemos perdido el contacto con su servidor de votación
mail-troubles-away-button = Abrir su página de entidades asociadas
mail-troubles-away-text =
    Hola:

    Su servidor de votación en { $partner } protege las elecciones de { $organiser }, pero ha dejado de comunicarse con nosotros. Nuestros miembros pueden seguir votando, pero sus papeletas secretas no se podrán contar hasta que vuelva.

    Compruebe, por favor, que está en marcha y que puede acceder a { $server }. Después se pondrá al día por sí solo.

    { $link }

    Este correo procede de nuestro servidor, porque el suyo no puede avisarle si está caído. Le escribiremos de nuevo cuando vuelva.

mail-troubles-back-subject = Resuelto: su servidor de votación vuelve a estar en contacto con { $organiser }
mail-troubles-back-heading = Su servidor de votación ha vuelto
mail-troubles-back-button = Abrir su página de entidades asociadas
mail-troubles-back-text =
    Hola:

    Su servidor de votación en { $partner } vuelve a estar en contacto con { $organiser }. Gracias.

    { $link }
