/** Signs in with the access code or key in a voting link's fragment, or with a typed code. */
import { lazy, Suspense, useEffect, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Link, useLocation, useParams, useSearch } from 'wouter';
import { problemFrom, type Problem } from 'voting-sdk/api/problem';
import { isKey, isShort } from 'voting-sdk/ballot/input';
import { enterWith } from 'voting-sdk/vote/enter';
import { withTexts } from '../i18n/sections';
import { wallet } from '../services/wallet';
import { session } from '../session';
import { parseLink, secretOfLink } from 'voting-sdk/vote/link';
import { Button } from '../ui/Button';
import { Field } from '../ui/Field';
import { Page } from '../ui/Page';
import { ProblemNotice, useProblemText } from '../ui/problems';
import { Skeleton } from '../ui/Skeleton';
import { GoneElection } from './elections/Restores';

const ResendLink = lazy(() => withTexts('access', () => import('./access/ResendLink')));
const DeadLink = lazy(() => withTexts('mistakes', () => import('./mistakes/DeadLink')));
const Refused = lazy(() => withTexts('mistakes', () => import('./shortLink/Refused')));
const LostCode = lazy(() => withTexts('access', () => import('./access/LostCode')));

/** Whether the code caused the problem. The error is then shown beside the field. */
const isCodeError = ({ status }: Problem): boolean => status >= 400 && status < 500 && status !== 429;

/** The target of the link that skips to the content. */
const SKIP = '#main';

export default function Enter() {
  const [hash, setHash] = useState(location.hash);
  // A link that differs from this tab's only in its fragment does not load the page again.
  useEffect(() => {
    const follow = (): void => setHash((before) => (location.hash === SKIP ? before : location.hash));
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  // It is no route of its own, because every visitor loads the table of routes.
  if (useSearch() === 'lost') return <LostCode />;
  return <Entrance key={hash} fromLink={hash === SKIP ? '' : secretOfLink(hash)} />;
}

function Entrance({ fromLink }: { fromLink: string }) {
  const t = useTranslations('enter');
  const { id } = useParams<{ id?: string }>();
  const [, navigate] = useLocation();
  const [fromHome] = useState<string>(history.state?.code ?? '');
  const [code, setCode] = useState(fromLink || fromHome);
  const [busy, setBusy] = useState(code !== '');
  const [problem, setProblem] = useState<Problem | null>(null);
  const problemText = useProblemText();
  const input = useRef<HTMLInputElement>(null);

  const enter = async (electionId: string | undefined, secret: string): Promise<void> => {
    setBusy(true);
    setProblem(null);
    try {
      const voter = await enterWith(wallet, electionId, secret, (code) => session.enter({ electionId, code }));
      // If the voter cannot vote now, the ballot page redirects to the election page, which explains why.
      navigate(`/app/elections/${voter.election_id}/vote`, { replace: true });
    } catch (error) {
      setProblem(problemFrom(error));
      setBusy(false);
      input.current?.focus();
    }
  };

  const enterTyped = (): void => {
    // Accept a pasted link, too.
    const link = parseLink(code);
    // A typed code may belong to a different election than the URL.
    void enter(link?.electionId ?? (isKey(code) ? id : undefined), link?.secret ?? code);
  };

  useEffect(() => {
    if (fromLink !== '') void enter(id, fromLink);
    else if (fromHome !== '') {
      // The next person at this device must not find the code in the history.
      history.replaceState({ ...history.state, code: '' }, '');
      enterTyped();
    }
  }, [fromLink, id]);

  if (busy && fromLink !== '' && problem === null) return <Skeleton />;
  if (problem && isShort(fromLink)) {
    return <Refused code={fromLink} problem={problem} onRetry={isCodeError(problem) ? undefined : () => void enter(id, fromLink)} />;
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!busy) enterTyped();
  };
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      {problem && <GoneElection id={id} />}
      <Suspense>{problem && isCodeError(problem) && <DeadLink id={code === fromLink ? id : undefined} refusal={problem.code} />}</Suspense>
      <form className="stack" onSubmit={submit}>
        {problem && !isCodeError(problem) && <ProblemNotice error={problem} urgent />}
        {/* Announces the error, wherever the focus is. */}
        <div aria-live="polite">
          <Field
            label={t('code')}
            error={problem && isCodeError(problem) ? problemText(problem) : undefined}
            mono
            required
            autoFocus
            autoComplete="off"
            autoCapitalize="characters"
            spellCheck={false}
            inputRef={input}
            value={code}
            onChange={(event) => setCode(event.target.value)}
          />
        </div>
        <div>
          <Button type="submit" variant="primary" large className="stretch" busy={busy}>
            {t(busy ? 'busy' : 'submit')}
          </Button>
        </div>
        {!id && (
          <p>
            <Link href="/vote?lost">{t('lost')}</Link>
          </p>
        )}
      </form>
      <Suspense>{id && (problem ? isCodeError(problem) && problem.status !== 404 : fromLink === '') && <ResendLink electionId={id} />}</Suspense>
    </Page>
  );
}
