/** Offers a new election for each post that has a vacant seat, and for those whose winners have resigned. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, ButtonLink } from '../../ui/Button';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { AdminProblem } from './AdminProblem';
import { Differences } from './Differences';
import { CheckField, Fold } from './fields';
import { type Draft, fillVacancy, getPosts, type Post } from './vacancyService';

/** `id` is that of a published election, or of a meeting that is over. */
export function FillVacancy({ id }: { id: string }): ReactNode {
  const t = useTranslations('desk.vacancy');
  const {
    data: posts = [],
    error,
    refetch,
  } = useQuery({
    queryKey: ['vacancies', id],
    queryFn: () => getPosts(id),
    staleTime: 0,
  });
  // Kept here, because their differences are sent only once, and a card starts afresh when it moves out of the fold.
  const [drafts, setDrafts] = useState<Record<string, Draft>>({});
  const card = (post: Post) => (
    <Vacancy
      key={post.key}
      id={id}
      post={post}
      draft={drafts[post.key]}
      onFilled={(draft) => setDrafts((others) => ({ ...others, [post.key]: draft }))}
      onRefused={() => void refetch()}
    />
  );
  const hasVacancy = (post: Post) => post.vacant > 0 || Boolean(post.under_way);
  const filled = posts.filter((post) => !hasVacancy(post));
  return (
    <>
      {error && <AdminProblem error={error} />}
      {posts.filter(hasVacancy).map(card)}
      {filled.length > 0 && (
        <Fold title={t('resignation')} isUsed={false}>
          {filled.map(card)}
        </Fold>
      )}
    </>
  );
}

interface VacancyProps {
  id: string;
  post: Post;
  draft: Draft | undefined;
  onFilled: (draft: Draft) => void;
  onRefused: () => void;
}

function Vacancy({ id, post, draft, onFilled, onRefused }: VacancyProps): ReactNode {
  const { key, title, vacant, holders, substitutes, under_way: underWay, replaced } = post;
  const t = useTranslations('desk.vacancy');
  const region = useRegion();
  const heading = useId();
  const done = useRef<HTMLParagraphElement>(null);
  const [resigned, setResigned] = useState<string[]>([]);
  const queries = useQueryClient();
  const filling = useMutation({
    mutationFn: () => fillVacancy(id, key, resigned),
    onSuccess: (created) => {
      onFilled(created);
      // These seats no longer have a run-off.
      void queries.invalidateQueries({ queryKey: ['run-offs', id] });
    },
    onError: onRefused,
  });
  // The button that had the focus is gone.
  useEffect(() => {
    if (draft) done.current?.focus();
  }, [draft]);
  const seats = vacant + resigned.length - replaced;
  return (
    <section className="card stack" aria-labelledby={heading}>
      <h2 id={heading} className="h3 check-words">
        {vacant > 0 ? t('vacant', { title, seats: vacant }) : title}
      </h2>
      {draft ? (
        <>
          <p ref={done} tabIndex={-1}>
            {t('done')}
          </p>
          <Differences differences={draft.differences} />
          <div>
            <ButtonLink to={`/app/admin/${draft.id}`} variant="primary">
              {t('open')}
            </ButtonLink>
          </div>
        </>
      ) : underWay ? (
        <>
          <p>{t('taken')}</p>
          <div>
            <ButtonLink to={`/app/admin/${underWay}`}>{t('election')}</ButtonLink>
          </div>
        </>
      ) : (
        <>
          {holders.length > 0 && (
            <fieldset className="stack-tight">
              <legend>{t(vacant > 0 && replaced === 0 ? 'whoElse' : 'who')}</legend>
              {replaced > 0 && <p className="muted">{t('replaced', { count: replaced })}</p>}
              {holders.map((name) => (
                <CheckField
                  key={name}
                  label={name}
                  checked={resigned.includes(name)}
                  onChange={(isGone) => setResigned(isGone ? [...resigned, name] : resigned.filter((other) => other !== name))}
                />
              ))}
            </fieldset>
          )}
          {substitutes.length > 0 && <p>{t('substitutes', { names: formatList(substitutes, region) })}</p>}
          {filling.error && <AdminProblem error={filling.error} />}
          {seats > 0 && resigned.length >= replaced && (
            <div>
              <Button busy={filling.isPending} onClick={() => filling.mutate()}>
                {t('fill', { seats })}
              </Button>
            </div>
          )}
        </>
      )}
    </section>
  );
}
