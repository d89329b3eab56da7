import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { isYesNo, rulesOf } from 'voting-sdk/bylaws/cells';
import { listsIn } from '../ruled/people';

/** Names the figures that tellers count, in the order of the ballot paper. Each has the index of its cell. */
export function useCells(contest: Contest): [cell: number, name: string][] {
  const t = useTranslations('paper.figures.cells');
  const { options, withdrawn } = contest;
  const stands = (option: number): boolean => !withdrawn.includes(option);
  const nameOf = (option: number): string => options[option]?.name ?? '';
  const standing = [...options.keys()].filter(stands);
  if (isYesNo(rulesOf(contest))) {
    return standing.flatMap((option): [number, string][] => [
      [option, t('yes', { name: nameOf(option) })],
      [options.length + option, t('no', { name: nameOf(option) })],
    ]);
  }
  if (rulesOf(contest).ballot !== 'strike-outs') return standing.map((option) => [option, nameOf(option)]);
  return listsIn(contest).flatMap((list): [number, string][] => [
    [list.cell, t('list', { name: list.name })],
    ...list.options.filter(stands).map((option): [number, string] => [option, t('kept', { name: nameOf(option) })]),
  ]);
}
