/** Computes an election's task list, from its questions to its result. */
import { isCancelled, type Phase, phaseIndex } from '../../api/phases';
import type { Election, Sealing } from '../../api/types';
import type { Messages } from '../../i18n/messages';
import type { Mailing, Mailings } from '../mail/service';
import { hasAwaited, hasTooFew, stepOf } from '../sealed/sealing';
import type { Issue, Step } from './checklist';
import { isChangeable } from './draft';
import type { Reach } from './service';

/** In chronological order. */
export type TaskName = 'questions' | 'dates' | 'voters' | 'key' | 'publish' | 'invite' | 'letters' | 'open' | 'close' | 'decrypt' | 'count' | 'result' | 'tell';

/** `going`: in progress, automatically or by other people. */
export type TaskState = 'done' | 'todo' | 'going' | 'later';

/** An action that a task offers the organiser. */
export type Deed = 'trustees' | 'edit' | 'check' | 'ceremony' | 'write' | 'remind' | 'letters' | 'lettersOut' | 'lettersBack' | 'open' | 'close' | 'certify' | 'publish';

export type Say = 'dates' | keyof Messages['admin']['tasks']['say'];

export interface Note {
  say?: Say;
  count?: number;
  /** The total. */
  of?: number;
  /** How many are left. */
  rest?: number;
  /** An RFC 3339 time. */
  at?: string;
}

export interface Task {
  name: TaskName;
  state: TaskState;
  note: Note;
  /** The draft's issues that block this task. */
  issues: Issue[];
  deeds: Deed[];
}

/** The inputs of the task list. */
export interface Known {
  election: Pick<Election, 'phase' | 'timing' | 'sealing' | 'contests' | 'start_date' | 'closes_at' | 'discloses'>;
  voted: number;
  roll: number;
  reach: Reach;
  mails: Pick<Mailings, 'can_send' | 'mailings'>;
  /** The issues that prevent publication. */
  issues: Issue[];
  now: number;
}

/** Whether `phase` is `other` or a later phase. */
const isPast = (phase: string, other: Phase): boolean => !isCancelled(phase) && phaseIndex(phase) >= phaseIndex(other);

const task = (name: TaskName, state: TaskState, note: Note = {}, deeds: Deed[] = [], issues: Issue[] = []): Task => ({ name, state, note, deeds, issues });

/** Returns the tasks that apply to an election. */
export function tasksOf(known: Known): Task[] {
  const { election, mails } = known;
  const all = [
    setUp('questions', ['basics', 'questions'], questionsNote(election), known),
    setUp('dates', ['dates'], { say: 'dates' }, known),
    setUp('voters', ['voters'], votersNote(known), known),
    election.sealing && keyTask(election.sealing, known),
    publishTask(known),
    mails.can_send && inviteTask(known),
    lettersTask(known),
    openTask(known),
    closeTask(known),
    election.sealing && decryptTask(election.sealing, known),
    countTask(known),
    resultTask(known),
    mails.can_send && tellTask(known),
  ];
  return all.filter((one) => typeof one === 'object' && one !== null);
}

/** Returns the first task that is due, or else in progress, or else upcoming. */
export const nextOf = (tasks: readonly Task[]): Task | undefined =>
  (['todo', 'going', 'later'] as const).map((state) => tasks.find((one) => one.state === state)).find((one) => one !== undefined);

const questionsNote = ({ contests }: Known['election']): Note => ({
  say: 'questions',
  count: contests.length,
  of: contests.reduce((sum, { options }) => sum + options.length, 0),
});

function votersNote({ reach, mails, election }: Known): Note {
  const count = reach.by_mail + reach.by_letter + reach.own_key;
  // After publication, letters are a separate task.
  const isNews = mails.can_send && reach.by_letter > 0 && isChangeable(election);
  return isNews ? { say: 'votersByLetter', count, rest: reach.by_letter } : { say: 'voters', count };
}

/** Returns a task that is completed in the wizard. */
function setUp(name: TaskName, steps: Step[], note: Note, { election, issues }: Known): Task {
  const found = isChangeable(election) ? issues.filter(({ step }) => steps.includes(step)) : [];
  return found.length > 0 ? task(name, 'todo', {}, ['edit'], found) : task(name, 'done', note);
}

const isKeyMade = (sealing: Sealing, phase: string): boolean => isPast(phase, 'scheduled') || (phase === 'ready' && stepOf(sealing) === null);

const isRule = ({ step }: Issue): boolean => step === 'rules';

function keyTask(sealing: Sealing, { election: { phase }, issues }: Known): Task {
  if (isKeyMade(sealing, phase)) return task('key', 'done', { say: 'keyDone' });
  if (phase === 'draft' && hasAwaited(sealing)) return task('key', 'todo', {}, ['trustees', 'edit']);
  // Editing would abort the ceremony, so it is the secondary action.
  return phase === 'ready' ? task('key', 'going', {}, ['ceremony', 'edit']) : task('key', 'todo', { say: 'keyFirst' }, ['check', 'edit'], issues.filter(isRule));
}

function publishTask({ election: { phase, sealing }, issues }: Known): Task {
  if (isPast(phase, 'scheduled')) return task('publish', 'done', { say: 'public' });
  if (!sealing) return task('publish', 'todo', { say: 'check' }, ['check', 'edit'], issues.filter(isRule));
  return isKeyMade(sealing, phase) ? task('publish', 'todo', {}, ['ceremony', 'edit']) : task('publish', 'later');
}

/** Returns the active mailing of a kind, or else the one that sent the most mails. */
function mailingOf(kind: string, { mails }: Known): Mailing | undefined {
  const those = mails.mailings.filter((mailing) => mailing.kind === kind);
  return those.find(isGoing) ?? those.toSorted((one, other) => other.counts.sent - one.counts.sent)[0];
}

