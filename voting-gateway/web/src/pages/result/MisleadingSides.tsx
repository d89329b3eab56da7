import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import type { Account } from './account';

/** Warns of a motion whose options count against what they say. */
export function MisleadingSides({ sides }: { sides: Account['misleading_sides'] }) {
  const t = useTranslations('result');
  if (!sides) return null;
  return (
    <Notice tone="warning">
      <p>{t('misleadingSides', { first: sides.in_favour, second: sides.against })}</p>
    </Notice>
  );
}
