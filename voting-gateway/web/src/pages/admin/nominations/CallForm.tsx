/** Calls for nominations, or changes the call. It needs only a deadline. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import type { Election } from 'voting-sdk/api/types';
import { Button, ButtonLink } from '../../../ui/Button';
import { FieldError } from '../../../ui/Field';
import { formatDateTime, localZone } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Loaded } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { meetingQuery } from '../../meeting/api';
import { RuleSentences } from '../../nominations/RuleSentences';
import { type NominationCall, useAccess, useRefresh } from '../../nominations/service';
import { focusError } from '../../nominations/Words';
import { AdminProblem } from '../AdminProblem';
import { CheckField, Fold, TextArea } from '../fields';
import { MomentField } from '../MomentField';
import { utcOf } from '../moment';
import { reachQuery } from '../service';
import { type CallDraft, callFrom, callIssues, callToApi, isSamePost, newCall, type Question, questionsOf } from './call';
import { RulesFields } from './RulesFields';
import { ballotsQuery, saveCall } from './service';

interface CallFormProps {
  election: Election;
  /** The call so far. */
  stored?: NominationCall;
  onLeave: () => void;
}

export function CallForm(props: CallFormProps): ReactNode {
  const { election } = props;
  const ballots = useQuery(ballotsQuery(election));
  const { data: reach } = useQuery({ ...reachQuery(election.id), staleTime: 0 });
  const meeting = useQuery({ ...meetingQuery(election.id), enabled: election.meeting !== undefined });
  const opens = election.meeting ? meeting.data?.starts_at : hasFixedDates(election) ? election.start_date : undefined;
  if (reach && reach.by_mail + reach.by_letter + reach.own_key === 0) return <NoMembers election={election} />;
  return <Loaded query={ballots}>{(loaded) => <Form {...props} ballots={loaded} opens={opens} />}</Loaded>;
}

function NoMembers({ election: { id, meeting } }: { election: Election }): ReactNode {
  const t = useTranslations('nominations');
  return (
    <Notice title={t('call.title')}>
      <p>{t('noRoll')}</p>
      <ButtonLink to={meeting ? `/app/admin/meetings/${id}/members` : `/app/admin/${id}/edit?step=voters`} variant="primary">
        {t('addMembers')}
      </ButtonLink>
    </Notice>
  );
}

interface FormProps extends CallFormProps {
  ballots: Election[];
  /** When voting or the meeting begins. */
  opens: string | undefined;
}

