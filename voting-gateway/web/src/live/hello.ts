/** Builds the first frame, with the token and the positions to resume from. */
import type { Channel } from './channel';
import { type ClientFrame, writeFrame } from './frames';

/** The largest frame that a gateway accepts. */
const MAX_BYTES = 4_096;

/** Resumes as many channels as fit, and marks them as subscribed. The others subscribe after `welcome`. */
export function helloFrame(token: string | null, channels: Iterable<Channel>): ClientFrame {
  let frame: Extract<ClientFrame, { t: 'hello' }> = { t: 'hello', ...(token !== null && { token }) };
  for (const channel of channels) {
    const after = channel.resumePosition;
    if (!after) continue;
    const longer = { ...frame, resume: { ...frame.resume, [channel.name]: after.text } };
    if (new TextEncoder().encode(writeFrame(longer)).length > MAX_BYTES) break;
    channel.markSubscribed();
    frame = longer;
  }
  return frame;
}
