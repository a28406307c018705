import { combined, conjunctsOf, type Expression, MAX_DEPTH } from './expression.ts';
import type { SearchProblem } from './problems.ts';

/** `BUT` is an AND that applies to all that precedes it. `EXCEPT` is `BUT NOT`. */
export type Operator = 'AND' | 'OR' | 'NOT' | 'BUT' | 'EXCEPT' | '(' | ')';

const SPELLINGS: readonly (readonly [Operator, RegExp])[] = [
  ['AND', /^(?:and|&&?|且|并且)$/i],
  ['OR', /^(?:or|\|\|?|或|或者)$/i],
  ['NOT', /^(?:not|!|非|不是)$/i],
  ['BUT', /^(?:but|但|但是)$/i],
  ['EXCEPT', /^(?:except|excluding|without|但不是?|但非|排除|不含)$/i],
];

/** These words are operators even in a search with plain words. */
export const isBasicOperator = (word: unknown): boolean => word === 'AND' || word === 'OR' || word === 'NOT';

/** @param isLenient whether operators that are not in capitals count too */
export function operatorOf(written: string, isLenient: boolean): Operator | undefined {
  const word = written.normalize('NFKC');
  return SPELLINGS.find(([operator, others]) =>
    isLenient ? others.test(word) : word === operator && isBasicOperator(word),
  )?.[0];
}

const VALUE = String.raw`(?:(?:"[^"]*")+|[^\s"()（）]+)`;
const VALUE_GROUP = new RegExp(
  String.raw`"[^"]*"?|(?<![^\s(（])(-?)(\p{L}[\p{L}\d_.]*)[:：] ?[(（] ?(${VALUE}(?: (?:OR|AND) ${VALUE})+) ?[)）]`,
  'giu',
);

/** Writes Kibana's `state:(valid OR lost)` as `(state:valid OR state:lost)`. */
export const expandValueGroups = (text: string): string =>
  text.replaceAll(VALUE_GROUP, (all, minus: string, key: string, group?: string) => {
    const words = group?.match(new RegExp(VALUE, 'g'));
    return words
      ? `${minus}(${words.map((word, n) => (n % 2 === 0 ? `${key}:${word}` : word.toUpperCase())).join(' ')})`
      : all;
  });

/** The operators of a text, and the texts between them. A bracket that opens within a word belongs to it, as in `key:f(1)`. */
export function splitAtOperators(text: string, isLenient: boolean): (Operator | { text: string })[] {
  const parts: (Operator | { text: string })[] = [];
  let [word, openInWord] = ['', 0];
  const endWord = () => {
    const [operator, last] = [operatorOf(word, isLenient), parts.at(-1)];
    if (word !== '' && operator === undefined && typeof last === 'object') {
      last.text += ` ${word}`;
    } else if (word !== '') {
      parts.push(operator ?? { text: word });
    }
    [word, openInWord] = ['', 0];
  };
  for (const [piece] of text.matchAll(/"[^"]*"?|\s+|[()（）]|[^\s"()（）]+/g)) {
    const [opens, closes] = ['(（'.includes(piece), ')）'.includes(piece)];
    if (opens && /^[-－!！]$/.test(word)) {
      word = 'NOT';
    }
    if (/^\s/.test(piece)) {
      endWord();
    } else if (openInWord === 0 && (closes || (opens && (word === '' || operatorOf(word, isLenient))))) {
      endWord();
      parts.push(opens ? '(' : ')');
    } else {
      word += piece;
      openInWord += Number(opens) - Number(closes);
    }
  }
  endWord();
  return parts;
}

/** NOT binds most tightly, then AND, then OR, then BUT. The tokens between two operators AND or OR form one term. */
export function parseOperators<Token extends object>(
  items: readonly (Operator | Token)[],
): Expression<readonly Token[]> | SearchProblem {
  type Parsed = Expression<readonly Token[]>;
  let at = 0;
  let problem: SearchProblem | undefined;
  const take = (operator: Operator) => items[at] === operator && ++at > 0;
  const fail = (kind: string, token: string): Parsed => {
    problem ??= { kind, token };
    at = items.length;
    return { kind: 'term', term: [] };
  };
  const operand = (depth: number): Parsed => {
    const [before, item] = [items[at - 1], items[at++]];
    if (typeof item === 'object') {
      return { kind: 'term', term: [item] };
    }
    if (item !== '(') {
      return fail('operand', [before, item].filter((one) => typeof one === 'string').join(' '));
    }
    const inner = depth < MAX_DEPTH ? withExceptions(depth + 1) : fail('tooDeep', '(');
    return take(')') ? inner : fail('bracket', '(');
  };
  const negation = (depth: number): Parsed => {
    let isNegated = items[at - 1] === 'EXCEPT';
    while (take('NOT')) {
      isNegated = !isNegated;
    }
    return isNegated ? { kind: 'none', of: [operand(depth)] } : operand(depth);
  };
  const sequence = (depth: number): Parsed => {
    const [parts, term]: [Parsed[], Token[]] = [[], []];
    do {
      const item = items[at];
      if (typeof item === 'object' && items[at - 1] !== 'EXCEPT') {
        parts.push(...(term.length === 0 ? [{ kind: 'term', term } as const] : []));
        term.push(item);
        at++;
      } else {
        parts.push(negation(depth));
      }
    } while (typeof items[at] === 'object' || items[at] === 'NOT' || items[at] === '(');
    return combined('all', parts);
  };
  const separated = (operator: 'AND' | 'OR', next: () => Parsed): Parsed => {
    const parts = [next()];
    while (take(operator)) {
      parts.push(next());
    }
    return combined(operator === 'AND' ? 'all' : 'any', parts);
  };
  const disjunction = (depth: number): Parsed => separated('OR', () => separated('AND', () => sequence(depth)));
  // No AND or OR may follow, because `except a or b` and `except a and b` can each be read in two ways.
  const withExceptions = (depth: number): Parsed => {
    const parts = [disjunction(depth)];
    while (take('BUT') || take('EXCEPT')) {
      parts.push(sequence(depth));
    }
    return combined('all', parts);
  };

  const parsed = items.length === 0 ? combined<readonly Token[]>('all', []) : withExceptions(0);
  return problem ?? (at < items.length ? { kind: 'bracket', token: ')' } : parsed);
}

/** The text of an expression of written tokens, with as few brackets as possible. */
export function writeOperators(expression: Expression<readonly string[]>): string {
  if (expression.kind === 'term') {
    return expression.term.join(' ');
  }
  if (expression.kind === 'any') {
    return expression.of.map(writeOperators).join(' OR ');
  }
  if (expression.kind === 'none') {
    const inner = combined('any', expression.of);
    return `NOT ${inner.kind === 'term' && inner.term.length === 1 ? writeOperators(inner) : bracketed(inner)}`;
  }
  const parts = conjunctsOf(expression).filter((one) => one.kind !== 'term' || one.term.length > 0);
  const firstTerm = parts.findIndex(({ kind }) => kind === 'term');
  return parts
    .map((one, n) => {
      const text = one.kind === 'any' && parts.length > 1 ? bracketed(one) : writeOperators(one);
      return one.kind === 'term' && n > firstTerm ? `AND ${text}` : text;
    })
    .join(' ');
}

function bracketed(expression: Expression<readonly string[]>): string {
  const text = writeOperators(expression);
  // The last word may have opened a bracket of its own.
  return /[(（]/.test(text.slice(text.lastIndexOf(' ') + 1)) ? `(${text} )` : `(${text})`;
}
