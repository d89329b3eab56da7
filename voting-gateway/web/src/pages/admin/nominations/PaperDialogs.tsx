/** Records what came on paper: a nomination, a supporter, or a nominee's words. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Field, FieldError } from '../../../ui/Field';
import { Notice } from '../../../ui/Notice';
import { isMotion, kindOf, needsOf, partsOf, reservedFor, withSeat, wordsOfLabel } from '../../nominations/facts';
import { NomineePhotoInput } from '../../nominations/NomineePhoto';
import { type Access, consent, type Nomination, type NominationList, propose, reword, support } from '../../nominations/service';
import { useWords, WordsFields } from '../../nominations/Words';
import { CheckField, SelectField } from '../fields';
import { Picker } from '../meetings/holders/Picker';
import type { Person } from '../meetings/names';
import { ChangeDialog } from './Asking';

interface DialogProps {
  list: NominationList;
  onLeave: () => void;
}

const Missing = ({ text }: { text: string }): ReactNode => (
  <div role="alert">
    <FieldError id="missing" text={text} />
  </div>
);

interface PaperSeatsProps {
  list: NominationList;
  post: number | undefined;
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

/** The reserved seats that a nominee's written consent covers. */
export function PaperSeats({ list, post, chosen, onChange }: PaperSeatsProps): ReactNode {
  const t = useTranslations('nominations.paper');
  return reservedFor(list, post).map((seat) => (
    <CheckField
      key={seat}
      label={t('reserved', { label: wordsOfLabel(seat) })}
      checked={chosen.includes(seat)}
      onChange={(isChosen) => onChange(withSeat(chosen, seat, isChosen))}
    />
  ));
}

export function PaperNomination({ list, onLeave }: DialogProps): ReactNode {
  const t = useTranslations('nominations.paper');
  const parts = partsOf(list).filter((part) => !isMotion(part) || list.for_motions);
  const [post, setPost] = useState(parts[0]?.post);
  const [nominee, setNominee] = useState<Person | null>(null);
  const [outsider, setOutsider] = useState<{ name: string; email: string } | null>(null);
  const [proposer, setProposer] = useState<Person | null>(null);
  const [hasAccepted, setHasAccepted] = useState(false);
  const [ticked, setTicked] = useState<string[]>([]);
  const seats = ticked.filter((seat) => reservedFor(list, post).includes(seat));
  const [isTried, setIsTried] = useState(false);
  /** Kept, so that pressing again after a failed second step proposes nobody twice. */
  const [made, setMade] = useState<Nomination>();
  const motion = useWords('paper', 'motion', needsOf(list, {}).word_limit, { name: '', text: '' });
  const isPost = post !== undefined;
  const lacksNominee = isPost && (outsider ? outsider.name.trim() === '' : nominee === null);
  const run = async (access: Access): Promise<void> => {
    const subject = !isPost ? motion.words : (outsider ?? { label: nominee?.label });
    const nomination = made ?? (await propose(access, { post, ...subject, proposer: proposer?.label ?? '' }));
    setMade(nomination);
    motion.forget();
    if (isPost && hasAccepted && (nomination.status === 'proposed' || seats.length > 0))
      await consent(access, nomination.number, {
        accepted: true,
        on_paper: true,
        stands_for: seats.length > 0 ? seats : undefined,
      });
  };
  const isReady = (): boolean => {
    setIsTried(true);
    return isPost ? !lacksNominee : motion.check();
  };
  return (
    <ChangeDialog title={t('begin')} action={t('record')} run={run} isReady={isReady} onLeave={onLeave}>
      {parts.length > 1 && (
        <SelectField
          label={t('subject')}
          value={String(post ?? '')}
          options={parts.map((part) => ({ value: String(part.post ?? ''), label: part.title ?? t('aMotion') }))}
          onChange={(chosen) => setPost(chosen === '' ? undefined : Number(chosen))}
        />
      )}
      {isPost && list.call.rules?.outsiders && (
        <CheckField
          label={t('outsider')}
          checked={outsider !== null}
          onChange={(is) => setOutsider(is ? { name: '', email: '' } : null)}
        />
      )}
      {isPost && !outsider && <Picker id={list.election} label={t('nominee')} value={nominee} onChange={setNominee} />}
      {isPost && outsider && (
        <>
          <Field
            label={t('nominee')}
            autoComplete="off"
            value={outsider.name}
            onChange={({ target }) => setOutsider({ ...outsider, name: target.value })}
          />
          <Field
            label={t('email')}
            type="email"
            autoComplete="off"
            value={outsider.email}
            onChange={({ target }) => setOutsider({ ...outsider, email: target.value })}
          />
        </>
      )}
      {isTried && lacksNominee && <Missing text={t('noNominee')} />}
      {!isPost && <WordsFields state={motion} />}
      <Picker id={list.election} label={t('proposer')} value={proposer} onChange={setProposer} />
      {isPost && <CheckField label={t('accepted')} checked={hasAccepted} onChange={setHasAccepted} />}
      {hasAccepted && <PaperSeats list={list} post={post} chosen={seats} onChange={setTicked} />}
    </ChangeDialog>
  );
}

interface OfOneProps extends DialogProps {
  nomination: Nomination;
  focusId: string;
}

export function PaperSupporter({ list, nomination: { number, name, revision }, ...dialog }: OfOneProps): ReactNode {
  const t = useTranslations('nominations.paper');
  const [member, setMember] = useState<Person | null>(null);
  const [isTried, setIsTried] = useState(false);
  const isReady = (): boolean => {
    setIsTried(true);
    return member !== null;
  };
  const run = (access: Access) => support(access, number, { given: true, revision, label: member?.label });
  return (
    <ChangeDialog {...dialog} title={t('supporterOf', { name })} action={t('addSupporter')} run={run} isReady={isReady}>
      <Picker id={list.election} label={t('supporter')} value={member} onChange={setMember} />
      {isTried && member === null && <Missing text={t('noSupporter')} />}
    </ChangeDialog>
  );
}

export function PaperWords({ list, nomination, ...dialog }: OfOneProps): ReactNode {
  const t = useTranslations();
  const { number, name } = nomination;
  const kind = kindOf(nomination);
  const state = useWords(`office.${number}`, kind, needsOf(list, nomination).word_limit, nomination);
  const run = (access: Access) => reword(access, number, state.words).then(state.forget);
  return (
    <ChangeDialog {...dialog} title={name} action={t('nominate.edit.save')} run={run} isReady={state.check}>
      {kind === 'candidate' && <NomineePhotoInput nomination={nomination} />}
      <WordsFields state={state} />
      {kind === 'motion' && nomination.support > 0 && <Notice tone="warning">{t('nominate.edit.losesSupport', { kind })}</Notice>}
    </ChangeDialog>
  );
}
