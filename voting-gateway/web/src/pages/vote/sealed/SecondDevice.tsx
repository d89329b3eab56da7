import { useTranslations } from 'use-intl';
import { pathOfTest, type SealTest } from 'voting-sdk/vote/sealed/sealTest';
import { BASE, HOME } from '../../../basePath';
import { Button } from '../../../ui/Button';
import { saveFile } from '../../../ui/saveFile';
import { QrCode } from '../../check/QrCode';

/** A camera cannot read a longer link from a phone's screen. */
const MAX_QR_LENGTH = 700;

/** The ways in which a test of the seal can reach a second device without passing the server. */
export function SecondDevice({ test }: { test: SealTest }) {
  const t = useTranslations('sealed.check');
  const path = pathOfTest(test);
  const link = HOME + path;
  const fits = link.length <= MAX_QR_LENGTH;
  return (
    <div className="second-device stack">
      <p>{fits ? t('second') : t('secondByFile', { address: link.split('#')[0] ?? '' })}</p>
      {fits && <QrCode text={link} label={t('qr')} />}
      <p>
        <a href={BASE + path} target="_blank" rel="noreferrer">
          {t('link')}
        </a>
      </p>
      <div>
        <Button onClick={() => saveFile(new Blob([link, '\n'], { type: 'text/plain' }), 'seal-test.txt')}>{t('save')}</Button>
      </div>
      <p className="small muted">{t('private')}</p>
    </div>
  );
}
