/** A question as a phone will show it, made of the ballot's own components. */
import { type RefObject, Suspense, useId, useLayoutEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Contest } from 'voting-sdk/api/types';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { linked, Wording } from '../../elections/Extras';
import { ContestField } from '../../vote/ContestField';
import { EMPTY } from '../../vote/selection';
import { contestOf } from '../draft';
import { asShown } from '../kinds';
import type { Draft } from '../model';
import { nounOf, useNoun } from '../nouns';
import { AudienceWords, hasOwnTerms } from './AudienceWords';

interface PreviewProps {
  draft: Draft;
  place: number;
}

/** The width of the fields, the phone and the gap between them, as `.question-columns` has them. */
const SIDE_BY_SIDE_PIXELS = 880;

/** Whether the phone fits beside the fields. The window's width does not tell, because a meeting's editor may be in a column. */
export function useHasRoomForPreview(root: RefObject<HTMLElement | null>): boolean {
  const [hasRoom, setHasRoom] = useState(true);
  useLayoutEffect(() => {
    const element = root.current;
    if (!element) return;
    // A hidden element has no width.
    const measure = (): void => void (element.clientWidth > 0 && setHasRoom(element.clientWidth >= SIDE_BY_SIDE_PIXELS));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [root]);
  return hasRoom;
}

export function Preview(props: PreviewProps) {
  const t = useTranslations('admin.questions');
  const id = useId();
  return (
    <section className="preview" aria-labelledby={id}>
      <div className="spread spread-centred">
        <h2 id={id} className="field-legend">
          {t('preview')}
        </h2>
        <p className="muted small">{t('previewHint')}</p>
      </div>
      <Phone {...props} />
    </section>
  );
}

export function PreviewButton(props: PreviewProps) {
  const t = useTranslations();
  const [isOpen, setIsOpen] = useState(false);
  const close = (): void => setIsOpen(false);
  return (
    <>
      <Button onClick={() => setIsOpen(true)}>{t('admin.questions.preview')}</Button>
      <Dialog open={isOpen} title={t('admin.questions.preview')} onDismiss={close} actions={<Button onClick={close}>{t('common.close')}</Button>}>
        <Phone {...props} />
      </Dialog>
    </>
  );
}

export function Phone({ draft, place }: PreviewProps) {
  const t = useTranslations();
  const question = draft.questions[place];
  if (!question) return null;
  const contest = asShown(contestOf(question));
  const count = draft.questions.length;
  const title = draft.title.trim();
  const over = [(count > 1 || title !== contest.title) && title, count > 1 && t('vote.question', { number: place + 1, count })].filter(Boolean);
  const shape = `${question.key} ${contest.method} ${contest.max} ${contest.max_score} ${contest.options.length} ${question.rules.ballot} ${question.rules.total_points}`;
  return (
    // It scrolls, so the keyboard must reach it.
    <div className="phone-screen" tabIndex={0}>
      {over.length > 0 && <p className="muted small">{over.join(' · ')}</p>}
      <h3>{contest.title || t('admin.questions.previewTitle')}</h3>
      {/* Parts of a ballot load on demand. The page must not disappear for that while the user types. */}
      <Suspense>
        {place === 0 && draft.description.trim() && <p className="muted">{linked(draft.description.trim())}</p>}
        <Wording contest={contest} />
        {hasOwnTerms(question) && (
          <div className="small">
            <AudienceWords question={question} />
          </div>
        )}
        {/* The key resets the trial choices when the ballot's shape changes. */}
        {contest.options.length > 0 ? <TrialBallot key={shape} contest={contest} /> : <Empty contest={contest} noun={nounOf(contest, question.kind)} />}
      </Suspense>
    </div>
  );
}

function Empty({ contest: { nominated, motion }, noun }: { contest: Contest; noun: ReturnType<typeof nounOf> }) {
  const t = useTranslations('admin');
  const many = useNoun(noun)('many');
  return <p className="empty small">{nominated ? t(`nominations.editor.${motion ? 'motions' : 'candidates'}.none`) : t('questions.previewEmpty', { many })}</p>;
}

function TrialBallot({ contest }: { contest: Contest }) {
  const [draft, setDraft] = useState(EMPTY);
  // Voters are told of a random order. Here the names stay as listed, or they would jump at every key.
  const shown = contest.order === 'drawn' ? { ...contest, shown: [...contest.options.keys()] } : contest;
  return <ContestField contest={shown} draft={draft} issue={null} onChange={setDraft} />;
}
