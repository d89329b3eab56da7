/** Tells voters of corrections, and of an election that replaces another or was replaced. */
import { useTranslations } from 'use-intl';
import type { Correction } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import { canVote } from '../../services/elections';
import { useAccount } from '../../session';
import { ButtonLink } from '../../ui/Button';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { CancelReason } from '../cancelled';
import { relevantCorrections } from './relevant';
import { inWords } from './words';

type Texts = Pick<Election, 'title' | 'description' | 'contests'>;

export interface RemarksProps {
  of: Partial<Pick<Election, 'id' | 'corrections' | 'replaces' | 'replaced_by' | 'standing' | 'hasVoted'> & Texts>;
  /** Keeps to this question's page of the ballot. That shows the corrected words, so the originals are folded. */
  question?: number;
  /** The texts of a ballot that is cast without a review. The originals are folded if it has the corrected words. */
  shown?: (string | undefined)[];
  /** Whether that ballot decides a motion. */
  hasMotion?: boolean;
  /** Leaves out what concerns the whole election, because an earlier page has said it. */
  isLater?: boolean;
  /** Lines without a box, for the projector. */
  isPlain?: boolean;
}

export default function Remarks({ of, question, shown, hasMotion = false, isLater = false, isPlain = false }: RemarksProps) {
  const t = useTranslations('mistakes.correction');
  const corrections = relevantCorrections(of.corrections, question, isLater);
  if (isPlain) return <CorrectionLines corrections={corrections} />;
  const texts = question === undefined ? shown : textsOf(of, question);
  // A name or a motion's wording decides what a vote is for, so the voter must see the change once. Here no review follows to show it.
  const mustBeSeen = shown !== undefined && (hasMotion || corrections.some(isOfName));
  return (
    <>
      {of.replaced_by && <Replaced id={of.id} by={of.replaced_by} />}
      {of.replaces && !isLater && <Replaces earlier={of.replaces} isDue={canVote({ standing: of.standing }) && !of.hasVoted} />}
      {corrections.length > 0 && texts && (
        // The key unfolds it again for a further correction, if the voter has folded it.
        <details key={corrections.length} className="more" open={mustBeSeen || !showsAll(texts, corrections)}>
          <summary>{t('title', { count: corrections.length })}</summary>
          <CorrectionLines corrections={corrections} />
        </details>
      )}
      {corrections.length > 0 && !texts && (
        <Notice title={t('title', { count: corrections.length })}>
          <CorrectionLines corrections={corrections} />
        </Notice>
      )}
    </>
  );
}

const isOfName = ({ place, person }: Correction): boolean => place === 'option' || person !== undefined;

function textsOf({ title, description, contests }: Partial<Texts>, question: number): (string | undefined)[] {
  const contest = contests?.[question];
  return [title, description, contest?.title, contest?.text, ...(contest?.options.map((one) => one.description) ?? [])];
}

/** Whether a page has the corrected words, which a translation does not. Names see to their own. */
function showsAll(texts: (string | undefined)[], corrections: Correction[]): boolean {
  const newest = new Map<string, string>();
  for (const correction of corrections) {
    const { place, question, option, corrected } = correction;
    if (!isOfName(correction)) newest.set(`${place} ${question} ${option}`, corrected);
  }
  return [...newest.values()].every((text) => texts.includes(text));
}

export function CorrectionLines({ corrections }: { corrections: Correction[] }) {
  const t = useTranslations('mistakes.correction');
  const region = useRegion();
  return corrections.map((correction, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two corrections may say the same.
    <p key={at} style={{ overflowWrap: 'anywhere' }}>
      {inWords(t, correction, region)}
    </p>
  ));
}

export function Replaced({ id, by }: { id: string | undefined; by: string }) {
  const t = useTranslations('mistakes.replaced');
  const account = useAccount();
  // The earlier election's ballot page takes its voting links over to the new one.
  const hasLink = id !== undefined && account?.election_id === id;
  return (
    <Notice tone="warning" title={t('title')}>
      <p>{t('body')}</p>
      <ButtonLink to={hasLink ? `/app/elections/${id}/vote` : `/app/elections/${by}`} variant="primary">
        {t('go')}
      </ButtonLink>
    </Notice>
  );
}

function Replaces({ earlier, isDue }: { earlier: NonNullable<Election['replaces']>; isDue: boolean }) {
  const t = useTranslations('mistakes.replaces');
  const { reason, was_open: wasOpen, result_may_be_known: mayBeKnown } = earlier;
  return (
    <Notice tone={wasOpen && isDue ? 'warning' : 'info'} title={t('title')}>
      {wasOpen && <p>{t(isDue ? 'again' : 'void')}</p>}
      <CancelReason of={reason}>{(words) => t('reason', { reason: words })}</CancelReason>
      {mayBeKnown && <p>{t('known')}</p>}
    </Notice>
  );
}
