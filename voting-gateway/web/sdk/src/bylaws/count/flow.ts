/** Decides whether a flow can meet lower and upper bounds on its edges. */

interface Edge {
  from: FlowNode;
  to: FlowNode;
  spare: number;
  reverse?: Edge;
}

export interface FlowNode {
  leaving: Edge[];
  /** What the lower bounds alone bring to it, less what they take from it. */
  surplus: number;
}

export const newNode = (): FlowNode => ({ leaving: [], surplus: 0 });

/** Adds an edge that must carry from `least` to `most`, which must not be lower. */
export function connect(from: FlowNode, to: FlowNode, least: number, most: number): void {
  const forth: Edge = { from, to, spare: most - least };
  forth.reverse = { from: to, to: from, spare: 0, reverse: forth };
  from.leaving.push(forth);
  to.leaving.push(forth.reverse);
  from.surplus -= least;
  to.surplus += least;
}

/** Moves every surplus, one unit at a time, to a node that lacks one. Returns whether that is possible. */
export function balance(nodes: readonly FlowNode[]): boolean {
  for (const node of nodes) while (node.surplus > 0) if (!pushFrom(node)) return false;
  return true;
}

function pushFrom(start: FlowNode): boolean {
  // A map's iterator also visits what is added meanwhile, so this searches breadth first.
  const reachedBy = new Map<FlowNode, Edge | undefined>([[start, undefined]]);
  for (const node of reachedBy.keys()) {
    if (node.surplus < 0) {
      node.surplus += 1;
      start.surplus -= 1;
      for (let edge = reachedBy.get(node); edge?.reverse; edge = reachedBy.get(edge.from)) {
        edge.spare -= 1;
        edge.reverse.spare += 1;
      }
      return true;
    }
    for (const edge of node.leaving) if (edge.spare > 0 && !reachedBy.has(edge.to)) reachedBy.set(edge.to, edge);
  }
  return false;
}
