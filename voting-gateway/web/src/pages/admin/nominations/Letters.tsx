/** The call for nominations as letters, for the members whom email does not reach. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../../styles/receipt.css';
import { useOrganisation } from '../../../app/organisation';
import { HOME } from '../../../basePath';
import { Button, ButtonLink } from '../../../ui/Button';
import { Loaded } from '../../../ui/Loaded';
import { QrCode } from '../../check/QrCode';
import { Letterhead, SIDE } from '../../letters/Sheet';
import { listPath } from '../../nominations/addresses';
import { ElectionFrame } from '../frame/ElectionFrame';
import { type Letter, lettersQuery } from './service';
import { officePath } from './summary';

export default function Letters(): ReactNode {
  const t = useTranslations();
  const { id = '' } = useParams();
  const query = useQuery(lettersQuery(id));
  return (
    <>
      <div className="no-print">
        <ElectionFrame id={id} tab="ballot" hasOwnAction servesMeetings>
          {() => (
            <Loaded query={query}>
              {({ length: count }) => (
                <div className="stack">
                  <h2 className="h3">{t('nominations.letters.title')}</h2>
                  <p>{t('admin.letters.lead', { count })}</p>
                  <div className="row">
                    <Button variant="primary" aria-disabled={count === 0} onClick={() => print()}>
                      {t('admin.letters.print')}
                    </Button>
                    <ButtonLink to={officePath(id)} variant="quiet">
                      {t('nominations.letters.back')}
                    </ButtonLink>
                  </div>
                  <p className="small muted">{t('admin.letters.secret')}</p>
                </div>
              )}
            </Loaded>
          )}
        </ElectionFrame>
      </div>
      {/* Outside the frame, whose spacing would move the addresses out of the envelope's window. */}
      {query.data?.map((letter) => (
        <Sheet key={letter.label} id={id} letter={letter} />
      ))}
    </>
  );
}

function Sheet({ id, letter }: { id: string; letter: Letter }): ReactNode {
  const t = useTranslations();
  const { name: office = '' } = useOrganisation();
  const { name, label, subject, text, code, url = `${HOME}${listPath(id)}#${code}` } = letter;
  return (
    <article className="stack letter" aria-label={t('admin.letters.of', { name: name || label })} style={SIDE}>
      <Letterhead office={office} to={letter} />
      <h2 className="h3">{subject}</h2>
      <div>
        <div style={{ float: 'right', margin: '0 0 4mm 4mm' }}>
          <QrCode text={url} label={t('nominations.letters.qr')} />
        </div>
        <p style={{ whiteSpace: 'pre-line', maxWidth: 'none' }}>{text}</p>
      </div>
    </article>
  );
}
