/** Records what the meeting has decided without ballots. The button that names the outcome also confirms it. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { Contest } from 'voting-sdk/api/types';
import { factsOf } from 'voting-sdk/ballot/form';
import { inLanguage } from '../../../../i18n/inLanguage';
import { Button } from '../../../../ui/Button';
import { Dialog } from '../../../../ui/Dialog';
import { formatList } from '../../../../ui/format';
import { useRegion } from '../../../../ui/hooks';
import { Notice } from '../../../../ui/Notice';
import { isProposal, rolesOf } from '../../../elections/roles';
import type { Meeting } from '../../../meeting/api';
import type { OpenTie } from '../../../meeting/business';
import { isWeighted } from '../../../meeting/useCounts';
import { AdminProblem } from '../../AdminProblem';
import { CheckField, NumberField, TextArea } from '../../fields';
import { UnansweredWithdrawals } from '../../UnansweredWithdrawals';
import { useAct } from '../service';
import { useCreation } from '../useCreation';
import { canDecide, type ItemProps } from './course';
import { faultIn, handsOf, NO_FIGURES } from './hands';
import { type NewDecision, recordDecision, setUpQuery } from './service';

/** What is to be decided. */
export interface Matter {
  title: string;
  /** Names it to the server. */
  about: Pick<NewDecision, 'subject' | 'contest' | 'title' | 'wording'>;
  /** Who can be elected. Without any, it is carried or rejected. */
  candidates?: string[];
  seats?: number;
  /** The names of those seats, if they differ. The chair then ticks the elected in their order. */
  seatNames?: string[];
  isUnopposed?: boolean;
  /** A topic has no wording of its own that could be carried. */
  takesWording?: boolean;
  /** Ballots have tied, so only the casting vote is left. */
  isTied?: boolean;
  earlyBallots?: number;
  /** The votes on it so far, in which somebody may have asked for a withdrawal. */
  votes?: string[];
}

/** Returns who stands in a question, or null if it needs ballots. */
function fieldOf(contest: Contest): Pick<Matter, 'candidates' | 'seats'> | null {
  const { method, options, withdrawn, seats } = contest;
  if (isProposal(contest)) return {};
  if (factsOf(method).lists) return null;
  const roles = rolesOf(contest);
  const standing = options.filter((_, place) => !withdrawn.includes(place) && roles[place] === 'person');
  return { candidates: standing.map(({ name }) => name), seats };
}

/** Offers to decide an item of the agenda, unless it needs ballots. */
export function DecideItem({ meeting, item }: ItemProps) {
  const { id, title, kind } = item;
  const contest = useQuery({ ...setUpQuery(meeting.id, id), enabled: kind === 'election' }).data?.contests[0];
  const field = kind === 'election' ? contest && fieldOf(contest) : kind === 'ballot' ? null : {};
  if (!field) return null;
  // The early voters of a cancelled vote were told that they could vote again, so the chair is warned of them too.
  const earlyBallots = item.set_aside_by === 'cancellation' ? item.set_aside : item.early_ballots;
  const matter: Matter = {
    ...field,
    title,
    about: { subject: id },
    seatNames: item.seat_names,
    isUnopposed: item.unopposed !== undefined,
    takesWording: kind === 'topic',
    earlyBallots,
    votes: item.votes,
  };
  return <Decide meeting={meeting} matter={matter} />;
}

/** Offers the casting vote on a tie of ballots. `title` is that of the tied question. */
export function DecideTie({ meeting, tie, title }: { meeting: Meeting; tie: OpenTie; title: string }) {
  const { vote, contest, candidates, seats, seat_names: seatNames } = tie;
  const matter = { title, about: { subject: vote, contest }, candidates, seats, seatNames, isTied: true, votes: [vote] };
  return <Decide meeting={meeting} matter={matter} />;
}

