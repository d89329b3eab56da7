/** A teller's form for one question. It ends with a review, because figures are final as soon as another teller's are equal. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { formOf } from 'voting-sdk/ballot/form';
import { cells, isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { decimalSign } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { UnansweredWithdrawals } from '../admin/UnansweredWithdrawals';
import { FiguresTable } from './FiguresTable';
import { PaperProblem } from './PaperProblem';
import { Rankings } from './Rankings';
import { enterFigures, type Figures, type PaperCount, paperQuery, useRefresh } from './service';
import { useCells } from './useCells';
import { useImpossible } from './useImpossible';

interface FiguresFormProps {
  id: string;
  contest: Contest;
  count: PaperCount;
  /** Somebody who is only a teller may not read the requests for withdrawals. */
  isOrganiser?: boolean;
  onDone: () => void;
}

/** What is typed in each field, by a cell's index or the kind of ballot. An empty field means 0. */
type Typed = Record<string, string>;

const sum = (figures: number[]): number => figures.reduce((all, one) => all + one, 0);
const typedOf = ({ valid, blank, invalid, votes = [] }: Figures, write: (units: number) => string): Typed =>
  Object.fromEntries(
    [...votes.entries(), ...Object.entries({ valid, blank, invalid })].map(([key, figure]) => [key, write(figure)]),
  );

export function FiguresForm({ id, contest, count: { contest: index, mine, weight }, isOrganiser, onDone }: FiguresFormProps) {
  const t = useTranslations('paper.figures');
  const refresh = useRefresh(id);
  const { scale, votes: inVotes } = useVotes();
  const mark = decimalSign(useRegion());
  const write = (units: number): string => scale.text(units, mark);
  const [typed, setTyped] = useState<Typed>(mine ? typedOf(mine, write) : {});
  const [rankings, setRankings] = useState(mine?.rankings ?? []);
  const [isReviewing, setIsReviewing] = useState(false);
  const [isChecked, setIsChecked] = useState(false);
  const entering = useMutation({
    mutationFn: (figures: Figures) => enterFigures(id, index, figures).finally(refresh),
    onSuccess: onDone,
  });

  const form = formOf(contest.method);
  const [rules, counted, named] = [rulesOf(contest), cells(contest), useCells(contest)];
  const hasOneMark = form === 'marks' && counted.max === 1;
  const parsed = (key: string | number): number | null => scale.parse(typed[key]?.trim() || '0', mark);
  const figure = (key: string | number): number => parsed(key) ?? 0;
  const votes = counted.options.map((_, cell) => figure(cell));
  const rest = { blank: contest.allow_blank ? figure('blank') : 0, invalid: figure('invalid') };
  const figures: Figures =
    form === 'ranking'
      ? { ...rest, valid: sum(rankings.map((ranking) => ranking.weight)), rankings }
      : { ...rest, valid: hasOneMark ? sum(votes) : figure('valid'), votes };
  const total = figures.valid + figures.blank + figures.invalid;
  const sums = { total: inVotes(total), weight: inVotes(weight) };
  // The gateway refuses both. Figures that leave out most of the votes are almost always heads counted instead of shares.
  const refusal = total > weight ? 'tooMany' : total < weight - total ? 'tooFew' : null;
  const impossible = useImpossible(contest, figures);
  // Figures that are half typed are bound to disagree.
  const objections = isChecked ? impossible : [];

  const field = (key: string | number, label: string, hint?: string) => (
    <Field
      key={key}
      label={label}
      hint={hint}
      error={parsed(key) === null ? t('wrong', { decimals: scale.decimals }) : objections.find((one) => one.field === key)?.text}
      // A field of the type `number` would take the decimal mark of the browser, and not that of the page.
      {...(scale.decimals > 0 ? { inputMode: 'decimal' } : { type: 'number', inputMode: 'numeric', min: 0, step: 1 })}
      value={typed[key] ?? ''}
      onChange={({ target: { value } }) => setTyped((before) => ({ ...before, [key]: value }))}
    />
  );
  const read = (found: Figures): void => {
    setRankings(found.rankings ?? []);
    setTyped(typedOf(found, write));
  };
  const review = (event: FormEvent): void => {
    event.preventDefault();
    entering.reset();
    setIsChecked(true);
    setIsReviewing(impossible.length === 0 && Object.keys(typed).every((key) => parsed(key) !== null));
  };
  return (
    <>
      {form === 'ranking' && <Rankings id={id} index={index} contest={contest} onRead={read} />}
      <form className="stack" onSubmit={review}>
        {form === 'scores' && <p>{t('points')}</p>}
        {rules.total_points !== undefined && <p>{t('own.total', { total: rules.total_points })}</p>}
        {isYesNo(rules) && <p>{t('own.yesNo')}</p>}
        {rules.ballot === 'strike-outs' && <p>{t('own.strikeOuts')}</p>}
        <div className="stack">
          {form !== 'ranking' && named.map(([cell, name]) => field(cell, name))}
          {form !== 'ranking' && !hasOneMark && field('valid', t('valid'), t('validHint'))}
          {contest.allow_blank && field('blank', t(contest.motion ? 'abstentions' : 'blank'))}
          {field('invalid', t('invalid'), contest.allow_blank ? undefined : t('invalidHint'))}
        </div>
        <p>{t('total', sums)}</p>
        {objections[0] && (
          <Notice tone="danger" urgent>
            {objections[0].text}
          </Notice>
        )}
        <div>
          <Button type="submit" variant="primary">
            {t('review')}
          </Button>
        </div>
      </form>
      <Dialog
        open={isReviewing}
        title={t('of', { title: contest.title })}
        onDismiss={() => setIsReviewing(false)}
        actions={
          <>
            <Button
              variant="primary"
              busy={entering.isPending}
              aria-disabled={refusal !== null}
              onClick={() => entering.mutate(figures)}
            >
              {t('enter')}
            </Button>
            <Button onClick={() => setIsReviewing(false)}>{t('back')}</Button>
          </>
        }
      >
        <FiguresTable contest={contest} figures={figures} />
        {refusal ? <Notice tone="danger">{t(refusal, sums)}</Notice> : <p>{t('final')}</p>}
        {!refusal && total < weight && <Notice tone="warning">{t('missing', sums)}</Notice>}
        {isReviewing && !refusal && (isOrganiser ? <UnansweredWithdrawals id={id} /> : <PendingWithdrawal id={id} />)}
        {entering.error && <PaperProblem error={entering.error} />}
      </Dialog>
    </>
  );
}

/** Warns a teller that their figures may end the time for approving a withdrawal. */
function PendingWithdrawal({ id }: { id: string }) {
  const t = useTranslations('paper.figures.withdrawal');
  const { data } = useQuery(paperQuery(id));
  if (!data?.withdrawal_pending) return null;
  return (
    <Notice tone="warning" title={t('title')} urgent>
      <p>{t('body')}</p>
    </Notice>
  );
}
