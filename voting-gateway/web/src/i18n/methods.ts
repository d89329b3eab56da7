/** The texts of count methods. Where a catalogue has none, the English text generated from Rust is used. */
import { useTranslations } from 'use-intl';
import type { Method } from 'voting-sdk/api/types';
import type { FurtherMethod } from 'voting-sdk/bylaws/types';
import type { MessageKey } from './messages';

export type MethodText = (method: Method | FurtherMethod) => string;
type Generated = Partial<Record<Method | FurtherMethod, string>>;

/** Returns a function that gives a method's title. Only forms pass the generated titles, so that a ballot need not load them. */
export const useMethodTitle = (generated: Generated = {}): MethodText => useMethodText('methods', generated);

/** Returns a function that gives a method's text from a namespace, or else from a generated table. */
export function useMethodText(namespace: string, generated: Generated): MethodText {
  const t = useTranslations();
  return (method) => {
    const key = `${namespace}.${method}` as MessageKey;
    // A newer gateway may send a method that this build does not know.
    return t.has(key) ? t(key) : (generated[method] ?? method);
  };
}
