import { describe, expect, it } from 'vitest';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Election, Sealing } from 'voting-sdk/api/types';
import type { Mailing } from '../mail/service';
import { mainActionOf, nextOf, tasksOf, type TaskInputs, type TaskName } from './tasks';

const OPENS = '2030-01-01T08:00:00Z';
const CLOSES = '2030-01-08T08:00:00Z';

const counts = { voters: 10, sent: 0, waiting: 0, refused: 0, no_address: 0, undeliverable: 0, voted: 0, others: 0 };
const mailing = (kind: string, changed: Partial<Mailing> = {}): Mailing =>
  ({ number: 1, kind, state: 'done', by: 'Olga', created_at: OPENS, counts: { ...counts, sent: 10 }, ...changed }) as Mailing;

const trustees = [1, 2, 3].map((number) => ({ number, name: `T${number}`, key: '', active: true, decrypted: false }));
const sealing = { threshold: 2, min_ballots: 3, trustees, ceremony: 'done', waits_for: [], decrypted: false, challenged: 0 } as unknown as Sealing;

type Changed = Partial<Omit<TaskInputs, 'election'>> & { election?: Partial<TaskInputs['election']> };

/** Ten voters with mail, a question, and an organiser who opens and closes. */
const known = (phase: string, { election, ...rest }: Changed = {}): TaskInputs => ({
  election: { phase, timing: 'officer', contests: [{ options: [{}, {}] }] as unknown as Election['contests'], start_date: OPENS, closes_at: CLOSES, ...election },
  voted: 0,
  roll: 10,
  reach: { by_mail: 10, by_letter: 0, letters_out: 0, own_key: 0 },
  mails: { can_send: true, mailings: [] },
  issues: [],
  now: Date.parse(OPENS),
  ...rest,
});

const invited = { can_send: true, mailings: [mailing('invitation')] };
const told = { can_send: true, mailings: [mailing('invitation'), mailing('result')] };
const silent = { can_send: false, mailings: [] };

/** Each task with its state, as `open:todo`. */
const list = (of: TaskInputs): string => tasksOf(of).map(({ name, state }) => `${name}:${state}`).join(' ');
const next = (of: TaskInputs): string => {
  const task = nextOf(tasksOf(of));
  return task ? [task.name, ...task.actions].join(' ') : '';
};
const one = (name: TaskName, of: TaskInputs) => tasksOf(of).find((task) => task.name === name);

it('the main action is that of the next task, or else of a later one', () => {
  const main = (of: TaskInputs) => mainActionOf(tasksOf(of))?.action;
  expect(main(known('scheduled'))).toBe('write');
  expect(main(known('open', { mails: invited }))).toBe('remind');
  expect(main(known('open', { mails: silent }))).toBe('close');
  expect(main(known('published', { mails: told }))).toBeUndefined();
});

it('an outdated roll comes first, and nothing is sent from it', () => {
  const outdated = known('open', { election: { roll_outdated: true }, reach: { by_mail: 8, by_letter: 2, letters_out: 0, own_key: 0 } });
  expect(next(outdated)).toBe('repair');
  expect(list(outdated)).toContain('invite:later letters:later open:going');
  expect(tasksOf(outdated).flatMap(({ actions }) => actions)).toEqual(['close']);
  expect(mainActionOf(tasksOf(outdated))).toBeUndefined();
});

it('the turnout includes paper ballots, or says that it does not', () => {
  const paper = { voted: 5, election: { paper: 'online-wins' } } as const;
  expect(one('open', known('closed', paper))?.note).toEqual({ textKey: 'votedOnline', count: 5, of: 10 });
  expect(one('open', known('published', { ...paper, votedInAll: 8 }))?.note).toEqual({ textKey: 'voted', count: 8, of: 10 });
});

it('an election with paper waits for it before the trustees and the count', () => {
  const election = { paper: 'paper-wins', sealing } as const;
  expect(list(known('closed', { voted: 5, election: { ...election, awaits_paper: 'figures' } }))).toContain('close:done paper:todo decrypt:later count:later');
  expect(list(known('closed', { voted: 5, election }))).toContain('paper:done decrypt:going');
  expect(list(known('closed'))).not.toContain('paper');
});

