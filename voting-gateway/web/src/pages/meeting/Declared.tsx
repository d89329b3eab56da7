/** A decision without ballots. Nobody can verify it, so it never appears without the mark that it is the chair's word. */
import { useLocale, useTranslations } from 'use-intl';
import '../../styles/voteResult.css';
import { inLanguage } from '../../i18n/inLanguage';
import { Section } from '../../i18n/sections';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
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
  return <p>{t(item.set_aside_by === 'repeat' ? 'firstRoundOnly' : 'setAside', { count: item.set_aside })}</p>;
}

function Words({ decision }: { decision: Decision }) {
  const t = useTranslations('result.declared');
  const locale = useLocale();
  const region = useRegion();
  const { outcome, by, elected, hands, unchecked } = decision;
  const rules = inLanguage(decision.unchecked_rules, locale);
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
      {rules && <p>{rules.join(' ')}</p>}
      {unchecked && <p>{t(`unchecked.${unchecked}`)}</p>}
    </div>
  );
}
