/** Reads QR codes through the camera, in browsers that have a detector of their own. */
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';

const LOOK_MS = 200;

type Detector = new (options: { formats: string[] }) => { detect(source: HTMLVideoElement): Promise<{ rawValue: string }[]> };

const detectorClass = (): Detector | undefined => (window as { BarcodeDetector?: Detector }).BarcodeDetector;

/** Browsers offer cameras only to secure pages. */
export const hasCamera = (): boolean => detectorClass() !== undefined && 'mediaDevices' in navigator;

/** Films until `isStopped`, and reports a code again only after it has been out of view for `forgetMs`. */
async function film(
  video: HTMLVideoElement,
  onCode: (code: string) => void,
  isStopped: () => boolean,
  forgetMs: number,
): Promise<void> {
  const Detector = detectorClass();
  if (!Detector) return;
  const detector = new Detector({ formats: ['qr_code'] });
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    video.srcObject = stream;
    await video.play();
    const seen = new Map<string, number>();
    while (!isStopped()) {
      for (const { rawValue } of await detector.detect(video)) {
        const last = seen.get(rawValue);
        if (last === undefined || Date.now() - last > forgetMs) onCode(rawValue);
        seen.set(rawValue, Date.now());
      }
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

export function Camera({ onCode, forgetMs = Infinity }: { onCode: (code: string) => void; forgetMs?: number }) {
  const t = useTranslations('paper.scan');
  const video = useRef<HTMLVideoElement>(null);
  const latest = useRef(onCode);
  const [hasFailed, setHasFailed] = useState(false);
  useEffect(() => {
    latest.current = onCode;
  });
  useEffect(() => {
    let isStopped = false;
    if (video.current)
      film(
        video.current,
        (code) => latest.current(code),
        () => isStopped,
        forgetMs,
      ).catch(() => isStopped || setHasFailed(true));
    return () => {
      isStopped = true;
    };
  }, [forgetMs]);
  if (hasFailed) {
    return (
      <Notice tone="warning" urgent>
        {t('noCamera')}
      </Notice>
    );
  }
  return <video ref={video} style={{ width: '100%', maxWidth: '24rem' }} aria-label={t('picture')} muted playsInline />;
}
