/** Computes an election's task list, from its questions to its result. */
import { partnerOf } from 'voting-sdk/api/partner';
import { isCancelled, type Phase, phaseIndex } from 'voting-sdk/api/phases';
import type { Election, Sealing } from 'voting-sdk/api/types';
import type { Messages } from '../../i18n/messages';
import type { SecrecyStatus } from '../../services/secrecy';
import type { Mailing, Mailings } from '../mail/service';
import { hasAwaited, hasTooFew, hasTrustees, stepOf } from '../sealed/sealing';
import type { Issue, Step } from './checklist';
import { isChangeable } from './draft';
import type { Summary } from './nominations/summary';
import type { Reach } from './service';

/** In chronological order. */
export type TaskName = 'repair' | 'questions' | 'dates' | 'voters' | 'nominations' | 'key' | 'publish' | 'invite' | 'letters' | 'open' | 'close' | 'finalRoll' | 'paper' | 'decrypt' | 'tie' | 'count' | 'result' | 'tell';

/** `going`: in progress, automatically or by other people. */
type TaskState = 'done' | 'todo' | 'going' | 'later';

/** An action that a task offers the organiser. */
export type TaskAction = 'trustees' | 'edit' | 'nominations' | 'check' | 'ceremony' | 'write' | 'remind' | 'letters' | 'links' | 'lettersOut' | 'lettersBack' | 'paper' | 'ballots' | 'open' | 'close' | 'finalRoll' | 'tie' | 'certify' | 'publish';

type NoteKey = 'dates' | keyof Messages['admin']['tasks']['say'];

export interface Note {
  textKey?: NoteKey;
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
  actions: TaskAction[];
  /** What the task for nominations says, in place of a note. */
  nominations?: Summary;
}

/** The inputs of the task list. */
export interface TaskInputs {
  election: Pick<Election, 'phase' | 'timing' | 'sealing' | 'contests' | 'start_date' | 'closes_at' | 'discloses' | 'paper' | 'awaits_paper' | 'awaits' | 'struck' | 'roll_outdated'>;
  /** Known only if people are trustees. */
  secrecy?: Pick<SecrecyStatus, 'shared_key' | 'mixes'>;
  voted: number;
  /** With those whose paper ballot counts, once the result says how many they are. */
  votedInAll?: number;
  roll: number;
  reach: Reach;
  mails: Pick<Mailings, 'can_send' | 'mailings'>;
  /** Only if nominations are wanted. */
  nominations?: Summary;
  /** The issues that prevent publication. */
  issues: Issue[];
  now: number;
}

/** Whether `phase` is `other` or a later phase. */
const hasReached = (phase: string, other: Phase): boolean => !isCancelled(phase) && phaseIndex(phase) >= phaseIndex(other);

const task = (name: TaskName, state: TaskState, note: Note = {}, actions: TaskAction[] = [], issues: Issue[] = []): Task => ({ name, state, note, actions, issues });

/** Returns the tasks that apply to an election. */
export function tasksOf(inputs: TaskInputs): Task[] {
  const { election, mails, nominations } = inputs;
  // The server, alone or with its partner, needs no task of the organiser's.
  const sealing = hasTrustees(election) ? election.sealing : undefined;
  const isNominating = nominations !== undefined && nominations.step !== 'closed';
  const all = [
    wizardTask('questions', ['basics', 'questions'], questionsNote(election), inputs),
    wizardTask('dates', ['dates'], { textKey: 'dates' }, inputs),
    wizardTask('voters', ['voters'], votersNote(inputs), inputs),
    nominations && nominationsTask(nominations),
    // Both fix the ballot.
    sealing && (isNominating ? task('key', 'later') : keyTask(sealing, inputs)),
    isNominating ? task('publish', 'later') : publishTask(inputs),
    mails.can_send && inviteTask(inputs),
    lettersTask(inputs),
    openTask(inputs),
    closeTask(inputs),
    election.struck && finalRollTask(inputs),
    election.paper && paperTask(inputs),
    sealing && decryptTask(sealing, inputs),
    election.awaits === 'tie' && task('tie', 'todo', { textKey: 'tie' }, ['tie']),
    countTask(inputs),
    resultTask(inputs),
    mails.can_send && tellTask(inputs),
  ];
  const tasks = all.filter((one) => typeof one === 'object' && one !== null);
  return election.roll_outdated ? [task('repair', 'todo', { textKey: 'repair' }), ...tasks.map(untilRepaired)] : tasks;
}

