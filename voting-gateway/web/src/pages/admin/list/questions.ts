/** What has to be decided about a list before it is imported, in the order in which it is asked. */
import type { Schemas } from 'voting-sdk/api/types';
import type { Finding, Reading } from './upload';

/** `id` stays the same while the list is read again. */
export type Question = { id: string } & (
  | { kind: 'encoding'; readings: Finding[] }
  | { kind: 'statuses'; column: string; values: Schemas['ValueCount'][] }
  | { kind: 'finding'; finding: Finding }
  | { kind: 'list'; problems: Schemas['ListProblem'][] }
  | { kind: 'rows' }
);

/** Problems with a choice that the file no longer fits. */
export const OF_CHOICES = ['unknown_sheet', 'unknown_column'];
/** Problems that are mended by saying what the columns mean. */
export const OF_COLUMNS = ['no_column', 'column_twice'];
const OF_LIST = ['empty', 'too_many_choices', ...OF_COLUMNS, ...OF_CHOICES];

/** An answer often settles later questions: member numbers mend shared addresses, and nobody corrects a row that is left out. */
const ORDER = [
  ...OF_CHOICES,
  'encoding_ambiguous',
  'sheets_unread',
  'number_column',
  ...OF_COLUMNS,
  'hidden_rows',
  'struck_rows',
  'statuses_unanswered',
];

const idOf = ({ code, value }: Finding): string => `${code} ${value}`;

export const isStatusColumn = ({ findings }: Reading, column: string): boolean =>
  findings.some(({ code, value }) => code.startsWith('statuses_') && value === column);

/** Whether there is something to decide. Other warnings can only be mended in the file. */
export const isQuestion = ({ is_warning, code, remedy }: Finding): boolean =>
  is_warning && (remedy !== undefined || code === 'choices_unused' || code === 'statuses_unanswered');

export function statusQuestion({ columns }: Reading, column: string): Question {
  const values = columns.find(({ name }) => name === column)?.values ?? [];
  return { id: `statuses_unanswered ${column}`, kind: 'statuses', column, values };
}

export function questionsOf(reading: Reading): Question[] {
  const { findings, errors, problems, total } = reading;
  const readings = findings.filter(({ code }) => code === 'encoding_ambiguous');
  const ofList = errors.filter(({ code }) => total === 0 || OF_LIST.includes(code));
  const questions = findings.filter(isQuestion).flatMap((finding): Question[] => {
    const { code, value } = finding;
    if (code === 'statuses_unanswered') return [statusQuestion(reading, value)];
    if (code === 'encoding_ambiguous') return finding === readings[0] ? [{ id: code, kind: 'encoding', readings }] : [];
    // The question about all the values of a column includes those that a list of words knows.
    const isCovered = ['former_members', 'not_entitled'].includes(code) && isStatusColumn(reading, value);
    return isCovered ? [] : [{ id: idOf(finding), kind: 'finding', finding }];
  });
  if (ofList[0]) questions.push({ id: ofList[0].code, kind: 'list', problems: ofList });
  else if (problems > 0) questions.push({ id: 'rows', kind: 'rows' });
  const rank = ({ id }: Question): number => {
    const at = ORDER.findIndex((code) => id.startsWith(code));
    return at < 0 ? ORDER.length : at;
  };
  return questions.sort((one, other) => rank(one) - rank(other));
}
