import { useQuery } from '@tanstack/react-query';
import { type Audience, audienceFrom, isSameRule } from './audience';
import { audiencesQuery } from './service';
import type { DraftState } from './useDraft';

/** Returns the gateway's count of those audiences that the user has not changed since. It is undefined while it loads. */
export function useAudiences({ draft, saved }: Pick<DraftState, 'draft' | 'saved'>): Audience[] | undefined {
  const { data, isLoading } = useQuery(audiencesQuery(saved));
  const audiences = data?.audiences ?? [];
  const isCurrent = ({ contest }: Audience): boolean => {
    const question = draft.questions[contest];
    return question !== undefined && isSameRule(question.audience, audienceFrom({ audiences }, contest));
  };
  return isLoading ? undefined : audiences.filter(isCurrent);
}
