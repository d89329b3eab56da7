/** Warns if a roll's addresses differ from the member list's, or its links went to earlier addresses or names. */
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense } from 'react';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { withTexts } from '../../i18n/sections';
import type { AddressFindingsProps } from '../members/AddressFindings';

const AddressFindings = lazy(() => withTexts<AddressFindingsProps>('members', () => import('../members/AddressFindings')));

/** Returns the findings, if there are any. Every change to the roll asks again, and so does every visit. */
export function useAddressFindings(id: string | null): AddressFindingsProps['check'] | undefined {
  const { data } = useQuery({
    queryKey: ['voters', id, 'addresses'],
    queryFn: () => responseBody(api.GET('/elections/{id}/addresses', { params: { path: { id: id ?? '' } } })),
    enabled: id !== null,
    staleTime: 0,
  });
  return data && data.outdated.count + data.mailed_elsewhere.count + data.renamed.count > 0 ? data : undefined;
}

export function AddressWarnings({ id }: { id: string }): ReactNode {
  const check = useAddressFindings(id);
  return <Suspense>{check && <AddressFindings election={id} check={check} />}</Suspense>;
}
