import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { decimalSign, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { saveFile } from '../../ui/saveFile';
import { type Account, scaleOf } from './account';
import { useExplanations } from './Explanations';
import { useSentence } from './Sentences';
import { type QuestionFacts, sheetOf } from './sheet';
import { useStanding } from './useStanding';
import { useTerms } from './useTerms';

/** The figures as a file for spreadsheets. */
export function SheetButton({ election, accounts }: { election: Election; accounts: Account[] }) {
  const t = useTranslations('result');
  const region = useRegion();
  const termsOf = useTerms();
  const describe = useSentence();
  const explain = useExplanations(election.id, accounts);
  const standing = useStanding();

  const factsOf = (account: Account): QuestionFacts => {
    const { audience, entitled, ballots, quorum, paper, unopened } = account;
    return [
      [t('columns.rule'), termsOf(account).ruleInFull],
      [t('columns.result'), describe(account)],
      [t('columns.explanation'), explain(account).sentences.join(' ') || undefined],
      [t('columns.group'), audience],
      [t('columns.entitled'), entitled.voters],
      [t('columns.struck'), account.struck],
      [t('columns.ballots'), ballots],
      [t('columns.quorum'), quorum?.of === 'voters' ? quorum.needed : undefined],
      [t('columns.quorumWeight'), quorum?.of === 'weight' ? scaleOf(account).text(quorum.needed, decimalSign(region)) : undefined],
      [t('columns.paper'), paper?.ballots],
      [t('columns.tellers'), paper && formatList(paper.tellers, region)],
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
      figures: {
        votes: t('votes'),
        'no-votes': t('columns.noVotes'),
        'first-preferences': t('firstPreferences'),
        'final-round': t('total'),
        points: t('points'),
        victories: t('columns.victories'),
      },
      share: t('share'),
      outcome: t('outcome'),
      blank: t('blank'),
      abstentions: t('abstentions'),
      invalid: t('invalid'),
      won: (seats: number, kind: Account['kind']) =>
        kind === 'lists' ? t('seatsWon', { count: seats }) : t(kind === 'candidates' ? 'elected' : 'won'),
      vacant: (seats: number) => t('vacant', { count: seats }),
      standing,
    };
    const text = sheetOf(accounts, words, decimalSign(region), factsOf);
    saveFile(new Blob([text], { type: 'text/csv;charset=utf-8' }), `result-${election.id.slice(0, 8)}.csv`);
  };
  return (
    <button type="button" className="link-button" onClick={save}>
      {t('sheet')}
    </button>
  );
}
