import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';

/** A line of a refusal has a code only if the file could be read as a list. */
type Line = Schemas['LineError'] & Partial<Schemas['ListProblem']>;

/** A problem in the user's language, or else in the gateway's words. */
export function ProblemText({ problem: { code, value = '', other = '', message } }: { problem: Line }): ReactElement {
  const t = useTranslations('admin.voters.issues');
  if (code === undefined || !t.has(code as 'twice')) return <span lang="en">{message}</span>;
  return <span>{t(code as 'twice', { value, other }).replace(/^\p{Ll}/u, (first) => first.toUpperCase())}</span>;
}
