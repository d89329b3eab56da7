import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { DOUBLE_TAP_MS } from './doubleTap';
import { ContestField } from './ContestField';
import { issueOf, type Draft } from './selection';

interface ChooseProps {
  contest: Contest;
  draft: Draft;
  onChange: (draft: Draft) => void;
  onContinue: () => void;
  /** Stands between the names and the button. */
  children: ReactNode;
}

/** One question of the ballot paper. */
export function Choose({ contest, draft, onChange, onContinue, children }: ChooseProps) {
  const t = useTranslations('vote');
  const form = useRef<HTMLFormElement>(null);
  const [checked, setChecked] = useState(false);
  const issue = issueOf(contest, draft);
  // Ignore the second half of a double tap on the previous question.
  const since = useRef(Infinity);
  // A deferred effect could run after a quick choice, and start the wait again.
  useLayoutEffect(() => {
    since.current = performance.now();
  }, []);

  const proceed = (): void => {
    if (performance.now() - since.current < DOUBLE_TAP_MS) return;
    if (issue === null) return onContinue();
    setChecked(true);
    // Focus after the error has rendered, so that screen readers read it with the question.
    requestAnimationFrame(() => form.current?.querySelector<HTMLElement>('input, select, button')?.focus());
  };

  return (
    <form
      ref={form}
      className="stack-wide"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        proceed();
      }}
    >
      <ContestField
        contest={contest}
        draft={draft}
        issue={checked ? issue : null}
        onChange={(next) => {
          // Not 0: the clock starts with the page, which may be younger than a double tap.
          since.current = -Infinity;
          onChange(next);
        }}
      />
      {children}
      <div>
        <Button type="submit" variant="primary" large className="stretch">
          {t('continue')}
        </Button>
      </div>
    </form>
  );
}
