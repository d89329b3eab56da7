import { useQuery } from '@tanstack/react-query';
import { fingerprintOf } from '../../services/sealing';
import { formatDigits } from '../../ui/format';

/** Computes a key's fingerprint locally. One sent by the gateway would prove nothing. */
export function useFingerprint(key: string): string | undefined {
  return useQuery({ queryKey: ['fingerprint', key], queryFn: () => fingerprintOf(key), staleTime: Infinity }).data;
}

/** The short form of a key in groups, to be compared. */
export function Fingerprint({ of: key }: { of: string }) {
  const fingerprint = useFingerprint(key);
  return <span className="mono">{fingerprint === undefined ? '…' : formatDigits(fingerprint)}</span>;
}
