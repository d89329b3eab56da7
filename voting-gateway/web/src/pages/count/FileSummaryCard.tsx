/** Shows how a file was parsed, so that the user can spot mistakes before counting. */
import { useTranslations } from 'use-intl';
import { formOf } from 'voting-sdk/ballot/form';
import { Details } from '../../ui/Details';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { type Refusal, type Remark, type SampleBallot, type FileSummary, subjectOf } from './protocol';
import { Advice } from './Advice';
import { useFormatName } from './words';

interface FileSummaryCardProps {
  file: string;
  summary: FileSummary;
  /** The ambiguities that the user has resolved. */
  answered: Refusal[];
  onAgain: (question: Refusal) => void;
}

/** The most names shown. */
const MAX_NAMES = 12;
/** The most notes shown unfolded. */
const MAX_NOTES = 5;

export function FileSummaryCard({ file, summary, answered, onAgain }: FileSummaryCardProps) {
  const t = useTranslations('count');
  const region = useRegion();
  const formatName = useFormatName();
  const { candidates, notes } = summary;
  return (
    <section className="card stack" aria-labelledby="file-says">
      <h2 id="file-says" className="h3">
        {file}
      </h2>
      <dl className="facts">
        <dt>{t('takenFor')}</dt>
        <dd>{formatName(summary.format, summary.is_workbook, summary.taken_for)}</dd>
        <dt>{t('ballots')}</dt>
        <dd>{formatDecimal(summary.ballots, region)}</dd>
        <dt>{t('candidates', { count: candidates.length })}</dt>
        <dd>
          {formatList(candidates.slice(0, MAX_NAMES), region)}
          {candidates.length > MAX_NAMES && ` ${t('more', { count: candidates.length - MAX_NAMES })}`}
        </dd>
        <AnsweredQuestions answered={answered} onAgain={onAgain} />
      </dl>
      <div className="stack-tight">
        <h3 className="field-legend">{t('first')}</h3>
        <ul className="ballots-read stack-tight">
          {summary.first.map((ballot, place) => (
            <li key={place} className="spread">
              <Ballot ballot={ballot} isRanked={formOf(summary.method) === 'ranking'} />
            </li>
          ))}
        </ul>
      </div>
      {notes.length > 0 && (
        <div className="stack-tight">
          <h3 className="field-legend">{t('notes')}</h3>
          <Notes notes={notes.slice(0, MAX_NOTES)} />
          {notes.length > MAX_NOTES && (
            <Details title={t('moreNotes', { count: notes.length - MAX_NOTES })}>
              <Notes notes={notes.slice(MAX_NOTES)} />
            </Details>
          )}
        </div>
      )}
    </section>
  );
}

/** The parser's notes on skipped data and assumptions. */
export function Notes({ notes }: { notes: readonly Remark[] }) {
  return (
    <ul className="stack-tight">
      {notes.map(({ what, advice }) => (
        <li key={what}>
          <span lang="en">{what}</span> {advice && <Advice advice={advice} />}
        </li>
      ))}
    </ul>
  );
}

export function AnsweredQuestions({ answered, onAgain }: Pick<FileSummaryCardProps, 'answered' | 'onAgain'>) {
  return answered.map((question) => <AnsweredQuestion key={subjectOf(question)} question={question} onAgain={onAgain} />);
}

function AnsweredQuestion({ question, onAgain }: { question: Refusal; onAgain: (question: Refusal) => void }) {
  const t = useTranslations('count');
  const subject = subjectOf(question);
  if (subject === null) return null;
  return (
    <>
      <dt>{t(`settings.${subject}`)}</dt>
      <dd>
        <button type="button" className="link-button" onClick={() => onAgain(question)}>
          {t('change')}
        </button>
      </dd>
    </>
  );
}

/** A ballot in words: “1. Ada, 2. Bob”. */
function Ballot({ ballot: { count, says }, isRanked }: { ballot: SampleBallot; isRanked: boolean }) {
  const t = useTranslations('count');
  const region = useRegion();
  const rank = (names: string[] | null): string => (names === null ? t('several') : names.length === 0 ? t('nobody') : formatList(names, region));
  const parts = 'scores' in says ? says.scores.map(([name, score]) => `${name}: ${score}`) : says.ranks.map((names, place) => (isRanked ? `${place + 1}. ${rank(names)}` : rank(names)));
  return (
    <>
      <span>{parts.length === 0 ? t('blank') : parts.join(', ')}</span>
      {count !== '1' && <span className="small muted">{t('alike', { count: formatDecimal(count, region) })}</span>}
    </>
  );
}
