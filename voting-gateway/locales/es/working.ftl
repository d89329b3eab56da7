result-quota = Cuota
result-last-quota = Cuota en el último paso
mail-figures-left-out = fuera del recuento (primeras preferencias: { $votes })
mail-figures-passed-on = votos transferidos (primeras preferencias: { $votes })
minutes-sheet-count = Recuento { $number } de { $count }
minutes-sheet-left-out = Fuera del recuento
minutes-sheet-last-majority = Mayoría necesaria en el último paso
minutes-sheet-exhausted = Sin más preferencias
minutes-sheet-lost = Pérdida por redondeo
minutes-sheet-value = valor de transferencia { $value }
minutes-sheet-chosen = el recuento designa a { $names }

result-other-rules = Este resultado se certificó con las reglas de recuento anteriores.
result-other-elected = Las reglas de recuento actuales elegirían a { $names }.
result-other-nobody = Las reglas de recuento actuales no elegirían a nadie.
result-other-carried = Con las reglas de recuento actuales, la moción quedaría aprobada.
result-other-rejected = Con las reglas de recuento actuales, la moción no quedaría aprobada.
result-other-chosen = Con las reglas de recuento actuales, la decisión sería: { $names }.
result-other-no-proposal = Con las reglas de recuento actuales, no se aprobaría ninguna propuesta.
result-other-tie = Con las reglas de recuento actuales, una persona tendría que resolver un empate.
result-other-then-tie = Después, una persona tendría que resolver un empate.

result-misleading-sides = Puede que este resultado no refleje la voluntad de quienes votaron. Por el orden de las opciones, los votos por «{ $first }» cuentan a favor de la moción y los votos por «{ $second }» cuentan en contra.
