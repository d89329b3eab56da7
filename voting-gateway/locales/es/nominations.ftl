mail-nominations-subject = { $title }: convocatoria de propuestas
mail-nominations-heading = { $title }
mail-nominations-button = Ver las propuestas
mail-nominations-text =
    Hola, { $name }:

    Está abierto el plazo de propuestas para «{ $title }».

    { $call }

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    Votará con el mismo enlace y el mismo código. No los comparta: cualquier persona que los tenga puede actuar en su lugar.

    { $contact }

    { $organiser }

mail-nominations-posts = Buscamos candidaturas para: { $posts }.
mail-nominations-seat = { $post } (1 puesto)
mail-nominations-seats = { $post } ({ $seats } puestos)
mail-nominations-stand = Puede proponer a otra persona o presentar su propia candidatura.
mail-nominations-stand-if-eligible = Si cumple los requisitos, también puede presentar su propia candidatura.
mail-nominations-motions = Los miembros pueden presentar mociones.
mail-nominations-supporters = Avales necesarios para cada propuesta: { $number }. Quien la presenta cuenta como primer aval, salvo que se trate de su propia candidatura.
mail-nominations-deadline = Envíe sus propuestas a más tardar el { $time }.
mail-nominations-support-deadline = Puede aceptar o avalar una propuesta hasta el { $time }.

mail-nomination-consent-subject = { $title }: ¿desea presentarse?
mail-nomination-consent-heading = { $title }
mail-nomination-consent-button = Aceptar o rechazar
mail-nomination-consent-text =
    Hola, { $name }:

    Han propuesto su candidatura para «{ $post }». { $proposer }

    Indíquenos a más tardar el { $time } si se presenta. Si acepta, podrá añadir una presentación y una foto, que se publicarán con su nombre. Hasta entonces, su candidatura no se muestra a los miembros.

    { $link }

    Si el enlace no funciona, entre en { $code_page } e introduzca este código de acceso:
    { $access_code }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-admitted-subject = { $title }: la propuesta ha sido admitida
mail-nomination-admitted-heading = { $title }
mail-nomination-admitted-button = Ver las propuestas
mail-nomination-admitted-text =
    Hola, { $name }:

    Esta propuesta para «{ $title }» ha sido admitida:

    { $nomination }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-standing-subject = { $title }: su nombre figura en la papeleta
mail-nomination-standing-heading = { $title }
mail-nomination-standing-button = Ver las propuestas
mail-nomination-standing-text =
    Hola, { $name }:

    Su candidatura ha sido admitida. Su nombre figura en la papeleta de «{ $title }» para «{ $post }».

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-refused-subject = { $title }: la propuesta no ha sido admitida
mail-nomination-refused-heading = { $title }
mail-nomination-refused-button = Ver las propuestas
mail-nomination-refused-text =
    Hola, { $name }:

    Esta propuesta para «{ $title }» no ha sido admitida:

    { $nomination }

    El motivo indicado es: { $reason }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-reworded-subject = { $title }: su aval ya no cuenta
mail-nomination-reworded-heading = { $title }
mail-nomination-reworded-button = Ver las propuestas
mail-nomination-reworded-text =
    Hola, { $name }:

    Usted avaló esta propuesta para «{ $title }»:

    { $nomination }

    Desde entonces se ha modificado, por lo que su aval ya no cuenta.

    { $again }

    { $link }

    { $advice }

    { $contact }

    { $organiser }

mail-nomination-proposer = La propuesta es de { $name }.
mail-nomination-of-candidate = { $name }, para «{ $post }»
mail-nomination-of-motion = La moción «{ $name }»
mail-nomination-support-again = Lea la nueva versión. Si está de acuerdo, vuelva a avalarla a más tardar el { $time }.
mail-nomination-support-late = Lea la nueva versión. Si está de acuerdo, comuníqueselo a los organizadores, porque el plazo para avalarla en línea ha terminado.
mail-nomination-own-link = No reenvíe este correo: cualquier persona que tenga el enlace puede responder en su lugar.

result-nominations-motions = Mociones de los miembros
result-nominations-elected = Elección sin oposición ni votación para «{ $post }»: { $names }.
result-nominations-vacancies = Hay menos candidaturas que los { $seats } puestos, por lo que los demás quedan vacantes.
result-nominations-nobody = No hay candidaturas para «{ $post }», por lo que el cargo queda vacante.
result-nominations-cancelled = No hay candidaturas.
