/** The forms with which a member proposes a candidate or a motion. */
import { type ReactNode, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { Field } from '../../ui/Field';
import { optionClass } from '../../ui/option';
import { toast } from '../../ui/toasts';
import { editPath, listPath } from './addresses';
import { hasEnded, needsOf, reservedFor } from './facts';
import { MemberSearch } from './MemberSearch';
import { ReservedSeats } from './ReservedSeats';
import { Step } from './Step';
import { useSending } from './sending';
import { type FoundMember, type Nomination, type NominationList, type NominationPost, propose } from './service';
import { focusError, useWords, WordsFields } from './Words';

type Who = 'self' | 'member' | 'outsider';

const isAddress = (text: string): boolean => /^\S+@\S+\.\S+$/.test(text.trim());

export function ProposeCandidate({
  list,
  post: { number: post, title },
}: {
  list: NominationList;
  post: NominationPost;
}): ReactNode {
  const t = useTranslations('nominate');
  const [, navigate] = useLocation();
  // Fixed, so that the choices do not change while the answer to this form arrives.
  const [choices] = useState(() => choicesOf(list, post));
  const [who, setWho] = useState<Who>(choices[0] ?? 'member');
  const [member, setMember] = useState<FoundMember | null>(null);
  const [[name, email], setOutsider] = useState(['', '']);
  const [seats, setSeats] = useState<string[]>([]);
  const [isTried, setIsTried] = useState(false);
  const { send } = useSending();
  const asksName = who === 'outsider' || (who === 'self' && !list.me?.name);
  const lacks = {
    member: who === 'member' && !member,
    name: asksName && !name.trim(),
    email: who === 'outsider' && !isAddress(email),
  };
  const submit = (): void => {
    setIsTried(true);
    if (Object.values(lacks).some(Boolean)) {
      focusError();
      return;
    }
    const body = {
      post,
      member: who === 'member' ? member?.id : undefined,
      name: asksName ? name.trim() : undefined,
      email: who === 'outsider' ? email.trim() : undefined,
      stands_for: who === 'self' && seats.length > 0 ? seats : undefined,
    };
    const onSent = ({ number, name, mine }: Nomination): void => {
      if (!mine.nominee) toast(t('said.proposed', { name }));
      navigate(mine.nominee ? editPath(list.election, number) : listPath(list.election), { replace: true });
    };
    send(t('sending.candidate', { title }), (access) => propose(access, body), onSent);
  };
  return (
    <Step
      title={t('propose.begin', { kind: 'candidate' })}
      lead={title}
      action={t(who === 'self' ? 'propose.submit.self' : 'propose.submit.other')}
      onSubmit={submit}
    >
      {choices.length > 1 && <WhoField choices={choices} value={who} onChange={setWho} />}
      {who === 'member' && (
        <MemberSearch chosen={member} error={isTried && lacks.member ? t('search.missing') : undefined} onChoose={setMember} />
      )}
      {asksName && (
        <Field
          label={t('words.name', { kind: 'candidate' })}
          error={isTried && lacks.name ? t('words.noName', { kind: 'candidate' }) : undefined}
          autoComplete={who === 'self' ? 'name' : 'off'}
          value={name}
          onChange={({ target }) => setOutsider([target.value, email])}
        />
      )}
      {who === 'outsider' && (
        <Field
          label={t('propose.email')}
          error={isTried && lacks.email ? t('propose.noEmail') : undefined}
          type="email"
          autoComplete="off"
          value={email}
          onChange={({ target }) => setOutsider([name, target.value])}
        />
      )}
      {who === 'self' && <ReservedSeats offered={reservedFor(list, post)} chosen={seats} onChange={setSeats} />}
      <p>{t(who === 'self' ? 'propose.ownConsent' : 'propose.theirConsent')}</p>
    </Step>
  );
}

function choicesOf(list: NominationList, post: number): Who[] {
  const isStanding = list.nominations.some((one) => one.post === post && one.mine.nominee && !hasEnded(one));
  const own: Who[] = needsOf(list, { post }).may_stand && !isStanding ? ['self'] : [];
  return list.call.rules?.outsiders ? [...own, 'member', 'outsider'] : [...own, 'member'];
}

function WhoField({ choices, value, onChange }: { choices: Who[]; value: Who; onChange: (who: Who) => void }): ReactNode {
  const t = useTranslations('nominate.propose');
  const group = useId();
  return (
    <fieldset>
      <legend className="field-legend" style={{ marginBottom: 'var(--s8)' }}>
        {t('who')}
      </legend>
      <div className="options">
        {choices.map((who) => (
          <label key={who} className={optionClass(who === value)}>
            <input type="radio" name={group} checked={who === value} onChange={() => onChange(who)} />
            <span className="option-words option-name">{t(`choices.${who}`)}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

export function ProposeMotion({ list }: { list: NominationList }): ReactNode {
  const t = useTranslations('nominate');
  const [, navigate] = useLocation();
  const state = useWords('motion', 'motion', needsOf(list, {}).word_limit, { name: '', text: '' });
  const { send } = useSending();
  const what = t('sending.motion', { name: state.words.name.trim() });
  const onSent = (): void => {
    state.forget();
    toast(t('said.moved'));
    navigate(listPath(list.election), { replace: true });
  };
  return (
    <Step
      title={t('propose.begin', { kind: 'motion' })}
      lead={list.title}
      action={t('propose.submit.motion')}
      onSubmit={() => state.check() && send(what, (access) => propose(access, state.words), onSent)}
    >
      <WordsFields state={state} />
    </Step>
  );
}
