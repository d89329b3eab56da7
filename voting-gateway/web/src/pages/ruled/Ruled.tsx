/** The entry point of what voters see only in elections with rules of their own, or with strikes. `elections/Extras.tsx` loads it. */
import type { ComponentProps, ComponentType, ReactNode } from 'react';
import type { Contest } from 'voting-sdk/api/types';
import { Chosen } from './Chosen';
import { Limits, OverLimit } from './Limits';
import { ClosedList } from './Lists';
import { Instruction, OwnOptions } from './OwnBallot';
import { labelsIn, listIn } from './people';
import { FoldedRules } from './Rules';
import { Awaited, Strikes, StruckVoter } from './Striking';
import { Unfinished } from './Unfinished';

/** A candidate's list and public labels. */
function Labels({ contest, option }: { contest: Contest; option: number }): ReactNode {
  const text = [listIn(contest, option), labelsIn(contest, option)].filter(Boolean).join(' · ');
  return text && <span className="option-note">{text}</span>;
}

/** The labels after a name in the table of a result, which names the list itself. */
function ResultLabels({ contest, option }: { contest: Contest; option: number }): ReactNode {
  const text = labelsIn(contest, option);
  return text && <span className="small muted"> ({text})</span>;
}

const PARTS = {
  awaited: Awaited,
  chosen: Chosen,
  instruction: Instruction,
  labels: Labels,
  limits: Limits,
  list: ClosedList,
  options: OwnOptions,
  overLimit: OverLimit,
  resultLabels: ResultLabels,
  rules: FoldedRules,
  strikes: Strikes,
  struck: StruckVoter,
  unfinished: Unfinished,
};

type Parts = typeof PARTS;
type RuledProps = { [Name in keyof Parts]: { part: Name } & ComponentProps<Parts[Name]> }[keyof Parts];

export default function Ruled({ part, ...props }: RuledProps): ReactNode {
  const Part = PARTS[part] as ComponentType<object>;
  return <Part {...props} />;
}
