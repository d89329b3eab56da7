/** What the projector shows besides votes: the item under debate, and the chair's decisions. */
import { useTranslations } from 'use-intl';
import type { Meeting } from '../api';
import type { AgendaItem, Amendment, Decision } from '../business';
import { Declared, SetAside } from '../Declared';
import { MarkedText } from '../MarkedText';

/** A longer wording would be too small to read from the back. Its start is shown, and the phones have the rest. */
const MOST_CHARACTERS = 900;
/** A long change may make the text smaller than that, down to what still fits. */
const MOST_MARKED = 2_000;
/** Room for the words around the changes. */
const CONTEXT = 500;
/** Below an outcome there is less room: below that of its own amendment, and of another item. */
const [BELOW_OWN, BELOW_OTHER] = [500, 160];
/** With more lines, a text runs on instead. */
const MOST_LINES = 10;

const runOn = (text: string): string => text.replace(/\s*\n\s*/g, ' ');
const isTall = (text: string): boolean => text.split('\n').length > MOST_LINES;

interface DebateProps {
  floor: NonNullable<Meeting['floor']>;
  item: AgendaItem | undefined;
}

export function Debate({ floor: { title, wording, amendment }, item }: DebateProps) {
  const t = useTranslations('proceedings.screen');
  return (
    <>
      <p className="screen-state">
        <strong>{t(amendment ? 'amendment' : 'debate')}</strong> {!amendment && item?.final_wording !== undefined && t('amended')}
      </p>
      <h2>{title}</h2>
      {amendment ? <Change amendment={amendment} /> : wording !== title && <Wording text={wording} />}
    </>
  );
}

/** The item that stays before the meeting, below the outcome of an amendment or of a motion that interrupted it. */
export function StillDebated({ floor: { title, wording, amendment }, isOwn }: Pick<DebateProps, 'floor'> & { isOwn: boolean }) {
  const t = useTranslations('proceedings.screen');
  if (amendment) return isOwn && <Change amendment={amendment} />;
  return (
    <>
      <h3>{isOwn ? t('reads') : t('stillDebated', { title })}</h3>
      {(isOwn || wording !== title) && <Wording text={wording} most={isOwn ? BELOW_OWN : BELOW_OTHER} />}
    </>
  );
}

export function Decided({ decision, item }: { decision: Decision; item: AgendaItem | undefined }) {
  const t = useTranslations('proceedings.screen');
  const isOnAmendment = item?.amendments.some(({ id }) => id === decision.subject);
  return (
    <>
      <p className="screen-state">
        <strong>{t(isOnAmendment ? 'amendmentDecision' : 'decision')}</strong>{' '}
        {!isOnAmendment && item?.final_wording !== undefined && t('amended')}
      </p>
      <h2>{decision.title}</h2>
      <Declared decision={decision} />
      {!isOnAmendment && <Wording text={decision.wording} />}
      <SetAside item={item} />
    </>
  );
}

export function Change({ amendment: { changes } }: { amendment: Amendment }) {
  const changed = changes.reduce((sum, { change, text }) => sum + (change === 'kept' ? 0 : text.length), 0);
  const runsOn = isTall(changes.map(({ text }) => text).join(''));
  return (
    <MarkedText
      changes={runsOn ? changes.map((run) => ({ ...run, text: runOn(run.text) })) : changes}
      most={Math.min(MOST_MARKED, Math.max(MOST_CHARACTERS, changed + CONTEXT))}
    />
  );
}

export function Wording({ text, most = MOST_CHARACTERS }: { text: string; most?: number }) {
  const t = useTranslations('proceedings.screen');
  const letters = [...text];
  const isCut = letters.length > most;
  const start = letters.slice(0, most).join('');
  const shown = isCut ? `${start.replace(/\s+\S*$/, '')} […]` : text;
  return (
    <>
      {text !== '' && <p className="screen-wording">{isTall(shown) ? runOn(shown) : shown}</p>}
      {isCut && <p className="muted">{t('restOnPhone')}</p>}
    </>
  );
}
