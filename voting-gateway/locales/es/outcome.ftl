result-outcome = Resultado
result-outcome-of = Resultado de «{ $title }»
result-outcome-undecided = No se ha decidido nada.
result-outcome-no-answer = Ninguna respuesta ha ganado.
result-outcome-inconclusive = Las papeletas en línea que quedaron selladas podrían haber cambiado el resultado.
result-outcome-casting-seats = El voto de calidad de la presidencia decidió quién ocupa cada puesto.
result-outcome-casting-vote = Lo decidió el voto de calidad de la presidencia.

result-outcome-awaits-vote = Todavía no hay resultado.
result-outcome-awaits-round = Falta el resultado de otra ronda.
result-outcome-awaits-publication = La última votación ya se ha escrutado, pero su resultado no se ha publicado.
result-outcome-awaits-casting-vote = Hay empate. Está pendiente el voto de calidad de la presidencia.

result-round-superseded = Esta ronda ya no cuenta, porque se repitió la votación.
result-round-tied = La votación terminó en empate.
result-round-seats-tied = Por un empate, la votación no decidió quién ocupa cada puesto.
result-round-partly-tied = La votación eligió a { $names } y dejó un empate por resolver.
result-round-run-off = En esta ronda no se eligió a nadie, por lo que se pasó a una nueva vuelta.
result-round-partly-run-off = Esta ronda eligió a { $names } y dio paso a una nueva vuelta.
result-round-undecided = Esta ronda no decidió la cuestión.

result-notice-dealt-with = Punto ya tratado.
result-notice-amended = La asamblea ha enmendado esta moción.
