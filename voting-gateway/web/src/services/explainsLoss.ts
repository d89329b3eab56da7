import type { Restore } from 'voting-sdk/api/types';

/** Whether a restore may have lost a ballot that was recorded at this time. */
export const explainsLoss = ({ lost_from: from, restored_at: to }: Restore, time: string): boolean =>
  from !== undefined && Date.parse(from) <= Date.parse(time) && Date.parse(time) <= Date.parse(to);
