/** The parts of a printed ballot paper. They are measured and printed alike, so their sizes are fixed and their spaces are padding. */
import type { CSSProperties, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Correction, CurrentContest } from 'voting-sdk/api/elections';
import type { Contest, Election } from 'voting-sdk/api/types';
import { formOf, mayShareRanks } from 'voting-sdk/ballot/form';
import { isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { HOME } from '../../basePath';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Ruled } from '../elections/Extras';
import { RuleLines } from '../elections/RuleLines';
import { excerptsOf } from '../mistakes/excerpts';
import { isLimited } from '../ruled/marking';
import { useRule } from '../vote/words';
import { type Choice, choicesOf } from './choices';

/** What A4 and US Letter both have within margins of 17 mm. */
export const SHEET_HEIGHT = '245mm';
/** Black on white in every theme, and one size whatever the reader has set. */
export const SHEET = {
  width: '175mm',
  background: '#fff',
  color: '#000',
  fontSize: '11pt',
  lineHeight: 1.3,
  overflowWrap: 'anywhere',
  '--muted': '#333',
  '--t16': '9.5pt',
} as CSSProperties;

const WIDE = { maxWidth: 'none' } as const;
/** More options than this stand in two columns. */
const MAX_IN_ONE_COLUMN = 12;
/** An option with more characters than this needs the whole width. */
const MAX_NARROW_OPTION = 300;

/** Returns a function that lists what can be chosen in a question, and says in how many columns. */
export function useChoices(): (contest: Contest) => { choices: Choice[]; columns: number } {
  const t = useTranslations('paper.ballot');
  return (contest) => {
    const choices = choicesOf(contest);
    if (contest.motion) choices.push({ name: t('abstain'), mark: 'cross' });
    const isNarrow = choices.every(
      ({ name, description = '', mark }) => mark !== 'yes-no' && name.length + description.length <= MAX_NARROW_OPTION,
    );
    return { choices, columns: isNarrow && choices.length > MAX_IN_ONE_COLUMN ? 2 : 1 };
  };
}

function Corrections({ list = [] }: { list?: Correction[] }) {
  const t = useTranslations('paper.ballot');
  const region = useRegion();
  return list.map((correction, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two corrections may say the same.
    <p key={at} style={WIDE}>
      {t('corrected', { at: formatDateTime(correction.at, region), ...excerptsOf(correction) })}
    </p>
  ));
}

interface HeadingProps {
  election: Pick<Election, 'title' | 'corrections'>;
  /** The line about the voter's weight. */
  weight?: string;
  sheet: number;
  sheets: number;
}

export function Heading({ election: { title, corrections }, weight, sheet, sheets }: HeadingProps) {
  const t = useTranslations('paper.ballot');
  return (
    <header>
      <h2 style={{ fontSize: '17pt', paddingBottom: '2mm' }}>{t('of', { title })}</h2>
      <Corrections list={corrections?.filter(({ place }) => place === 'title')} />
      {sheets > 1 && (
        <p style={WIDE}>
          <strong>{t('sheet', { sheet, sheets })}</strong> {t('together')}
        </p>
      )}
      <p style={WIDE}>{t('anonymous')}</p>
      {weight && <p style={{ ...WIDE, fontWeight: 'bold' }}>{weight}</p>}
    </header>
  );
}

export function Title({ contest: { title }, isContinued }: { contest: Contest; isContinued: boolean }) {
  const t = useTranslations('paper.ballot');
  return <h3 style={{ fontSize: '14pt', padding: '6mm 0 1mm' }}>{isContinued ? t('continued', { title }) : title}</h3>;
}

export const Wording = ({ text }: { text: string }) => <p style={{ ...WIDE, whiteSpace: 'pre-line' }}>{text}</p>;

/** Says how to fill in a ballot that a question's own rules have changed. Returns nothing for any other. */
function useOwnInstructions(contest: Contest): (string | false)[] | undefined {
  const t = useTranslations('paper.ballot.own');
  const rules = rulesOf(contest);
  const { min, max, max_score: most } = contest;
  const total = rules.total_points;
  if (rules.ballot === 'strike-outs') return [t('strikeOuts')];
  if (isYesNo(rules)) return [t('yesNo'), isLimited(contest) && t('mostYes', { max }), min > 1 && t('leastAnswers', { min })];
  return total === undefined
    ? undefined
    : [t('total', { total }), most < total && t('mostPoints', { most }), isLimited(contest) && t('mostPeople', { max })];
}

