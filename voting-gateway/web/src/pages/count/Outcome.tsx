/** The result in plain words, the whole report, and its files. */
import { useEffect, useMemo, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { formatDecimal, formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Icon } from '../../ui/Icon';
import { saveFile } from '../../ui/saveFile';
import { isMotion } from '../elections/answers';
import { hasDecidingLot, stemOf, type JsonReport, type Remark, type Report } from './protocol';
import { Notes } from './FileSummaryCard';
import { applyStyles, extractStyles } from './frame';

interface OutcomeProps {
  file: string;
  report: Report;
  /** Notes that are shown already. */
  known: readonly Remark[];
}

export function Outcome({ file, report, known }: OutcomeProps) {
  const t = useTranslations('count');
  const heading = useRef<HTMLHeadingElement>(null);
  const counted = useMemo(() => JSON.parse(report.json) as JsonReport, [report]);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: 'start' });
  }, [report]);
  const save = (text: string, ending: string, type: string): void => saveFile(new Blob([text], { type }), `${stemOf(file)}.${ending}`);
  return (
    <section className="stack" aria-labelledby="outcome">
      <Headline counted={counted} heading={heading} />
      <Notes notes={report.notes.filter((note) => !known.some(({ what }) => what === note.what))} />
      <div className="row">
        <Button onClick={() => save(report.page, 'html', 'text/html')}>
          <Icon name="download" />
          {t('savePage')}
        </Button>
        <Button onClick={() => save(report.text, 'txt', 'text/plain')}>{t('saveText')}</Button>
        <Button onClick={() => save(report.json, 'json', 'application/json')}>{t('saveJson')}</Button>
      </div>
      <p className="small muted">{t('reportNote')}</p>
      <Frame page={report.page} title={t('report', { title: counted.title })} />
    </section>
  );
}

function Headline({ counted, heading }: { counted: JsonReport; heading: React.Ref<HTMLHeadingElement> }) {
  const t = useTranslations('count');
  const region = useRegion();
  const { ballots, carried, decision, elected, options } = counted;
  const question = String(carried !== undefined || isMotion(options.map(({ name }) => name)));
  const winners = elected.map((name) => {
    const seats = options.find((option) => option.name === name)?.seats ?? 1;
    return seats > 1 ? t('seatsOf', { name, seats }) : name;
  });
  const figures = { total: formatDecimal(ballots.total, region), blank: formatDecimal(ballots.blank, region), invalid: formatDecimal(ballots.invalid, region) };
  const hasLot = hasDecidingLot(counted);
  const listTie = counted.list_ties?.find((tie) => tie.decides_a_seat);
  const lists = (places: number[]): string => formatList(places.map((place) => options[place]?.name ?? ''), region);
  const won = carried === undefined ? t('elected', { names: formatList(winners, region), question }) : t(carried ? 'carried' : 'rejected');
  return (
    <>
      <h2 id="outcome" className="outcome" ref={heading} tabIndex={-1}>
        {decision === 'elected' ? won : t(`decision.${decision}`, { question })}
      </h2>
      <p>
        {t('figures', figures)} {counted.write_ins && t('writeIns', { names: formatList(counted.write_ins, region) })} {hasLot && t('lot')}
      </p>
      {listTie && <p>{t('listTie', { names: lists(listTie.options), picked: lists(listTie.picked) })}</p>}
    </>
  );
}

/** Shows the HTML report in a sandboxed frame. */
function Frame({ page, title }: { page: string; title: string }) {
  const { markup, css } = useMemo(() => extractStyles(page), [page]);
  const cleanUp = useRef<() => void>(() => undefined);
  useEffect(() => () => cleanUp.current(), []);
  return (
    <iframe
      className="report"
      title={title}
      sandbox="allow-same-origin"
      srcDoc={markup}
      onLoad={({ currentTarget }) => {
        cleanUp.current();
        cleanUp.current = applyStyles(currentTarget, css);
      }}
    />
  );
}
