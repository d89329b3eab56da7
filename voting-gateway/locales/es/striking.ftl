mail-struck-subject = { $title }: se le ha excluido del censo
mail-struck-heading = Se le ha excluido del censo
mail-struck-text =
    Hola, { $name }:

    La organización de «{ $title }» le ha excluido del censo, por lo que ya no puede votar. Este es el motivo que ha indicado:

    { $reason }

    { $ballot }

    Si cree que se trata de un error, póngase en contacto con la organización cuanto antes.

    { $contact }

    { $organiser }

mail-struck-ballot-secret = Si ya había votado, su papeleta no cuenta. Se ha retirado del recuento sin descifrarla.
mail-struck-ballot-open = Si ya había votado, su papeleta no cuenta.

mail-striking-announced = Quien no tenga derecho a voto puede ser excluido del censo, en cuyo caso su papeleta no cuenta.
