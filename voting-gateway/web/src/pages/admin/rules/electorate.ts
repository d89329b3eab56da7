import { createContext } from 'react';

/** The voters from whom the groups in a question's rules are chosen. */
export interface Electorate {
  /** The election or meeting that has the roll. A draft that was never saved has none. */
  id: string | null;
  hasRoll: boolean;
  /** A meeting's groups, which its votes can use by name. */
  named: readonly { name: string; voters: number }[];
  /** Whether it is too late for further groups. */
  isFixed: boolean;
}

export const ElectorateContext = createContext<Electorate>({ id: null, hasRoll: false, named: [], isFixed: false });
