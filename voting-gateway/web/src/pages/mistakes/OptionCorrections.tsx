import { useTranslations } from 'use-intl';
import type { Correction } from 'voting-sdk/api/elections';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { changeOf, correctedName } from './words';

/** The notes stand inside the name, which is bold. */
const PLAIN = { fontWeight: 400 };

/** An option's name as it should read; `Remarks` has the original. A translated name has its corrections below it. */
export default function OptionCorrections({ name = '', corrections }: { name: string | undefined; corrections: Correction[] }) {
  const t = useTranslations('mistakes.correction');
  const region = useRegion();
  const right = correctedName(name, corrections);
  if (right !== undefined) return right;
  const ofName = corrections.filter(({ place }) => place === 'option');
  return (
    <>
      {name}{' '}
      {ofName.map((correction, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two corrections may say the same.
        <span key={at} className="option-note" style={PLAIN}>
          <b>{t('beside', { at: formatDateTime(correction.at, region) })}</b> {changeOf(t, correction)}
        </span>
      ))}
    </>
  );
}
