/** The page that counts a ballot file in the browser. */
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/admin.css';
import '../../styles/vote.css';
import '../../styles/count.css';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { CounterClient, MAX_FILE_BYTES } from './client';
import { OpenedFile } from './OpenedFile';

/** A vote on a travel destination, in which the first-round leader loses. */
const EXAMPLE = `rank1,rank2,rank3,count
Lisbon,Vienna,Prague,9
Vienna,Prague,Lisbon,6
Prague,Vienna,,5
Prague,Lisbon,Vienna,1
Vienna,,,2
`;

export default function Count() {
  const t = useTranslations('count');
  const region = useRegion();
  const [counter, setCounter] = useState<CounterClient | null>(null);
  const [tooLarge, setTooLarge] = useState<File | null>(null);
  useEffect(() => () => counter?.stop(), [counter]);

  const open = (file: File): void => {
    const isTooLarge = file.size > MAX_FILE_BYTES;
    setTooLarge(isTooLarge ? file : null);
    setCounter(isTooLarge ? null : new CounterClient(file));
  };
  const megabytes = (bytes: number): string => formatNumber(Math.ceil(bytes / 1_000_000), region);

  return (
    <Page title={t('title')} lead={t('lead')}>
      <FileDrop isFirst={counter === null} onFile={open} />
      {tooLarge && (
        <Notice tone="warning" title={t('tooLarge')} urgent>
          <p>{t('tooLargeBody', { name: tooLarge.name, size: megabytes(tooLarge.size), most: megabytes(MAX_FILE_BYTES) })}</p>
          <code>voting count {JSON.stringify(tooLarge.name)} --method …</code>
        </Notice>
      )}
      {counter && <OpenedFile key={keyOf(counter)} counter={counter} onClose={() => setCounter(null)} />}
    </Page>
  );
}

/** A file picker. The whole page accepts drops, because a missed drop would make the browser navigate to the file. */
function FileDrop({ isFirst, onFile }: { isFirst: boolean; onFile: (file: File) => void }) {
  const t = useTranslations('count');
  const [isOver, setOver] = useState(false);
  const taken = useRef(onFile);
  useEffect(() => void (taken.current = onFile));
  useEffect(() => {
    const listening = new AbortController();
    const on = (kind: 'dragover' | 'dragleave' | 'drop', over: boolean, take?: (event: DragEvent) => void): void =>
      addEventListener(
        kind,
        (event) => {
          event.preventDefault();
          setOver(over);
          take?.(event);
        },
        listening,
      );
    on('dragover', true);
    on('dragleave', false);
    on('drop', false, ({ dataTransfer }) => {
      const [file] = dataTransfer?.files ?? [];
      if (file) taken.current(file);
    });
    return () => listening.abort();
  }, []);
  return (
    <div className={`card drop ${isFirst ? 'stack' : 'row'} ${isOver ? 'is-over' : ''}`}>
      <div className="row">
        <label className={isFirst ? 'button button-primary button-large' : 'button'}>
          {t(isFirst ? 'choose' : 'other')}
          <input
            type="file"
            className="visually-hidden"
            aria-describedby="file-kinds"
            onChange={({ target }) => {
              const [file] = target.files ?? [];
              if (file) onFile(file);
              target.value = '';
            }}
          />
        </label>
        <span className="drop-hint muted">{t('drop')}</span>
      </div>
      <p id="file-kinds" className="small muted" hidden={!isFirst}>
        {t('kinds')}
      </p>
      {isFirst && (
        <div>
          <button type="button" className="link-button" onClick={() => onFile(new File([EXAMPLE], t('exampleName')))}>
            {t('example')}
          </button>
        </div>
      )}
    </div>
  );
}

/** React keys that reset the state whenever a file is opened, even the same one. */
const keys = new WeakMap<CounterClient, number>();
let last = 0;
function keyOf(counter: CounterClient): number {
  const key = keys.get(counter) ?? (last += 1);
  keys.set(counter, key);
  return key;
}
