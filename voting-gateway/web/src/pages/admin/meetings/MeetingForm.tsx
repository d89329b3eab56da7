/** The form for a meeting's details and rules. Only its title is required. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type FormEvent, useState } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { isDraft } from 'voting-sdk/api/phases';
import { safeThreshold } from 'voting-sdk/api/secrecy';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { Redirect, useLocation } from 'wouter';
import { getElectionDetails } from '../../../services/elections';
import { setMembersOnly } from '../../../services/visibility';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { LoadedPage } from '../../../ui/Loaded';
import { Notice } from '../../../ui/Notice';
import { Page } from '../../../ui/Page';
import { Skeleton } from '../../../ui/Skeleton';
import type { ProxyRules } from '../../meeting/api';
import { MembersOnlyChoice } from '../../membersOnly';
import { OfferPresence } from '../../partner/Presence';
import { offerQuery } from '../../partner/service';
import { hasTrustees } from '../../sealed/sealing';
import { AdminProblem } from '../AdminProblem';
import { editedPhase } from '../draft';
import { CheckField, ChoiceField, Fold, NumberField, TextArea } from '../fields';
import { ProxyFields } from '../steps/ProxyFields';
import { ThresholdAdvice } from '../steps/ThresholdAdvice';
import { Names } from '../steps/TrusteesEditor';
import { sealingDraft, trusteesOf } from '../trustees';
import { QuorumFields, SecondCallFields } from './QuorumFields';
import { hasConditions, quorumFrom, quorumToApi, secondCallFrom, secondCallToApi } from './quorum';
import { createMeeting, getMeeting, type NewMeeting, replaceMeeting } from './service';
import { useCreation } from './useCreation';
import { VenueFields, venueOf, venueToApi } from './VenueFields';

/** Edits a meeting until it is announced. */
export function EditMeeting({ id }: { id: string }) {
  const t = useTranslations('chair.new');
  // Fetch once per visit: the form starts from what is stored now.
  const query = useQuery({
    queryKey: ['draft', id, 'meeting'],
    queryFn: async () => ({ meeting: await getMeeting(id), election: await getElectionDetails(id) }),
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <LoadedPage query={query} title={t('edit')}>
      {(stored) =>
        isDraft(stored.meeting.phase) ? <MeetingForm {...stored} /> : <Redirect to={`/app/admin/meetings/${id}`} replace />
      }
    </LoadedPage>
  );
}

interface MeetingFormProps {
  meeting?: Schemas['Meeting'];
  election?: Election;
}

export function MeetingForm(props: MeetingFormProps) {
  const offer = useQuery(offerQuery);
  const partner = offer.data?.partner ?? partnerOf(props.election?.sealing);
  return offer.isFetched ? <Form {...props} partner={partner?.name} /> : <Skeleton />;
}

/** `partner` names the one that can guard the meeting, or else the one that its draft names. */
function Form({ meeting, election, partner }: MeetingFormProps & { partner: string | undefined }) {
  const t = useTranslations('chair.new');
  const levels = useTranslations('admin.rules.secrecyOf');
  const list = useTranslations('nav');
  const [, navigate] = useLocation();
  const queries = useQueryClient();
  const sealing = election && hasTrustees(election) ? election.sealing : undefined;
  const [title, setTitle] = useState(meeting?.title ?? '');
  const [venue, setVenue] = useState(() => venueOf(meeting));
  const [description, setDescription] = useState(meeting?.description ?? '');
  const [quorum, setQuorum] = useState(() => quorumFrom(meeting?.quorum_rule ?? {}));
  const [proxies, setProxies] = useState<ProxyRules | null>(meeting?.proxies ?? null);
  const [secondCall, setSecondCall] = useState(() => secondCallFrom(meeting?.rules?.second_call_quorum));
  const [hasCastingVote, setHasCastingVote] = useState(meeting?.rules?.casting_vote ?? false);
  const [takesOutsiders, setTakesOutsiders] = useState(meeting?.rules?.outside_holders ?? false);
  const hasQuorum = hasConditions(quorum) || secondCall !== 'same';
  const [trustees, setTrustees] = useState(() => sealingDraft(sealing).trustees);
  const [threshold, setThreshold] = useState(() => sealingDraft(sealing).threshold);
  const [hasPartner, setHasPartner] = useState((election ? partnerOf(election.sealing) : partner) !== undefined);
  // A pairing that ends while the form is open must not take the choice with it.
  const [name] = useState(partner);
  const named = hasPartner ? [] : trusteesOf({ trustees });
  const [startsHidden, setStartsHidden] = useState(true);
  const create = useCreation(async (body: NewMeeting, key) => {
    const created = await createMeeting(body, key);
    await setMembersOnly(created.id, startsHidden);
    return created;
  });
  const saving = useMutation({
    mutationFn: (body: NewMeeting) => (meeting ? replaceMeeting(meeting.id, body) : create(body)),
    onSuccess: ({ id }) => {
      void queries.invalidateQueries({ queryKey: ['election', id] });
      navigate(`/app/admin/meetings/${id}`, { replace: true });
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const isGuarded = named.length > 0;
    const rules = {
      casting_vote: hasCastingVote || undefined,
      second_call_quorum: secondCallToApi(secondCall),
      outside_holders: (proxies !== null && takesOutsiders) || undefined,
    };
    saving.mutate({
      title: title.trim(),
      description: description.trim(),
      ...venueToApi(venue, meeting),
      quorum: quorumToApi(quorum),
      proxies: proxies ?? undefined,
      // A request without rules keeps the draft's, so empty ones are sent only to remove those.
      rules: meeting?.rules || Object.values(rules).some(Boolean) ? rules : undefined,
      trustees: isGuarded
        ? { trustees: named, threshold: threshold ?? safeThreshold(named), min_ballots: sealing?.min_ballots }
        : undefined,
      partner: hasPartner || undefined,
      secrecy: meeting?.can_be_secret === false && !isGuarded && !hasPartner ? 'open' : undefined,
    });
  };
  const back = meeting
    ? { to: `/app/admin/meetings/${meeting.id}`, label: meeting.title }
    : { to: '/app/admin/meetings', label: list('meetings') };
  return (
    <Page title={t(meeting ? 'edit' : 'title')} lead={meeting ? undefined : t('lead')} back={back}>
      <form
        className="card stack-wide form-wide"
        onSubmit={submit}
        onInvalid={({ target }) => (target as Element).closest('details')?.setAttribute('open', '')}
      >
        <div className="stack">
          <Field label={t('name')} required autoComplete="off" value={title} onChange={({ target }) => setTitle(target.value)} />
          <VenueFields value={venue} onChange={setVenue} />
          <TextArea label={t('description')} hint={t('descriptionHint')} rows={3} value={description} onChange={setDescription} />
          <MembersOnlyChoice id={meeting?.id} initial={startsHidden} onInitial={setStartsHidden} />
          {name !== undefined && (
            <ChoiceField
              legend={t('partner.legend')}
              value={hasPartner ? 'with' : 'without'}
              choices={[
                {
                  value: 'with',
                  name: levels('partner.name', { name }),
                  hint: `${t('partner.hint')} ${t('partner.sees', { name })}`,
                },
                { value: 'without', name: t('partner.without'), hint: t('partner.withoutHint') },
              ]}
              onChange={(choice) => setHasPartner(choice === 'with')}
            />
          )}
          {name !== undefined && hasPartner && <OfferPresence name={name} />}
        </div>
        <div className="stack-tight">
          <Fold title={t('quorum.title')} isUsed={hasQuorum}>
            <div className="stack">
              <p className="muted">{t('quorum.lead')}</p>
              <QuorumFields value={quorum} hasProxies={proxies !== null} onChange={setQuorum} />
            </div>
            {hasQuorum && <SecondCallFields value={secondCall} hasProxies={proxies !== null} onChange={setSecondCall} />}
          </Fold>
          <ProxyFields value={proxies} onChange={setProxies}>
            <CheckField label={t('outsiders')} hint={t('outsidersHint')} checked={takesOutsiders} onChange={setTakesOutsiders} />
          </ProxyFields>
          <Fold title={t('casting.title')} isUsed={hasCastingVote}>
            <CheckField label={t('casting.label')} hint={t('casting.hint')} checked={hasCastingVote} onChange={setHasCastingVote} />
          </Fold>
          {!hasPartner && (
            <Fold title={t('trustees.title')} isUsed={sealing !== undefined}>
              <div className="stack">
                <p className="muted">{t('trustees.lead')}</p>
                <Names trustees={trustees} onChange={setTrustees} />
                {named.length > 1 && (
                  <div className="numbers">
                    <NumberField
                      label={t('trustees.threshold')}
                      value={threshold}
                      defaultValue={safeThreshold(named)}
                      max={named.length}
                      onChange={setThreshold}
                    />
                  </div>
                )}
                <ThresholdAdvice threshold={threshold ?? safeThreshold(named)} trustees={named} />
              </div>
            </Fold>
          )}
        </div>
        {election && editedPhase(election) === 'ready' && <Notice tone="warning">{t('restarts')}</Notice>}
        {saving.error && <AdminProblem error={saving.error} />}
        <div>
          <Button type="submit" variant="primary" large busy={saving.isPending}>
            {t(meeting ? 'save' : 'create')}
          </Button>
        </div>
      </form>
    </Page>
  );
}
