import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense } from 'react';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { withTexts } from '../../i18n/sections';

const OpenCalls = lazy(() => withTexts('nominate', () => import('./OpenCalls')));

/** The calls that are open to the caller, or undefined while they load. An older gateway has none. */
export function useCalls(): Schemas['OpenCall'][] | undefined {
  const { data, isError } = useQuery({ queryKey: ['calls'], queryFn: () => responseBody(api.GET('/nominations')) });
  return data?.calls ?? (isError ? [] : undefined);
}

/** The open calls of a member who is signed in: all, or `only` that of one meeting. The rest loads only if there are any. */
export function Calls({ only }: { only?: string }): ReactNode {
  const calls = useCalls()?.filter(({ election }) => (only ?? election) === election);
  return <Suspense>{calls?.[0] && <OpenCalls calls={calls} />}</Suspense>;
}
