/** Lists a meeting's decisions without ballots, its amendments and its adjournments. */
import { useTranslations } from 'use-intl';
import type { Minuted, MinutedAdjournment, MinutedAmendment, MinutedDecision } from 'voting-sdk/audit/minuted';
import type { Ruling } from 'voting-sdk/audit/proceeding';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { useHands } from '../result/hands';

export function ProceedingFindings({ proceedings }: { proceedings: Minuted[] }) {
  const t = useTranslations('verify.proceedings');
  return (
    <>
      <h3 className="verify-vote">{t('title')}</h3>
      <p>{t('limits')}</p>
      <p>{t('unchecked')}</p>
      <ol className="stack">
        {[...proceedings.entries()].map(([place, minuted]) => (
          <li key={place} className="stack-tight verify-vote">
            {minuted.kind === 'decision' && <Decision {...minuted} />}
            {minuted.kind === 'amendment' && <Amendment {...minuted} />}
            {minuted.kind === 'adjournment' && <Adjournment {...minuted} />}
          </li>
        ))}
      </ol>
    </>
  );
}

export function useRulingText(): (ruling: Ruling) => string {
  const t = useTranslations('verify.votes');
  return (ruling) =>
    ruling.kind === 'elected'
      ? t('elected', { names: ruling.names.join(', ') })
      : t(ruling.kind === 'carried' ? 'carried' : 'lost');
}

function Decision({ title, wording, manner, hands, ruling, amends, retraction }: MinutedDecision) {
  const t = useTranslations('verify');
  const outcome = useRulingText()(ruling);
  const write = useHands('verify');
  const figures = hands && write(hands.inFavour, hands.against, hands.abstaining ?? undefined);
  return (
    <>
      <h4>{amends === null ? t('proceedings.decision', { title }) : t('proceedings.onAmendment', { motion: amends })}</h4>
      {retraction !== null && (
        <p>
          <strong>{t('proceedings.retracted', { reason: retraction })}</strong>
        </p>
      )}
      <p>{t('proceedings.chairsWord')}</p>
      <dl className="facts small">
        <Fact term={t('proceedings.wording')} text={wording} />
        <Fact term={t('proceedings.manner')} text={t(`proceedings.${manner === 'casting vote' ? 'castingVote' : manner}`)} />
        <Fact term={t('proceedings.figures')} text={figures} />
        <dt>{t('votes.result')}</dt>
        <dd>{retraction === null ? <strong>{outcome}</strong> : <s>{outcome}</s>}</dd>
      </dl>
    </>
  );
}

function Amendment({ motion, wording, isWithdrawn, vote }: MinutedAmendment) {
  const t = useTranslations('verify.proceedings');
  return (
    <>
      <h4>{t('amendment', { motion })}</h4>
      <dl className="facts small">
        <Fact term={t('proposed')} text={wording} />
      </dl>
      {vote !== null && <p>{t('ballot', { title: vote })}</p>}
      {isWithdrawn && <p>{t('withdrawn')}</p>}
    </>
  );
}

function Adjournment({ until, place, wasInquorate, beginsSecondCall }: MinutedAdjournment) {
  const t = useTranslations('verify.proceedings');
  const region = useRegion();
  return (
    <>
      <h4>{t('adjournment', { until: formatDateTime(until, region) })}</h4>
      {place && (
        <dl className="facts small">
          <Fact term={t('place')} text={place} />
        </dl>
      )}
      {wasInquorate && <p>{t('inquorate')}</p>}
      {beginsSecondCall && <p>{t('secondCall')}</p>}
    </>
  );
}

export function Fact({ term, text }: { term: string; text: string | null }) {
  if (!text) return null;
  return (
    <>
      <dt>{term}</dt>
      <dd className="verify-wording">{text}</dd>
    </>
  );
}
