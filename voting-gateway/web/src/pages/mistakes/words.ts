/** Puts corrections into words, as mails and minutes do. */
import type { useTranslations } from 'use-intl';
import type { Correction } from 'voting-sdk/api/elections';
import { formatDateTime } from '../../ui/format';
import { excerptsOf } from './excerpts';

export type Translate = ReturnType<typeof useTranslations<'mistakes.correction'>>;

/** Returns what an option's name should read, given that option's corrections. A translated name is not the one that was corrected. */
export function correctedName(name: string, corrections: Correction[]): string | undefined {
  const ofName = corrections.filter(({ place }) => place === 'option');
  return ofName.some((correction) => name.includes(excerptsOf(correction).before)) ? ofName.at(-1)?.corrected : undefined;
}

export function changeOf(t: Translate, correction: Correction): string {
  const { before, after } = excerptsOf(correction);
  const sentence = before === '' ? t('adds', { new: after }) : t('replaces', { old: before, new: after });
  // A quotation that has ended the sentence needs no full stop after it.
  return sentence.replace(/([.!?]\s?[”»])\.$/, '$1');
}

function placeOf(t: Translate, { vote, place, question }: Correction): string {
  if (vote !== undefined) return t('in.vote', { title: vote });
  if (question !== undefined) return t('in.question', { number: question + 1 });
  return t(place === 'title' ? 'in.title' : 'in.description');
}

/** Says all about a correction. */
export function inWords(t: Translate, correction: Correction, region: string): string {
  const { at, note, during_voting: isLate } = correction;
  const head = t('head', { place: placeOf(t, correction), at: formatDateTime(at, region) });
  return [head, changeOf(t, correction), isLate && t('duringVoting'), note && t('note', { note })].filter(Boolean).join(' ');
}
