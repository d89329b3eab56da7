minutes-title = Acta: { $title }
minutes-page = Página { $page } de { $pages }
minutes-unpublished = Este resultado aún no se ha publicado.
minutes-weighted = { $people } (votos: { $votes })
minutes-missing-characters = Los caracteres que este documento no puede mostrar aparecen como [U+…], con su número Unicode. El sitio web muestra la grafía original.
minutes-missing-fonts = Para imprimirlos, el servidor necesita más fuentes. Quien lo administra puede instalarlas en Debian o Ubuntu con: apt install { $packages }
minutes-numbered = { $number }. { $title }

minutes-units-unknown = El censo ya no está disponible. Si sus ponderaciones tenían decimales, los votos que siguen se expresan en décimas, centésimas o partes menores. Los porcentajes y el resultado no cambian.
minutes-units-verify = El registro cuenta en pasos de { $unit } votos. Para ver las mismas cifras que aquí, ejecute «voting verify» con «{ $option }».

minutes-facts-voting = Periodo de votación
minutes-facts-entitled = Con derecho a voto
minutes-facts-voted = Participación
minutes-facts-ballot = Tipo de votación
minutes-facts-trustees = Custodios
minutes-facts-quorum = Cuórum

minutes-secrecy-open = Votación abierta. Las papeletas se publican con seudónimo.
minutes-secrecy-server = Votación secreta. El servidor guardaba la clave, por lo que su operador habría podido descifrar papeletas.
minutes-secrecy-trustees = Votación secreta. Custodios necesarios para descifrar: { $threshold } de { $count }.
minutes-secrecy-weak = Al bastar tan pocos, quien administra el servidor podría haber obtenido dos resultados y deducido votos al compararlos.
minutes-secrecy-mixed = Las papeletas con preferencias se mezclaron antes de descifrarlas y se publican de forma anónima.

minutes-quorum-of-meeting = Cuórum de la asamblea
minutes-quorum-met = alcanzado ({ $conditions })
minutes-quorum-missed = no alcanzado ({ $conditions })
minutes-quorum-people = miembros: { $counted }, mínimo: { $needed }
minutes-quorum-votes = votos: { $counted }, mínimo: { $needed }

minutes-incident-added = Votantes añadidos
minutes-incident-change = { $what }, el { $at }. Motivo: { $reason }
minutes-incident-restored = Servidor restaurado
minutes-incident-restored-at = El { $at }, a partir de una copia de seguridad del { $copied }.
minutes-incident-lost = Los votos emitidos entre esos dos momentos solo cuentan si se volvieron a emitir.
minutes-incident-nothing-lost = No debería faltar ningún voto confirmado.
minutes-incident-extended = La votación se prorrogó hasta el { $until }.

minutes-question-attachment = Anexo «{ $name }», SHA-256: { $hash }
minutes-question-ballots = Papeletas
minutes-question-invalid = Nulos
minutes-question-share-of = Base de los porcentajes
minutes-question-needed = Mayoría necesaria
minutes-question-paper = Papeletas en papel incluidas: { $count }, escrutadas por { $tellers }. Esa parte del resultado se basa en su recuento.

minutes-table-share = Porcentaje
minutes-table-total = Total final
minutes-table-outcome = Resultado
minutes-table-step = Paso { $number }
minutes-table-against = vs. { $number }
minutes-table-pairs = «vs. 1» es el número de votos que sitúan una opción por delante de la opción 1, y así sucesivamente.
minutes-table-too-wide = La página del resultado muestra el recuento completo.

minutes-steps-surplus = transferencia del excedente de { $names }
minutes-steps-exclusion = eliminación de { $names }
minutes-steps-adjustment = ajuste de las cuotas
minutes-steps-fill = asignación de los puestos restantes

minutes-mark-elected = Elegido/a
minutes-mark-vacant = Vacante

minutes-meeting-opened = Apertura
minutes-meeting-closed = Cierre
minutes-meeting-members = Miembros
minutes-meeting-secret-votes = Secreto del voto
minutes-meeting-running = La asamblea aún no ha terminado, por lo que esta acta está incompleta.
minutes-meeting-no-votes = No se ha celebrado ninguna votación.
minutes-meeting-not-called = Puntos no sometidos a votación
minutes-meeting-place = Lugar
minutes-meeting-announced = Convocada para
minutes-meeting-attendance = Asistencia máxima
minutes-meeting-no-quorum = La asamblea no alcanzó el cuórum en ningún momento, por lo que no pudo adoptar acuerdos.
minutes-meeting-no-quorum-yet = La asamblea aún no ha alcanzado el cuórum.
minutes-meeting-not-reached = Puntos no tratados
minutes-meeting-waiting = Puntos pendientes del orden del día