/** The server holds these back while the roll is outdated, and letters could carry links that its repair replaces. */
const NEEDS_ROLL: readonly TaskAction[] = ['write', 'remind', 'letters', 'lettersOut'];

function untilRepaired(one: Task): Task {
  if (!one.actions.some((action) => NEEDS_ROLL.includes(action))) return one;
  return one.name === 'open' ? { ...one, actions: [] } : task(one.name, 'later');
}

/** Returns the first task that is due, or else in progress, or else upcoming. */
export const nextOf = (tasks: readonly Task[]): Task | undefined =>
  (['todo', 'going', 'later'] as const).map((state) => tasks.find((one) => one.state === state)).find((one) => one !== undefined);

/** Returns the action that takes the election furthest now: that of the next task, or else of any other that is not done. */
export function mainActionOf(tasks: readonly Task[]): { task: Task; action: TaskAction } | undefined {
  const next = nextOf(tasks);
  // Nobody should be led to close the vote while some voters are locked out.
  if (next?.name === 'repair') return undefined;
  const task = next?.actions.length ? next : tasks.find(({ state, actions }) => state !== 'done' && actions.length > 0);
  return task?.actions[0] && { task, action: task.actions[0] };
}

const questionsNote = ({ contests }: TaskInputs['election']): Note => ({
  textKey: 'questions',
  count: contests.length,
  of: contests.reduce((sum, { options }) => sum + options.length, 0),
});

function votersNote({ reach, mails, election }: TaskInputs): Note {
  const count = reach.by_mail + reach.by_letter + reach.own_key;
  // After publication, letters are a separate task.
  const isNews = mails.can_send && reach.by_letter > 0 && isChangeable(election);
  return isNews ? { textKey: 'votersByLetter', count, rest: reach.by_letter } : { textKey: 'voters', count };
}

/** Returns a task that is completed in the wizard. */
function wizardTask(name: TaskName, steps: Step[], note: Note, { election, issues }: TaskInputs): Task {
  const found = isChangeable(election) ? issues.filter(({ step }) => steps.includes(step)) : [];
  return found.length > 0 ? task(name, 'todo', {}, ['edit'], found) : task(name, 'done', note);
}

function nominationsTask(nominations: Summary): Task {
  const { step } = nominations;
  const state = step === 'closed' ? 'done' : step === 'wait' ? 'going' : 'todo';
  return { ...task('nominations', state, {}, step === 'closed' ? [] : ['nominations']), nominations };
}

const isKeyMade = (sealing: Sealing, phase: string): boolean => hasReached(phase, 'scheduled') || (phase === 'ready' && stepOf(sealing) === null);

/** Whether no earlier task lists an issue. */
const isRule = ({ step, code }: Issue): boolean => step === 'rules' || (step === 'check' && code === 'refused');

function keyTask(sealing: Sealing, { election: { phase }, secrecy, issues }: TaskInputs): Task {
  if (secrecy?.shared_key) return task('key', 'done', { textKey: 'keyShared' });
  if (isKeyMade(sealing, phase)) return task('key', 'done', { textKey: 'keyDone' });
  if (phase === 'draft' && hasAwaited(sealing)) return task('key', 'todo', {}, ['trustees', 'edit']);
  // Editing would abort the ceremony, so it is the secondary action.
  return phase === 'ready' ? task('key', 'going', {}, ['ceremony', 'edit']) : task('key', 'todo', { textKey: 'keyFirst' }, ['check', 'edit'], issues.filter(isRule));
}

function publishTask({ election, secrecy, issues }: TaskInputs): Task {
  const { phase, sealing } = election;
  if (hasReached(phase, 'scheduled')) return task('publish', 'done', { textKey: 'public' });
  const textKey = phase === 'ready' && partnerOf(sealing) ? 'interrupted' : 'check';
  if (!sealing || !hasTrustees(election) || secrecy?.shared_key) return task('publish', 'todo', { textKey }, ['check', 'edit'], issues.filter(isRule));
  return isKeyMade(sealing, phase) ? task('publish', 'todo', {}, ['ceremony', 'edit']) : task('publish', 'later');
}

