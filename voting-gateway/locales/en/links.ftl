mail-link-voted = A vote has already been recorded in your name. If it was not yours, tell the organisers at once: this link cannot change it.
mail-link-voted-again = A vote has already been recorded in your name. If it was not yours, vote with this link. Your ballot will replace the earlier one.
mail-link-voted-paper = A vote has already been recorded in your name. If it was not yours, tell the organisers at once. You can vote on paper, and that ballot will count instead.
mail-link-gave-proxy = A proxy has been given in your name, and it still applies. If you did not give it, open this link and take it back.
mail-link-voted-as-proxy = Votes have already been cast under proxies that you hold. If you did not cast them, tell the organisers at once.
mail-link-tied = This link lets you vote only on the device that used your old one. If that device is not yours, tell the organisers at once.
