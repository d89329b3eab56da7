/**
 * Who may answer a question. The election states only an audience's name and size. Its groups and exceptions are private, so the
 * wizard fetches them separately.
 */
import type { Contest, Election, NewContest, Schemas } from 'voting-sdk/api/types';
import type { GroupColumn, MemberGroup } from '../../services/members';
import type { AudienceDraft } from './model';

export type Audience = Schemas['ContestAudience'] & {
  /** Whether so few people could cast all its ballots, by proxy, that a partner would refuse to decrypt. */
  hasProxyRisk?: boolean;
};

/** An election with the rules of its audiences, and of the groups that conditions name. Only such a one may be saved again, or the rules would be lost. */
export type StoredElection = Election & { audiences?: Audience[]; ruleGroups?: Audience[] };

export const EVERYONE: AudienceDraft = { name: '', groups: [], except: [] };

export const isRestricted = ({ groups, except }: AudienceDraft): boolean => groups.length + except.length > 0;

export const hasAudiences = ({ contests }: { contests: readonly Pick<Contest, 'audience' | 'groups'>[] }): boolean =>
  contests.some(({ audience, groups }) => audience || groups?.length);

/** Returns each column that has chosen groups, with their values. */
export function byColumn(groups: readonly MemberGroup[]): [string, string[]][] {
  const columns = [...new Set(groups.map(({ column }) => column))].sort();
  return columns.map((name) => [name, groups.filter(({ column }) => column === name).map(({ value }) => value)]);
}

/** Returns the name that the gateway gives an audience without one. */
export function usualName({ groups, except }: Omit<AudienceDraft, 'name'>): string {
  const columns = byColumn(groups).map(([column, values]) => `${column}: ${values.map((value) => value || 'none').join(', ')}`);
  return `${columns.join('; ') || 'All voters'}${except.length > 0 ? ', with exceptions' : ''}`;
}

export function audienceFrom({ audiences }: Pick<StoredElection, 'audiences'>, place: number): AudienceDraft {
  const { name, groups, except } = audiences?.find(({ contest }) => contest === place) ?? EVERYONE;
  // A name that the gateway made, and perhaps numbered, must not stay on when the groups change.
  return { name: name.replace(/ \(\d+\)$/, '') === usualName({ groups, except }) ? '' : name, groups, except };
}

export function audienceToApi(audience: AudienceDraft): NewContest['audience'] {
  if (!isRestricted(audience)) return undefined;
  const { name, groups, except } = audience;
  return { name: name.trim() || undefined, groups: groups.map(({ column, value }) => ({ column, value })), except };
}

export const groupsFrom = ({ ruleGroups = [] }: Pick<StoredElection, 'ruleGroups'>, place: number): AudienceDraft[] =>
  ruleGroups.filter(({ contest }) => contest === place).map(({ name, groups, except }) => ({ name, groups, except }));

/** A group without members of its own goes by its name, as a meeting's groups do. */
export const groupToApi = (group: AudienceDraft): NonNullable<NewContest['audience']> => ({
  groups: [],
  except: [],
  ...audienceToApi(group),
  name: group.name,
});

/** Whether two audiences have the same voters, whatever they are called. */
export function isSameRule(a: AudienceDraft, b: AudienceDraft): boolean {
  const ruleOf = ({ groups, except }: AudienceDraft): string =>
    JSON.stringify([groups.map(({ column, value }) => `${column}\n${value}`).sort(), [...except].sort()]);
  return ruleOf(a) === ruleOf(b);
}

/** Adds the chosen groups that have left the member list, so that the user can untick them. */
export function withGone(columns: readonly GroupColumn[], chosen: readonly MemberGroup[]): GroupColumn[] {
  const names = new Set([...columns.map(({ name }) => name), ...chosen.map(({ column }) => column)]);
  return [...names].map((name) => {
    const groups = columns.find((column) => column.name === name)?.groups ?? [];
    const gone = chosen.filter(({ column, value }) => column === name && !groups.some((group) => group.value === value));
    return { name, groups: [...groups, ...gone.map(({ value }) => ({ value, members: 0 }))] };
  });
}

/** Whether two versions have the same rules. The election's context does not cover them. */
export function hasSameAudiences(a: StoredElection, b: StoredElection): boolean {
  const allOf = (election: StoredElection, place: number): AudienceDraft[] => [
    audienceFrom(election, place),
    ...groupsFrom(election, place),
  ];
  return a.contests.every((_, place) => allOf(a, place).every((one, at) => isSameRule(one, allOf(b, place)[at] ?? EVERYONE)));
}
