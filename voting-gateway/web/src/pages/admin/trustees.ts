/** Converts and validates the trustees of a draft. */
import { DEFAULT_MIN_BALLOTS, MAX_TRUSTEES } from 'voting-sdk/api/limits';
import { SERVER_TRUSTEE, safeThreshold } from 'voting-sdk/api/secrecy';
import type { Network, Schemas, Trustee } from 'voting-sdk/api/types';
import { distinctPart } from 'voting-sdk/ballot/text';
import { isWhole } from './isWhole';
import type { Draft, TrusteeDraft } from './model';

/** The API's trustees. If `awaited` is set, `key` is a placeholder. */
type ApiSealing = Omit<Schemas['NewSealing'], 'trustees'> & { trustees: (Schemas['NewTrustee'] & Pick<Trustee, 'awaited'>)[] };

/** The gateway's default trustees for new drafts, if it has any. The demonstration's are simulated, and guard nothing. */
export type DefaultTrustees = (NonNullable<Network['trustees']> & { areSimulated?: boolean }) | undefined;

let lines = 0;
export const newTrustee = (name = '', publicKey = ''): TrusteeDraft => ({ key: `t${++lines}`, name, publicKey });

export const isServer = ({ name }: { name: string }): boolean => name.trim() === SERVER_TRUSTEE;

/** Where the server alone holds the key, it counts any number of ballots, and holds back a result that reveals votes. */
export const defaultMinBallots = (level: Draft['secrecy']): number => (level === 'secret' ? 1 : DEFAULT_MIN_BALLOTS);

const nullIfDefault = (value: number | undefined, defaultValue: number): number | null => (value === undefined || value === defaultValue ? null : value);

/** Converts the API's trustees to draft fields. Default numbers become null; no trustees become one empty row. */
export function sealingDraft(sealing: ApiSealing | undefined): Pick<Draft, 'trustees' | 'threshold' | 'minBallots'> {
  if (!sealing) return { trustees: [newTrustee()], threshold: null, minBallots: null };
  const { trustees, threshold, min_ballots: least } = sealing;
  return {
    // The server chooses its own key, and refuses that of another election.
    trustees: trustees.map(({ name, key, awaited }) => newTrustee(name, awaited || isServer({ name }) ? '' : key)),
    threshold: nullIfDefault(threshold, safeThreshold(trustees)),
    minBallots: nullIfDefault(least, DEFAULT_MIN_BALLOTS),
  };
}

/** Normalizes a pasted key to the form that `voting trustee keygen` prints. */
const keyIn = (text: string): string => text.replace(/\s/g, '').toLowerCase();
export const isKey = (text: string): boolean => /^[0-9a-f]{64}$/.test(keyIn(text));

/** Returns the trustees in the API's form, without empty rows. */
export const trusteesOf = ({ trustees }: Pick<Draft, 'trustees'>): Schemas['NewTrustee'][] =>
  trustees
    .map(({ name, publicKey }) => ({ name: name.trim(), key: keyIn(publicKey) }))
    .filter(({ name, key }) => name !== '' || key !== '')
    .map(({ name, key }) => (key === '' ? { name } : { name, key }));

/** Returns the decryption threshold, with the default applied. */
export const thresholdOf = (draft: Draft): number => draft.threshold ?? safeThreshold(trusteesOf(draft));

/** Returns the fewest ballots that may be decrypted, with the default applied. A partner accepts no other. */
export const minBallotsOf = (draft: Draft): number => (draft.secrecy === 'partner' ? null : draft.minBallots) ?? defaultMinBallots(draft.secrecy);

export type TrusteeIssue = 'noTrustees' | 'serverAlone' | 'trusteeName' | 'trusteeKey' | 'sameTrustee' | 'longTrustee' | 'threshold';

/** Returns the trustee issues that the API would refuse, or that would lower the level. */
export function trusteeIssues(draft: Draft, isLong: (name: string) => boolean): { code: TrusteeIssue; value?: string | number }[] {
  const trustees = trusteesOf(draft);
  if (trustees.every(isServer)) return [{ code: 'noTrustees' }];
  const found: { code: TrusteeIssue; value?: string | number }[] = [];
  const [names, keys] = [trustees.map(({ name }) => name), trustees.map(({ key }) => key)];
  const distinct = names.map(distinctPart);
  if (names.some((name) => name === '')) found.push({ code: 'trusteeName' });
  const wrong = trustees.findIndex(({ key }) => key !== undefined && !isKey(key));
  if (wrong >= 0) found.push({ code: 'trusteeKey', value: names[wrong] || wrong + 1 });
  const isTwice = (name: string, place: number): boolean =>
    name !== '' && (distinct.indexOf(distinctPart(name)) < place || (keys[place] !== undefined && keys.indexOf(keys[place]) < place));
  const twice = names.find(isTwice);
  if (twice !== undefined) found.push({ code: 'sameTrustee', value: twice });
  const long = names.findIndex(isLong);
  if (long >= 0) found.push({ code: 'longTrustee', value: long + 1 });
  const most = Math.min(trustees.length, MAX_TRUSTEES);
  if (!isWhole(thresholdOf(draft), 1, most) || trustees.length > MAX_TRUSTEES) found.push({ code: 'threshold', value: most });
  if (thresholdOf(draft) === 1 && trustees.some(isServer)) found.push({ code: 'serverAlone' });
  return found;
}

/** Returns the names of the people who have not made their keys. */
export const awaitedOf = (draft: Draft): string[] => trusteesOf(draft).flatMap(({ name, key }) => (key === undefined && !isServer({ name }) ? [name] : []));

/** Adds the keys that trustees have sent meanwhile, so that renaming one trustee does not lose the others' keys. */
export function withNewKeys(draft: Draft, { before, theirs }: Record<'before' | 'theirs', Pick<Draft, 'trustees'>>): Draft {
  const keyIn = (trustees: TrusteeDraft[], name: string): string => trustees.find((one) => one.name.trim() === name.trim())?.publicKey ?? '';
  const isNew = ({ name, publicKey }: TrusteeDraft): boolean => publicKey === '' && keyIn(before.trustees, name) === '';
  return { ...draft, trustees: draft.trustees.map((one) => (isNew(one) ? { ...one, publicKey: keyIn(theirs.trustees, one.name) } : one)) };
}
