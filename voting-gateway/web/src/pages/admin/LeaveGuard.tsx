import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { askBeforeLeaving } from '../../app/leavePrompt';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';

/** Asks for confirmation before navigating, closing or reloading discards changes. */
export function LeaveGuard({ active }: { active: boolean }) {
  const t = useTranslations('admin.wizard');
  return <LeaveDialog active={active} words={{ title: t('leaveTitle'), body: t('leaveBody'), stay: t('stay'), leave: t('leave') }} />;
}

interface LeaveDialogProps {
  active: boolean;
  words: { title: string; body: string; stay: string; leave: string };
}

/** The same question in other words. */
export function LeaveDialog({ active, words }: LeaveDialogProps) {
  const [wanted, setWanted] = useState<{ go: () => void } | null>(null);

  useEffect(() => {
    if (!active) return;
    const warn = (event: BeforeUnloadEvent): void => event.preventDefault();
    const settle = askBeforeLeaving((go) => setWanted({ go }));
    addEventListener('beforeunload', warn);
    return () => {
      settle();
      removeEventListener('beforeunload', warn);
      setWanted(null);
    };
  }, [active]);

  const stay = (): void => setWanted(null);
  const leave = (): void => {
    stay();
    wanted?.go();
  };
  return (
    <Dialog
      open={wanted !== null}
      title={words.title}
      onDismiss={stay}
      actions={
        <>
          <Button variant="primary" onClick={stay}>
            {words.stay}
          </Button>
          <Button onClick={leave}>{words.leave}</Button>
        </>
      }
    >
      <p>{words.body}</p>
    </Dialog>
  );
}
