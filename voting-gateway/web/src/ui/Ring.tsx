import type { ReactNode } from 'react';
import { arcPath } from './ring';

interface RingProps {
  /** Number of authorities. */
  arcs: number;
  /** The number of filled arcs, or a flag for each arc. */
  filled: number | boolean[];
  size: number;
  /** `receipt` is reserved for casting and receipts. */
  tone?: 'primary' | 'receipt';
  waiting?: boolean;
  children?: ReactNode;
}

/** The logo: a ring with one arc per authority. It is decorative, so state the same in text. */
export function Ring({ arcs, filled, size, tone = 'primary', waiting = false, children }: RingProps) {
  const isFilled = (index: number): boolean => (typeof filled === 'number' ? index < filled : filled[index] === true);
  return (
    <span
      className={`ring${tone === 'receipt' ? ' ring-receipt' : ''}${waiting ? ' ring-waiting' : ''}`}
      style={{ width: size, height: size }}
      aria-hidden="true"
    >
      <svg viewBox="0 0 100 100" width={size} height={size} focusable="false">
        {Array.from({ length: arcs }, (_, index) => (
          <path
            key={index}
            d={arcPath(index, arcs)}
            className={isFilled(index) ? 'ring-arc is-filled' : 'ring-arc'}
            style={{ transitionDelay: `${index * 120}ms` }}
          />
        ))}
      </svg>
      {children !== undefined && <span className="ring-center">{children}</span>}
    </span>
  );
}
