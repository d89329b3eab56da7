/** Prepares or edits a vote with the election editor's question form. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import '../../../styles/vote.css';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { localZone } from '../../../ui/format';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import type { Meeting, MeetingVote, NewVote } from '../../meeting/api';
import { AdminProblem } from '../AdminProblem';
import type { StoredElection } from '../audience';
import { draftIssues, type Issue, isSecrecyLimit } from '../checklist';
import { draftFrom, isSame, newDraft, replacingContests, requestOf, tiesOf } from '../draft';
import { contestField } from '../fieldPath';
import { IssueList } from '../IssueList';
import { LeaveGuard } from '../LeaveGuard';
import { supportedRules } from '../methods';
import type { Draft, QuestionDraft } from '../model';
import { stepOf } from '../refusal';
import { ElectorateContext } from '../rules/electorate';
import { getStoredElection } from '../service';
import { type QuestionsState, QuestionsStep } from '../steps/QuestionsStep';
import { HasCastingVote, InMeeting } from '../steps/questionFields';
import { useOpenQuestion } from '../useOpenQuestion';
import { useUnlessUploading } from '../useUnlessUploading';
import { Vacancies } from '../Vacancies';
import { canCall } from './agenda';
import { putForAgainst } from './agendaService';
import { SoleCandidateDialog, soleCandidateOf, useAnswers } from './before/SoleCandidate';
import { addVote, groupsQuery, isLost, openVote, replaceVote, useAct } from './service';
import { useCreation } from './useCreation';
import { VotingFields, votingToApi } from './VotingFields';
import { WhoVotes } from './WhoVotes';

interface EditorProps {
  meeting: Meeting;
  onLeave: () => void;
}

/** Edits a vote that is on the agenda. */
export function EditVote({ vote, ...props }: EditorProps & { vote: MeetingVote }) {
  const t = useTranslations('chair.editor');
  // Fetch once per visit: the form starts from what is stored now.
  const query = useQuery({
    queryKey: ['draft', vote.id, 'vote'],
    queryFn: () => getStoredElection(vote.id),
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <div className="stack">
      {vote.prepared && props.meeting.phase === 'open' && <Notice tone="warning">{t('becomesFloor')}</Notice>}
      <Loaded query={query}>{(stored) => <VoteEditor {...props} stored={stored} />}</Loaded>
    </div>
  );
}

function firstDraft(meeting: Meeting, stored?: StoredElection): Draft {
  const empty = newDraft(localZone(), Date.now());
  if (!stored) return { ...empty, secrecy: meeting.can_be_secret ? 'secret' : 'open' };
  const { title, questions, secrecy, revote, paper } = draftFrom(stored, empty.zone);
  // A title that was taken from the first question goes on following it.
  return {
    ...empty,
    title: title === questions[0]?.title ? '' : title,
    // A stored lot must not give way to the default of a meeting with a casting vote.
    questions: meeting.rules?.casting_vote ? questions.map((one) => ({ ...one, ties: tiesOf(one) })) : questions,
    secrecy: secrecy === 'open' ? 'open' : 'secret',
    revote,
    paper,
  };
}

/** Makes ties fail unless a rule was chosen, since a lot would leave the casting vote nothing to decide. */
function withMeetingTies({ rules }: Meeting, draft: Draft): Draft {
  if (!rules?.casting_vote) return draft;
  return { ...draft, questions: draft.questions.map((one) => ({ ...one, ties: one.ties ?? 'fail' })) };
}

const hasListsWithLot = ({ method, rules, ties }: QuestionDraft): boolean =>
  !supportedRules(method, rules).ties && ties !== 'listed' && (rules.ties?.at(-1) ?? 'lot') === 'lot';

interface Saving {
  vote: NewVote;
  isForAgainst: boolean;
}

/** Adds a vote, or puts it in the place of `replaced`. Every step is safe to repeat if a later one fails. */
function useSave(id: string, replaced: string | undefined, onSaved: () => void) {
  const answers = useAnswers();
  const save = useCreation(async ({ vote, isForAgainst }: Saving, key) => {
    const body = isForAgainst ? { ...vote, when: 'later' as const } : vote;
    const saved = await (replaced ? replaceVote(id, replaced, body) : addVote(id, body, key));
    if (!isForAgainst || saved.phase !== 'draft') return;
    await putForAgainst(id, saved.id, answers);
    if (vote.when === 'now') await openVote(id, saved.id, false);
  });
  return useAct(id, (saving: Saving) => save(saving).then(onSaved));
}

export function VoteEditor({ meeting, stored, onLeave }: EditorProps & { stored?: StoredElection }) {
  const t = useTranslations('chair.editor');
  const [first] = useState(() => withMeetingTies(meeting, firstDraft(meeting, stored)));
  const [edited, setDraft] = useState(first);
  // Adding a question, or choosing its kind, may clear the rule for ties.
  const draft = withMeetingTies(meeting, edited);
  const [hasPaper, setHasPaper] = useState(first.paper !== null);
  /** The draft when it was last submitted. */
  const [tried, setTried] = useState<Draft>();
  const adding = useSave(meeting.id, stored?.id, onLeave);
  /** A vote with a sole candidate, while the organiser chooses its form. */
  const [asked, setAsked] = useState<NewVote>();
  const sole = draft.questions.flatMap(soleCandidateOf);
  const { data: groups = [] } = useQuery(groupsQuery(meeting));
  const named = groups.filter((group) => !isLost(group));
  // Rules use a group of the meeting by its name alone.
  const isNamed = ({ code, value }: Issue): boolean => code === 'ruleGroup' && named.some(({ name }) => name === value);
  const issues = draftIssues(draft, Date.now()).filter((issue) => issue.step === 'questions' && !isNamed(issue));
  const change = (changes: Partial<Draft>): void => setDraft((now) => ({ ...now, ...changes }));
  const state: QuestionsState = {
    draft,
    issues,
    change,
    changeQuestion: (key, changes) =>
      setDraft((now) => ({ ...now, questions: now.questions.map((one) => (one.key === key ? { ...one, ...changes(one) } : one)) })),
  };
  const opened = useOpenQuestion(draft.questions.length);
  const unfolded = draft.questions[opened.place];
  const unlessUploading = useUnlessUploading();
  const voting = { isSecret: draft.secrecy !== 'open', hasPaper };
  const hasSeveral = draft.questions.length > 1;
  const hasTitle = hasSeveral || first.title !== '';
  // A lost group has no rule, so it goes by its name.
  const contestOf = (question: QuestionDraft): NewVote['contests'][number] => {
    const [contest, { name }] = [requestOf(question), question.audience];
    const isByName = !contest.audience && groups.some((group) => isLost(group) && group.name === name);
    return isByName ? { ...contest, audience: { name, groups: [], except: [] } } : contest;
  };
  const add = (when: NewVote['when'], confirmed?: Pick<NewVote, 'labels_agreed'>): void => {
    setTried(edited);
    const title = (hasTitle && draft.title.trim()) || undefined;
    // The form has no fields for these rules, but the command line may have set them.
    const rules = { ...votingToApi(voting), revote: draft.revote, ...(hasPaper && draft.paper && { paper: draft.paper }) };
    const [issue] = issues;
    if (issue) {
      opened.show(issue.field ?? contestField((issue.question ?? opened.place + 1) - 1, 'counting'));
      return;
    }
    const vote = { title, contests: replacingContests(stored, draft.questions.map(contestOf)), ...rules, when, ...confirmed };
    if (sole.length > 0) setAsked(vote);
    else adding.mutate({ vote, isForAgainst: false });
  };
  const isAboutQuestion = adding.error !== null && stepOf(problemFrom(adding.error)) === 'questions';
  // Consent is confirmed only for the labels that the refusal names.
  const lacksConsent = adding.error !== null && problemFrom(adding.error).code === 'label_not_agreed' && tried === edited;
  // The form shows the limits of secrecy itself.
  const missing = tried ? issues.filter((issue) => !isSecrecyLimit(issue)) : [];
  return (
    <div className="stack-wide">
      <LeaveGuard active={!isSame(draft, first)} />
      {missing.length > 0 && (
        <IssueList
          title={t('missing')}
          issues={missing}
          current="questions"
          onFix={(_, field) => field && unlessUploading(() => opened.show(field))}
        />
      )}
      <InMeeting value={true}>
        <HasCastingVote value={meeting.rules?.casting_vote ?? false}>
          <ElectorateContext
            value={{ id: meeting.id, hasRoll: meeting.roll.voters > 0, named, isFixed: meeting.phase !== 'draft' }}
          >
            <QuestionsStep state={state} opened={opened} isSeen={tried !== undefined}>
              {unfolded && (
                <WhoVotes
                  id={contestField(opened.place, 'audience')}
                  meeting={meeting}
                  value={unfolded.audience}
                  onChange={(chosen) => state.changeQuestion(unfolded.key, () => ({ audience: chosen }))}
                />
              )}
            </QuestionsStep>
          </ElectorateContext>
        </HasCastingVote>
      </InMeeting>
      <Vacancies questions={draft.questions} />
      {meeting.rules?.casting_vote && draft.questions.some(hasListsWithLot) && <p className="muted">{t('listTies')}</p>}
      {hasTitle && (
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
      <div className="wizard-foot">
        {adding.error && (
          <div className="whole-row">
            <AdminProblem
              error={adding.error}
              current="questions"
              onFix={isAboutQuestion ? (_, field) => field && opened.show(field) : undefined}
            />
          </div>
        )}
        <Button variant="primary" busy={adding.isPending} onClick={() => unlessUploading(() => add('later'))}>
          {t(stored ? 'save' : 'add')}
        </Button>
        {meeting.phase === 'open' && !stored && (
          <Button busy={adding.isPending} aria-disabled={!canCall(meeting)} onClick={() => unlessUploading(() => add('now'))}>
            {t('open')}
          </Button>
        )}
        {lacksConsent && (
          <Button onClick={() => unlessUploading(() => add(adding.variables?.vote.when, { labels_agreed: true }))}>
            {t('labelsAgreed')}
          </Button>
        )}
        <Button variant="quiet" onClick={onLeave}>
          {t('discard')}
        </Button>
      </div>
      {asked && (
        <SoleCandidateDialog
          names={sole}
          canBeUnopposed={!hasSeveral}
          onChoose={(isForAgainst) => adding.mutate({ vote: asked, isForAgainst })}
          onLeave={() => setAsked(undefined)}
        />
      )}
    </div>
  );
}
