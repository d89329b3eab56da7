mail-link-voted = Ya se ha registrado un voto en su nombre. Si no es suyo, avise de inmediato a la organización: este enlace no permite cambiarlo.
mail-link-voted-again = Ya se ha registrado un voto en su nombre. Si no es suyo, vote con este enlace. Su papeleta sustituirá a la anterior.
mail-link-voted-paper = Ya se ha registrado un voto en su nombre. Si no es suyo, avise de inmediato a la organización. Puede votar en papel, y esa será la papeleta que cuente.
mail-link-gave-proxy = Se ha delegado el voto en su nombre, y la delegación sigue vigente. Si no lo hizo usted, abra este enlace y revóquela.
mail-link-voted-as-proxy = Ya se ha votado con las delegaciones que usted tiene. Si no lo hizo usted, avise de inmediato a la organización.
mail-link-tied = Este enlace solo permite votar desde el dispositivo en el que se usó el anterior. Si ese dispositivo no es suyo, avise de inmediato a la organización.