const isGoing = ({ state }: Mailing): boolean => state === 'going' || state === 'planned';

/** Whether voters still have a use for their links. */
const isWanted = (phase: string): boolean => phase === 'scheduled' || phase === 'open';

function inviteTask(known: Known): Task | null {
  const { phase } = known.election;
  const { by_mail: reached } = known.reach;
  const mailing = mailingOf('invitation', known);
  if (mailing === undefined) {
    if (reached === 0 || isPast(phase, 'closed')) return null;
    return isWanted(phase) ? task('invite', 'todo', { say: 'invite', count: reached }, ['write']) : task('invite', 'later', { say: 'inviteLater', count: reached });
  }
  const { sent, waiting, refused, voted } = mailing.counts;
  if (!isWanted(phase)) return task('invite', 'done', { say: 'sent', count: sent });
  const rest = Math.max(0, reached - sent - voted);
  const note = { count: sent, of: sent + rest, rest };
  if (isGoing(mailing)) return task('invite', 'going', { ...note, say: 'inviteGoing' }, ['write']);
  if (rest === 0) return task('invite', 'done', { say: 'sent', count: sent });
  if (waiting > 0) return task('invite', 'todo', { ...note, say: 'inviteStopped' }, ['write']);
  return task('invite', 'todo', { ...note, say: refused >= rest ? 'inviteRefused' : 'inviteMissed' }, ['write']);
}

function lettersTask({ election: { phase }, reach: { by_letter: all, letters_out: out } }: Known): Task | null {
  if (all === 0 || (isPast(phase, 'closed') && out === 0)) return null;
  if (!isPast(phase, 'scheduled')) return task('letters', 'later', { say: 'lettersLater', count: all });
  if (out === all || !isWanted(phase)) return task('letters', 'done', { say: 'lettersOut', count: out }, isWanted(phase) ? ['lettersBack'] : []);
  return task('letters', 'todo', { say: out === 0 ? 'letters' : 'lettersMore', count: all, rest: all - out }, ['letters', 'lettersOut']);
}

/** Returns the total number of reminders sent. */
const reminders = ({ mailings }: Known['mails']): number => mailings.reduce((sum, { kind, counts }) => sum + (kind === 'reminder' ? counts.sent : 0), 0);

function openTask({ election: { phase, timing, start_date: opens, closes_at: closes }, voted, roll, mails }: Known): Task {
  if (isPast(phase, 'closed')) return task('open', 'done', { say: 'voted', count: voted, of: roll });
  if (phase === 'open') {
    const count = reminders(mails);
    const note: Note = count > 0 ? { say: 'untilReminded', at: closes, count } : { say: 'until', at: closes };
    return task('open', 'going', note, mails.can_send && voted < roll ? ['remind'] : []);
  }
  if (timing !== 'officer') return task('open', 'later', { say: 'opensAlone', at: opens });
  return phase === 'scheduled' ? task('open', 'todo', { say: 'opensByHand', at: opens }, ['open']) : task('open', 'later');
}

function closeTask({ election: { phase, timing, closes_at: closes }, voted, roll, now }: Known): Task {
  if (isPast(phase, 'closed')) return task('close', 'done');
  if (timing !== 'officer') return task('close', 'later', { say: 'closesAlone', at: closes });
  if (phase !== 'open') return task('close', 'later');
  if (roll > 0 && voted >= roll) return task('close', 'todo', { say: 'closeAll' }, ['close']);
  const isDue = now >= Date.parse(closes);
  return task('close', isDue ? 'todo' : 'later', { say: isDue ? 'closeDue' : 'closesByHand', at: closes }, ['close']);
}

function decryptTask(sealing: Sealing, { election, voted }: Known): Task {
  const { phase } = election;
  if (isPast(phase, 'tallied')) return task('decrypt', 'done', { say: 'decrypted' });
  if (phase !== 'closed') return task('decrypt', 'later', { say: 'decryptLater', count: sealing.threshold });
  if (hasTooFew({ ...election, voted })) return task('decrypt', 'going', { say: 'tooFew', count: voted, of: sealing.min_ballots });
  const given = sealing.trustees.filter(({ decrypted }) => decrypted).length;
  const isEnough = sealing.decrypted || given >= sealing.threshold;
  return task('decrypt', 'going', isEnough ? { say: 'decryptEnough' } : { say: 'decrypt', count: given, of: sealing.threshold });
}

function countTask({ election: { phase, timing, sealing } }: Known): Task {
  if (isPast(phase, 'tallied')) return task('count', 'done');
  if (phase !== 'closed' || sealing) return task('count', 'later');
  return timing === 'officer' ? task('count', 'todo', { say: 'certify' }, ['certify']) : task('count', 'going', { say: 'alone' }, ['certify']);
}

function resultTask({ election: { phase, timing, discloses } }: Known): Task {
  if (phase === 'published') return task('result', 'done');
  if (phase !== 'tallied') return task('result', 'later');
  if (discloses) return task('result', 'todo', { say: 'discloses' }, ['publish']);
  return timing === 'officer' ? task('result', 'todo', { say: 'publish' }, ['publish']) : task('result', 'going', { say: 'alone' }, ['publish']);
}

function tellTask(known: Known): Task | null {
  const { phase } = known.election;
  const mailing = mailingOf('result', known);
  if (mailing) return task('tell', isGoing(mailing) ? 'going' : 'done', { say: 'sent', count: mailing.counts.sent });
  if (known.reach.by_mail === 0) return null;
  return phase === 'published' ? task('tell', 'todo', { say: 'tell' }, ['write']) : task('tell', 'later');
}