/** Returns the active mailing of a kind, or else the one that sent the most mails. */
function mailingOf(kind: string, { mails }: TaskInputs): Mailing | undefined {
  const those = mails.mailings.filter((mailing) => mailing.kind === kind);
  return those.find(isActive) ?? those.toSorted((one, other) => other.counts.sent - one.counts.sent)[0];
}

const isActive = ({ state }: Mailing): boolean => state === 'going' || state === 'planned';

/** Whether voters still have a use for their links. */
const needsLinks = (phase: string): boolean => phase === 'scheduled' || phase === 'open';

function inviteTask(inputs: TaskInputs): Task | null {
  const { phase } = inputs.election;
  const { by_mail: reached } = inputs.reach;
  const mailing = mailingOf('invitation', inputs);
  if (mailing === undefined) {
    if (reached === 0 || hasReached(phase, 'closed')) return null;
    return needsLinks(phase) ? task('invite', 'todo', { textKey: 'invite', count: reached }, ['write']) : task('invite', 'later', { textKey: 'inviteLater', count: reached });
  }
  const { sent, waiting, refused, voted } = mailing.counts;
  if (!needsLinks(phase)) return task('invite', 'done', { textKey: 'sent', count: sent });
  const rest = Math.max(0, reached - sent - voted);
  const note = { count: sent, of: sent + rest, rest };
  if (isActive(mailing)) return task('invite', 'going', { ...note, textKey: 'inviteGoing' }, ['write']);
  if (rest === 0) return task('invite', 'done', { textKey: 'sent', count: sent });
  if (waiting > 0) return task('invite', 'todo', { ...note, textKey: 'inviteStopped' }, ['write']);
  return task('invite', 'todo', { ...note, textKey: refused >= rest ? 'inviteRefused' : 'inviteMissed' }, ['write']);
}

function lettersTask({ election: { phase }, mails, reach: { by_mail: mailed, by_letter: all, letters_out: out } }: TaskInputs): Task | null {
  if (all === 0 || (hasReached(phase, 'closed') && out === 0)) return null;
  if (!hasReached(phase, 'scheduled')) return task('letters', 'later', { textKey: 'lettersLater', count: all });
  if (out === all || !needsLinks(phase)) return task('letters', 'done', { textKey: 'lettersOut', count: out }, needsLinks(phase) ? ['lettersBack'] : []);
  // Without mail, few print letters. Whoever has begun to do so goes on.
  if (phase === 'open' && (!mails.can_send || mailed === 0) && out === 0) return task('letters', 'todo', { textKey: 'links' }, ['links', 'letters', 'lettersOut']);
  const actions: TaskAction[] = phase === 'open' ? ['letters', 'links', 'lettersOut'] : ['letters', 'lettersOut'];
  return task('letters', 'todo', { textKey: out === 0 ? 'letters' : 'lettersMore', count: all, rest: all - out }, actions);
}

/** Returns the total number of reminders sent. */
const reminders = ({ mailings }: TaskInputs['mails']): number => mailings.reduce((sum, { kind, counts }) => sum + (kind === 'reminder' ? counts.sent : 0), 0);

function openTask({ election: { phase, timing, start_date: opens, closes_at: closes, paper }, voted, votedInAll, roll, mails }: TaskInputs): Task {
  const textKey = paper && votedInAll === undefined ? 'votedOnline' : 'voted';
  if (hasReached(phase, 'closed')) return task('open', 'done', { textKey, count: votedInAll ?? voted, of: roll });
  if (phase === 'open') {
    const count = reminders(mails);
    const until: Note = count > 0 ? { textKey: 'untilReminded', at: closes, count } : { textKey: 'until', at: closes };
    const note: Note = timing === 'officer' ? { textKey: 'untilClosed', count } : until;
    return task('open', 'going', note, mails.can_send && voted < roll ? ['remind'] : []);
  }
  if (timing !== 'officer') return task('open', 'later', { textKey: 'opensAlone', at: opens });
  return phase === 'scheduled' ? task('open', 'todo', { textKey: 'opensByHand' }, ['open']) : task('open', 'later');
}

