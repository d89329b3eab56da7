/** A list of checkboxes. It uses indices, because a file can contain a name twice. */
interface CheckListProps {
  legend: string;
  names: readonly string[];
  ticked: readonly number[];
  /** Indices that are always ticked. */
  fixed?: readonly number[];
  onChange: (ticked: number[]) => void;
}

export function CheckList({ legend, names, ticked, fixed = [], onChange }: CheckListProps) {
  return (
    <fieldset>
      <legend className="field-legend">{legend}</legend>
      <div className="check-list">
        {names.map((name, place) => (
          <label key={place} className="check">
            <input
              type="checkbox"
              checked={ticked.includes(place) || fixed.includes(place)}
              disabled={fixed.includes(place)}
              onChange={({ target }) => onChange([...names.keys()].filter((at) => (at === place ? target.checked : ticked.includes(at))))}
            />
            {name}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

/** Returns the indices of `names` in `among`. */
export const placesOf = (names: readonly string[], among: readonly string[]): number[] => [...among.keys()].filter((at) => names.includes(among[at] ?? ''));

/** Returns the names at the given indices. */
export const namesAt = (places: readonly number[], among: readonly string[]): string[] => among.filter((_, at) => places.includes(at));
