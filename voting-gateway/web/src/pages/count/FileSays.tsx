/** Shows how a file was parsed, so that the user can spot mistakes before counting. */
import { useTranslations } from 'use-intl';
import { formOf } from '../../ballot/form';
import { Details } from '../../ui/Details';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Refusal, ShownBallot, Told } from './asked';
import { useFormatName, usePlainly } from './words';

interface FileSaysProps {
  file: string;
  told: Told;
  /** The ambiguities that the user has resolved. */
  answered: Refusal[];
  onAgain: (question: Refusal) => void;
}

/** The most names shown. */
const MANY = 12;
/** The most notes shown unfolded. */
const FEW = 5;

export function FileSays({ file, told, answered, onAgain }: FileSaysProps) {
  const t = useTranslations('count');
  const region = useRegion();
  const formatName = useFormatName();
  const { candidates, notes } = told;
  return (
    <section className="card stack" aria-labelledby="file-says">
      <h2 id="file-says" className="h3">
        {file}
      </h2>
      <dl className="facts">
        <dt>{t('takenFor')}</dt>
        <dd>{formatName(told.format, told.is_workbook, told.taken_for)}</dd>
        <dt>{t('ballots')}</dt>
        <dd>{formatDecimal(told.ballots, region)}</dd>
        <dt>{t('candidates', { count: candidates.length })}</dt>
        <dd>
          {formatList(candidates.slice(0, MANY), region)}
          {candidates.length > MANY && ` ${t('more', { count: candidates.length - MANY })}`}
        </dd>
        {answered.map((question) => (
          <Answered key={question.setting} question={question} onAgain={onAgain} />
        ))}
      </dl>
      <div className="stack-tight">
        <h3 className="field-legend">{t('first')}</h3>
        <ul className="ballots-read">
          {told.first.map((ballot, place) => (
            <li key={place} className="spread">
              <Ballot ballot={ballot} isRanked={formOf(told.method) === 'ranking'} />
            </li>
          ))}
        </ul>
      </div>
      {notes.length > 0 && (
        <div className="stack-tight">
          <h3 className="field-legend">{t('notes')}</h3>
          <Notes notes={notes.slice(0, FEW)} />
          {notes.length > FEW && (
            <Details title={t('moreNotes', { count: notes.length - FEW })}>
              <Notes notes={notes.slice(FEW)} />
            </Details>
          )}
        </div>
      )}
    </section>
  );
}

/** The parser's notes on skipped data and assumptions. */
export function Notes({ notes }: { notes: readonly string[] }) {
  const plainly = usePlainly();
  return (
    <ul className="notes-read" lang="en">
      {notes.map((note) => (
        <li key={note}>{plainly(note)}</li>
      ))}
    </ul>
  );
}

function Answered({ question, onAgain }: { question: Refusal; onAgain: (question: Refusal) => void }) {
  const t = useTranslations('count');
  if (question.setting === null) return null;
  return (
    <>
      <dt>{t(`settings.${question.setting}`)}</dt>
      <dd>
        <button type="button" className="link-button" onClick={() => onAgain(question)}>
          {t('change')}
        </button>
      </dd>
    </>
  );
}

/** A ballot in words: “1. Ada, 2. Bob”. */
function Ballot({ ballot: { count, says }, isRanked }: { ballot: ShownBallot; isRanked: boolean }) {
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
