/** The page that checks a test of the seal in one of this server's own elections. */
import { useTranslations } from 'use-intl';
import { type CheckedSeal, checkSeal } from 'voting-sdk/vote/sealed/check';
import { parseSealTest } from 'voting-sdk/vote/sealed/sealTest';
import { getElectionDetails } from '../../services/elections';
import { gateway } from '../../services/gateway';
import { isKnownNetwork } from '../../services/network';
import { Page } from '../../ui/Page';
import { SealCheck } from './SealCheck';

export default function CheckSeal() {
  const t = useTranslations('sealed.check');
  return (
    <Page title={t('title')} lead={`${t('lead')} ${t('sameServer')}`} narrow>
      <SealCheck check={check} ifUnknown={t('hidden')} />
    </Page>
  );
}

async function check(link: string): Promise<CheckedSeal> {
  const test = parseSealTest(link);
  const id = test.plain.election;
  return checkSeal(test, await getElectionDetails(id), { gateway, trusted: () => gateway.trustRoot(id), isKnownNetwork });
}
