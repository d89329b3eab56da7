/** Creates a trustee's key, saves it, and checks the saved copy. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Icon } from '../../ui/Icon';
import { Steps } from '../../ui/Steps';
import { useFingerprint } from '../sealed/Fingerprint';
import { FileField } from './FileField';
import type { KeeperClient } from './client';
import type { Key } from './LoadKey';

const STEPS = ['make', 'keep', 'prove', 'hand'] as const;
type Step = (typeof STEPS)[number];

/** The progress indicator for creating a key. */
export function KeySteps({ current }: { current: Step }) {
  const t = useTranslations('trustee.steps');
  return <Steps label={t('label')} steps={STEPS.map((step) => t(step))} current={STEPS.indexOf(current)} />;
}

interface MakeKeyProps {
  keeper: KeeperClient;
  /** The new key. It is reset to null on `pagehide`. */
  made: Key;
  onMade: (made: Key) => void;
  /** Called once the key is known to be in a file: the saved copy matches, or an existing file was loaded. */
  onSafe: (key: { publicKey: string; isProved: boolean }) => void;
}

export function MakeKey({ keeper, made, onMade, onSafe }: MakeKeyProps) {
  const t = useTranslations('trustee');
  const [isSaved, setIsSaved] = useState(false);
  const [isNone, setIsNone] = useState(false);
  const make = async (): Promise<void> => {
    setIsSaved(false);
    onMade(await keeper.make());
  };
  const load = async (file: File): Promise<void> => {
    const loaded = await keeper.load(file);
    setIsNone(loaded === null);
    if (loaded) onSafe({ publicKey: loaded.publicKey, isProved: false });
  };
  const step = made === null ? 'make' : isSaved ? 'prove' : 'keep';
  return (
    <>
      <KeySteps current={step} />
      <section className="card stack" aria-label={t(`steps.${step}`)}>
        {made === null ? (
          <>
            <p>{t('make.body')}</p>
            <div>
              <Button variant="primary" large onClick={() => void make()}>
                {t('make.button')}
              </Button>
            </div>
            <FileField label={t('make.have')} error={isNone ? t('prove.none') : undefined} onFile={(file) => void load(file)} />
          </>
        ) : (
          <Backup keeper={keeper} publicKey={made.publicKey} isSaved={isSaved} onSaved={() => setIsSaved(true)} onProved={() => onSafe({ ...made, isProved: true })} />
        )}
      </section>
    </>
  );
}

interface BackupProps {
  keeper: KeeperClient;
  publicKey: string;
  isSaved: boolean;
  onSaved: () => void;
  onProved: () => void;
}

function Backup({ keeper, publicKey, isSaved, onSaved, onProved }: BackupProps) {
  const t = useTranslations('trustee');
  const [verdict, setVerdict] = useState<'wrong' | 'none' | null>(null);
  const fingerprint = useFingerprint(publicKey);
  const save = async (): Promise<void> => {
    await keeper.save(`trustee-${fingerprint ?? ''}.key`);
    onSaved();
  };
  const prove = async (file: File): Promise<void> => {
    const found = await keeper.compare(file);
    if (found === 'same') onProved();
    else setVerdict(found === 'none' ? 'none' : 'wrong');
  };
  return (
    <>
      <p>{t('keep.body')}</p>
      <div>
        <Button variant={isSaved ? 'secondary' : 'primary'} large={!isSaved} onClick={() => void save()}>
          <Icon name="download" />
          {t(isSaved ? 'keep.again' : 'keep.button')}
        </Button>
      </div>
      {isSaved && <FileField label={t('prove.file')} hint={t('prove.body')} error={verdict ? t(`prove.${verdict}`) : undefined} onFile={(file) => void prove(file)} />}
    </>
  );
}
