/** Converts pictures that the gateway cannot read, if the browser can. As an image, an SVG runs no scripts and loads nothing. */
import { Problem } from 'voting-sdk/api/problem';

export type PictureUse = keyof typeof FRAMES;
type Format = 'svg' | 'heic' | 'other';

/** The size at which the gateway stores a logo, and twice that of a photo, because it scales down better than a canvas. */
const FRAMES = { photo: { width: 1024, height: 1024 }, logo: { width: 960, height: 320 } };
/** The gateway's limit for a camera's JPEG. */
const MAX_PIXELS = 50 * 1024 * 1024;
/** An SVG may begin with a declaration and comments. */
const SNIFFED_BYTES = 4096;
/** What to tell the user if the browser cannot read a format either. */
const FAILURES: Record<Format, string> = { svg: 'damaged_file', heic: 'unreadable_heic', other: 'unsupported_file' };

/** Goes by the contents, because phones and mail programs rename files. Returns nothing for what the gateway should judge. */
export async function formatToConvert(file: Blob): Promise<Format | undefined> {
  const start = new TextDecoder('latin1').decode(await file.slice(0, SNIFFED_BYTES).arrayBuffer());
  if (start.slice(4, 8) === 'ftyp') return start.slice(8, 11) === 'avi' ? 'other' : 'heic';
  if (['GIF8', 'BM', 'II*\0', 'MM\0*'].some((mark) => start.startsWith(mark))) return 'other';
  return file.type === 'image/svg+xml' || /^(ï»¿)?\s*(<[?!][\s\S]*)?<svg/.test(start) ? 'svg' : undefined;
}

/** Returns the file itself, or a PNG of it. A JPEG would turn what is transparent black. */
export async function converted(file: Blob, use: PictureUse): Promise<Blob> {
  const format = await formatToConvert(file);
  if (format === undefined) return file;
  const image = new Image();
  const address = URL.createObjectURL(format === 'svg' ? new Blob([file], { type: 'image/svg+xml' }) : file);
  try {
    // Unlike `decode`, this gives the size before any pixel is unpacked.
    await new Promise((onload, onerror) => Object.assign(image, { onload, onerror, src: address }));
    return await drawn(image, FRAMES[use], format === 'svg');
  } catch (error) {
    throw error instanceof Problem ? error : new Problem({ code: FAILURES[format], status: 422 });
  } finally {
    URL.revokeObjectURL(address);
  }
}

function drawn(image: HTMLImageElement, frame: { width: number; height: number }, isDrawing: boolean): Promise<Blob> {
  // Some browsers give no size to an SVG that states none.
  const [width, height] = [image.naturalWidth || frame.width, image.naturalHeight || frame.height];
  if (!isDrawing && width * height > MAX_PIXELS) throw new Problem({ code: 'too_many_pixels', status: 422 });
  const scale = Math.min(frame.width / width, frame.height / height, isDrawing ? Number.POSITIVE_INFINITY : 1);
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.ceil(width * scale),
    height: Math.ceil(height * scale),
  });
  const context = canvas.getContext('2d');
  if (context) context.imageSmoothingQuality = 'high';
  context?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => canvas.toBlob((png) => (png ? resolve(png) : reject(new Error('no picture')))));
}
