mail-link-voted = In Ihrem Namen wurde bereits eine Stimme abgegeben. Falls sie nicht von Ihnen stammt, wenden Sie sich bitte sofort an die Wahlleitung: Mit diesem Link lässt sie sich nicht ändern.
mail-link-voted-again = In Ihrem Namen wurde bereits eine Stimme abgegeben. Falls sie nicht von Ihnen stammt, stimmen Sie mit diesem Link ab. Ihr Stimmzettel ersetzt dann den früheren.
mail-link-voted-paper = In Ihrem Namen wurde bereits eine Stimme abgegeben. Falls sie nicht von Ihnen stammt, wenden Sie sich bitte sofort an die Wahlleitung. Sie können auf Papier abstimmen; dann zählt dieser Stimmzettel.
mail-link-gave-proxy = In Ihrem Namen wurde eine Vollmacht erteilt, die weiterhin gilt. Falls sie nicht von Ihnen stammt, öffnen Sie diesen Link und widerrufen Sie sie.
mail-link-voted-as-proxy = Mit Vollmachten, die Ihnen erteilt wurden, ist bereits abgestimmt worden. Falls Sie das nicht waren, wenden Sie sich bitte sofort an die Wahlleitung.
mail-link-tied = Mit diesem Link können Sie nur auf dem Gerät abstimmen, auf dem Ihr alter Link benutzt wurde. Falls es nicht Ihres ist, wenden Sie sich bitte sofort an die Wahlleitung.
