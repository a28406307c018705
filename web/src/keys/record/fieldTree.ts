import { flatten, type JsonScalar, keptJson, scalarsOf } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';

export interface Leaf {
  readonly text: string;
  /** Tells the text "null" from JSON's `null`. */
  readonly isString: boolean;
  readonly isMasked: boolean;
}

/** An object or a list. The members of a list have their positions as names. */
export interface Branch {
  readonly members: { readonly name: string | number; readonly node: FieldNode }[];
  /** The value was cut within this list. */
  isCut: boolean;
}

export type FieldNode = Leaf | Branch;

export const isBranch = (node: FieldNode): node is Branch => 'members' in node;
export const isList = ({ members }: Branch): boolean => typeof members[0]?.name === 'number';

/** The fields of a value as they are nested. Unlike `JSON.parse`, it keeps long numbers and repeated names. Null if it has no fields. */
export function fieldTree(value: ContentValue): Branch | null {
  const json = keptJson(value)?.json;
  if (json === undefined) {
    return null;
  }
  const fields = flatten(value);
  const root: Branch = { members: [], isCut: false };
  for (const [n, scalar] of scalarsOf(json).entries()) {
    const steps = stepsOf(scalar);
    const { text, masked, cut } = fields[n]!;
    let branch = root;
    let isInList = false;
    for (const [depth, name] of steps.entries()) {
      if (typeof name === 'number' && !isInList) {
        [isInList, branch.isCut] = [true, cut === 'array'];
      }
      const last = branch.members.at(-1);
      if (depth === steps.length - 1) {
        branch.members.push({ name, node: { text, isString: json[scalar.start] === '"', isMasked: masked === true } });
      } else if (last?.name === name && isBranch(last.node)) {
        branch = last.node;
      } else {
        const node: Branch = { members: [], isCut: false };
        branch.members.push({ name, node });
        branch = node;
      }
    }
  }
  return root.members.length === 0 ? null : root;
}

/** The names and positions that lead to a scalar. A name can contain dots and brackets, so the place alone does not tell them. */
function stepsOf({ names, place }: JsonScalar): (string | number)[] {
  const steps: (string | number)[] = [];
  let rest = place;
  const takePositions = () => {
    for (let found; (found = /^\[(\d+)\]/.exec(rest)); rest = rest.slice(found[0].length)) {
      steps.push(Number(found[1]));
    }
  };
  if (!names[0]?.startsWith('[') || !place.startsWith(names[0])) {
    takePositions();
  }
  for (const name of names) {
    steps.push(name);
    rest = rest.slice(name.length + Number(rest !== place));
    takePositions();
  }
  return steps;
}

const MAX_TABLE_COLUMNS = 8;

/** The columns of a list whose elements are small objects with the same plain fields. Null for any other list. */
export function tableColumns({ members }: Branch): string[] | null {
  const shapes = members.map(({ node }) =>
    isBranch(node) && !isList(node) && !node.members.some((one) => isBranch(one.node))
      ? node.members.map(({ name }) => String(name))
      : null,
  );
  const [first] = shapes;
  const isAlike = shapes.every((shape) => JSON.stringify(shape) === JSON.stringify(first));
  return first && isAlike && first.length <= MAX_TABLE_COLUMNS ? first : null;
}