export function Decide({ meeting, matter }: { meeting: Meeting; matter: Matter }) {
  const t = useTranslations('chair.decide');
  const [isAsking, setIsAsking] = useState(false);
  // The ballots had their quorum when they were called.
  const isPossible = matter.isTied || canDecide(meeting);
  return (
    <>
      <Button variant={matter.isTied ? 'primary' : 'secondary'} aria-disabled={!isPossible} onClick={() => setIsAsking(true)}>
        {t(matter.isTied ? 'casting' : 'open')}
      </Button>
      {isAsking && <DecideDialog meeting={meeting} matter={matter} onLeave={() => setIsAsking(false)} />}
    </>
  );
}

interface DialogProps {
  meeting: Meeting;
  matter: Matter;
  onRecorded?: () => void;
  onLeave: () => void;
}

type Ruling = Pick<NewDecision, 'by' | 'outcome' | 'elected'>;

export function DecideDialog({ meeting, matter, onRecorded, onLeave }: DialogProps) {
  const t = useTranslations('chair.decide');
  const common = useTranslations('admin.overview');
  const region = useRegion();
  const { title, about, candidates = [], seats = 0, seatNames, isTied, earlyBallots = 0 } = matter;
  const [isOpen, setIsOpen] = useState(true);
  const [figures, setFigures] = useState(NO_FIGURES);
  const [wording, setWording] = useState('');
  // The chair names whoever are fewer: the winners, or the losers.
  const losers = Math.max(0, candidates.length - seats);
  // Seats with names go in the order of the ticks, which must be the chair's own.
  const startsTicked = !isTied && !seatNames && losers < seats;
  const [ticked, setTicked] = useState(startsTicked ? candidates : []);
  const tickCount = startsTicked ? t('untick', { count: losers }) : t(isTied ? 'tickExactly' : 'tickUpTo', { count: seats });
  const tickRule = seatNames ? t('tickInOrder', { seats: seatNames.join(', ') }) : tickCount;
  const withSeat = (name: string): string => {
    const seat = seatNames?.[ticked.indexOf(name)];
    return seat === undefined ? name : `${name} (${seat})`;
  };
  const [fault, setFault] = useState<ReturnType<typeof faultIn> | 'tickExactly' | 'tickUpTo'>();
  const lead = useRef<HTMLParagraphElement>(null);
  // Focus on a figure would cover the outcomes with a phone's keyboard, and on an outcome it would let Enter record that.
  useEffect(() => lead.current?.focus(), []);
  const close = (): void => {
    // Closing it first gives the focus back to the button that opened it.
    setIsOpen(false);
    setTimeout(onLeave);
  };
  const create = useCreation((body: NewDecision, key) => recordDecision(meeting.id, body, key));
  const recording = useAct(meeting.id, create);
  const leave = (): void => void (recording.isPending || close());

  const fillable = Math.min(seats, candidates.length);
  const record = (ruling: Ruling): void => {
    const count = ruling.elected?.length ?? 0;
    const takesAll = isTied || ruling.by === 'unopposed';
    const isMiscounted = ruling.elected && (takesAll ? count !== fillable : count < 1 || count > seats);
    const tickFault = takesAll ? 'tickExactly' : 'tickUpTo';
    const found = isMiscounted ? tickFault : faultIn(figures, ruling);
    setFault(found);
    if (recording.isError) recording.reset();
    if (found) return;
    const extras = { hands: handsOf(figures), set_aside_early_ballots: earlyBallots > 0 || undefined };
    const onSuccess = (): void => {
      close();
      onRecorded?.();
    };
    recording.mutate({ wording: wording.trim() || undefined, ...about, ...ruling, ...extras }, { onSuccess });
  };
  const choice = (label: string, ruling: Ruling) => (
    <Button key={label} busy={recording.isPending} onClick={() => record(ruling)}>
      {label}
    </Button>
  );
  const isElection = candidates.length > 0;
  const isTicked = isElection && seats > 1;
  const outcomes = (by: 'hands' | 'casting-vote'): ReactNode[] => {
    const rejected = choice(t(`${by}.${isElection ? 'nobody' : 'rejected'}`), { by, outcome: 'rejected' });
    if (!isElection) return [choice(t(`${by}.carried`), { by, outcome: 'carried' }), rejected];
    const elected = isTicked
      ? [choice(t(`${by}.ticked`), { by, elected: seatNames ? ticked : candidates.filter((name) => ticked.includes(name)) })]
      : candidates.map((name) => choice(t(`${by}.elected`, { name }), { by, elected: [name] }));
    return by === 'hands' || (!isTied && candidates.length === 1) ? [...elected, rejected] : elected;
  };

  return (
    <Dialog open={isOpen} title={title} onDismiss={leave} actions={<Button onClick={leave}>{common('back')}</Button>}>
      <p className="small muted session-lead" ref={lead} tabIndex={-1}>
        {t(isTied ? 'wordOnTie' : 'word')}
      </p>
      {earlyBallots > 0 && <Notice tone="warning">{t('setsAside', { count: earlyBallots })}</Notice>}
      {isElection && matter.votes?.map((id) => <UnansweredWithdrawals key={id} id={id} step="deciding" />)}
      {matter.takesWording && <TextArea label={t('wording')} rows={2} value={wording} onChange={setWording} />}
      {isTicked && (
        <fieldset>
          <legend className="field-legend">{tickRule}</legend>
          {candidates.map((name) => (
            <CheckField
              key={name}
              label={withSeat(name)}
              checked={ticked.includes(name)}
              onChange={(isOn) => setTicked(isOn ? [...ticked, name] : ticked.filter((other) => other !== name))}
            />
          ))}
        </fieldset>
      )}
      {!isTied && (
        <Way legend={t('hands.legend')}>
          <div className="hands">
            {(['in_favour', 'against', 'abstaining'] as const).map((kind) => (
              <NumberField
                key={kind}
                label={t(`figures.${kind}`)}
                min={0}
                max={meeting.roll.voters}
                value={figures[kind]}
                onChange={(count) => setFigures({ ...figures, [kind]: count })}
              />
            ))}
          </div>
          <p className="field-hint">{t(isWeighted(meeting) ? 'figures.weighted' : 'figures.hint')}</p>
          <div className="row">{outcomes('hands')}</div>
        </Way>
      )}
      {fault && (
        <Notice tone="danger" urgent>
          {fault === 'tickExactly' || fault === 'tickUpTo' ? t(fault, { count: fillable }) : t(`faults.${fault}`)}
        </Notice>
      )}
      {recording.error && <Refusal error={recording.error} />}
      {!isTied && (!isElection || matter.isUnopposed) && (
        <Way legend={t(isElection ? 'unopposed.election' : 'unopposed.legend')}>
          <div>
            {choice(isElection ? t('unopposed.elected', { names: formatList(candidates, region) }) : t('unopposed.carried'), {
              by: 'unopposed',
              elected: seatNames ? ticked : undefined,
            })}
          </div>
        </Way>
      )}
      {meeting.rules?.casting_vote && (
        <Way legend={t(isTied ? 'casting-vote.ballots' : 'casting-vote.legend')}>
          <div className="row">{outcomes('casting-vote')}</div>
        </Way>
      )}
    </Dialog>
  );
}

/** Only the server compares the hands with the attendance and the majority. */
function Refusal({ error }: { error: unknown }) {
  const t = useTranslations('chair.decide');
  const locale = useLocale();
  const reason = inLanguage(problemFrom(error).translations, locale);
  if (reason === undefined) return <AdminProblem error={error} />;
  return (
    <Notice tone="danger" title={t('faults.refused')} urgent>
      <p>{reason}</p>
    </Notice>
  );
}

function Way({ legend, children }: { legend: string; children: ReactNode }) {
  return (
    <fieldset>
      <legend className="field-legend">{legend}</legend>
      <div className="stack-tight">{children}</div>
    </fieldset>
  );
}
