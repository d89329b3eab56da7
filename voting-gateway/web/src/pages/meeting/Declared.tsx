/** A decision without ballots. Nobody can verify it, so it never appears without the mark that it is the chair's word. */
import { useLocale, useTranslations } from 'use-intl';
import '../../styles/voteResult.css';
import { inLanguage } from '../../i18n/inLanguage';
import { Section } from '../../i18n/sections';
import { formatList, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { useHands } from '../result/hands';
import { type AgendaItem, type Decision, stands } from './business';

/** It loads its own texts, so a page needs no section for it. */
export function Declared({ decision }: { decision: Decision }) {
  return (
    <Section name="result">
      <Words decision={decision} />
    </Section>
  );
}

/** Says how many early ballots of an item were set aside. It loads its own texts. */
export function SetAside({ item }: { item: AgendaItem | undefined }) {
  if (!item?.set_aside) return null;
  return (
    <Section name="result">
      <SetAsideWords item={item} />
    </Section>
  );
}

function SetAsideWords({ item }: { item: AgendaItem }) {
  const t = useTranslations('result.declared');
  const ballots = formatNumber(item.set_aside, useRegion());
  return <p>{t(item.set_aside_by === 'repeat' ? 'firstRoundOnly' : 'setAside', { ballots })}</p>;
}

/** States the outcome and how it was reached, as in "Carried on a show of hands: 12 for, 3 against." */
function useSentenceOf({ outcome: ruling, by, elected, hands }: Decision): string {
  const t = useTranslations('result.declared');
  const names = formatList(elected, useRegion());
  const write = useHands('result');
  // Nothing can be rejected without opposition.
  const outcome = t(ruling === 'rejected' ? `${by === 'unopposed' ? 'hands' : by}.rejected` : `${by}.${ruling}`, { names });
  if (!hands) return t('plain', { outcome });
  const values = { outcome, hands: write(hands.in_favour, hands.against, hands.abstaining) };
  if (by === 'casting-vote') return t('afterTie', values);
  return t(ruling === 'elected' ? 'named' : 'counted', values);
}

function Words({ decision }: { decision: Decision }) {
  const t = useTranslations('result.declared');
  const locale = useLocale();
  const { contest, unchecked } = decision;
  const rules = inLanguage(decision.unchecked_rules, locale);
  const sentence = useSentenceOf(decision);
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
      <p className="muted">{t(contest === undefined ? 'mark' : 'markAfterTie')}</p>
      {rules && <p>{rules.join(' ')}</p>}
      {unchecked && <p>{t(`unchecked.${unchecked}`)}</p>}
    </div>
  );
}
