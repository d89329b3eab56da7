/** A meeting's letters: the invitation with the member's code, and then the notice, on sides that carry their name. */
import { useQueries, useQuery } from '@tanstack/react-query';
import { type CSSProperties, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createTranslator, useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { useOrganisation } from '../../app/organisation';
import { sectionOf } from '../../i18n/catalogues';
import type { Locale } from '../../preferences';
import { Loaded } from '../../ui/Loaded';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { Checkbox } from '../admin/fields';
import { fileQuery } from '../files/service';
import { meetingQuery } from '../meeting/api';
import { type Call, type MeetingNotice, partsOf, type Style } from '../meeting/notice/parts';
import { noticeQuery } from '../meeting/notice/service';
import { Venue } from '../meeting/notice/Venue';
import { inWords } from '../mistakes/words';
import { regionOf, Sheet, SIDE } from './Sheet';
import type { Addressee } from './service';
import { type Line, linesOf, sidesOf } from './sides';

/** What a side has for the notice on A4 or US Letter, with any browser's usual margins. */
const WIDTH = '155mm';
const HEIGHT_PX = (220 / 25.4) * 96;
/** The first side has room for a place of this many characters, on one line. A longer one goes with the notice. */
const SHORT_PLACE = 160;

interface LettersProps {
  election: Election;
  links: Addressee[];
}

const textsOf = async (locale: Locale) => ({
  locale,
  messages: await sectionOf('notice', locale),
  mistakes: await sectionOf('mistakes', locale),
});

export function MeetingLetters({ election, links }: LettersProps) {
  const { id } = election;
  const locales = [...new Set(links.map(({ locale }) => locale))].sort();
  const query = useQuery({
    queryKey: ['letters', id, locales],
    queryFn: async ({ client }) => {
      const [notice, meeting, texts] = await Promise.all([
        client.fetchQuery(noticeQuery(id)),
        client.fetchQuery(meetingQuery(id)),
        Promise.all(locales.map(textsOf)),
      ]);
      return { notice, call: meeting, texts };
    },
    gcTime: 0,
  });
  return <Loaded query={query}>{(loaded) => <Letters election={election} links={links} {...loaded} />}</Loaded>;
}

interface Material {
  notice: MeetingNotice;
  call: Call;
  texts: Awaited<ReturnType<typeof textsOf>>[];
}

function Letters({ election, links, notice, call, texts }: LettersProps & Material) {
  const t = useTranslations('admin.letters');
  const { country } = useOrganisation();
  const { corrections } = election;
  const [isTwoSided, setTwoSided] = useState(true);
  const [withStatements, setWithStatements] = useState(true);
  const hashes = notice.items.flatMap(({ questions }) =>
    questions.flatMap(({ candidates }) => candidates.flatMap(({ statement }) => statement ?? [])),
  );
  const statements = useStatements(withStatements ? [...new Set(hashes)] : []);
  const oneLine = notice.place?.replace(/,?\s*\n\s*/g, ', ');
  const place = oneLine && oneLine.length <= SHORT_PLACE ? oneLine : undefined;
  const editions = useMemo(
    () =>
      texts.map(({ locale, messages, mistakes }) => {
        const style: Style = { t: createTranslator({ locale, messages }), region: regionOf(locale, country), medium: 'letter' };
        const parts = partsOf(notice, call, style);
        const say = createTranslator({ locale, messages: mistakes.correction });
        parts.unshift(...(corrections ?? []).map((one) => ({ is: 'note', text: inWords(say, one, style.region) }) as const));
        if (notice.place && !place) parts.unshift({ is: 'text', text: `${style.t('where')} ${notice.place}` });
        return { locale, style, lines: linesOf(parts, new Map(statements.texts), style) };
      }),
    [texts, country, notice, call, corrections, place, statements.texts],
  );
  const { ruler, heights } = useHeights(editions);
  const laidOut = editions.map((edition, at) => ({ ...edition, sides: sidesOf(edition.lines, heights[at] ?? [], HEIGHT_PX) }));
  const hasOdd = laidOut.some(({ sides }) => sides.length % 2 === 0);
  return (
    <>
      <div className="no-print stack-tight" style={{ marginBlock: 'var(--s16)' }}>
        {hashes.length > 0 && <Checkbox label={t('withStatements')} checked={withStatements} onChange={setWithStatements} />}
        {hasOdd && <Checkbox label={t('twoSided')} checked={isTwoSided} onChange={setTwoSided} />}
        {hasOdd && !isTwoSided && <p role="alert">{t('oneSided')}</p>}
        {statements.error && <ProblemNotice error={statements.error} />}
        <div ref={ruler} aria-hidden style={{ blockSize: 0, overflow: 'hidden', visibility: 'hidden' }}>
          {editions.map(({ locale, lines }) => (
            <div key={locale} lang={locale} style={{ ...SIDE, padding: 0, inlineSize: WIDTH }}>
              <Lines lines={lines} />
            </div>
          ))}
        </div>
      </div>
      {statements.isPending ? (
        <Skeleton />
      ) : (
        links.map((to) => {
          const edition = laidOut.find(({ locale }) => locale === to.locale);
          if (!edition) return null;
          const { style, sides } = edition;
          const padded = isTwoSided && sides.length % 2 === 0 ? [...sides, []] : sides;
          return <Letter key={to.label} election={election} to={to} notice={{ ...notice, place }} style={style} sides={padded} />;
        })
      )}
    </>
  );
}

interface LetterProps {
  election: Election;
  to: Addressee;
  notice: MeetingNotice;
  style: Style;
  /** The sides after the first. The last may be empty. */
  sides: Line[][];
}

function Letter({ election, to, notice, style, sides }: LetterProps) {
  const { t } = style;
  return (
    <>
      <Sheet election={election} to={to}>
        <div>
          <Venue of={notice} style={style} />
          {sides[0]?.length ? <p>{t('letter.follows')}</p> : null}
        </div>
      </Sheet>
      {sides.map((lines, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a side is known by its number.
        <div key={at} className="letter" lang={to.locale} style={SIDE}>
          <p className="small muted" style={{ maxWidth: 'none', borderBlockEnd: '1px solid var(--line)' }}>
            {t('letter.side', { name: to.name || to.label, number: at + 2, total: sides.length + 1 })}
          </p>
          <Lines lines={lines.length > 0 ? lines : [{ is: 'note', text: t('letter.blank') }]} />
        </div>
      ))}
    </>
  );
}

const LOOKS: Record<Line['is'], CSSProperties> = {
  heading: { fontSize: '13pt', fontWeight: 700, paddingBlockStart: '5mm' },
  item: { fontWeight: 700, paddingBlockStart: '3.5mm' },
  question: { fontStyle: 'italic' },
  text: { whiteSpace: 'pre-wrap' },
  note: {},
};

/** Their space is padding, so that each one's height is all the room that it takes. */
const Lines = ({ lines }: { lines: Line[] }) =>
  lines.map(({ is, text, follows }, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two lines may say the same.
    <p key={at} style={{ maxWidth: 'none', paddingBlockStart: follows ? 0 : '1.5mm', ...LOOKS[is] }}>
      {text || ' '}
    </p>
  ));

/** Measures the lines of each edition in `ruler`, and again when a font arrives. */
function useHeights(editions: readonly unknown[]) {
  const ruler = useRef<HTMLDivElement>(null);
  const [heights, setHeights] = useState<number[][]>([]);
  useLayoutEffect(() => {
    const linesIn = (at: number): Element[] => [...(ruler.current?.children[at]?.children ?? [])];
    const measure = (): void => {
      // Nothing can be measured while the page is being printed.
      if (ruler.current?.offsetWidth)
        setHeights(editions.map((_, at) => linesIn(at).map((line) => line.getBoundingClientRect().height)));
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const edition of ruler.current?.children ?? []) observer.observe(edition);
    return () => observer.disconnect();
  }, [editions]);
  return { ruler, heights };
}

/** Fetches the candidates' statements. The letter points to the page for any that is missing. */
function useStatements(hashes: string[]) {
  return useQueries({
    queries: hashes.map(fileQuery),
    combine: (results) => ({
      texts: results.flatMap(({ data }, at): [string, string][] =>
        data ? [[hashes[at] ?? '', new TextDecoder().decode(data)]] : [],
      ),
      isPending: results.some(({ isPending }) => isPending),
      error: results.find(({ error }) => error)?.error,
    }),
  });
}
