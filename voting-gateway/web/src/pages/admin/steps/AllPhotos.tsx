/** Uploads the photos of all candidates at once, and lets the user correct who is in which. */
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useId, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { FileProblem } from '../../files/FileProblem';
import Photo from '../../files/Photo';
import { upload } from '../../files/service';
import { ACCEPT } from '../../files/UploadButton';
import type { OptionDraft } from '../model';
import { inNameOrder, matchPhotos } from '../photoMatching';
import type { QuestionUpdate } from './questionFields';

interface Upload {
  file: string;
  /** Null if the file was refused. */
  sha256: string | null;
  error?: unknown;
  /** The key of the candidate. */
  owner: string | null;
  isByName: boolean;
}

interface Batch {
  uploads: Upload[];
  /** The photos that the candidates had before, by their keys. A correction brings them back. */
  before: ReadonlyMap<string, string | null>;
  /** How the matching went, in words. */
  outcome: string;
}

interface AllPhotosProps {
  options: OptionDraft[];
  onUpdate: QuestionUpdate;
}

export default function AllPhotos({ options, onUpdate }: AllPhotosProps): ReactNode {
  const t = useTranslations('admin.questions.photos');
  const id = useId();
  const picker = useRef<HTMLInputElement>(null);
  const [number, setNumber] = useState(1);
  const [batch, setBatch] = useState<Batch>();
  const candidates = options.filter(({ name, isReopen }) => name.trim() !== '' && !isReopen);
  // Names may be typed while the files are on their way.
  const latest = useRef(candidates);
  latest.current = candidates;

  /** Shows a batch, and gives these candidates their photos from it. */
  const apply = (next: Batch, keys: (string | null)[]): void => {
    setBatch(next);
    const photoOf = (key: string) => next.uploads.find(({ owner }) => owner === key)?.sha256 ?? next.before.get(key) ?? null;
    onUpdate((now) => ({
      options: now.options.map((one) => (keys.includes(one.key) ? { ...one, photo: photoOf(one.key) } : one)),
    }));
  };
  const sending = useMutation({
    mutationFn: (files: File[]) => uploadEach(files, setNumber),
    onSuccess: (stored) => {
      const uploads = withOwners(stored, latest.current);
      const good = uploads.filter(({ sha256 }) => sha256 !== null);
      const [byName, left] = [good.filter(({ isByName }) => isByName).length, good.filter(({ owner }) => owner === null).length];
      const counts = [
        ['byName', byName],
        ['inOrder', good.length - byName - left],
        ['left', left],
      ] as const;
      const outcome = counts.flatMap(([how, count]) => (count > 0 ? [t(how, { count })] : [])).join(' ');
      const before = new Map(latest.current.map(({ key, photo }) => [key, photo]));
      apply(
        { uploads, before, outcome },
        uploads.map(({ owner }) => owner),
      );
    },
  });
  /** The photo that the new owner had from this batch goes to the old owner, so that one choice mends a swap. */
  const give = (from: Batch, given: Upload, owner: string | null): void => {
    const swapped = (one: Upload): Upload => (owner !== null && one.owner === owner ? { ...one, owner: given.owner } : one);
    apply({ ...from, uploads: from.uploads.map((one) => (one === given ? { ...one, owner } : swapped(one))) }, [
      given.owner,
      owner,
    ]);
  };
  const close = (): void => {
    setBatch(undefined);
    document.getElementById(id)?.focus();
  };

  return (
    <>
      <Button id={id} busy={sending.isPending} aria-describedby={`${id}-hint`} onClick={() => picker.current?.click()}>
        {sending.isPending ? t('uploading', { number, count: sending.variables.length }) : t('add')}
      </Button>
      <input
        ref={picker}
        hidden
        multiple
        type="file"
        accept={ACCEPT.photo}
        onChange={({ target }) => {
          if (target.files?.length) sending.mutate(inNameOrder([...target.files]));
          target.value = '';
        }}
      />
      <p id={`${id}-hint`} className="field-hint photos-hint" role="status">
        {batch?.outcome || t('hint')}
      </p>
      {batch && (
        <fieldset className="stack-tight whole-row">
          <legend className="field-legend">{t('title')}</legend>
          <div className="photo-choices">
            {batch.uploads.map((one, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a photo of a batch is identified by its place.
              <PhotoChoice key={at} upload={one} candidates={candidates} onChange={(owner) => give(batch, one, owner)} />
            ))}
          </div>
          <div>
            <Button onClick={close}>{t('done')}</Button>
          </div>
        </fieldset>
      )}
    </>
  );
}

type Stored = Pick<Upload, 'file' | 'sha256' | 'error'>;

/** Sends one file after the other, and goes on after one that is refused. */
async function uploadEach(files: File[], onBegin: (number: number) => void): Promise<Stored[]> {
  const stored: Stored[] = [];
  for (const file of files) {
    onBegin(stored.length + 1);
    const outcome = await upload(file, 'photo').then(
      ({ sha256 }) => ({ sha256 }),
      (error: unknown) => ({ sha256: null, error }),
    );
    stored.push({ file: file.name, ...outcome });
  }
  return stored;
}

/** A refused file keeps its place in the order, so that the photos after it do not move up to the wrong people. */
function withOwners(stored: Stored[], candidates: OptionDraft[]): Upload[] {
  const matches = matchPhotos(
    stored.map(({ file }) => file),
    candidates.map(({ name, photo }) => ({ name, hasPhoto: photo !== null })),
  );
  return stored.map((one, at) => {
    const { owner = null, isByName = false } = (one.sha256 !== null && matches[at]) || {};
    return { ...one, owner: owner === null ? null : (candidates[owner]?.key ?? null), isByName };
  });
}

interface PhotoChoiceProps {
  upload: Upload;
  candidates: OptionDraft[];
  onChange: (owner: string | null) => void;
}

function PhotoChoice({ upload: { file, sha256, error, owner }, candidates, onChange }: PhotoChoiceProps): ReactNode {
  const t = useTranslations('admin.questions.photos');
  const id = useId();
  if (sha256 === null) {
    return (
      <div className="photo-refused small">
        <p>{file}</p>
        <FileProblem error={error} kind="photo" />
      </div>
    );
  }
  // The candidate may have been removed since, or given another photo.
  const shown = candidates.find(({ key, photo }) => key === owner && photo === sha256);
  return (
    <div className="photo-choice small">
      <Photo sha256={sha256} name={shown?.name ?? file} />
      <div>
        <label htmlFor={id}>{file}</label>
        <select id={id} className="input" value={shown?.key ?? ''} onChange={({ target }) => onChange(target.value || null)}>
          {candidates.map(({ key, name }) => (
            <option key={key} value={key}>
              {name}
            </option>
          ))}
          <option value="">{t('nobody')}</option>
        </select>
      </div>
    </div>
  );
}
