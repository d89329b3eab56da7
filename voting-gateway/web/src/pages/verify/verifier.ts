/** The worker that verifies elections. Terminating it cancels the verification. */
import '../../compat/polyfills';
import { type FetchReply, PageFetcher, perform } from './messages';
import { type AuditRequest, type CopyRequest, type OnProgress, verifyCopy, verifyEverything } from 'voting-sdk/audit/everything';
import { type ChallengeRequest, findChallengedBallot } from 'voting-sdk/audit/challenged';

export type Task = { do: 'verify'; request: AuditRequest } | { do: 'copy'; request: CopyRequest } | { do: 'opened'; request: ChallengeRequest };

const fetcher = new PageFetcher();
const onProgress: OnProgress = async (progress) => postMessage({ type: 'progress', progress });
addEventListener('message', ({ data }: MessageEvent<FetchReply | Task>) => {
  if (!('do' in data)) return fetcher.receive(data);
  void perform(() => answer(data));
});

async function answer(task: Task): Promise<unknown> {
  if (task.do === 'verify') return (await verifyEverything(task.request, fetcher.fetch, onProgress)).verified;
  if (task.do === 'copy') return verifyCopy(task.request, fetcher.fetch, onProgress);
  return findChallengedBallot(task.request, fetcher.fetch, onProgress);
}
