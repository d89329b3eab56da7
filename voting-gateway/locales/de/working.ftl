result-quota = Quote
result-last-quota = Quote im letzten Schritt
mail-figures-left-out = nicht mitgezählt (Erstpräferenzen: { $votes })
mail-figures-passed-on = Stimmen übertragen (Erstpräferenzen: { $votes })
minutes-sheet-count = Auszählung { $number } von { $count }
minutes-sheet-left-out = Nicht mitgezählt
minutes-sheet-last-majority = Nötige Mehrheit im letzten Schritt
minutes-sheet-exhausted = Keine weitere Präferenz
minutes-sheet-lost = Rundungsverlust
minutes-sheet-value = Übertragungswert { $value }
minutes-sheet-chosen = die Auszählung ergibt { $names }

result-other-rules = Dieses Ergebnis wurde nach den früheren Auszählungsregeln festgestellt.
result-other-elected = Nach den heutigen Auszählungsregeln fiele die Wahl auf { $names }.
result-other-nobody = Nach den heutigen Auszählungsregeln wäre niemand gewählt.
result-other-carried = Nach den heutigen Auszählungsregeln wäre der Antrag angenommen.
result-other-rejected = Nach den heutigen Auszählungsregeln wäre der Antrag nicht angenommen.
result-other-chosen = Nach den heutigen Auszählungsregeln wäre die Entscheidung: { $names }.
result-other-no-proposal = Nach den heutigen Auszählungsregeln wäre kein Vorschlag angenommen.
result-other-tie = Nach den heutigen Auszählungsregeln müsste eine Person einen Gleichstand entscheiden.
result-other-then-tie = Danach müsste eine Person einen Gleichstand entscheiden.

result-misleading-sides = Dieses Ergebnis entspricht möglicherweise nicht dem Willen der Abstimmenden. Wegen der Reihenfolge der Antworten zählen Stimmen für „{ $first }“ als Zustimmung zum Antrag und Stimmen für „{ $second }“ als Ablehnung.