function Form({ election, stored, ballots, opens, onLeave }: FormProps): ReactNode {
  const t = useTranslations();
  const region = useRegion();
  const zone = localZone();
  const [first] = useState(() => (stored ? callFrom(stored) : newCall(ballots, opens, zone, Date.now())));
  const [draft, setDraft] = useState(first);
  const [isTried, setIsTried] = useState(false);
  const access = useAccess();
  const refresh = useRefresh();
  const saving = useMutation({ mutationFn: () => saveCall(access, callToApi(draft, zone)).then(refresh), onSuccess: onLeave });
  const change = (changes: Partial<CallDraft>): void => setDraft({ ...draft, ...changes });
  const issues = callIssues(draft, zone, Date.now());
  const errorOf = (issue: (typeof issues)[number]) =>
    isTried && issues.includes(issue) ? t(`nominations.call.issues.${issue}`) : undefined;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setIsTried(true);
    if (issues.length > 0) focusError();
    else if (!saving.isPending) saving.mutate();
  };
  const { posts, motions, rules, motionRules, deadline, supportDeadline } = draft;
  const last = utcOf(supportDeadline ?? deadline, zone);
  const hasPosts = posts.length > 0;
  return (
    <form className="two-columns" noValidate onSubmit={submit}>
      <div className="stack">
        <h2 className="h3">{t('nominations.call.title')}</h2>
        <div className="pairs">
          <Subjects questions={questionsOf(ballots)} draft={draft} error={errorOf('subject')} onChange={change} />
          <MomentField
            label={t('nominations.call.deadline')}
            moment={deadline}
            zone={zone}
            error={errorOf('deadline')}
            onChange={(deadline) => change({ deadline })}
          />
        </div>
        {opens && last && Date.parse(last) > Date.parse(opens) && (
          <Notice tone="warning">
            {t('nominations.call.late', { meeting: String(!!election.meeting), at: formatDateTime(opens, region) })}
          </Notice>
        )}
        <div>
          <Fold title={t('nominations.call.rules')} isUsed={errorOf('supportDeadline') !== undefined}>
            <RulesFields kind={hasPosts ? 'candidate' : 'motion'} rules={rules} onChange={(rules) => change({ rules })} />
            <Extras draft={draft} zone={zone} error={errorOf('supportDeadline')} onChange={change} />
          </Fold>
          <Fold title={t('nominations.call.message')} isUsed={first.message !== ''}>
            <TextArea
              label={t('nominations.call.messageLabel')}
              hint={t('nominations.call.messageHint')}
              rows={4}
              value={draft.message}
              onChange={(message) => change({ message })}
            />
          </Fold>
        </div>
        {saving.error && <AdminProblem error={saving.error} />}
        <div className="row">
          <Button type="submit" variant="primary" busy={saving.isPending}>
            {t(stored ? 'nominations.call.save' : 'nominations.call.open')}
          </Button>
          {stored && (
            <Button variant="quiet" onClick={onLeave}>
              {t('common.cancel')}
            </Button>
          )}
        </div>
      </div>
      <section className="card stack-tight small" aria-labelledby="read-back">
        <h2 id="read-back" className="field-legend">
          {t('nominations.call.theRules')}
        </h2>
        {hasPosts && <RuleSentences kind="candidate" rules={rules} />}
        {motions && <RuleSentences kind="motion" rules={(hasPosts && motionRules) || rules} />}
        {!stored && <p className="muted">{t('nominations.call.noMailYet')}</p>}
      </section>
    </form>
  );
}

interface PartProps {
  draft: CallDraft;
  error: string | undefined;
  onChange: (changes: Partial<CallDraft>) => void;
}

function Subjects({ questions, draft: { posts, motions }, error, onChange }: PartProps & { questions: Question[] }): ReactNode {
  const t = useTranslations('nominations.call');
  return (
    <fieldset aria-describedby={error && 'subjects-error'}>
      <legend className="field-legend">{t('subjects')}</legend>
      {questions.map(({ post, title }) => {
        const others = posts.filter((one) => !isSamePost(one, post));
        return (
          <CheckField
            key={`${post.vote} ${post.question}`}
            label={t('candidatesFor', { title })}
            checked={others.length < posts.length}
            onChange={(isWanted) => onChange({ posts: isWanted ? [...others, post] : others })}
          />
        );
      })}
      <CheckField label={t('motions')} checked={motions} onChange={(motions) => onChange({ motions })} />
      <div role="alert">{error && <FieldError id="subjects-error" text={error} />}</div>
    </fieldset>
  );
}

/** A later deadline for support, and other rules for motions. */
function Extras({ draft, zone, error, onChange }: PartProps & { zone: string }): ReactNode {
  const t = useTranslations('nominations.call');
  const { posts, motions, motionRules, deadline, supportDeadline } = draft;
  const hasBoth = motions && posts.length > 0;
  return (
    <div className="stack">
      <CheckField
        label={t('moreTime')}
        checked={supportDeadline !== null}
        onChange={(has) => onChange({ supportDeadline: has ? deadline : null })}
      />
      {supportDeadline && (
        <MomentField
          label={t('supportDeadline')}
          moment={supportDeadline}
          zone={zone}
          error={error}
          onChange={(supportDeadline) => onChange({ supportDeadline })}
        />
      )}
      {hasBoth && (
        <CheckField
          label={t('ownRules')}
          checked={motionRules !== null}
          onChange={(has) => onChange({ motionRules: has ? {} : null })}
        />
      )}
      {hasBoth && motionRules && (
        <fieldset className="card">
          <legend className="field-legend">{t('motionRules')}</legend>
          <RulesFields kind="motion" rules={motionRules} onChange={(motionRules) => onChange({ motionRules })} />
        </fieldset>
      )}
    </div>
  );
}
