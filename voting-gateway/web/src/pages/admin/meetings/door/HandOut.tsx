/** Shows one person's access code, for them to scan or to take with them on paper. */
import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { CopyButton } from '../../../../ui/CopyButton';
import { Dialog } from '../../../../ui/Dialog';
import { urlOf } from '../../../letters/addresses';
import type { Meeting } from '../../../meeting/api';
import { CodeSlip } from '../../../members/CodeSlip';
import { handOutLink } from '../../../members/service';
import { AdminProblem } from '../../AdminProblem';
import { fullNameOf, type Person } from '../names';

interface HandOutProps {
  meeting: Meeting;
  person: Person;
}

export function HandOut({ meeting, person }: HandOutProps) {
  const t = useTranslations('chair.door.handOut');
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setIsOpen] = useState(false);
  const leave = (): void => {
    setIsOpen(false);
    setTimeout(() => button.current?.focus());
  };
  return (
    <>
      <button
        ref={button}
        type="button"
        className="link-button small"
        aria-label={`${t('action')}: ${fullNameOf(person)}`}
        onClick={() => setIsOpen(true)}
      >
        {t('action')}
      </button>
      {isOpen && createPortal(<CodeDialog meeting={meeting} person={person} onLeave={leave} />, document.body)}
    </>
  );
}

function CodeDialog({ meeting, person, onLeave }: HandOutProps & { onLeave: () => void }) {
  const t = useTranslations('chair.door.handOut');
  const common = useTranslations('common');
  const own = useRef<HTMLDivElement>(null);
  const name = fullNameOf(person);
  const fetching = useMutation({ mutationFn: () => handOutLink(meeting.id, person.label), gcTime: 0 });
  const link = fetching.data;
  // The page behind the dialog lists other people, and must stay off the printed slip.
  useEffect(() => {
    const others = [...document.body.children].filter((other) => other !== own.current && !other.classList.contains('no-print'));
    for (const other of others) other.classList.add('no-print');
    return () => {
      for (const other of others) other.classList.remove('no-print');
    };
  }, []);
  return (
    <div ref={own}>
      <Dialog open title={t(link ? 'title' : 'ask', { name })} onDismiss={onLeave}>
        <p>{link ? meeting.title : t('warning')}</p>
        {link && <CodeSlip election={meeting.id} link={link} onExpired={onLeave} />}
        {fetching.error && <AdminProblem error={fetching.error} />}
        <div className="dialog-actions no-print">
          <Button variant="primary" busy={fetching.isPending} onClick={link ? onLeave : () => fetching.mutate()}>
            {t(link ? 'hide' : 'show')}
          </Button>
          <Button onClick={link ? () => print() : onLeave}>{link ? t('print') : common('cancel')}</Button>
          {link && <CopyButton text={urlOf(meeting.id, link)} label={t('copy')} />}
        </div>
        {link && <p className="small muted no-print">{t('logged')}</p>}
      </Dialog>
    </div>
  );
}
