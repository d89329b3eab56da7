/** How voters answer a question, and who wins. What few organisers change is folded. */
import { useContext, useState } from 'react';
import { useTranslations } from 'use-intl';
import { OPTION_ORDERS, QUORUM_BASES, TIE_RULES } from 'voting-sdk/api/enums';
import { factsOf, formOf } from 'voting-sdk/ballot/form';
import { canShuffle, placesOf, tiesOf } from '../draft';
import { contestField } from '../fieldPath';
import { CheckField, Fold, NumberField, SelectField } from '../fields';
import { EDITABLE, marksEachSeat, RANKED_BY, usualMax } from '../kinds';
import { MAX_SEATS, supportedRules } from '../methods';
import { SettingFields } from '../SettingFields';
import { MajorityFields } from './MajorityFields';
import { HasCastingVote, InMeeting, type QuestionFieldsProps } from './questionFields';

interface RuleFieldsProps extends QuestionFieldsProps {
  /** Whether the editor for the question's own rules is there, with its field for a quorum. */
  hasEditor: boolean;
  /** The title of the fold that holds that editor. */
  editorFold: string;
}

export function RuleFields({ hasEditor, editorFold: fold, ...fields }: RuleFieldsProps) {
  const t = useTranslations('admin.questions');
  const { question, place, errorOf } = fields;
  const isInMeeting = useContext(InMeeting);
  const isMotion = question.kind === 'formalMotion';
  const takes = supportedRules(question.method, question.rules);
  // Whoever picks a count method has come for its settings.
  const isWanted = question.kind === null || errorOf('limits', 'quorum', 'secretScored') !== undefined;
  // The field must not vanish while the user replaces its figure.
  const [isTyping, setIsTyping] = useState(false);
  const asksQuorum = isTyping || Boolean(question.quorum) || !(isInMeeting || hasEditor);
  return (
    <div id={contestField(place, 'counting')} className="stack">
      {takes.thresholds && <MajorityFields {...fields} />}
      {!(isMotion && isInMeeting) && (
        <Fold title={t('moreRules')} isUsed={isWanted} isEager>
          <div className="stack">
            {!isMotion && <LimitFields {...fields} />}
            {asksQuorum ? (
              // biome-ignore lint/a11y/noStaticElementInteractions: it only notices the focus of the fields inside
              <div className="stack" onFocus={() => setIsTyping(true)} onBlur={() => setIsTyping(false)}>
                <QuorumFields {...fields} />
              </div>
            ) : (
              hasEditor && <p className="muted">{t('ownQuorumAt', { fold })}</p>
            )}
            {!isMotion && <TieFields {...fields} />}
            {!hasEditor && <p className="muted">{t('ownRulesAt', { fold })}</p>}
          </div>
        </Fold>
      )}
    </div>
  );
}

