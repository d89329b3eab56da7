/** Prepares a vote with the election editor's question form. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../../styles/vote.css';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { localZone } from '../../../ui/format';
import type { Meeting, NewVote } from '../../meeting/api';
import { AdminProblem } from '../AdminProblem';
import { draftIssues, isSecrecyLimit } from '../checklist';
import { newDraft, requestOf } from '../draft';
import { focusField } from '../fieldPath';
import { IssueList } from '../IssueList';
import { LeaveGuard } from '../LeaveGuard';
import type { Draft } from '../model';
import { type QuestionsState, QuestionsStep } from '../steps/QuestionsStep';
import { InMeeting } from '../steps/questionFields';
import { canCall } from './agenda';
import { useAddVote } from './service';
import { VotingFields, votingToApi } from './VotingFields';

export function VoteEditor({ meeting, onLeave }: { meeting: Meeting; onLeave: () => void }) {
  const t = useTranslations('chair.editor');
  const [draft, setDraft] = useState<Draft>(() => ({
    ...newDraft(localZone(), Date.now()),
    secrecy: meeting.can_be_secret ? 'secret' : 'open',
  }));
  const [hasPaper, setHasPaper] = useState(false);
  const [isTried, setIsTried] = useState(false);
  const adding = useAddVote(meeting.id, onLeave);
  const issues = draftIssues(draft, Date.now()).filter(({ step }) => step === 'questions');
  const change = (changes: Partial<Draft>): void => setDraft((now) => ({ ...now, ...changes }));
  const state: QuestionsState = {
    draft,
    issues,
    change,
    changeQuestion: (key, changes) =>
      setDraft((now) => ({ ...now, questions: now.questions.map((one) => (one.key === key ? { ...one, ...changes(one) } : one)) })),
  };
  const voting = { isSecret: draft.secrecy !== 'open', hasPaper };
  const hasSeveral = draft.questions.length > 1;
  const add = (when: NewVote['when']): void => {
    setIsTried(true);
    const title = (hasSeveral && draft.title.trim()) || undefined;
    if (issues.length === 0) adding.mutate({ title, contests: draft.questions.map(requestOf), ...votingToApi(voting), when });
  };
  // The form shows the limits of secrecy itself.
  const missing = isTried ? issues.filter((issue) => !isSecrecyLimit(issue)) : [];
  return (
    <div className="stack-wide vote-editor">
      <LeaveGuard active={draft.questions.some(({ title }) => title !== '')} />
      <InMeeting value={true}>
        <QuestionsStep state={state} isSeen={isTried} />
      </InMeeting>
      {hasSeveral && (
        <Field
          label={t('title')}
          hint={t('titleHint')}
          value={draft.title}
          onChange={({ target }) => change({ title: target.value })}
        />
      )}
      <VotingFields
        meeting={meeting}
        value={voting}
        onChange={(chosen) => {
          change({ secrecy: chosen.isSecret ? 'secret' : 'open' });
          setHasPaper(chosen.hasPaper);
        }}
      />
      {missing.length > 0 && (
        <IssueList title={t('missing')} issues={missing} current="questions" onFix={(_, field) => field && focusField(field)} />
      )}
      {adding.error && <AdminProblem error={adding.error} />}
      <div className="row">
        <Button variant="primary" busy={adding.isPending} onClick={() => add('later')}>
          {t('add')}
        </Button>
        {meeting.phase === 'open' && (
          <Button busy={adding.isPending} aria-disabled={!canCall(meeting)} onClick={() => add('now')}>
            {t('open')}
          </Button>
        )}
        <Button variant="quiet" onClick={onLeave}>
          {t('discard')}
        </Button>
      </div>
    </div>
  );
}
