/** Warns if one person could pass for two, and so win two offices. The gateway would refuse to announce that. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../../api/client';
import { responseBody } from '../../../api/http';
import { Notice } from '../../../ui/Notice';
import type { DraftState } from '../useDraft';

export function Namesakes({ state: { draft, saved } }: { state: DraftState }): ReactNode {
  const id = saved?.id ?? '';
  const { data } = useQuery({
    queryKey: ['namesakes', id, saved?.context],
    queryFn: () => responseBody(api.GET('/elections/{id}/rules', { params: { path: { id } } })),
    enabled: id !== '' && draft.questions.some(({ rules }) => rules.one_office),
  });
  if (!data?.problem) return null;
  return (
    <Notice tone="warning">
      <p lang="en">{data.problem}</p>
    </Notice>
  );
}
