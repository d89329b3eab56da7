import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import { Scale } from 'voting-sdk/api/scale';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { decimalSign, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { saveFile } from '../../ui/saveFile';
import { useSentence } from './Sentences';
import { type QuestionFacts, sheetOf } from './sheet';
import { summarize } from './summary';
import { unopenedIn } from './Unopened';
import { useInvalid } from './useInvalid';
import { useRuleName } from './useRuleName';

/** The figures as a file for spreadsheets. */
export function SheetButton({ election, result }: { election: Election; result: ElectionResult }) {
  const t = useTranslations('result');
  const region = useRegion();
  const invalid = useInvalid(election, result);
  const ruleName = useRuleName();
  const describe = useSentence();

  const factsOf = (place: number): QuestionFacts => {
    const [contest, definition] = [result.contests[place], currentContests(election)[place]];
    if (!contest || !definition) return [];
    const summary = summarize(contest, definition);
    const scale = Scale.of(election, contest);
    const { quorum_percent: percent, quorum_of: of } = definition.thresholds;
    const unopened = unopenedIn(result, place);
    const quorum = percent > 0 ? contest.verdict?.quorum : undefined;
    return [
      [t('columns.rule'), [ruleName(definition), definition.by_head && t('columns.byHead')].filter(Boolean).join(' · ')],
      [t('columns.result'), summary ? describe(summary, scale) : undefined],
      [t('columns.group'), definition.audience?.name],
      [t('columns.entitled'), contest.roll.voters],
      [t('columns.ballots'), contest.ballots],
      [t('columns.quorum'), of === 'voters' ? quorum : undefined],
      [t('columns.quorumWeight'), of === 'weight' && quorum !== undefined ? scale.text(quorum, decimalSign(region)) : undefined],
      [t('columns.paper'), contest.paper?.ballots],
      [t('columns.tellers'), contest.paper ? formatList(contest.paper.tellers, region) : undefined],
      [
        t('columns.unopened'),
        unopened?.effect && `${t('unopened.count', { count: unopened.ballots })} ${t(`unopened.${unopened.effect}`)}`,
      ],
      [t('columns.note'), election.weight_decimals_unknown ? t('unitsUnknown') : undefined],
    ];
  };

  const save = (): void => {
    const words = {
      question: election.title,
      option: t('option'),
      votes: t('votes'),
      share: t('share'),
      outcome: t('outcome'),
      blank: t('blank'),
      abstentions: t('abstentions'),
      invalid: t('invalid'),
      won: (seats: number) => (seats > 1 ? t('seatsWon', { count: seats }) : t('won')),
      vacant: (seats: number) => t('vacant', { count: seats }),
    };
    const text = sheetOf({ ...result, weight_decimals: election.weight_decimals }, words, decimalSign(region), invalid, factsOf);
    saveFile(new Blob([text], { type: 'text/csv;charset=utf-8' }), `result-${election.id.slice(0, 8)}.csv`);
  };
  return (
    <button type="button" className="link-button" onClick={save}>
      {t('sheet')}
    </button>
  );
}
