import { parseDecimal } from '../tables/decimal.ts';
import type { HabitSubject, Operand } from './answers.ts';
import { DAY_MS, type Fields, type FieldType, type Layout } from './recordFields.ts';
import type { Tally } from './tally.ts';

type Compared = NonNullable<HabitSubject['compares']>;

/** Two fields by their positions in their layouts. */
export interface Pair {
  readonly left: number;
  readonly right: number;
  readonly as: Exclude<FieldType, 'flag'>;
  readonly tally: Tally;
}

export type PairTally = (operands: [Operand, Operand], compares: Compared) => Tally;

const comparedAs = (type: FieldType): Compared | null => (type === 'flag' ? null : type === 'day' ? 'date' : type);

export function planPairs(
  [leftOf, lefts]: readonly [Operand['of'], Layout],
  [rightOf, rights]: readonly [Operand['of'], Layout],
  tallyOf: PairTally,
): Pair[] {
  return lefts.names.flatMap((leftName, left) =>
    rights.names.flatMap((rightName, right): Pair | [] => {
      const [leftType, rightType] = [lefts.types[left]!, rights.types[right]!];
      const compares = comparedAs(leftType);
      // A changed text always differs from its earlier self.
      const isPointless =
        leftOf === rightOf
          ? leftName >= rightName
          : rightOf === 'after' && compares === 'text' && leftName === rightName;
      if (compares === null || compares !== comparedAs(rightType) || isPointless) {
        return [];
      }
      const operands: [Operand, Operand] = [
        { of: leftOf, field: leftName },
        { of: rightOf, field: rightName },
      ];
      return {
        left,
        right,
        as: [leftType, rightType].includes('day') ? 'day' : compares,
        tally: tallyOf(operands, compares),
      };
    }),
  );
}

const order = (a: number, b: number): string => (a < b ? '<' : a > b ? '>' : '=');

/** Null if floats cannot tell two numbers apart. */
export function comparePair({ left, right, as }: Pair, lefts: Fields, rights: Fields): string | null {
  if (as === 'text') {
    return lefts.texts[left] === rights.texts[right] ? '=' : '!=';
  }
  const a = lefts.numbers[left]!;
  const b = rights.numbers[right]!;
  if (as !== 'number') {
    // A time that was rounded to its second is not earlier than another time within that second.
    const unit = as === 'day' ? DAY_MS : a % 1000 === 0 || b % 1000 === 0 ? 1000 : 1;
    return order(Math.floor(a / unit), Math.floor(b / unit));
  }
  if (a === b) {
    const [one, other] = [lefts.texts[left]!, rights.texts[right]!];
    return one === other || parseDecimal(one) === parseDecimal(other) ? '=' : null;
  }
  const isNear = a / b >= 0.5 && a / b <= 2;
  return a < b ? (isNear ? '<' : '<<') : isNear ? '>' : '>>';
}
