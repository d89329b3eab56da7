import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import type { Selection } from 'voting-sdk/ballot';
import { Notice } from '../../ui/Notice';
import { Held } from '../vote/sealed/Held';

interface SealContentsProps {
  title: string;
  contests: readonly Contest[];
  held: readonly Selection[];
}

/** What this device has found in a ballot that another one opened. */
export function SealContents({ title, contests, held }: SealContentsProps) {
  const t = useTranslations('sealed');
  return (
    <>
      <Notice tone="success" title={t('check.holds')} urgent>
        <p>{t('check.compare')}</p>
      </Notice>
      <section className="stack" aria-labelledby="held">
        <h2 id="held" className="h3">
          {t('vote.testedBody')}
        </h2>
        <p className="muted">{title}</p>
        <Held contests={contests} held={held} />
      </section>
    </>
  );
}
