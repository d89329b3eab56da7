/** The short form for a motion from the floor. The chair can type the next one while a vote is running. */
import { type FormEvent, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import type { Meeting } from '../../meeting/api';
import { SecrecyNotice } from '../../meeting/SecrecyNotice';
import { AdminProblem } from '../AdminProblem';
import { EVERYONE } from '../audience';
import { requestOf } from '../draft';
import { focusField } from '../fieldPath';
import { CheckField, TextArea } from '../fields';
import { canCall, isVoting } from './agenda';
import { FLOOR_MAJORITIES, type FloorMajority, motionOf } from './motion';
import { useAddVote } from './service';
import { useWarning } from './useWarning';
import { usualVoting, VotingFields, votingToApi } from './VotingFields';
import { WhoVotes } from './WhoVotes';
import { WrappingSelect } from './WrappingSelect';

const MAJORITIES = Object.keys(FLOOR_MAJORITIES) as FloorMajority[];

export function FloorMotion({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('chair.floor');
  const answer = useTranslations('admin.statutes.motion');
  const secrecy = useTranslations('chair.secrecy');
  const [text, setText] = useState('');
  const [isMissing, setIsMissing] = useState(false);
  const [majority, setMajority] = useState<FloorMajority>('simple');
  const [audience, setAudience] = useState(EVERYONE);
  const [voting, setVoting] = useState(() => usualVoting(meeting));
  const [isByHead, setIsByHead] = useState(false);
  const planned = { audience: audience.name || undefined, by_head: isByHead };
  // An empty form is always on the page, and must not nag.
  const warning = useWarning(meeting, voting.isSecret && text !== '' ? planned : null);
  const adding = useAddVote(meeting.id, () => {
    setText('');
    // A special majority, a group or counting by head must not carry over to the next motion unnoticed.
    setMajority('simple');
    setAudience(EVERYONE);
    setIsByHead(false);
  });
  const isPossible = canCall(meeting);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const isEmpty = text.trim() === '';
    setIsMissing(isEmpty);
    if (isEmpty) focusField('motion');
    else
      adding.mutate({
        contests: [requestOf({ ...motionOf(text, majority, [answer('for'), answer('against')]), audience, isByHead })],
        ...votingToApi(voting),
        when: 'now',
      });
  };
  return (
    <form className="card stack" aria-labelledby="floor" onSubmit={submit}>
      <h2 id="floor" className="h3">
        {t('title')}
      </h2>
      <TextArea
        id="motion"
        label={t('text')}
        error={isMissing && text.trim() === '' ? t('missing') : undefined}
        rows={2}
        value={text}
        onChange={setText}
      />
      <WrappingSelect
        label={t('majority')}
        value={majority}
        options={MAJORITIES.map((value) => ({ value, label: t(`majorities.${value}`) }))}
        onChange={setMajority}
      />
      <WhoVotes id="motion-audience" meeting={meeting} value={audience} onChange={setAudience} />
      <VotingFields meeting={meeting} value={voting} onChange={setVoting} />
      <SecrecyNotice warning={warning} />
      {(warning?.by_head_helps || isByHead) && (
        <CheckField label={secrecy('byHead')} hint={secrecy('byHeadHint')} checked={isByHead} onChange={setIsByHead} />
      )}
      {adding.error && <AdminProblem error={adding.error} />}
      <div className="row">
        <Button type="submit" variant="primary" large busy={adding.isPending} aria-disabled={!isPossible}>
          {t('open')}
        </Button>
        {!isPossible && <p className="small muted">{t(isVoting(meeting) ? 'afterVote' : 'afterQuorum')}</p>}
      </div>
    </form>
  );
}