/** The seats, marking or ranking, and the highest score. */
export function WayFields({ question, place, errorOf, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  const { kind, method } = question;
  const takes = supportedRules(method);
  const asksSeats = takes.seats && (kind === null || EDITABLE[kind].seats);
  const isForPeople = kind === 'post' || kind === 'seats';
  if (!asksSeats && !isForPeople && !takes.maxScore) return null;
  return (
    <div className="pairs">
      {asksSeats && (
        <NumberField
          id={contestField(place, 'seats')}
          label={t('seats')}
          error={errorOf('seats')}
          value={question.seats}
          defaultValue={1}
          max={MAX_SEATS}
          onChange={(seats) => onChange({ seats })}
        />
      )}
      {isForPeople && (
        <SelectField
          label={t('choosing')}
          hint={method === 'plurality' ? undefined : t(`choosingHint.${kind}`)}
          value={method === 'plurality' ? 'mark' : 'rank'}
          options={[
            { value: 'mark', label: t(kind === 'post' ? 'choosingBy.markOne' : 'choosingBy.mark') },
            { value: 'rank', label: t('choosingBy.rank') },
          ]}
          onChange={(way) => onChange({ method: way === 'mark' ? 'plurality' : RANKED_BY[kind], min: null, max: null })}
        />
      )}
      {takes.maxScore && (
        <NumberField
          id={contestField(place, 'max_score')}
          label={t('maxScore')}
          error={errorOf('score')}
          value={question.maxScore}
          defaultValue={5}
          max={100}
          onChange={(maxScore) => onChange({ maxScore })}
        />
      )}
    </div>
  );
}

/** How many a voter chooses, blank votes and the order of names. */
function LimitFields({ question, place, errorOf, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  const { kind, method } = question;
  const form = formOf(method);
  const asksLimits = supportedRules(method).limits && (kind === null || form === 'ranking' || EDITABLE[kind].limits);
  const options = Math.max(1, placesOf(question));
  return (
    <>
      {asksLimits && (
        <>
          <NumberField
            id={contestField(place, 'max')}
            label={t('most', { form })}
            hint={t(marksEachSeat(question) ? 'mostHint.seats' : factsOf(method).singleChoice ? 'mostHint.one' : 'mostHint.all')}
            error={errorOf('limits')}
            value={question.max}
            defaultValue={usualMax(question, options) || undefined}
            max={options}
            onChange={(max) => onChange({ max })}
          />
          <NumberField
            id={contestField(place, 'min')}
            label={t('fewest', { form })}
            hint={t('minHint')}
            value={question.min}
            defaultValue={1}
            max={options}
            onChange={(min) => onChange({ min })}
          />
        </>
      )}
      <CheckField
        id={contestField(place, 'allow_blank')}
        label={t('blank')}
        checked={question.allowBlank}
        onChange={(allowBlank) => onChange({ allowBlank })}
      />
      {canShuffle(question) && (
        <SelectField
          label={t('order')}
          hint={t('orderHint')}
          value={question.order}
          options={OPTION_ORDERS.map((value) => ({ value, label: t(`orders.${value}`) }))}
          onChange={(order) => onChange({ order })}
        />
      )}
    </>
  );
}

function QuorumFields({ question, place, errorOf, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  return (
    <>
      <NumberField
        id={contestField(place, 'quorum_percent')}
        label={t('quorum')}
        hint={t('quorumHint')}
        error={errorOf('quorum')}
        value={question.quorum}
        defaultValue={0}
        min={0}
        max={100}
        onChange={(quorum) => onChange({ quorum })}
      />
      {(question.quorum ?? 0) > 0 && (
        <SelectField
          label={t('quorumOf')}
          value={question.quorumOf}
          options={QUORUM_BASES.map((value) => ({ value, label: t(`quorumBases.${value}`) }))}
          onChange={(quorumOf) => onChange({ quorumOf })}
        />
      )}
    </>
  );
}

/** The rule for ties, and the settings of the count method. */
function TieFields({ question, place, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  const takes = supportedRules(question.method, question.rules);
  const hasCastingVote = useContext(HasCastingVote);
  const rules = ([...TIE_RULES, 'listed'] as const).filter(
    (rule) => (takes.ties || rule !== 'fail') && !(question.isNominated && rule === 'listed'),
  );
  const ties = rules.find((rule) => rule === tiesOf(question)) ?? 'lot';
  return (
    <>
      {!question.rules.ties?.length && (
        <SelectField
          id={contestField(place, 'ties')}
          label={t('ties')}
          hint={hasCastingVote && ties === 'fail' ? t('tiesHint.casting') : t(`tiesHint.${ties}`)}
          value={ties}
          options={rules.map((value) => ({ value, label: t(`tieRules.${value}`) }))}
          onChange={(chosen) => onChange({ ties: chosen })}
        />
      )}
      <SettingFields
        method={question.method}
        onPaper={false}
        settings={question.settings}
        onChange={(settings) => onChange({ settings })}
      />
    </>
  );
}
