/** Asks a nominee whether they stand for a post's reserved seats. Each yes becomes a public label. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { partsOfLabel, withSeat } from './facts';

interface Props {
  /** The labels for which seats are reserved, such as `gender=woman`. */
  offered: string[];
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

export function ReservedSeats({ offered, chosen, onChange }: Props): ReactNode {
  const t = useTranslations('nominate.reserved');
  return offered.map((seat) => (
    <fieldset key={seat}>
      <legend className="field-legend">{t('ask', partsOfLabel(seat))}</legend>
      <label className="check">
        <input
          type="checkbox"
          checked={chosen.includes(seat)}
          onChange={({ target }) => onChange(withSeat(chosen, seat, target.checked))}
        />
        {t('yes', partsOfLabel(seat))}
      </label>
      <p className="field-hint">{t('hint')}</p>
    </fieldset>
  ));
}
