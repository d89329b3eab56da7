import { Suspense, useState } from 'react';
import { Button } from '../../ui/Button';
import { Ruled } from '../elections/Extras';
import { type Answer, mayBeUnfinished } from './selection';

interface CastButtonProps {
  answers: readonly Answer[];
  busy?: boolean;
  /** Returns false after it has shown what is wrong. */
  validate?: () => boolean;
  onCast: () => void;
  children: string;
}

/** The only thing that casts a ballot. It submits no form, so Enter in a field cannot press it. It asks first if answers look unfinished. */
export function CastButton({ answers, busy, validate, onCast, children }: CastButtonProps) {
  const [isAsking, setAsking] = useState(false);
  const unfinished = answers.filter(mayBeUnfinished);
  const press = (): void => {
    if (validate?.() === false) return;
    if (unfinished.length > 0) setAsking(true);
    else onCast();
  };
  const answer = (isSure: boolean): void => {
    setAsking(false);
    if (isSure) onCast();
  };
  return (
    <div>
      <Button variant="primary" large className="stretch" busy={busy} onClick={press}>
        {children}
      </Button>
      <Suspense>
        {unfinished.length > 0 && <Ruled part="unfinished" open={isAsking} answers={unfinished} onAnswer={answer} />}
      </Suspense>
    </div>
  );
}