minutes-item-continued = { $title } (continuación)
minutes-item-added = Añadido durante la sesión
minutes-item-not-put = Este punto no se sometió a votación.

minutes-wording-original = Texto original
minutes-wording-final = Texto definitivo
minutes-wording-unchanged = La moción conserva su texto original.

minutes-amendment = Enmienda { $number }
minutes-amendment-adds = Añadir «{ $new }».
minutes-amendment-strikes = Suprimir «{ $old }».
minutes-amendment-replaces = Sustituir «{ $old }» por «{ $new }».
minutes-amendment-wording = La moción quedaría así:
minutes-amendment-withdrawn = Se retiró la enmienda { $number }.
minutes-amendment-undecided = No se ha decidido sobre la enmienda { $number }.

minutes-set-aside-amended = Votos anticipados no computados: { $number }. Los votos sobre el texto original no cuentan para la moción enmendada.
minutes-set-aside-cancelled = Votos anticipados no computados: { $number }. Se descartaron al cancelarse su votación.
minutes-set-aside-repeated = Votos anticipados no trasladados: { $number }. Solo contaron en la primera vuelta.
minutes-set-aside-decided = Votos anticipados no computados: { $number }. Se descartaron cuando la presidencia declaró una decisión tomada sin papeletas.

minutes-decision-on-amendment = Decisión sobre la enmienda { $number }
minutes-decision-tie = La votación terminó en empate, que resolvió la presidencia. Un recuento solo muestra el empate, no esa decisión.
minutes-decision-retracted = Esta decisión se retiró el { $at } y queda sin efecto. Motivo: { $reason }
minutes-decision-was = Se había registrado

minutes-adjournment = Aplazamiento
minutes-adjourned = La asamblea se aplazó.
minutes-adjourned-without-quorum = No había cuórum, y la asamblea se aplazó.
minutes-adjourned-until = Aplazada hasta
minutes-adjourned-place = Nuevo lugar
minutes-adjourned-second-call = Cuórum en segunda convocatoria
minutes-adjourned-members = Miembros necesarios
minutes-adjourned-votes = Votos necesarios
minutes-adjourned-any-attendance = Basta cualquier asistencia
minutes-adjourned-resumed = Reanudación

minutes-secretary-explanation = Los pasajes con una línea al margen los ha redactado la secretaría. No forman parte del registro verificable.
minutes-secretary-label = Redactado por la secretaría
minutes-secretary-mover = Propuesto por
minutes-secretary-seconder = Secundado por

minutes-vote-numbered = Votación { $number }
minutes-vote-secret = Votación secreta
minutes-vote-by-name = Votación nominal
minutes-vote-from-floor = Propuesta durante la sesión
minutes-vote-follows = Sigue a la votación { $number }
minutes-vote-present = Presentes
minutes-vote-represented = Representados
minutes-vote-early = Ausentes con voto anticipado
minutes-vote-held = Esta votación ya se ha escrutado. Su resultado no se ha publicado, porque las cifras podrían revelar qué votó cada miembro.
minutes-vote-unfinished = Esta votación aún no tiene resultado.
minutes-vote-cancelled = Esta votación se anuló. Motivo: { $reason }

minutes-names-title = Detalle nominal de la votación { $number }
minutes-names-member = Miembro
minutes-names-label = Correo o número de socio
minutes-names-choice = Voto
minutes-names-abstained = Abstención
minutes-names-by-proxy = { $name } (por delegación)
minutes-names-not-entitled = Sin derecho a voto
minutes-names-on-paper = Votó en papel

minutes-verify-title = Cómo verificar el resultado
minutes-verify-held = Mientras no se publiquen las cifras de una votación, el registro no es público. La presidencia puede entregarlo a quien deba auditarlo. Los pasos siguientes serán posibles cuando se publiquen todas las cifras.
minutes-verify-unpublished = El registro no es público hasta que se publique el resultado. Los pasos siguientes serán posibles a partir de entonces.
minutes-verify-single-server = Todas las autoridades funcionan en un mismo servidor, así que las firmas del registro solo valen lo que la palabra de quien lo opera.
minutes-verify-how =
    Puede repetir el recuento en su navegador en esta dirección:
    { $address }
    Allí también puede descargar el registro y comprobarlo con «voting verify». El comando debe mostrar estas cifras, este identificador y la huella de cada resultado, y la huella de la red como «genesis».
minutes-verify-id = Identificador
minutes-verify-network = Huella de la red
minutes-verify-report = Huella del resultado
minutes-verify-lot-seed = Semilla del sorteo

minutes-sign-place = Lugar y fecha
minutes-sign-returning-officer = Presidencia de la mesa
minutes-sign-chair = Presidencia
minutes-sign-secretary = Secretaría
