/** A question's rules as a list of sentences. Only the rule that is being changed shows its fields. */
import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { FieldError } from '../../../ui/Field';
import { contestField, focusField } from '../fieldPath';
import { Fold } from '../fields';
import type { WantedField } from '../useOpenQuestion';
import { Files } from './Files';
import { hasFurtherRules } from './forms';
import type { ControlProps, EditorProps } from './parts';
import { Troubles } from './ReadBack';
import { holds, type Rule } from './rule';
import { useBallotRules } from './useBallotRules';
import { useCountRules } from './useCountRules';
import { useSeatRules } from './useSeatRules';

export default function Editor(props: EditorProps): ReactNode {
  const t = useTranslations('admin.ruleList');
  const id = useId();
  const { question, place, wanted, onChange, onUpdate } = props;
  const controls: ControlProps = {
    id: contestField(place, 'rules'),
    question,
    onRules: (changes) => onUpdate((now) => ({ rules: { ...now.rules, ...changes } })),
    onChange,
  };
  const rules = [...useCountRules(props, controls), ...useSeatRules(controls, place), ...useBallotRules(props, controls)];
  const [open, setOpen] = useState<string>();
  const [isAdding, setIsAdding] = useState(false);
  const lines = rules.filter(
    (rule) => rule.sentence !== undefined || rule.error !== undefined || (rule.key === open && rule.fields),
  );
  const offers = rules.filter((rule) => rule.isOffered && !lines.includes(rule));
  const edited = lines.find((rule) => rule.key === open && rule.fields);
  const hasFurther = hasFurtherRules(question);

  const prefix = contestField(place, '');
  const path = wanted?.field.startsWith(prefix) ? wanted.field.slice(prefix.length) : '';
  const holder = rules.find((rule) => holds(rule, path) && (rule.fields || lines.includes(rule)));
  const [followed, setFollowed] = useState<WantedField>();
  if (wanted !== followed) {
    setFollowed(wanted);
    if (holder) setOpen(holder.key);
  }
  // The list may load after the link was followed, so it moves the focus itself.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new link moves the focus
  useEffect(() => {
    if (!wanted) return;
    if (holder) focusField(document.getElementById(wanted.field) ? wanted.field : `${id}-${holder.key}.fields`);
    else if (/^(rules|counting)/.test(path)) focusField(controls.id);
  }, [wanted]);

  const toFocus = useRef<string>(null);
  useLayoutEffect(() => {
    if (toFocus.current?.endsWith('-words')) document.getElementById(toFocus.current)?.focus();
    else if (toFocus.current !== null) focusField(toFocus.current, 'nearest');
    toFocus.current = null;
  });
  const change = (key: string): void => {
    toFocus.current = `${id}-${key}.fields`;
    setOpen(key);
    setIsAdding(false);
  };
  const add = (rule: Rule): void => {
    if (rule.added) onChange(rule.added);
    change(rule.becomes ?? rule.key);
    // Its only control is "Remove", where a second press would undo the first.
    if (!rule.fields && !rule.becomes) toFocus.current = `${id}-${rule.key}-words`;
  };
  const close = (rule: Rule): void => {
    toFocus.current = rule.sentence === undefined ? `${id}-add` : `${id}-${rule.key}`;
    setOpen(undefined);
  };
  const remove = (rule: Rule): void => {
    toFocus.current = `${id}-add`;
    setOpen(undefined);
    if (rule.removed) onChange(rule.removed);
    announce(t('removedSaid', { name: rule.name }));
  };

  return (
    <section id={controls.id} className="stack-tight" aria-labelledby={id}>
      <h3 id={id} className="check-step">
        {t('title')}
      </h3>
      <ul className="rule-lines">
        {lines.map((rule) => (
          <RuleLine
            key={rule.key}
            id={`${id}-${rule.key}`}
            rule={rule}
            isOpen={rule.key === open && Boolean(rule.fields)}
            onOpen={rule.onGo ?? (() => change(rule.key))}
            onClose={() => close(rule)}
            onRemove={() => remove(rule)}
          />
        ))}
        {hasFurther && <li className="small">{t('further')}</li>}
      </ul>
      {!edited?.isWaiting && <Troubles question={question} isEditing={edited !== undefined} />}
      <div className="row">
        <Button id={`${id}-add`} aria-expanded={isAdding} onClick={() => setIsAdding(!isAdding)}>
          {t('add')}
        </Button>
        {isAdding && (
          <fieldset className="row whole-row" aria-labelledby={`${id}-add`}>
            {offers.map((rule) => (
              <Button key={rule.key} onClick={rule.onGo ?? (() => add(rule))}>
                {rule.name}
              </Button>
            ))}
          </fieldset>
        )}
        <Fold title={t('files')} isUsed={hasFurther || (path.startsWith('rules.') && !holder)}>
          <Files
            question={question}
            onUpdate={(changes) => {
              // Open fields may hold what was typed for the rules that are now replaced.
              setOpen(undefined);
              onUpdate(changes);
            }}
          />
        </Fold>
      </div>
    </section>
  );
}

interface RuleLineProps {
  id: string;
  rule: Rule;
  isOpen: boolean;
  onOpen: () => void;
  onClose: () => void;
  onRemove: () => void;
}

function RuleLine({ id, rule, isOpen, onOpen, onClose, onRemove }: RuleLineProps): ReactNode {
  const t = useTranslations('admin.ruleList');
  const name = <span className="visually-hidden">{rule.name}</span>;
  return (
    <li id={id} className="stack-tight">
      <div className="row rule-line">
        <p id={`${id}-words`} className="check-words small" tabIndex={-1}>
          {isOpen ? <strong>{rule.name}</strong> : (rule.sentence ?? rule.name)}
        </p>
        <div>
          {(rule.fields || rule.onGo) && (
            <Button variant="quiet" aria-expanded={rule.onGo ? undefined : isOpen} onClick={isOpen ? onClose : onOpen}>
              {t(isOpen ? 'done' : 'change')} {name}
            </Button>
          )}
          {rule.removed && (
            <Button variant="quiet" onClick={onRemove}>
              {t('remove')} {name}
            </Button>
          )}
        </div>
      </div>
      {isOpen && (
        <div id={`${id}.fields`} className="stack">
          {rule.fields}
        </div>
      )}
      {!isOpen && rule.error && <FieldError id={`${id}-error`} text={rule.error} />}
    </li>
  );
}
