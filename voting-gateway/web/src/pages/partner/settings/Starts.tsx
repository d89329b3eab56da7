/** The two ways to begin a pairing: one administrator invites, and the other pastes the link. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Button } from '../../../ui/Button';
import { CopyButton } from '../../../ui/CopyButton';
import { Dialog } from '../../../ui/Dialog';
import { Field } from '../../../ui/Field';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import { Change } from '../../account/Change';
import { Card } from '../../account/layout';
import { acceptLink, invite, isGuarding, type PairingList, type PartnerInvitation } from './service';

export function Invite({ list: { pairings, invitation_expires_at: expires } }: { list: PairingList }): ReactNode {
  const t = useTranslations('partners.invite');
  const [invitation, setInvitation] = useState<PartnerInvitation | null>(null);
  return (
    <Card title={t('heading')} lead={t('lead')}>
      {expires && <p>{t.rich('waiting', { time: () => <TimeText iso={expires} /> })}</p>}
      <div>
        <Change
          title={t(expires ? 'again' : 'title')}
          action={t('action')}
          isMain={!expires && pairings.length === 0}
          run={invite}
          onDone={setInvitation}
        >
          <p>{t('body')}</p>
          <p>{t('price')}</p>
          {expires && <p>{t('replaces')}</p>}
        </Change>
      </div>
      <LinkDialog invitation={invitation} onClose={() => setInvitation(null)} />
    </Card>
  );
}

/** Only its button closes it, because the link cannot be shown again. */
function LinkDialog({ invitation, onClose }: { invitation: PartnerInvitation | null; onClose: () => void }): ReactNode {
  const t = useTranslations('partners.invite.link');
  return (
    <Dialog open={invitation !== null} title={t('title')}>
      {invitation && <p>{t.rich('body', { time: () => <TimeText iso={invitation.expires_at} /> })}</p>}
      <code className="secret small">{invitation?.link}</code>
      <div className="dialog-actions">
        <CopyButton text={invitation?.link ?? ''} label={t('copy')} />
        <Button variant="primary" onClick={onClose}>
          {t('done')}
        </Button>
      </div>
    </Dialog>
  );
}

export function Guard({ list: { pairings, has_copy: hasCopy } }: { list: PairingList }): ReactNode {
  const t = useTranslations('partners.guard');
  const [link, setLink] = useState('');
  const isNeeded = pairings.some((pairing) => isGuarding(pairing) && pairing.state !== 'ended');
  return (
    <Card title={t('heading')} lead={t('lead')}>
      {hasCopy ? (
        <div>
          <Change title={t('title')} action={t('action')} onOpen={() => setLink('')} run={() => acceptLink(link.trim())}>
            <Field
              label={t('link')}
              hint={t('hint')}
              autoComplete="off"
              spellCheck={false}
              required
              value={link}
              onChange={({ target }) => setLink(target.value)}
            />
            <p>{t('duty')}</p>
          </Change>
        </div>
      ) : (
        <Notice tone={isNeeded ? 'warning' : 'info'}>
          <p>{t(isNeeded ? 'copyFails' : 'noCopy')}</p>
          <p>
            <Link href="/app/backup">{t('toBackup')}</Link>
          </p>
        </Notice>
      )}
    </Card>
  );
}
