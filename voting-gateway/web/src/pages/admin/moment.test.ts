import { describe, expect, it } from 'vitest';
import { atWall, exactly, retyped, utcOf, wallOf } from './moment';
import { momentsAt, toWall } from './zones';

const BERLIN = 'Europe/Berlin';
const ZONES = ['UTC', BERLIN, 'America/New_York', 'Asia/Kathmandu', 'Australia/Lord_Howe', 'Pacific/Kiritimati'];

describe('times of a zone', () => {
  it('are the moments at which its clocks show them', () => {
    expect(momentsAt('2030-01-02T08:00', BERLIN)).toEqual(['2030-01-02T07:00:00.000Z']);
    expect(momentsAt('2030-07-02T08:00', BERLIN)).toEqual(['2030-07-02T06:00:00.000Z']);
    expect(momentsAt('2030-07-02T08:00', 'Asia/Kathmandu')).toEqual(['2030-07-02T02:15:00.000Z']);
    expect(momentsAt('2030-07-02T08:00', 'Pacific/Kiritimati')).toEqual(['2030-07-01T18:00:00.000Z']);
    expect(momentsAt('2030-07-02T08:00:59.5', BERLIN)).toEqual(['2030-07-02T06:00:59.500Z']);
    expect(toWall(new Date('2030-01-01T23:30:00Z'), BERLIN)).toBe('2030-01-02T00:30');
    expect(toWall(new Date('2030-01-01T23:30:59Z'), BERLIN)).toBe('2030-01-02T00:30:59');
    expect(toWall(new Date('2030-01-01T23:30:00.007Z'), BERLIN)).toBe('2030-01-02T00:30:00.007');
  });

  it('do not exist while the clocks go forward, and come twice while they go back', () => {
    expect(momentsAt('2030-03-31T02:30', BERLIN)).toEqual([]);
    expect(momentsAt('2030-10-27T02:30', BERLIN)).toEqual(['2030-10-27T00:30:00.000Z', '2030-10-27T01:30:00.000Z']);
    // This zone repeats half an hour, not a whole one.
    expect(momentsAt('2030-04-07T01:45', 'Australia/Lord_Howe')).toEqual(['2030-04-06T14:45:00.000Z', '2030-04-06T15:15:00.000Z']);
    for (const none of ['', '2030-13-01T00:00', '2030-02-31T00:00', 'tomorrow']) expect(momentsAt(none, BERLIN)).toEqual([]);
  });
});

describe('a moment in a form', () => {
  it.each(['2030-10-27T01:30:00Z', '2030-10-27T00:30:00Z', '2030-12-31T22:59:59Z', '2030-12-31T22:59:59.999Z', '2030-06-01T10:00:00Z'])('stays %s in every zone', (iso) => {
    for (const zone of ZONES) {
      const stored = exactly(iso);
      expect(utcOf(stored, zone)).toBe(iso);
      // The user edits the value, then restores it.
      const away = retyped(stored, '2030-01-01T00:00', zone);
      expect(utcOf(away, zone)).not.toBe(iso);
      expect(utcOf(retyped(away, wallOf(stored, zone), zone), zone)).toBe(iso);
    }
  });

  it('is shown by the clocks of another zone, and a time that was typed follows the zone', () => {
    const stored = exactly('2030-06-01T10:00:00Z');
    expect([wallOf(stored, BERLIN), wallOf(stored, 'America/New_York')]).toEqual(['2030-06-01T12:00', '2030-06-01T06:00']);
    const typed = retyped(stored, '2030-06-01T18:00', BERLIN);
    expect(wallOf(typed, 'America/New_York')).toBe('2030-06-01T18:00');
    expect(utcOf(typed, 'America/New_York')).toBe('2030-06-01T22:00:00.000Z');
  });

  it('is none where clocks do not show what was typed', () => {
    expect(utcOf(atWall(''), BERLIN)).toBeNull();
    expect(utcOf(atWall('2030-03-31T02:30'), BERLIN)).toBeNull();
  });
});
