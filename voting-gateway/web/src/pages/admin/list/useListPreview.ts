/** Keeps the gateway's preview in step with a list, its choices, and the rows that the user looks at. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { session } from '../../../session';
import { useDebounced } from '../useDebounced';
import { hasContent, type VoterList } from '../voterList';
import type { Choices } from './choices';
import { recall, remember } from './memory';
import { type Reading, type Upload, uploadOf } from './upload';
import { type Asking, useQuestions } from './useQuestions';

/** Rows per request. The file is sent each time, so one request serves many pages. */
export const WINDOW_ROWS = 500;

export type Show = 'attention' | 'all' | 'left_out';

/** Which rows the user looks at. */
export interface View {
  isOpen: boolean;
  show: Show;
  search: string;
  /** The index of the first row on the page. */
  first: number;
}

export interface ListSource<T> {
  /** The preview is requested again when queries with this key are invalidated. */
  queryKey: readonly unknown[];
  /** Lists with the same name here share their remembered choices. Without it, none are remembered. */
  memory?: string;
  list: VoterList;
  onList: (list: VoterList) => void;
  preview: (upload: Upload) => Promise<T>;
}

export interface PreviewState<T> {
  preview: T | undefined;
  /** The index of the preview's first row. */
  offset: number;
  error: unknown;
  retry: () => void;
  isLoading: boolean;
  asking: Asking;
  /** Whether the list can be imported as it is: it has no problem, and no question is open. */
  isGood: boolean;
  view: View;
  onView: (view: Partial<View>) => void;
  onChoices: (choices: Choices) => void;
}

/** Several people may use one browser. */
function ownMemory(memory: string | undefined): string | undefined {
  const state = session.current();
  return memory !== undefined && state.status === 'signedIn' ? `${state.account.id}.${memory}` : undefined;
}

export function useListPreview<T extends { reading: Reading }>({
  queryKey,
  memory,
  list,
  onList,
  preview,
}: ListSource<T>): PreviewState<T> {
  const [chosen, setChosen] = useState<Partial<View>>({});
  const [needsAttention, setNeedsAttention] = useState(true);
  const { isOpen = false, search = '', first = 0 } = chosen;
  // A closed table asks for the rows that need attention, which a clean list does not have.
  const show = chosen.show ?? (needsAttention || !isOpen ? 'attention' : 'all');
  const [text, words] = [useDebounced(list.text), useDebounced(search)];
  const { file, choices, headings } = list;
  const [isThere, isTyping] = [hasContent(list), text !== list.text];
  const window = { show, search: words, offset: first - (first % WINDOW_ROWS), limit: WINDOW_ROWS };
  const query = useQuery({
    queryKey: [...queryKey, 'preview', file && [file.name, file.size, file.lastModified], text, choices, window],
    queryFn: async () => ({ offset: window.offset, preview: await preview(await uploadOf(list, window)) }),
    enabled: isThere && !isTyping,
    placeholderData: isThere ? keepPreviousData : undefined,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  });
  const shown = isThere && !query.error ? query.data : undefined;
  const current = isTyping || query.isPlaceholderData ? undefined : shown?.preview.reading;
  const own = ownMemory(memory);
  const onChoices = (changed: Choices): void => {
    if (own !== undefined && headings !== null) remember(own, headings, changed);
    onList({ ...list, choices: changed });
  };
  // Until the headings are known, remembered choices may still answer the questions.
  const asking = useQuestions(headings === null ? undefined : current, choices, onChoices, file ?? list.text);

  useEffect(() => {
    if (current === undefined || headings !== null) return;
    const found = current.columns.map(({ heading }) => heading);
    const remembered = own === undefined ? undefined : recall(own, found);
    onList({ ...list, headings: found, choices: remembered ?? list.choices, isRemembered: remembered !== undefined });
    setChosen({});
  }, [current, headings, own, list, onList]);

  useEffect(() => {
    if (current === undefined || headings === null) return;
    setNeedsAttention(current.attention > 0);
    // The last page may have emptied.
    setChosen((view) => ({ ...view, first: (view.first ?? 0) < current.found ? view.first : 0 }));
  }, [current, headings]);

  const isLoading = isThere && (isTyping || query.isFetching);
  return {
    preview: shown?.preview,
    offset: shown?.offset ?? 0,
    error: isThere && !isLoading ? query.error : null,
    retry: () => void query.refetch(),
    isLoading,
    asking,
    isGood: current?.problems === 0 && headings !== null && !isLoading && asking.step?.question === undefined,
    view: { isOpen, show, search, first },
    onView: (view) => setChosen((before) => ({ ...before, first: 0, ...view })),
    onChoices,
  };
}
