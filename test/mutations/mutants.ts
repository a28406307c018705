import { createHash } from 'node:crypto';
import { parseSync } from 'vite';

/** A small bug introduced at one place in the code. */
export interface Mutant {
  /** An ID that stays the same while the line's text is unchanged. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
  /** The line with the mistake in it. */
  readonly shown: string;
  /** The test that must detect this mutant. If omitted, any test may detect it. */
  readonly test?: string;
}

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

/** The code joins strings with templates, so `+` always adds numbers. */
const OPERATORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '&&': '||',
  '||': '&&',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
};

const METHODS: ReadonlyMap<string, string> = new Map([
  ['some', 'every'],
  ['every', 'some'],
  ['min', 'max'],
  ['max', 'min'],
  ['startsWith', 'endsWith'],
  ['endsWith', 'startsWith'],
  ['findLast', 'find'],
  ['find', 'findLast'],
]);

/** These syntax nodes are not mutated, because messages may be worded in many ways. */
const LEFT_ALONE = new Set(['ImportDeclaration', 'ThrowStatement', 'TemplateLiteral']);

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as Node).type === 'string';

/** Types are erased at run time, but the expression inside a type assertion is not. */
const isErased = (node: Node): boolean => node.type.startsWith('TS') && !isNode(node['expression']);

/** Returns every mutant that can be generated from a file. */
export function mutantsOf(file: string, source: string): Mutant[] {
  const found: Mutant[] = [];
  const add = (start: number, end: number, replacement: string): void => {
    const from = source.lastIndexOf('\n', start - 1) + 1;
    const text = source.slice(from).split('\n', 1)[0]!;
    const shown = `${source.slice(from, start)}⟦${replacement}⟧${source.slice(end).split('\n', 1)[0]}`.trim();
    const key = JSON.stringify([file, text.trim(), start - from - text.search(/\S/), end - start, replacement]);
    const id = createHash('sha256').update(key).digest('hex').slice(0, 8);
    found.push({ id, file, line: source.slice(0, start).split('\n').length, start, end, replacement, shown });
  };

  const own = (node: Node): void => {
    switch (node.type) {
      case 'BinaryExpression':
      case 'LogicalExpression': {
        const written = node['operator'] as string;
        const other = OPERATORS[written];
        const at = source.indexOf(written, (node['left'] as Node).end);
        if (other !== undefined) {
          add(at, at + written.length, other);
        }
        break;
      }
      case 'UnaryExpression':
        if (node['operator'] === '!') {
          add(node.start, node.start + 1, '');
        }
        break;
      case 'IfStatement':
      case 'ConditionalExpression': {
        const { start, end } = node['test'] as Node;
        add(start, end, 'true');
        add(start, end, 'false');
        break;
      }
      case 'Literal': {
        const value = node['value'];
        if (typeof value === 'boolean') {
          add(node.start, node.end, String(!value));
        }
        if (typeof value === 'number') {
          add(node.start, node.end, String(value < 2 ? 1 - value : value * 10));
        }
        break;
      }
      case 'ExpressionStatement':
        if ((node['expression'] as Node).type !== 'Literal') {
          add(node.start, node.end, ';');
        }
        break;
      case 'MemberExpression': {
        const { start, end } = node['property'] as Node;
        const other = METHODS.get(source.slice(start, end));
        if (node['computed'] !== true && other !== undefined) {
          add(start, end, other);
        }
        break;
      }
    }
  };

  const visit = (node: Node): void => {
    if (LEFT_ALONE.has(node.type) || isErased(node)) {
      return;
    }
    own(node);
    for (const value of Object.values(node)) {
      if (isNode(value)) {
        visit(value);
      } else if (Array.isArray(value)) {
        value.filter(isNode).forEach(visit);
      }
    }
  };
  visit(parseSync(file, source).program as unknown as Node);
  return found;
}

/** Picks `count` mutants. The same seed picks the same mutants. */
export function chosen(mutants: readonly Mutant[], count: number, seed: string): Mutant[] {
  const rankOf = ({ id }: Mutant): string => createHash('sha256').update(`${seed}:${id}`).digest('hex');
  return mutants
    .map((mutant) => ({ mutant, rank: rankOf(mutant) }))
    .toSorted((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, count)
    .map(({ mutant }) => mutant);
}