/** The rules that the paper itself shows in full, or that only let seats stay empty. */
const SHOWN_RULES = ['ballot', 'total_points', 'candidates', 'allows_vacancies'];

function hasFurtherRules(contest: Contest): boolean {
  const rules = rulesOf(contest);
  return rules.ballot === 'yes-no-by-share' || Object.keys(rules).some((key) => !SHOWN_RULES.includes(key));
}

/** Says how to answer a question, and how it is decided. `id` is the election's. The paper states a weight if it `isWeighted`. */
export function Lead({ id, contest, isWeighted }: { id: string; contest: CurrentContest; isWeighted: boolean }) {
  const t = useTranslations('paper.ballot');
  const rule = useRule(contest);
  const isByHead = isWeighted && contest.by_head === true;
  const { attachments = [], method, motion, max, options, withdrawn } = contest;
  const form = formOf(method);
  const ranks = [
    t('rank'),
    max < options.length - withdrawn.length && t('rankMost', { max }),
    contest.min > 1 && t('rankLeast', { min: contest.min }),
    t(mayShareRanks(method) ? 'rankShared' : 'rankOnce'),
  ];
  const how = useOwnInstructions(contest) ?? (form === 'ranking' ? ranks : [rule, t(form === 'marks' ? 'cross' : 'points')]);
  return (
    <div style={{ padding: '2mm 0' }}>
      <Corrections list={contest.corrections} />
      {attachments.length > 0 && (
        <p className="small" style={WIDE}>
          {t('attachments', { names: attachments.map(({ name }) => name).join(', ') })}
        </p>
      )}
      <p style={WIDE}>
        <strong>{[...how, contest.allow_blank && !motion && t('blank'), isByHead && t('byHead')].filter(Boolean).join(' ')}</strong>
      </p>
      <RuleLines contest={contest} withMethod />
      {rulesOf(contest).limits && <Ruled part="limits" contest={contest} />}
      {hasFurtherRules(contest) && (
        <p className="small" style={WIDE}>
          {rulesOf(contest).ballot === 'people' && t('own.alsoForList')}{' '}
          {t('own.apply', { address: `${HOME}/app/elections/${id}` })}
        </p>
      )}
    </div>
  );
}

/** Options run down the first column, and then down the second. */
export function Options({ choices, columns }: { choices: Choice[]; columns: number }) {
  const grid = {
    display: 'grid',
    gridAutoFlow: 'column',
    gridTemplate: `repeat(${Math.ceil(choices.length / columns)}, auto) / repeat(${columns}, minmax(0, 1fr))`,
    alignItems: 'center',
    columnGap: '10mm',
  };
  return (
    <ul style={grid}>
      {choices.map(({ name, description, mark }) => (
        <Option key={`${mark} ${name}`} mark={mark}>
          {name}{' '}
          {description && (
            <span className="small" style={{ display: 'block' }}>
              {description}
            </span>
          )}
        </Option>
      ))}
    </ul>
  );
}

const Box = ({ isRound }: { isRound: boolean }) => (
  <span style={{ width: isRound ? '7mm' : '11mm', height: '7mm', border: '2px solid', borderRadius: isRound ? '50%' : 0 }} />
);

/** An option, after a circle for a cross or a box for a number. A name that can be struck out has neither. Yes and no follow the name. */
function Option({ mark, children }: { mark: Choice['mark']; children: ReactNode }) {
  const t = useTranslations('paper.ballot.own');
  const row = { display: 'grid', gap: '3mm', alignItems: 'center', padding: '1mm 0' };
  if (mark === 'yes-no') {
    // The line leads the eye from the name to its circles.
    return (
      <li style={{ ...row, gridTemplateColumns: 'minmax(0, 1fr) auto', borderBottom: '1px dotted' }}>
        <span>{children}</span>
        <span style={{ display: 'flex', alignItems: 'center', gap: '2mm' }}>
          <Box isRound />
          <span style={{ paddingRight: '8mm' }}>{t('yes')}</span>
          <Box isRound />
          {t('no')}
        </span>
      </li>
    );
  }
  return (
    <li style={{ ...row, gridTemplateColumns: 'auto minmax(0, 1fr)' }}>
      {mark === 'strike' ? <span style={{ width: '14mm' }} /> : <Box isRound={mark === 'cross'} />}
      <span>{children}</span>
    </li>
  );
}
