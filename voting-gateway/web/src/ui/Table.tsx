import type { ReactNode } from 'react';

interface TableProps {
  /** The accessible name. */
  label: string;
  /** The visible caption. */
  caption?: string;
  columns: string[];
  rows: { key: string | number; cells: ReactNode[]; isWrong?: boolean }[];
}

/** A table that scrolls horizontally if it is wider than the window. */
export function Table({ label, caption, columns, rows }: TableProps) {
  return (
    <div className="table-wrap" role="region" aria-label={label} tabIndex={0}>
      <table className="table table-dense">
        {caption && <caption>{caption}</caption>}
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells, isWrong }) => (
            <tr key={key} className={isWrong ? 'is-wrong' : undefined}>
              {cells.map((cell, place) => (
                <td key={place}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
