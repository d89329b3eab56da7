import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import '../styles/elections.css';
import type { DemoAccount } from 'voting-sdk/api/types';
import { wayBack } from '../app/detour';
import { networkQuery } from '../services/network';
import { useAccount } from '../session';
import { Button } from '../ui/Button';
import { Page } from '../ui/Page';
import { Skeleton } from '../ui/Skeleton';
import { WayBack } from './shortLink';
import { Contact } from './signIn/Contact';
import { LoginForm } from './signIn/LoginForm';
import { Onward } from './signIn/Onward';
import { methodsQuery } from './signIn/service';

function Demo({ accounts, onChoose }: { accounts: DemoAccount[]; onChoose: (account: DemoAccount) => void }) {
  const t = useTranslations('signIn');
  return (
    <section className="card stack" aria-labelledby="demo">
      <div className="stack-tight">
        <h2 id="demo" className="h3">
          {t('demoTitle')}
        </h2>
        <p className="muted small">{t('demoLead')}</p>
      </div>
      <ul className="stack-tight">
        {accounts.map((account) => (
          <li key={account.email}>
            <Button className="demo-button" onClick={() => onChoose(account)}>
              <span>{account.name}</span>
              <span className="muted small demo-mail">{account.email}</span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

export default function Login() {
  const account = useAccount();
  const back = wayBack(location);
  return account ? <Onward account={account} back={back} /> : <Ways back={back} />;
}

function Ways({ back }: { back: string }) {
  const t = useTranslations();
  const { data: network } = useQuery(networkQuery);
  const { data: methods, isFetched } = useQuery(methodsQuery);
  const [filled, setFilled] = useState<DemoAccount | null>(null);
  return (
    <Page title={t('signIn.title')} lead={t('signIn.noPassword')}>
      <WayBack />
      {/* The providers come first, and would shift everything else. */}
      {isFetched ? (
        <div className="login">
          <section className="card stack sign-in">
            <LoginForm filled={filled} back={back}>
              <Link href="/app/forgotten">{t('signIn.forgotten')}</Link>
              <Link href="/vote">{t('signIn.withCode')}</Link>
            </LoginForm>
            {methods?.contact && <Contact name={methods.contact} />}
          </section>
          {network?.demo && network.demo.length > 0 && <Demo accounts={network.demo} onChoose={(one) => setFilled({ ...one })} />}
        </div>
      ) : (
        <Skeleton />
      )}
    </Page>
  );
}
