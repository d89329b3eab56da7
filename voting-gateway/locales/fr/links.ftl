mail-link-voted = Un vote a déjà été enregistré en votre nom. S’il ne vient pas de vous, prévenez immédiatement les organisateurs : ce lien ne permet pas de le modifier.
mail-link-voted-again = Un vote a déjà été enregistré en votre nom. S’il ne vient pas de vous, votez avec ce lien. Votre bulletin remplacera le précédent.
mail-link-voted-paper = Un vote a déjà été enregistré en votre nom. S’il ne vient pas de vous, prévenez immédiatement les organisateurs. Vous pouvez voter sur papier, et c’est ce bulletin qui comptera.
mail-link-gave-proxy = Une procuration a été donnée en votre nom, et elle reste valable. Si elle ne vient pas de vous, ouvrez ce lien et révoquez-la.
mail-link-voted-as-proxy = Des votes ont déjà été émis avec les procurations que vous détenez. S’ils ne viennent pas de vous, prévenez immédiatement les organisateurs.
mail-link-tied = Ce lien ne permet de voter que sur l’appareil où l’ancien a été utilisé. Si cet appareil n’est pas le vôtre, prévenez immédiatement les organisateurs.