function closeTask({ election: { phase, timing, closes_at: closes }, voted, roll, now }: TaskInputs): Task {
  if (hasReached(phase, 'closed')) return task('close', 'done');
  if (timing !== 'officer') return task('close', 'later', { textKey: 'closesAlone', at: closes });
  if (phase !== 'open') return task('close', 'later');
  if (roll > 0 && voted >= roll) return task('close', 'todo', { textKey: 'closeAll' }, ['close']);
  const isDue = now >= Date.parse(closes);
  return task('close', isDue ? 'todo' : 'later', { textKey: isDue ? 'closeDue' : 'closesByHand' }, ['close']);
}

function finalRollTask({ election: { phase, struck } }: TaskInputs): Task {
  if (struck?.final) return task('finalRoll', 'done', { textKey: 'struck', count: struck.voters });
  return phase === 'closed' ? task('finalRoll', 'todo', { textKey: 'finalRoll' }, ['finalRoll']) : task('finalRoll', 'later', { textKey: 'finalRollLater' });
}

function paperTask({ election: { phase, awaits, awaits_paper: awaited } }: TaskInputs): Task {
  if (awaits === 'final-roll') return task('paper', 'later');
  if (awaited) return task('paper', 'todo', { textKey: awaited === 'settlement' ? 'paperSettle' : 'paperCount' }, ['paper']);
  if (hasReached(phase, 'closed')) return task('paper', 'done');
  if (phase === 'open') return task('paper', 'going', { textKey: 'paperMark' }, ['paper', 'ballots']);
  return task('paper', 'later', {}, phase === 'scheduled' ? ['ballots'] : []);
}

function decryptTask(sealing: Sealing, { election, secrecy, voted }: TaskInputs): Task {
  const { phase } = election;
  if (hasReached(phase, 'tallied') || election.awaits === 'tie') return task('decrypt', 'done', { textKey: 'decrypted' });
  if (phase !== 'closed' || election.awaits_paper || election.awaits) return task('decrypt', 'later', { textKey: 'decryptLater', count: sealing.threshold });
  if (hasTooFew({ ...election, voted })) return task('decrypt', 'going', { textKey: 'tooFew', count: voted, of: sealing.min_ballots });
  const mixed = Math.min(...(secrecy?.mixes ?? []).map(({ mixers }) => mixers.length));
  if (mixed < sealing.threshold) return task('decrypt', 'going', { textKey: 'mix', count: mixed, of: sealing.threshold });
  const given = sealing.trustees.filter(({ decrypted }) => decrypted).length;
  const isEnough = sealing.decrypted || given >= sealing.threshold;
  return task('decrypt', 'going', isEnough ? { textKey: 'decryptEnough' } : { textKey: 'decrypt', count: given, of: sealing.threshold });
}

function countTask({ election, voted }: TaskInputs): Task {
  const { phase, timing, sealing } = election;
  if (hasReached(phase, 'tallied')) return task('count', 'done');
  if (phase !== 'closed' || election.awaits_paper || election.awaits || hasTrustees(election)) return task('count', 'later');
  if (sealing && hasTooFew({ ...election, voted })) return task('count', 'going', { textKey: 'tooFew', count: voted, of: sealing.min_ballots });
  // The overview says above the list whether the partner is there.
  if (sealing) return task('count', 'going', partnerOf(sealing) && !sealing.decrypted ? {} : { textKey: 'alone' });
  return timing === 'officer' && !election.paper ? task('count', 'todo', { textKey: 'certify' }, ['certify']) : task('count', 'going', { textKey: 'alone' }, ['certify']);
}

function resultTask({ election: { phase, timing, discloses } }: TaskInputs): Task {
  if (phase === 'published') return task('result', 'done');
  if (phase !== 'tallied') return task('result', 'later');
  if (discloses) return task('result', 'todo', { textKey: 'discloses' }, ['publish']);
  return timing === 'officer' ? task('result', 'todo', { textKey: 'publish' }, ['publish']) : task('result', 'going', { textKey: 'alone' }, ['publish']);
}

function tellTask(inputs: TaskInputs): Task | null {
  const { phase } = inputs.election;
  const mailing = mailingOf('result', inputs);
  if (mailing) return task('tell', isActive(mailing) ? 'going' : 'done', { textKey: 'sent', count: mailing.counts.sent });
  if (inputs.reach.by_mail === 0) return null;
  return phase === 'published' ? task('tell', 'todo', { textKey: 'tell' }, ['write']) : task('tell', 'later');
}
