/** Recovery codes: how many are left, and the only view of new ones. */
import { useTranslations } from 'use-intl';
import { HOME } from '../../basePath';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Dialog } from '../../ui/Dialog';
import { Icon } from '../../ui/Icon';
import { saveFile } from '../../ui/saveFile';
import { Change } from './Change';
import { Card } from './layout';
import { renewRecoveryCodes, type RecoveryCodes } from './service';

/** With so few codes left, renewing them is urgent. */
const FEW_CODES = 2;

export function Recovery({ left, onCodes }: { left: number; onCodes: (codes: RecoveryCodes) => void }) {
  const t = useTranslations('security.recovery');
  return (
    <Card title={t('title')} lead={`${t('lead')} ${t('left', { count: left })}`}>
      <div className="row">
        <Change title={t('renew')} action={t('replace')} isMain={left <= FEW_CODES} run={renewRecoveryCodes} onDone={onCodes}>
          <p>{t('renewBody')}</p>
        </Change>
      </div>
    </Card>
  );
}

export function NewCodes({ codes, owner, onKept }: { codes: string[]; owner: string; onKept: () => void }) {
  const t = useTranslations('security.recovery');
  const save = (): void => saveFile(new Blob([[t('title'), HOME, owner, '', ...codes, ''].join('\n')], { type: 'text/plain' }), `${t('file')}.txt`);
  return (
    <Dialog open={codes.length > 0} title={t('newTitle')}>
      <p>
        {t('lead')} {t('newBody')}
      </p>
      <ul className="secret secrets mono small">
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
      <div className="row">
        <CopyButton text={codes.join('\n')} label={t('copy')} />
        <Button onClick={save}>
          <Icon name="download" />
          {t('save')}
        </Button>
      </div>
      <div className="dialog-actions">
        <Button variant="primary" onClick={onKept}>
          {t('kept')}
        </Button>
      </div>
    </Dialog>
  );
}
