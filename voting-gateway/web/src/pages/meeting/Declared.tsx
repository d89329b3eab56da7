/** A decision without ballots. Nobody can verify it, so it never appears without the mark that it is the chair's word. */
import { useTranslations } from 'use-intl';
import '../../styles/voteResult.css';
import { Section } from '../../i18n/sections';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Decision, stands } from './business';

/** It loads its own texts, so a page needs no section for it. */
export function Declared({ decision }: { decision: Decision }) {
  return (
    <Section name="result">
      <Words decision={decision} />
    </Section>
  );
}

/** Says how many early ballots of an item were not counted. It loads its own texts. */
export function SetAside({ count }: { count: number }) {
  if (count === 0) return null;
  return (
    <Section name="result">
      <SetAsideWords count={count} />
    </Section>
  );
}

function SetAsideWords({ count }: { count: number }) {
  return <p>{useTranslations('result.declared')('setAside', { count })}</p>;
}

function Words({ decision }: { decision: Decision }) {
  const t = useTranslations('result.declared');
  const region = useRegion();
  const { outcome, by, elected, hands, unchecked } = decision;
  const sentence = t(outcome, { by: t(`by.${by}`), count: elected.length, names: formatList(elected, region) });
  if (!stands(decision)) {
    return (
      <div>
        <p>{t('retracted', { reason: decision.retracted_because ?? '' })}</p>
        <p className="muted">
          <s>{sentence}</s>
        </p>
      </div>
    );
  }
  return (
    <div role="status">
      <p className="vote-result-sentence">{sentence}</p>
      {hands && (
        <p>
          {t(hands.abstaining === undefined ? 'hands' : 'handsAndAbstentions', {
            inFavour: hands.in_favour,
            against: hands.against,
            count: hands.abstaining ?? 0,
          })}
        </p>
      )}
      <p className="muted">{t('mark')}</p>
      {unchecked && <p>{t(`unchecked.${unchecked}`)}</p>}
    </div>
  );
}
