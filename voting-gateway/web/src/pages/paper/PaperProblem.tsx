import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import type { MessageKey } from '../../i18n/messages';
import { Notice } from '../../ui/Notice';
import { AdminProblem } from '../admin/AdminProblem';
import { Translated } from '../admin/Differences';

/** Only the gateway knows which figure, name or line it refused. */
const WITH_DETAIL = new Set(['paper_figures', 'paper_rankings', 'invalid_ballot_file']);

/** Shows a problem, with this section's text for its code if there is one. */
export function PaperProblem({ error }: { error: unknown }) {
  const t = useTranslations();
  const problem = problemFrom(error);
  const key = `paper.problems.${problem.code}` as MessageKey;
  if (!t.has(key)) return <AdminProblem error={problem} />;
  return (
    <Notice tone="danger" urgent>
      <p>{t(key)}</p>
      {WITH_DETAIL.has(problem.code) && (
        <p>
          <Translated message={problem.detail} translations={problem.translations} />
        </p>
      )}
    </Notice>
  );
}
