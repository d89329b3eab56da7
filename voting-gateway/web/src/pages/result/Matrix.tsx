import { useId } from 'react';
import { useVotes } from '../../ui/votes';
import { More, Wide } from './More';

interface MatrixProps {
  title: string;
  /** Rendered outside the table, because a `<caption>` would scroll with it. */
  caption: string;
  /** The row option's figure against the column option. */
  cells: number[][];
  nameOf: (place: number) => string;
}

/** Every option against every other; the larger figure of each pair is bold. */
export function Matrix({ title, caption, cells, nameOf }: MatrixProps) {
  const { votes } = useVotes();
  const id = useId();
  return (
    <More title={title}>
      <p id={id} className="muted small">
        {caption}
      </p>
      <Wide title={title}>
        <table className="table table-dense pairs" aria-label={title} aria-describedby={id}>
          <thead>
            <tr>
              <td />
              {cells.map((_, column) => (
                <th key={column} scope="col" className="number">
                  {nameOf(column)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {cells.map((row, line) => (
              <tr key={line}>
                <th scope="row">{nameOf(line)}</th>
                {row.map((figure, column) => (
                  <td key={column} className={`number${figure > (cells[column]?.[line] ?? 0) ? ' cell-elected' : ''}`}>
                    {line === column ? '–' : votes(figure)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Wide>
    </More>
  );
}
