import { useMutation, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { VoterItem } from 'voting-sdk/api/types';
import { withTexts } from '../../i18n/sections';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Field } from '../../ui/Field';
import { decimalSign } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Skeleton } from '../../ui/Skeleton';
import { toast } from '../../ui/toasts';
import type { VoterCardProps } from '../members/card/Card';
import { lacksNewLink, mayBeOut } from '../members/card/newLink';
import { cardQuery } from '../members/service';
import { AdminProblem } from './AdminProblem';
import { TextArea } from './fields';
import { correctVoter, strikeOutVoter } from './service';

const VoterCard = lazy(() => withTexts<VoterCardProps>('members', () => import('../members/card/Card')));

interface VoterDialogProps {
  election: string;
  voter: VoterItem;
  isChangeable: boolean;
  onLeave: () => void;
}

/** One voter on the roll: their card, or the form with their details. The form comes first while the roll is being made. */
export function VoterDialog({ election, voter, isChangeable, onLeave }: VoterDialogProps) {
  const t = useTranslations('admin.voters');
  const [open, setOpen] = useState(true);
  const [isEditing, setIsEditing] = useState(isChangeable);
  const [hasMoved, setHasMoved] = useState(false);
  const showCard = (afterMove: boolean): void => {
    setHasMoved(afterMove);
    setIsEditing(false);
  };
  const leave = (): void => {
    // Closing it first gives the focus back to the button that opened it.
    setOpen(false);
    setTimeout(onLeave);
  };
  const { name, label } = voter;
  return (
    <Dialog open={open} title={name ? `${name} (${label})` : label} onDismiss={leave}>
      {isEditing ? (
        <VoterForm election={election} voter={voter} isChangeable={isChangeable} onCard={showCard} onLeave={leave} />
      ) : (
        <>
          <Suspense fallback={<Skeleton blocks={1} />}>
            <VoterCard election={election} label={label} hasMoved={hasMoved} />
          </Suspense>
          <div className="dialog-actions">
            <Button autoFocus onClick={leave}>
              {t('leave')}
            </Button>
            <Button variant="quiet" onClick={() => setIsEditing(true)}>
              {t('edit')}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}

function VoterForm({ election, voter, isChangeable, onCard, onLeave }: VoterDialogProps & { onCard: (hasMoved: boolean) => void }) {
  const t = useTranslations('admin.voters');
  const queries = useQueryClient();
  const mark = decimalSign(useRegion());
  const { label } = voter;
  const [address] = useState(voter.email ?? (label.includes('@') ? label : ''));
  const [isStriking, setIsStriking] = useState(false);
  const [facts, setFacts] = useState({
    name: voter.name,
    email: address,
    weight: new Scale(voter.decimals).text(voter.weight, mark),
    language: voter.language ?? '',
    postal: voter.postal ?? '',
  });
  const set = (fact: keyof typeof facts) => (value: string) => setFacts({ ...facts, [fact]: value });
  const scale = new Scale(Math.max(voter.decimals ?? 0, Scale.fitting(facts.weight).decimals));
  const weight = scale.parse(facts.weight, mark) || null;
  const canWeigh = isChangeable && !voter.certified;
  const done = (message: string, next = onLeave): void => {
    toast(message);
    next();
    void queries.invalidateQueries({ queryKey: ['voters', election] });
    void queries.invalidateQueries({ queryKey: ['elections'] });
  };
  const correcting = useMutation({
    mutationFn: () =>
      correctVoter(election, label, {
        name: facts.name,
        language: facts.language,
        postal: facts.postal,
        ...(facts.email === address ? {} : { email: facts.email }),
        ...(canWeigh && weight !== null ? { weight } : {}),
      }, scale.decimals),
    // The card offers a new link after a move, and says so if the entry has got one by passing to another person.
    onSuccess: async () => {
      const card = await queries.fetchQuery({ ...cardQuery(label, election), staleTime: 0 }).catch(() => undefined);
      const now = card?.elections[0]?.voter;
      const hasMoved = facts.email !== address || (address === '' && (facts.postal !== (voter.postal ?? '') || facts.name !== voter.name));
      const needsCard = now !== undefined && mayBeOut(now) && (hasMoved || lacksNewLink(now));
      done(t('correctedSaid'), needsCard ? () => onCard(hasMoved) : onLeave);
    },
  });
  const striking = useMutation({ mutationFn: () => strikeOutVoter(election, label), onSuccess: () => done(t('struckOutSaid')) });
  const error = correcting.error ?? striking.error;
  return (
    <>
      {isStriking ? (
        <p>{t('strikeOutBody', { name: voter.name || label })}</p>
      ) : (
        <div className="stack">
          <Field label={t('fields.name')} autoFocus value={facts.name} onChange={(event) => set('name')(event.target.value)} />
          <Field label={t('fields.email')} type="email" value={facts.email} onChange={(event) => set('email')(event.target.value)} />
          {canWeigh && (
            <Field
              label={t('fields.weight')}
              inputMode="decimal"
              value={facts.weight}
              error={weight === null ? t('weightWrong') : undefined}
              onChange={(event) => set('weight')(event.target.value)}
            />
          )}
          <Field label={t('fields.language')} hint={t('languageHint')} value={facts.language} onChange={(event) => set('language')(event.target.value)} />
          <TextArea label={t('fields.postal')} rows={3} value={facts.postal} onChange={set('postal')} />
          <div className="row">
            <Button onClick={() => onCard(false)}>{t('card')}</Button>
            {canWeigh && <Button onClick={() => setIsStriking(true)}>{t('strikeOut')}</Button>}
          </div>
        </div>
      )}
      {error && <AdminProblem error={error} />}
      <div className="dialog-actions">
        <Button
          variant="primary"
          busy={correcting.isPending || striking.isPending}
          aria-disabled={!isStriking && canWeigh && weight === null}
          onClick={() => (isStriking ? striking : correcting).mutate()}
        >
          {t(isStriking ? 'strikeOut' : 'save')}
        </Button>
        <Button onClick={isStriking ? () => setIsStriking(false) : onLeave}>{t(isStriking ? 'keep' : 'leave')}</Button>
      </div>
    </>
  );
}
