/** Words a meeting's notice for its page and its letter. The mail says the same: see voting-gateway/internal/mail/src/template/notice.rs. */
import type { MessageKeys, NestedKeyOf } from 'use-intl';
import { MAX_PROXIES_HELD } from 'voting-sdk/api/limits';
import type { Schemas } from 'voting-sdk/api/types';
import { inLanguage } from '../../../i18n/inLanguage';
import type { Sections } from '../../../i18n/messages';
import { formatList, formatNumber } from '../../../ui/format';
import type { Fraction, Meeting, QuorumRule } from '../api';

export type MeetingNotice = Schemas['MeetingNotice'] & { chairTakesProxies: boolean };
export type Candidate = Schemas['NoticeCandidate'];
/** What the notice takes from the meeting itself: its quorum, and whether that of the second call applies by now. */
export type Call = Pick<Meeting, 'quorum_rule' | 'second_call'>;
type Item = Schemas['NoticeItem'];
type Paper = Schemas['AttachmentModel'];

/** `text` is the organisers' wording, and a `note` is ours. */
export type TextPart = { is: 'heading' | 'item' | 'question' | 'text' | 'note'; text: string };
export type Part = TextPart | { is: 'candidate'; candidate: Candidate } | { is: 'papers'; papers: Paper[] };

type Key = MessageKeys<Sections['notice'], NestedKeyOf<Sections['notice']>>;

export interface Style {
  /** The texts of the section `notice`. */
  t(key: Key, values?: Record<string, string | number>): string;
  region: string;
  /** A letter sends its reader to the page. */
  medium: 'page' | 'letter';
}

const NAMED_SHARES = ['1/2', '2/3', '3/4'] as const;

/** Writes a time so that it can be read anywhere, and at any later date. */
export const inFull = (iso: string, region: string): string =>
  new Date(iso).toLocaleString(region, {
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
  });

const part = (is: TextPart['is'], text: string | false | undefined): TextPart[] => (text ? [{ is, text }] : []);
const sentences = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join(' ');
const papers = (list: Paper[]): Part[] => (list.length > 0 ? [{ is: 'papers', papers: list }] : []);
const headed = (heading: string, parts: Part[]): Part[] => (parts.length > 0 ? [...part('heading', heading), ...parts] : []);

/** Returns everything but the time and the place. */
export function partsOf(notice: MeetingNotice, call: Call, style: Style): Part[] {
  const { t } = style;
  const isSecondCall = call.second_call === true;
  const { casting_vote: hasCastingVote, second_call_quorum: secondCall } = notice.rules;
  const hasEarlyMotion = notice.items.some((item) => item.early_voting && item.questions.some(({ motion }) => motion));
  return [
    ...part('text', notice.description),
    ...headed(t('agenda'), [
      ...part('note', hasEarlyMotion && t('earlyAmended')),
      ...notice.items.flatMap((item, at) => itemParts(item, at + 1, style)),
    ]),
    ...headed(t('proxies.title'), part('note', proxyWords(notice, style))),
    ...headed(t('rules.title'), [
      ...part('note', hasCastingVote && t('rules.castingVote')),
      ...part('note', !isSecondCall && quorumWords('rules.quorum', call.quorum_rule, style)),
      ...part('note', secondCall && secondCallWords(secondCall, isSecondCall, style)),
    ]),
  ];
}

function itemParts(item: Item, number: number, { t, region, medium }: Style): Part[] {
  const { language } = new Intl.Locale(region);
  const questions = item.questions.flatMap(({ title, seats, audience, text, candidates, attachments, rules }): Part[] => {
    const terms = [
      (title !== item.title || item.questions.length > 1) && title,
      seats > 1 && t('labelled', { label: t('seats'), value: seats }),
      audience && t('audience', { name: audience }),
    ];
    return [
      ...part('question', terms.filter(Boolean).join(' · ')),
      ...part('text', text),
      ...part('note', (rules?.[language] ?? rules?.en)?.join(' ')),
      ...candidates.map((candidate): Part => ({ is: 'candidate', candidate })),
      ...papers(attachments),
    ];
  });
  return [
    ...part('item', `${number}. ${item.title}`),
    ...part('note', item.early_voting && t(`${medium}.early`)),
    ...part('note', inLanguage(item.progress, language)),
    ...part('text', item.text),
    ...papers(item.attachments),
    ...questions,
  ];
}

function proxyWords({ proxies, rules, items, chairTakesProxies }: MeetingNotice, { t, medium }: Style): string | undefined {
  if (!proxies) return undefined;
  // With `either`, a holder of little weight may have more.
  // Organisers who want no limit choose the highest.
  const isLimited = !proxies.either && proxies.most_held !== MAX_PROXIES_HELD;
  return sentences(
    t(`${medium}.proxy`),
    chairTakesProxies && t('proxies.chair'),
    rules.outside_holders && t('proxies.outsider'),
    isLimited && t(proxies.most_held === 1 ? 'proxies.limitOne' : 'proxies.limit', { count: proxies.most_held }),
    items.some((item) => item.early_voting) && t('proxies.instructions'),
  );
}

function secondCallWords(rule: QuorumRule, appliesNow: boolean, style: Style): string {
  const words = quorumWords(appliesNow ? 'rules.now' : 'rules.secondCall', rule, style);
  return words ?? style.t(appliesNow ? 'rules.nowAny' : 'rules.secondCallAny');
}

/** States a quorum in the sentence `key`, unless it has no condition. */
function quorumWords(key: Key, rule: QuorumRule, style: Style): string | undefined {
  const { t, region } = style;
  const { members, of_members: ofMembers, of_weight: ofWeight } = rule;
  const conditions = [
    members ? t('rules.at-least', { part: formatNumber(members, region), base: t('rules.ofMembers') }) : [],
    ofMembers ? shareWords(ofMembers, t('rules.ofMembers'), style) : [],
    ofWeight ? shareWords(ofWeight, t('rules.ofVotes'), style) : [],
  ].flat();
  if (conditions.length === 0) return undefined;
  return sentences(t(key, { quorum: formatList(conditions, region) }), rule.counts_proxies === false && t('rules.inPerson'));
}

function shareWords({ numerator, denominator, comparison }: Fraction, base: string, { t, region }: Style): string {
  const fraction = `${numerator}/${denominator}`;
  const named = NAMED_SHARES.find((one) => one === fraction);
  // A percentage is used only if it is exact.
  const figure = 10_000 % denominator === 0 ? `${formatNumber((numerator * 100) / denominator, region)}\u00a0%` : fraction;
  return t(`rules.${comparison}`, { part: named ? t(`rules.parts.${named}`) : figure, base });
}
