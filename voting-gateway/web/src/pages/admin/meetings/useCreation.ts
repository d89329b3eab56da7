import { useRef } from 'react';
import { newKey } from 'voting-sdk/api/repeatable';

/** Gives a request its idempotency key, so that pressing again after a lost answer creates nothing twice. */
export function useCreation<Body, Created>(
  create: (body: Body, key: string) => Promise<Created>,
): (body: Body) => Promise<Created> {
  const attempt = useRef<{ content: string; key: string } | null>(null);
  return async (body) => {
    const content = JSON.stringify(body);
    if (attempt.current?.content !== content) attempt.current = { content, key: newKey() };
    const created = await create(body, attempt.current.key);
    attempt.current = null;
    return created;
  };
}
