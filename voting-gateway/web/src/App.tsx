/** The root component: providers, the dialogs for signing in and confirming, and the router. */
import { QueryClientProvider } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useRef } from 'react';
import { Redirect, Route, Router, Switch, useLocation } from 'wouter';
import { ConfirmDialog } from './app/ConfirmDialog';
import { ErrorBoundary } from './app/ErrorBoundary';
import { Guard } from './app/Guard';
import { aroundNav } from './app/leavePrompt';
import { LiveProvider } from './app/live';
import { homeOf } from './app/navigation';
import { usePreloadedPrompts } from './app/Prompt';
import { queries } from './app/queries';
import { ReLogin } from './app/ReLogin';
import { Shell } from './app/Shell';
import { Languages } from './i18n';
import { withTexts } from './i18n/sections';
import { NotFound } from './pages/NotFound';
import { BASE } from './basePath';
import { routes } from './routes';
import { forgetDrafts } from './services/drafts';
import { useAccount, useSession } from './session';
import { isOfficer } from './session/person';
import { Skeleton } from './ui/Skeleton';

const SettingsFrame = lazy(() => withTexts('desk', () => import('./pages/settings/SettingsFrame')));

/** Clears cached queries when the user changes, and refetches them after a sign-in. */
function useQueriesFollowSession(): void {
  const state = useSession();
  const { status } = state;
  const user = status === 'signedIn' || status === 'expired' ? state.account.id : status;
  const before = useRef({ who: user, status });
  useEffect(() => {
    const earlier = before.current;
    before.current = { who: user, status };
    // A link loads the page anew, so the tab may have changed hands before this ran.
    if (status === 'signedIn') forgetDrafts(user);
    // No query runs while the session is starting.
    if (earlier.status === 'starting' || (earlier.who === user && earlier.status === status)) return;
    if (earlier.who !== user) {
      queries.clear();
      if (status === 'anonymous') forgetDrafts();
    }
    if (status === 'signedIn') void queries.invalidateQueries();
  }, [user, status]);
}

function Pages() {
  const [location] = useLocation();
  const { status } = useSession();
  const account = useAccount();
  useQueriesFollowSession();
  usePreloadedPrompts();
  if (status === 'starting') return <Skeleton />;
  return (
    <ErrorBoundary key={location}>
      <Suspense fallback={<Skeleton />}>
        <Switch>
          {routes.map(({ path, access, page: Page, isSetting }) => (
            <Route key={path} path={path}>
              <Guard access={access}>
                {isSetting && isOfficer(account) ? (
                  <SettingsFrame>
                    <Page />
                  </SettingsFrame>
                ) : (
                  <Page />
                )}
              </Guard>
            </Route>
          ))}
          <Route path="/">
            <Redirect to={homeOf(account)} replace />
          </Route>
          <Route path="/app">
            <Redirect to={homeOf(account)} replace />
          </Route>
          <Route>
            <NotFound />
          </Route>
        </Switch>
      </Suspense>
    </ErrorBoundary>
  );
}

export function App() {
  return (
    <Languages>
      <QueryClientProvider client={queries}>
        <LiveProvider>
          <Router base={BASE} aroundNav={aroundNav}>
            <Shell>
              <Pages />
            </Shell>
            <ReLogin />
            <ConfirmDialog />
          </Router>
        </LiveProvider>
      </QueryClientProvider>
    </Languages>
  );
}
