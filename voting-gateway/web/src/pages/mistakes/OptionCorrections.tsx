import { useTranslations } from 'use-intl';
import type { Correction } from 'voting-sdk/api/elections';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { changeOf } from './words';

/** The corrections of an option's name and description, below its words. */
export default function OptionCorrections({ corrections }: { corrections: Correction[] }) {
  const t = useTranslations('mistakes.correction');
  const region = useRegion();
  return corrections.map((correction, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two corrections may say the same.
    <span key={at} className="option-note">
      <b>{t('beside', { at: formatDateTime(correction.at, region) })}</b> {changeOf(t, correction)}
    </span>
  ));
}
