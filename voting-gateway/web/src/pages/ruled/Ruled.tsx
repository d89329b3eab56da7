/** The entry point of what voters see only in elections with rules of their own, or with strikes. `elections/Extras.tsx` loads it. */
import type { ComponentProps, ComponentType, ReactNode } from 'react';
import type { Contest } from 'voting-sdk/api/types';
import { Chosen } from './Chosen';
import { ClosedList } from './Lists';
import { Instruction, OwnOptions } from './OwnBallot';
import { labelsIn, listIn } from './people';
import { FoldedRules } from './Rules';
import { Awaited, Strikes, StruckVoter } from './Striking';

/** A candidate's list and public labels. */
function Labels({ contest, option }: { contest: Contest; option: number }): ReactNode {
  const text = [listIn(contest, option), labelsIn(contest, option)].filter(Boolean).join(' · ');
  return text && <span className="option-note">{text}</span>;
}

const PARTS = {
  awaited: Awaited,
  chosen: Chosen,
  instruction: Instruction,
  labels: Labels,
  list: ClosedList,
  options: OwnOptions,
  rules: FoldedRules,
  strikes: Strikes,
  struck: StruckVoter,
};

type Parts = typeof PARTS;
type RuledProps = { [Name in keyof Parts]: { part: Name } & ComponentProps<Parts[Name]> }[keyof Parts];

export default function Ruled({ part, ...props }: RuledProps): ReactNode {
  const Part = PARTS[part] as ComponentType<object>;
  return <Part {...props} />;
}
