/** The wizard saves unedited fields exactly as they were stored. */
import { afterEach, describe, expect, it } from 'vitest';
import type { Contest, Election, NewElection } from 'voting-sdk/api/types';
import { METHODS } from 'voting-sdk/api/counting';
import { draftFrom, toApi } from './draft';
import { supportedRules } from './methods';
import type { Draft } from './model';
import { settingsOf } from './settings';
import { forgetSecrecyPreference, withSecrecyPreference } from './secrecyPreference';

const ZONES = ['UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kathmandu'];

/** A question as another program may have stored it: with every rule that its method lets one set. */
function contest(method: (typeof METHODS)[number]): Contest {
  const takes = supportedRules(method);
  return {
    title: 'Who\u00a0 is\u2003it?',
    method,
    seats: takes.seats ? 2 : 1,
    min: takes.limits ? 2 : 1,
    max: takes.limits ? 3 : 1,
    allow_blank: false,
    max_score: takes.maxScore ? 7 : 0,
    thresholds: {
      ...(takes.thresholds
        ? { majority: 'two-thirds', quorum_percent: 33, quorum_of: 'weight' }
        : { majority: 'most-votes', quorum_percent: 0, quorum_of: 'voters' }),
      ties: takes.ties ? 'fail' : 'lot',
    },
    order: 'drawn',
    withdrawn: [0, 2],
    options: [
      { name: 'Ada', description: 'One line\n\n  and another' },
      { name: 'Bob  Bee', description: '' },
      { name: 'Eve', description: 'x' },
      { name: 'Dan', description: '' },
    ],
  };
}

const stored = (contests: Contest[], more: Partial<Election> = {}): Election =>
  ({
    id: '01',
    context: 'c1',
    title: 'Board  election',
    description: 'First\n\n\tsecond',
    contests,
    start_date: '2030-10-27T01:30:00Z',
    end_date: '2030-12-31T22:59:59.5Z',
    timing: 'officer',
    results: 'public',
    revote: 'last-counts',
    secrecy: 'open',
    ...more,
  }) as unknown as Election;

/** The same question with non-default settings and a tie order. */
function unusual(method: (typeof METHODS)[number]): Contest {
  const usual = contest(method);
  const takes = (setting: string, value: string): boolean => settingsOf(method, false).some(([name, values]) => name === setting && values.includes(value));
  return {
    ...usual,
    thresholds: { ...usual.thresholds, ties: 'lot' },
    ...(takes('unranked', 'no-opinion') && { unranked: 'no-opinion' }),
    ...(takes('earlier-stages', 'ignore') && { earlier_stages: 'ignore' }),
    tie_order: usual.options.map(({ name }) => name),
  };
}

/** The same election as a request. */
function said({ title, description, start_date, end_date, timing, results, revote, secrecy, sealing, contests }: Election): NewElection {
  const trustees = sealing?.trustees.map(({ name, key }) => ({ name, key })) ?? [];
  return {
    ...({ title, description, start_date, end_date, timing, results, revote, secrecy } as NewElection),
    ...(sealing && { sealing: { threshold: sealing.threshold, min_ballots: sealing.min_ballots, trustees } }),
    contests: contests.map(({ thresholds, audience: _, groups: _groups, ...contest }) => ({ ...contest, ...thresholds })),
  };
}

const corrected = (draft: Draft): Draft => ({ ...draft, title: 'Board election' });

describe('after its title was corrected', () => {
  it.each(METHODS)('an election is the same but for its title: %s', (method) => {
    const election = stored([contest(method), contest('plurality'), unusual(method)]);
    for (const zone of ZONES) {
      expect(toApi(draftFrom(election, zone))).toEqual(said(election));
      expect(toApi(corrected(draftFrom(election, zone)))).toEqual({ ...said(election), title: 'Board election' });
    }
  });

  it('a sealed election keeps its trustees and their numbers, whoever the trustees of the office are', () => {
    const trustees = ['Ann', 'Ben', 'Cyd'].map((name, place) => ({ name, key: String(place).repeat(64) }));
    const sealing = { threshold: 3, min_ballots: 1, trustees } as unknown as Election['sealing'];
    const election = stored([{ ...contest('approval'), min: 1 }], { secrecy: 'sealed', sealing });
    const office = { threshold: 1, min_ballots: 9, trustees: [{ name: 'Office', key: '9'.repeat(64) }] };
    expect(toApi(corrected(draftFrom(election, 'UTC', office)))).toEqual({ ...said(election), title: 'Board election' });
  });
});

describe('the wish to seal a draft, as earlier versions noted it', () => {
  afterEach(() => localStorage.clear());

  it('is for the draft that it was made for, and not for what somebody else made of it', () => {
    const election = stored([contest('plurality')]);
    const draft = draftFrom(election, 'UTC');
    localStorage.setItem('voting.sealed.01', 'c1');
    expect(withSecrecyPreference(election, draft).secrecy).toBe('guarded');
    expect(withSecrecyPreference({ ...election, context: 'c2' }, draft).secrecy).toBe('open');
    expect(withSecrecyPreference({ ...election, id: '02' }, draft).secrecy).toBe('open');
    forgetSecrecyPreference(election.id);
    expect(withSecrecyPreference(election, draft).secrecy).toBe('open');
  });
});
