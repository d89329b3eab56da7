import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link, useLocation } from 'wouter';
import { routes } from '../routes';
import { electionQuery } from '../services/elections';
import { useAccount, useSession } from '../session';
import { isOwnAccount, realAddress } from '../session/person';
import { Button, ButtonLink } from '../ui/Button';
import { Icon } from '../ui/Icon';
import { Ring } from '../ui/Ring';
import { useMenu } from '../ui/useMenu';
import { loginPath } from './Guard';
import { leave } from './leavePrompt';
import { Logo } from './Logo';
import { type Entry, entryOf, homeOf, mainEntries, ownEntries } from './navigation';
import { useOrganisation } from './organisation';
import { Preferences } from './Preferences';
import { useSignOut } from './useSignOut';

function Nav({ className, label, entries }: { className: string; label: string; entries: readonly Entry[] }) {
  const t = useTranslations();
  const [location] = useLocation();
  // A meeting shares some pages with elections. This only watches what such a page loads.
  const { data } = useQuery({ ...electionQuery(/^\/app\/admin\/(\w+)/.exec(location)?.[1] ?? ''), enabled: false });
  const section = entryOf(location, routes.some(({ path, isSetting }) => isSetting && path === location), data?.meeting !== undefined);
  if (entries.length === 0) return null;
  return (
    <nav className={`nav ${className}`} aria-label={label}>
      <ul>
        {entries.map(([path, name]) => (
          <li key={path}>
            <Link href={path} aria-current={path === location ? 'page' : path === section || undefined}>
              {t(name)}
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function SignOut() {
  const t = useTranslations('account');
  const signOut = useSignOut();
  return (
    <div className="stack-tight">
      <Button onClick={() => leave(() => void signOut(false))}>{t('signOut')}</Button>
      <Button variant="quiet" onClick={() => leave(() => void signOut(true))}>
        {t('signOutEverywhere')}
      </Button>
    </div>
  );
}

export function Header() {
  const t = useTranslations();
  const account = useAccount();
  const { status } = useSession();
  const [location] = useLocation();
  const menu = useMenu();
  const { name, logo } = useOrganisation();
  const isOwn = name || logo;
  const person = account && (account.name || realAddress(account.email));
  // Another organisation's members would take this server's elections, ballots and accounts for their own.
  const isGuest = account === null && location.startsWith('/app/guarded/');
  const entries = isGuest ? [] : mainEntries(account);
  const nav = <Nav className={isOwn ? 'nav-inline bar no-print' : 'nav-inline'} label={t('nav.label')} entries={entries} />;
  return (
    <header className={isOwn ? 'header header-own' : 'header no-print'}>
      <div className="bar">
        {isOwn ? (
          <>
            <Logo />
            <Link className="brand brand-own" href={homeOf(account)}>
              {name || t('common.product')}
            </Link>
          </>
        ) : (
          <>
            <Link className="brand" href={homeOf(account)} aria-label={t('nav.home')}>
              <Ring arcs={4} filled={3} size={34} />
              {t('common.product')}
            </Link>
            {nav}
          </>
        )}
        <div className="header-end no-print">
          {status === 'anonymous' && !isGuest && location !== '/app/login' && location !== '/app/signed-in' && (
            <ButtonLink to={loginPath(location)}>
              {t('account.signIn')}
            </ButtonLink>
          )}
          <details className="menu" ref={menu}>
            <summary className="button" aria-label={person ? t('account.menuOf', { name: person }) : t('account.menu')}>
              <Icon name={account ? 'person' : 'menu'} />
              <bdi className={person ? 'menu-name' : 'menu-word'}>{person || t('account.menu')}</bdi>
            </summary>
            <div className="menu-panel">
              <Nav className="menu-nav" label={t('nav.menuLabel')} entries={entries} />
              {account?.name && (
                <p>
                  <strong>{account.name}</strong>
                  <br />
                  <span className="muted small">{realAddress(account.email)}</span>
                </p>
              )}
              <Nav className="own-nav" label={t('nav.ownLabel')} entries={ownEntries(account)} />
              {isOwnAccount(account) && <ButtonLink to="/app/account">{t('account.own')}</ButtonLink>}
              <Preferences />
              {account && (
                <>
                  <hr />
                  <SignOut />
                </>
              )}
            </div>
          </details>
        </div>
      </div>
      {/* A long name leaves no room beside it. */}
      {isOwn && nav}
    </header>
  );
}
