/** A quick vote on one screen: the question, its answers, who votes, and Start. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, type KeyboardEvent, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import '../../../styles/vote.css';
import { memberSummaryQuery } from '../../../services/members';
import { Button, ButtonLink } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { AdminProblem } from '../AdminProblem';
import { ChoiceField, TextArea } from '../fields';
import { useDebounced } from '../useDebounced';
import { carrying } from './handOver';
import { Outlook, VotersProblem } from './Outlook';
import { previewQuery, startPoll } from './service';

export default function Poll(): ReactNode {
  const t = useTranslations('desk.poll');
  const members = useQuery(memberSummaryQuery);
  return (
    <LoadedPage query={members} title={t('title')}>
      {({ total }) => <Form members={total} />}
    </LoadedPage>
  );
}

function Form({ members }: { members: number }): ReactNode {
  const t = useTranslations('desk.poll');
  const [, navigate] = useLocation();
  const queries = useQueryClient();
  const [question, setQuestion] = useState('');
  const [typed, setTyped] = useState(['', '']);
  const [who, setWho] = useState<'members' | 'list'>(members > 0 ? 'members' : 'list');
  const [list, setList] = useState('');
  const [wasTried, setTried] = useState(false);

  const answers = typed.map((answer) => answer.trim()).filter((answer) => answer !== '');
  const voters = who === 'members' ? null : list;
  const hasVoters = voters === null || voters.trim() !== '';
  const settled = useDebounced(list);
  const isSettled = voters === null || settled === list;
  const asked = previewQuery(voters, Math.max(answers.length, 2));
  const preview = useQuery({ ...asked, enabled: hasVoters && isSettled });

  const start = useMutation({
    mutationFn: (invite: boolean) => startPoll(question.trim(), answers, voters, invite),
    onSuccess: ({ id, failure }) => {
      void queries.invalidateQueries({ queryKey: ['elections'] });
      if (failure === undefined) navigate(`/app/admin/${id}/links`);
    },
  });

  const faults = {
    question: question.trim() === '' ? t('noQuestion') : undefined,
    answers: answers.length < 2 ? t('fewAnswers') : undefined,
    voters: hasVoters ? undefined : t('noVoters'),
  };
  const shown: Partial<typeof faults> = wasTried ? faults : {};
  // The form stays until the next page has loaded, and a press then would start a second vote.
  const isStarting = start.isPending || start.isSuccess;
  const isChecking = hasVoters && preview.isPending;

  /** Returns the id of what keeps the vote from starting. */
  const obstacle = (): string | undefined => {
    if (faults.question) return 'poll-question';
    if (faults.answers) return `poll-answer-${typed.findIndex((answer) => answer.trim() === '')}`;
    if (faults.voters) return 'poll-voters';
    // Nothing starts before the organiser could read who gets an email.
    return !preview.data || preview.data.needs_trustees ? 'poll-outlook' : undefined;
  };

  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    const id = obstacle();
    if (id !== undefined) document.getElementById(id)?.focus();
    else if (preview.data && !isStarting) start.mutate(preview.data.by_mail > 0);
  };

  const setAnswer = (place: number, answer: string): void => {
    const next = typed.map((before, at) => (at === place ? answer : before));
    // There is always room for one more.
    setTyped(next.every((one) => one.trim() !== '') ? [...next, ''] : next);
  };

  // Enter would otherwise start the vote while its answers are still being typed.
  const moveOn = (event: KeyboardEvent, place: number): void => {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
    event.preventDefault();
    const afterAnswers = who === 'list' ? 'poll-voters' : 'poll-outlook';
    document.getElementById(place < typed.length ? `poll-answer-${place}` : afterAnswers)?.focus();
  };

  const toEditor = async (): Promise<void> => {
    // The editor reads tables. It gets a list with faults as it was typed, and points them out.
    const read = voters !== null && hasVoters ? await queries.fetchQuery(asked).catch(() => undefined) : undefined;
    navigate('/app/admin/new', carrying({ question, answers, voters: read?.table ?? voters }));
  };

  if (start.data?.failure !== undefined) {
    return (
      <Page title={t('title')}>
        <Notice tone="warning" title={t('unfinished')} urgent>
          <p>{t('unfinishedBody')}</p>
          <p lang="en">{start.data.failure}</p>
          <ButtonLink to={`/app/admin/${start.data.id}`} variant="primary">
            {t('toVote')}
          </ButtonLink>
        </Notice>
      </Page>
    );
  }

  return (
    <Page title={t('title')} lead={t('lead')}>
      <form className="stack" noValidate onSubmit={submit}>
        <div className="halves">
          <div className="stack">
            <Field
              id="poll-question"
              label={t('question')}
              error={shown.question}
              value={question}
              onChange={({ target }) => setQuestion(target.value)}
              onKeyDown={(event) => moveOn(event, 0)}
              autoComplete="off"
            />
            {typed.map((answer, place) => (
              <Field
                // biome-ignore lint/suspicious/noArrayIndexKey: answers are never moved or removed
                key={place}
                id={`poll-answer-${place}`}
                label={t(place < 2 ? 'answer' : 'furtherAnswer', { number: place + 1 })}
                error={place < 2 && answer.trim() === '' ? shown.answers : undefined}
                value={answer}
                onChange={({ target }) => setAnswer(place, target.value)}
                onKeyDown={(event) => moveOn(event, place + 1)}
                autoComplete="off"
              />
            ))}
          </div>
          <div className="stack">
            {members > 0 && (
              <ChoiceField
                legend={t('who')}
                value={who}
                choices={[
                  { value: 'members', name: t('members'), hint: t('membersHint', { count: members }) },
                  { value: 'list', name: t('others'), hint: t('othersHint') },
                ]}
                onChange={setWho}
              />
            )}
            {who === 'list' && (
              <TextArea
                id="poll-voters"
                label={t(members > 0 ? 'list' : 'who')}
                hint={t('listHint')}
                error={shown.voters}
                rows={5}
                value={list}
                onChange={setList}
              />
            )}
            <div id="poll-outlook" className="stack-tight" tabIndex={-1} aria-live="polite">
              {preview.data && <Outlook preview={preview.data} />}
              {preview.error && <VotersProblem error={preview.error} onRetry={() => void preview.refetch()} />}
            </div>
          </div>
        </div>
        {start.error && <AdminProblem error={start.error} />}
        <div className="row">
          <Button type="submit" variant="primary" large busy={isStarting || isChecking}>
            {t('start')}
          </Button>
          <Button busy={isStarting} onClick={() => void toEditor()}>
            {t('more')}
          </Button>
        </div>
      </form>
    </Page>
  );
}
