/** A ballot paper to print. Nothing on it identifies the voter: it depends only on their questions and their weight. */
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import { Scale } from 'voting-sdk/api/scale';
import type { Contest, Election } from 'voting-sdk/api/types';
import { useVotes } from '../../ui/votes';
import { Heading, Lead, Options, SHEET, Title, useChoices, Wording } from './BallotParts';
import type { Divide } from './BallotRuler';
import { type Part, piecesOf } from './sheets';

interface BallotPaperProps {
  election: Election;
  /** The indices of its questions. */
  contests: number[];
  /** The voter's weight. Without it, the office fills it in by hand. */
  weight?: number;
  divide: Divide;
}

export function BallotPaper({ election, contests: indices, weight, divide }: BallotPaperProps) {
  const t = useTranslations('paper.ballot');
  const all = currentContests(election);
  const contests = indices.flatMap((index) => all[index] ?? []);
  const { scale, plural } = useVotes(Scale.of(election));
  const isWeighted = weight !== scale.one && contests.some(({ by_head: byHead }) => !byHead);
  const weightLine = weight === undefined ? t('weightBlank') : t('weight', plural(weight));
  const sheets = divide(indices);
  return (
    // Like a letter, the paper and each of its sheets end a page, unless nothing follows them.
    <article className="letter" aria-label={t('title')}>
      {sheets.map((parts, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a sheet is known by its number.
        <div key={at} className="letter ballot-sheet" style={{ ...SHEET, maxWidth: '100%' }}>
          <Heading election={election} weight={isWeighted ? weightLine : undefined} sheet={at + 1} sheets={sheets.length} />
          {parts.map((part) => {
            const contest = contests[part.question];
            return (
              contest && <Question key={part.question} id={election.id} contest={contest} part={part} isWeighted={isWeighted} />
            );
          })}
        </div>
      ))}
    </article>
  );
}

function Question({ id, contest, part, isWeighted }: { id: string; contest: Contest; part: Part; isWeighted: boolean }) {
  const { choices, columns } = useChoices()(contest);
  const text = piecesOf(contest.text)
    .slice(...part.pieces)
    .join('');
  const shown = choices.slice(...part.options);
  return (
    <section>
      <Title contest={contest} isContinued={part.isContinued} />
      {text && <Wording text={text} />}
      {shown.length > 0 && (
        <>
          <Lead id={id} contest={contest} isWeighted={isWeighted} />
          <Options choices={shown} columns={columns} />
        </>
      )}
    </section>
  );
}
