import { type ReactNode, useContext, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isForPeople, isWritten } from '../draft';
import { CheckField } from '../fields';
import type { QuestionDraft } from '../model';
import { useAsKind } from '../useAsKind';
import { InMeeting, type QuestionFieldsProps } from './questionFields';

/** Leaves a question's candidates, or an election's motions, to the members. Whoever has begun to fill it is not asked. */
export function NominatedField({ question, onChange }: QuestionFieldsProps): ReactNode {
  const t = useTranslations('admin.nominations.editor');
  const asKind = useAsKind();
  const { kind, options, text, isNominated } = question;
  const isMotion = kind === 'formalMotion';
  // A meeting gives each admitted motion a vote of its own, so it needs no place for them.
  const isPossible = useContext(InMeeting) ? isForPeople(question) : isMotion || isForPeople(question);
  // Once shown, it stays, so that the fields below do not jump at the first key.
  const [isOffered] = useState(isNominated || (text === '' && !options.some(isWritten)));
  // Ticking empties a motion, so unticking brings back what was entered.
  const setAside = useRef<Partial<QuestionDraft>>({});
  if (!isPossible || !(isOffered || isNominated)) return null;
  const subject = isMotion ? 'motions' : 'candidates';
  const change = (isOn: boolean): void => {
    const answers = isMotion ? asKind(question, 'formalMotion').answers : question.answers;
    if (isOn && isMotion) setAside.current = { text, attachments: question.attachments };
    onChange({
      isNominated: isOn,
      answers,
      ...(isOn && (isMotion ? { text: '', attachments: [] } : { options: options.filter(isWritten) })),
      ...(!isOn && isMotion ? setAside.current : {}),
    });
  };
  return (
    <CheckField
      label={t(`${subject}.label`)}
      hint={isNominated ? t(`${subject}.hint`) : undefined}
      checked={isNominated}
      onChange={change}
    />
  );
}
