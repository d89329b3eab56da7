/** API calls for adding one forgotten voter. */
import { queryOptions } from '@tanstack/react-query';
import { problemFrom } from 'voting-sdk/api/problem';
import type { LateRequest } from 'voting-sdk/api/types';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';
import { getElectionDetails } from '../../../services/elections';
import type { MemberGroup } from '../../../services/members';
import { type Card, getCard, type MemberDetails } from '../../members/service';
import { byColumn } from '../audience';
import { uploadOf } from '../list/upload';
import { requestLateVoters, withAudiences } from '../service';
import { NO_LIST } from '../voterList';

/** The cell of somebody who is in none of a column's groups. */
export const NO_GROUP = '-';

/** Their weight has a decimal point. */
export type Newcomer = Omit<MemberDetails, 'groups'> & { weight: string };

const line = (cells: string[]): string => cells.map((cell) => `"${cell.trim().replaceAll('"', '""')}"`).join(',');

/** Asks a second organiser to add one person, as a list of one row. */
export async function requestLateVoter(id: string, person: Newcomer, groups: MemberGroup[], reason: string): Promise<LateRequest> {
  // In a list, 1.125 could be more than a thousand, but 1.1250 cannot.
  const facts = Object.entries({ ...person, weight: person.weight.replace(/\.\d{3}$/, '$&0') });
  const cells = groups.slice();
  for (const [column, value] of facts) {
    if (value) cells.push({ column: column === 'postal' ? 'postal address' : column, value });
  }
  const text = `${line(cells.map(({ column }) => column))}\n${line(cells.map(({ value }) => value))}\n`;
  return requestLateVoters(id, await uploadOf({ ...NO_LIST, text }), reason);
}

/** The election, and each column of the member list that its questions go by, with the values to choose from. */
export const needsQuery = (id: string) =>
  queryOptions({
    queryKey: ['voters', id, 'late-needs'],
    queryFn: async () => {
      const election = await getElectionDetails(id);
      const { audiences = [], ruleGroups = [] } = election.meeting
        ? { ruleGroups: [], ...(await responseBody(api.GET('/meetings/{id}/audiences', { params: { path: { id } } }))) }
        : await withAudiences(election);
      const named = [...audiences, ...ruleGroups].flatMap(({ groups }) => groups);
      const listed = named.length > 0 ? (await responseBody(api.GET('/members/summary'))).columns : [];
      const groups: MemberGroup[] = [];
      // Heading and value count without their letter case, and the member list has the spelling to show.
      for (const group of named) {
        const column = listed.find(({ name }) => isSame(name, group.column));
        const heading = column?.name ?? groups.find((known) => isSame(known.column, group.column))?.column ?? group.column;
        for (const { value } of [...(column?.groups ?? []), group]) {
          if (!groups.some((known) => known.column === heading && isSame(known.value, value)))
            groups.push({ column: heading, value });
        }
      }
      return { election, columns: byColumn(groups) };
    },
  });

export const isSame = (one: string, other: string): boolean => one.trim().toLowerCase() === other.trim().toLowerCase();

/** What the member list and the roll say about an address or a number, or null if neither has it. */
export const lookupQuery = (id: string, label: string) =>
  queryOptions({
    queryKey: ['members', 'lookup', label, id],
    queryFn: async (): Promise<Card | null> => {
      try {
        return await getCard(label, id);
      } catch (error) {
        if (problemFrom(error).code === 'unknown_member') return null;
        throw error;
      }
    },
    gcTime: 0,
  });
