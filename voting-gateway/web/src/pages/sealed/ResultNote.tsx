import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election, Sealing } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { Notice } from '../../ui/Notice';
import { Ruled } from '../elections/Extras';
import { PartnerNote } from '../partner';
import { hasTooFew, hasTrustees, namesOf } from './sealing';

interface ResultNoteProps {
  election: Election;
  sealing: Sealing;
  final: boolean;
}

/** Shows the state of the decryption and, once final, the trustees who decrypted. */
export function ResultNote({ election, sealing, final }: ResultNoteProps) {
  const t = useTranslations('sealed');
  const { phase, voted } = election;
  const given = sealing.trustees.filter(({ decrypted }) => decrypted).length;
  const isDecrypted = sealing.decrypted || given >= sealing.threshold;
  const partner = partnerOf(sealing);
  if (final && partner && given > 0) return <p className="small muted">{t('partner.decrypted', { name: partner.name })}</p>;
  if (final && (given === 0 || !hasTrustees(election))) return null;
  if (final) return <p className="small muted">{t('result.finalNote', { names: namesOf(sealing, ({ decrypted }) => decrypted) })}</p>;
  if (hasTooFew(election)) return <Notice tone="warning" title={t('counting.title')}>{t('counting.tooFew', { voted, min: sealing.min_ballots })}</Notice>;
  if (phase === 'closed' && partner && !isDecrypted) return <PartnerNote election={election} parts={['count']} />;
  if (phase === 'closed') {
    const mayTie = election.contests.some((contest) => rulesOf(contest).ties?.includes('person'));
    if (mayTie && (isDecrypted || !hasTrustees(election))) return <Ruled part="awaited" decision="possible-tie" />;
    return (
      <Notice title={t('counting.title')}>
        <p role="status">{isDecrypted || !hasTrustees(election) ? t('counting.enough') : t('counting.body', { given, threshold: sealing.threshold })}</p>
      </Notice>
    );
  }
  return (
    <Notice title={t('result.openTitle')}>
      <p>{t('result.openBody')}</p>
    </Notice>
  );
}
