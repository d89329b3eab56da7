import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { Table } from '../../ui/Table';
import { useVotes } from '../../ui/votes';
import type { Figures } from './service';
import { useCells } from './useCells';

/** Returns each option's first preferences, which is what tellers can compare with their piles. */
const firstChoices = ({ options }: Contest, rankings: NonNullable<Figures['rankings']>): number[] =>
  options.map((_, option) => rankings.reduce((sum, { ranking, weight }) => sum + (ranking[0]?.includes(option) ? weight : 0), 0));

/** A teller's figures for one question. */
export function FiguresTable({ contest, figures }: { contest: Contest; figures: Figures }) {
  const t = useTranslations('paper.figures');
  const { votes: write } = useVotes();
  const votes = figures.votes ?? firstChoices(contest, figures.rankings ?? []);
  const lines: [string, number][] = [
    ...useCells(contest).map(([cell, name]): [string, number] => [name, votes[cell] ?? 0]),
    [t('valid'), figures.valid],
    [t(contest.motion ? 'abstentions' : 'blank'), figures.blank],
    [t('invalid'), figures.invalid],
  ];
  const rows = lines.map(([name, figure], key) => ({ key, cells: [name, write(figure)] }));
  return (
    <Table label={t('of', { title: contest.title })} columns={[t('what'), t(figures.votes ? 'number' : 'first')]} rows={rows} />
  );
}
