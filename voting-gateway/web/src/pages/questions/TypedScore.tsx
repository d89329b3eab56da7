import type { ReactNode } from 'react';
import { optionClass } from '../../ui/option';

interface TypedScoreProps {
  max: number;
  value: number | null;
  isWithdrawn: boolean;
  hidden: boolean;
  onChange: (value: number | null) => void;
  /** The option's name and notes. */
  children: ReactNode;
}

/** An option with a field for its score, on a scale that is too long for buttons. */
export function TypedScore({ max, value, isWithdrawn, hidden, onChange, children }: TypedScoreProps): ReactNode {
  return (
    <label className={`${optionClass(false, isWithdrawn)} option-score`} hidden={hidden}>
      <span className="option-words">{children}</span>
      <input
        className="input score-input"
        type="number"
        inputMode="numeric"
        min={0}
        max={max}
        disabled={isWithdrawn}
        value={value ?? ''}
        onChange={(event) => {
          const typed = event.target.valueAsNumber;
          onChange(Number.isNaN(typed) ? null : Math.min(max, Math.max(0, Math.trunc(typed))));
        }}
      />
    </label>
  );
}
