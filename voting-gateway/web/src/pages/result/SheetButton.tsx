import { useLocale, useTranslations } from 'use-intl';
import { ROUND_STEPS } from 'voting-sdk/api/names';
import type { ContestResult, Election, ElectionResult } from 'voting-sdk/api/types';
import { inLanguage } from '../../i18n/inLanguage';
import { decimalSign, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { saveFile } from '../../ui/saveFile';
import { type Account, scaleOf } from './account';
import { type CountWords, countRows } from './countSheets';
import { useExplanations } from './Explanations';
import { isPartial, partOf, type QuestionOutcome } from './outcome';
import { useSentence } from './Sentences';
import { type QuestionFacts, sheetOf } from './sheet';
import { useStanding } from './useStanding';
import { useTerms } from './useTerms';

interface SheetButtonProps {
  election: Election;
  /** Their marks include a casting vote. */
  accounts: Account[];
  /** The same, as the count has left them. */
  counted?: Account[];
  outcomes?: QuestionOutcome[];
  posts?: ElectionResult['posts_without_vote'];
  /** The steps of each question's last count. */
  contests: Pick<ContestResult, 'rounds'>[];
}

/** The figures as a file for spreadsheets. */
export function SheetButton({ election, accounts, counted = accounts, outcomes, posts = [], contests }: SheetButtonProps) {
  const locale = useLocale();
  const t = useTranslations('result');
  const aboutElection = useTranslations('election');
  const aboutVote = useTranslations('vote');
  const region = useRegion();
  const termsOf = useTerms();
  const describe = useSentence();
  const explain = useExplanations(election.id, accounts);
  const standing = useStanding();

  const factsOf = (account: Account): QuestionFacts => {
    const { audience, entitled, ballots, quorum, paper, unopened } = account;
    const gone = election.contests[account.contest]?.withdrawn_people ?? [];
    const withdrawn = gone.map(({ name, reason }) => aboutElection('leftOutOf', { name, reason }));
    const part = partOf(outcomes, election.id, account.contest);
    const verdict = describe(counted.find(({ contest }) => contest === account.contest) ?? account);
    const ofRound = isPartial(part) ? (inLanguage(part?.round.summary, locale) ?? verdict) : undefined;
    return [
      [t('columns.rule'), termsOf(account).ruleInFull],
      [t('columns.result'), inLanguage(part?.outcome.summary, locale) ?? verdict],
      [t('thisRound'), ofRound],
      [t('columns.explanation'), explain(account).sentences.join(' ') || undefined],
      [aboutElection('leftOut'), withdrawn.join(' · ') || undefined],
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
        unopened?.effect && `${t('unopened.count', { ballots: unopened.ballots })} ${t(`unopened.${unopened.effect}`)}`,
      ],
      [t('columns.note'), election.weight_decimals_unknown ? t('unitsUnknown') : undefined],
    ];
  };

  const countWords: CountWords = {
    heading: (number, total, leftOut) => {
      const names = formatList(leftOut, region);
      if (leftOut.length === 0) return total > 1 ? t('counts.all', { number, total }) : t('option');
      return total > 1 ? t('counts.without', { number, total, names }) : t('counts.only', { names });
    },
    step: ({ step, value }, names) => {
      const known = ROUND_STEPS.find((one) => one === step);
      const label = known ? t(`steps.${known}`, { names: names.join(', ') }) : step;
      return value === undefined ? label : `${label} (${t('counts.value', { value: value.replace('.', decimalSign(region)) })})`;
    },
    transferred: t('columns.transferred'),
    exhausted: t('exhausted'),
    lost: t('counts.lost'),
    quota: ({ method }) => t(method === 'instant-runoff' ? 'counts.toWin' : 'counts.quota'),
    chosen: t('counts.chosen'),
  };
  const countsOf = (account: Account) =>
    countRows(account, contests[account.contest]?.rounds ?? [], countWords, decimalSign(region));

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
      withdrawn: aboutVote('withdrawn'),
      won: (seats: number, kind: Account['kind']) =>
        kind === 'lists' ? t('seatsWon', { count: seats }) : t(kind === 'candidates' ? 'elected' : 'won'),
      vacant: (seats: number) => t('vacant', { count: seats }),
      standing,
    };
    const unvoted = posts.map(({ title, summary }) => ({ title, outcome: inLanguage(summary, locale) ?? '' }));
    const text = sheetOf(accounts, { ...words, unvoted }, decimalSign(region), factsOf, countsOf);
    saveFile(new Blob([text], { type: 'text/csv;charset=utf-8' }), `result-${election.id.slice(0, 8)}.csv`);
  };
  return (
    <button type="button" className="link-button" onClick={save}>
      {t('sheet')}
    </button>
  );
}
