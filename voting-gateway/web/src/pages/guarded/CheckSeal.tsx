/** Checks a test of the seal against the partner's own copy of the election. Only the election's id is sent. */
import { type ReactNode, useCallback } from 'react';
import { useTranslations } from 'use-intl';
import { checkSealAgainst } from 'voting-sdk/vote/sealed/check';
import { parseSealTest } from 'voting-sdk/vote/sealed/sealTest';
import { useParams } from 'wouter';
import { Page } from '../../ui/Page';
import { SealCheck } from '../verify/SealCheck';
import { passIn } from './links';
import { getRules } from './service';
import { usePartnerName } from './visit';

export default function CheckSeal(): ReactNode {
  const { id = '' } = useParams();
  const t = useTranslations();
  const partner = usePartnerName();
  const check = useCallback(
    async (link: string) => {
      const test = parseSealTest(link);
      return checkSealAgainst(test, await getRules(id, test.plain.election, passIn(link)));
    },
    [id],
  );
  return (
    <Page title={t('sealed.check.title')} lead={t('guarded.seal.lead', { partner })} narrow>
      <SealCheck check={check} ifUnknown={t('guarded.seal.unknown', { partner })} />
    </Page>
  );
}
