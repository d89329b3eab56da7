### Refusals that voters can meet, and which every language should therefore have. `en/refusals.ftl` says how to write them.

## Voting

refusal-ballot-on-old-wording = La asamblea ha enmendado esta moción, así que un voto sobre el texto original no contaría. Vote el nuevo texto cuando se someta a votación.
reason-option_withdrawn = Una de sus opciones se ha retirado. Recargue la página y vuelva a elegir.
reason-not_entitled = La papeleta incluye una pregunta en la que usted no puede votar. Recargue la página.
reason-unanswered = En la papeleta falta una de sus preguntas. Recargue la página.
reason-too_many_challenges = No puede probar más papeletas. Todavía puede votar.
reason-ballot_voided = Esta papeleta se abrió para una prueba y no cuenta. Vuelva a votar.
reason-short_link_expired = Este enlace ha caducado. Vuelva al sitio del que viene y empiece de nuevo.
reason-no_practice = Este simulacro ha terminado.
reason-election_secret_missing = Al servidor le faltan datos de esta votación. Quien lo administra debe restaurar una copia de seguridad.

## Meetings, partners and trustees

reason-unknown_voter = No se ha encontrado a esta persona. Vuelva a buscarla.
reason-not_the_member = Ha cambiado de dispositivo o de enlace. Recargue la página.
reason-step_sequence = La asistencia o la delegación de este miembro ha cambiado entretanto. Vuelva a intentarlo.
reason-no_proxies = Aquí no se admiten delegaciones.
reason-not_called = Primero hay que someter la cuestión a votación.
reason-objections_closed = El plazo para reclamar ha terminado. Diríjase a su organización o a la persona que revisa el censo.
reason-trustee_key_sent = Ya se ha enviado una clave con este enlace. Si no fue usted, o si ha perdido el archivo, avise a quien le envió el enlace.

## Downloading the ballots

refusal-export-secret = Las papeletas de esta pregunta son secretas y nunca se han descifrado una por una.
refusal-export-struck-lists = Un archivo no puede reflejar las papeletas que tachan una lista entera, así que su recuento podría dar otro resultado.
refusal-export-only-totals = De las papeletas en papel solo se han anotado los totales, así que el archivo estaría incompleto.

## Delays

reason-archive_unavailable = Se está reconstruyendo el archivo de esta votación. No se ha perdido ninguna papeleta. Vuelva a intentarlo en un momento.
reason-not_certified_yet = Las últimas entradas aún no están confirmadas. Vuelva a intentarlo en un momento.
reason-not_copied_yet = El servidor aún espera su copia de seguridad. Vuelva a intentarlo en un momento.
reason-slow_body = La conexión era demasiado lenta. Vuelva a intentarlo en un momento.
reason-already_done = Esto ya está hecho. Recargue la página.
reason-maybe_done = Un intento anterior se interrumpió y puede haber funcionado. Compruébelo antes de repetirlo.
