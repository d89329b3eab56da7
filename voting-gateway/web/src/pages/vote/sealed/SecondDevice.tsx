import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { CHECK_PAGE, pathOfTest, type SealTest } from 'voting-sdk/vote/sealed/sealTest';
import { BASE, HOME } from '../../../basePath';
import { Button } from '../../../ui/Button';
import { saveFile } from '../../../ui/saveFile';
import { QrCode } from '../../check/QrCode';
import { partnerCheckPage, partnerTestLink } from '../../guarded/links';
import { partnerQuery } from '../../partner/service';

/** A camera cannot read a longer link from a phone's screen. */
const MAX_QR_LENGTH = 700;

/** The ways in which a test of the seal can reach a second device without passing the server. With a partner, they lead to its page. */
export function SecondDevice({ election, test }: { election: Election; test: SealTest }) {
  const t = useTranslations('sealed.check');
  const path = pathOfTest(test);
  const partner = partnerOf(election.sealing);
  const root = election.meeting ?? election.id;
  const reported = useQuery({ ...partnerQuery(root), enabled: partner !== undefined });
  if (reported.isLoading) return null;
  // The address is the one that ballots are bound to. Only the pass for members is the gateway's word.
  const page = partner && `${partner.url}/app/guarded/${root}${/#.*/.exec(reported.data?.page ?? '')?.[0] ?? ''}`;
  const link = page ? partnerTestLink(page, test) : HOME + path;
  const fits = link.length <= MAX_QR_LENGTH;
  return (
    <div className="second-device stack">
      <p>{fits ? t('second') : t('secondByFile', { address: page ? partnerCheckPage(page) : HOME + CHECK_PAGE })}</p>
      {partner && <p>{t('atPartner', { name: partner.name, url: partner.url })}</p>}
      {fits && <QrCode text={link} label={t('qr')} />}
      <p>
        <a href={page ? link : BASE + path} target="_blank" rel="noreferrer">
          {t('link')}
        </a>
      </p>
      <div>
        <Button onClick={() => saveFile(new Blob([HOME + path, '\n'], { type: 'text/plain' }), 'seal-test.txt')}>
          {t('save')}
        </Button>
      </div>
      <p className="small muted">{t('private')}</p>
    </div>
  );
}
