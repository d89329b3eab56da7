import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_PROXIES_HELD } from 'voting-sdk/api/limits';
import type { ProxyRules } from '../../meeting/api';
import { CheckField, Fold, NumberField } from '../fields';

/** A common cap in statutes. */
const USUAL_MOST_HELD = 2;

interface ProxyFieldsProps {
  /** Null if there are no proxies. */
  value: ProxyRules | null;
  onChange: (rules: ProxyRules | null) => void;
  /** Further rules, which apply only if there are proxies. */
  children?: ReactNode;
}

/** Allows proxies in an election or a meeting, and caps them. */
export function ProxyFields({ value, onChange, children }: ProxyFieldsProps) {
  const t = useTranslations('admin.meetings.rules');
  // An empty field means the default, and must stay empty while the user types another number.
  const [isEmpty, setIsEmpty] = useState(false);
  return (
    <Fold title={t('title')} isUsed={value !== null}>
      <CheckField
        id="proxies"
        label={t('allow')}
        hint={t('allowHint')}
        checked={value !== null}
        onChange={(isOn) => onChange(isOn ? { most_held: USUAL_MOST_HELD, either: false } : null)}
      />
      {value !== null && (
        <div className="stack">
          <div className="numbers">
            <NumberField
              id="proxies.most_held"
              label={t('mostHeld')}
              hint={t('mostHeldHint')}
              value={isEmpty && value.most_held === USUAL_MOST_HELD ? null : value.most_held}
              defaultValue={USUAL_MOST_HELD}
              max={MAX_PROXIES_HELD}
              onChange={(most) => {
                setIsEmpty(most === null);
                onChange({ ...value, most_held: most ?? USUAL_MOST_HELD });
              }}
            />
            <NumberField
              id="proxies.most_percent"
              label={t('mostPercent')}
              hint={t('mostPercentHint')}
              value={value.most_percent ?? null}
              max={100}
              onChange={(most) => onChange({ ...value, most_percent: most ?? undefined, either: most !== null && value.either })}
            />
          </div>
          {value.most_percent !== undefined && (
            <CheckField label={t('either')} checked={value.either ?? false} onChange={(either) => onChange({ ...value, either })} />
          )}
          {children}
        </div>
      )}
    </Fold>
  );
}