describe('tasks', () => {
  it('lead from a draft to the published result, one at a time', () => {
    const empty = { issues: [{ step: 'voters', code: 'noVoters' }] } satisfies Changed;
    const steps: [string, Changed, string][] = [
      ['draft', empty, 'voters edit'],
      ['draft', {}, 'publish check edit'],
      ['scheduled', {}, 'invite write'],
      ['scheduled', { mails: invited }, 'open open'],
      ['open', { mails: invited }, 'open remind'],
      ['open', { mails: invited, voted: 10 }, 'close close'],
      ['open', { mails: invited, now: Date.parse(CLOSES) }, 'close close'],
      ['closed', { mails: invited }, 'count certify'],
      ['tallied', { mails: invited }, 'result publish'],
      ['published', { mails: invited }, 'tell write'],
      ['published', { mails: told }, ''],
    ];
    for (const [phase, changed, expected] of steps) expect([phase, next(known(phase, changed))]).toEqual([phase, expected]);
    expect(list(known('draft'))).toBe('questions:done dates:done voters:done publish:todo invite:later open:later close:later count:later result:later tell:later');
    expect(tasksOf(known('published', { mails: told })).every(({ state }) => state === 'done')).toBe(true);
  });

  it('name what is missing in a draft, where it is mended', () => {
    const past = { step: 'dates', code: 'past' } as const;
    const found = one('dates', known('draft', { issues: [past] }));
    expect(found).toMatchObject({ state: 'todo', issues: [past], actions: ['edit'] });
    expect(one('dates', known('open', { issues: [past] }))?.state).toBe('done');
  });

  it('leave out what an election does not need', () => {
    expect(list(known('published', { mails: silent }))).toBe('questions:done dates:done voters:done publish:done open:done close:done count:done result:done');
    const reach = { by_mail: 0, by_letter: 0, letters_out: 0, own_key: 10 };
    expect(one('invite', known('open', { reach })), 'they have keys of their own').toBeUndefined();
    expect(one('tell', known('published', { reach }))).toBeUndefined();
    expect(one('invite', known('closed')), 'nobody was invited, and it is over').toBeUndefined();
  });

  it('let the clock open, close, count and publish where it does', () => {
    const clock = { election: { timing: 'fixed' }, mails: invited } satisfies Changed;
    expect(next(known('scheduled', clock))).toBe('open');
    expect(one('open', known('scheduled', clock))).toMatchObject({ state: 'later', note: { textKey: 'opensAlone', at: OPENS } });
    expect(one('close', known('open', clock))).toMatchObject({ state: 'later', note: { textKey: 'closesAlone', at: CLOSES }, actions: [] });
    expect(one('count', known('closed', clock))?.state).toBe('going');
    expect(one('result', known('tallied', clock))?.state).toBe('going');
  });

  it('tell how far invitations are, and who has had none', () => {
    const say = (changed: Partial<Mailing>, by_mail = 10) => {
      const mails = { can_send: true, mailings: [mailing('reminder'), mailing('invitation', changed)] };
      const { state, note } = one('invite', known('open', { mails, reach: { by_mail, by_letter: 0, letters_out: 0, own_key: 0 } })) ?? {};
      return [state, note?.textKey, note?.count, note?.of, note?.rest];
    };
    expect(say({ state: 'going', counts: { ...counts, sent: 4, waiting: 6 } })).toEqual(['going', 'inviteGoing', 4, 10, 6]);
    expect(say({ state: 'stopped', counts: { ...counts, sent: 4, waiting: 6 } })).toEqual(['todo', 'inviteStopped', 4, 10, 6]);
    const reminded = { can_send: true, mailings: [mailing('reminder'), mailing('reminder'), mailing('invitation')] };
    const byHand = known('open', { mails: reminded });
    expect(one('open', byHand)?.note).toEqual({ textKey: 'untilClosed', count: 20 });
    const fixed = { ...byHand, election: { ...byHand.election, timing: 'fixed' } };
    expect(one('open', fixed)?.note).toEqual({ textKey: 'untilReminded', at: CLOSES, count: 20 });
    expect(say({ counts: { ...counts, sent: 9, refused: 1 } })).toEqual(['todo', 'inviteRefused', 9, 10, 1]);
    expect(say({}, 12), 'two are new on the roll').toEqual(['todo', 'inviteMissed', 10, 12, 2]);
    expect(say({}, 9), 'one mail came back').toEqual(['done', 'sent', 10, undefined, undefined]);
  });

  it('ask for letters until they are out, and again for those who need one later', () => {
    const letters = (phase: string, by_letter: number, letters_out: number, mails: TaskInputs['mails'] = invited) => {
      const task = one('letters', known(phase, { mails, reach: { by_mail: 10, by_letter, letters_out, own_key: 0 } }));
      return task && [task.state, task.note.textKey, ...task.actions].join(' ');
    };
    expect(letters('open', 0, 0)).toBeUndefined();
    expect(letters('draft', 2, 0)).toBe('later lettersLater');
    expect(letters('scheduled', 2, 0)).toBe('todo letters letters lettersOut');
    expect(letters('open', 2, 2)).toBe('done lettersOut lettersBack');
    expect(letters('open', 3, 2)).toBe('todo lettersMore letters links lettersOut');
    expect(letters('open', 3, 0, silent)).toBe('todo links links letters lettersOut');
    expect(letters('published', 3, 2)).toBe('done lettersOut');
    expect(letters('published', 3, 0)).toBeUndefined();
    const draft = { reach: { by_mail: 8, by_letter: 2, letters_out: 0, own_key: 0 } };
    expect(one('voters', known('draft', draft))?.note).toEqual({ textKey: 'votersByLetter', count: 10, rest: 2 });
    expect(one('voters', known('draft', { ...draft, mails: silent }))?.note).toEqual({ textKey: 'voters', count: 10 });
  });

  it('have the trustees make a key and decrypt, where ballots are sealed', () => {
    const at = (phase: string, changed: Partial<Sealing> = {}, voted = 5) => known(phase, { election: { sealing: { ...sealing, ...changed } }, mails: invited, voted });
    expect(next(at('draft'))).toBe('key check edit');
    expect(next(at('ready', { ceremony: 'deal' }))).toBe('key ceremony edit');
    expect(next(at('ready'))).toBe('publish ceremony edit');
    expect(list(at('open'))).toContain('key:done publish:done invite:done open:going close:later decrypt:later count:later');
    const decrypted = [{ ...trustees[0], decrypted: true }, ...trustees.slice(1)] as Sealing['trustees'];
    expect(one('decrypt', at('closed', { trustees: decrypted }))?.note).toEqual({ textKey: 'decrypt', count: 1, of: 2 });
    expect(next(at('closed'))).toBe('decrypt');
    expect(one('decrypt', at('closed', { decrypted: true }))?.note.textKey).toBe('decryptEnough');
    expect(one('decrypt', at('closed', {}, 2))?.note).toEqual({ textKey: 'tooFew', count: 2, of: 3 });
    expect(next(at('tallied'))).toBe('result publish');
  });

  it('have no step for keys where the server alone holds one', () => {
    const alone = { ...sealing, threshold: 1, trustees: [{ ...trustees[0], name: SERVER_TRUSTEE }] } as Sealing;
    const at = (phase: string, voted = 5) => known(phase, { election: { sealing: alone }, mails: invited, voted });
    for (const phase of ['draft', 'ready', 'scheduled', 'open', 'closed', 'tallied', 'published']) expect(list(at(phase))).not.toMatch(/key|decrypt/);
    expect([next(at('draft')), next(at('ready')), next(at('closed'))]).toEqual(['publish check edit', 'publish check edit', 'count']);
    expect(one('count', at('closed', 2))?.note).toEqual({ textKey: 'tooFew', count: 2, of: 3 });
  });

  it('need no ceremony for a shared key', () => {
    expect(next(known('draft', { election: { sealing }, secrecy: { shared_key: true, mixes: [] } }))).toBe('publish check edit');
  });

  it('count the trustees who have mixed every ranking, before those who have decrypted', () => {
    const noteOf = (...mixers: number[][]) => {
      const mixes = mixers.map((numbers, contest) => ({ contest, rows: 5, mixers: numbers }));
      return one('decrypt', known('closed', { election: { sealing }, secrecy: { shared_key: false, mixes }, voted: 5 }))?.note;
    };
    expect(noteOf([1, 2], [1])).toEqual({ textKey: 'mix', count: 1, of: 2 });
    expect(noteOf([1, 2], [1, 3])).toEqual({ textKey: 'decrypt', count: 0, of: 2 });
  });
});

describe('a count that waits for a decision', () => {
  const struck = { voters: 1, weight: 1, ballots: 1, final: false, strikes: [] };
  const waiting = (election: Changed['election']) => tasksOf(known('closed', { election, voted: 9 }));

  it.each([{}, { sealing }, { paper: 'paper-wins', awaits_paper: 'settlement' }] as Changed['election'][])('asks for the final roll first: %#', (more) => {
    const tasks = waiting({ struck, awaits: 'final-roll', ...more });
    expect(mainActionOf(tasks)?.action).toBe('finalRoll');
    expect(tasks.filter(({ state }) => state === 'todo' || state === 'going').map(({ name }) => name)).toEqual(['finalRoll']);
  });

  it('asks for the tie, and does not offer to certify', () => {
    expect(waiting({ struck: { ...struck, final: true }, awaits: 'tie' }).flatMap(({ actions }) => actions)).toEqual(['tie']);
  });
});
