import { isAlias, isMap, isScalar, LineCounter, parseDocument, type Scalar, visit } from 'yaml';
import { parseDecimal } from '#ledger/tables/decimal.ts';

/** These operators compare the spelling, so `12.50` differs from `12.5`. */
const TEXT_OPERATORS: ReadonlySet<unknown> = new Set(['contains', 'lacks', 'startsWith', 'exactly', 'within']);
const FRACTION = /^-?(?:0|[1-9]\d*)\.\d+$/;

/**
 * Parses a file of rules. YAML reads `00417` as 417, and a rule on that value would silently never match.
 * @throws Error for invalid YAML, and for a value without quotes that YAML has changed
 */
export function parseRuleYaml(text: string): unknown {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter });
  document.warnings.forEach((warning) => process.emitWarning(warning));
  if (document.errors[0] !== undefined) {
    throw document.errors[0];
  }
  visit(document, {
    Pair(_, { key, value }, path) {
      const name = String(key);
      const parent = path.at(-1);
      const scalar = isAlias(value) ? value.resolve(document) : value;
      if (!isScalar(scalar) || !['number', 'boolean'].includes(typeof scalar.value)) {
        return;
      }
      if (name === 'from') {
        // YAML reads the date 20250106 as a number.
        scalar.value = scalar.source;
      } else if (isChanged(name, scalar, isMap(parent) ? parent.get('is') : undefined)) {
        const { line } = lineCounter.linePos(scalar.range![0]);
        throw new Error(
          `line ${line}: ${name}: YAML reads ${scalar.source} as ${String(scalar.value)}. Put it in quotes`,
        );
      }
    },
  });
  return document.toJS();
}

/** The schema of a rule refuses a number in place of any other text. */
function isChanged(name: string, { source = '', value }: Scalar, operator: unknown): boolean {
  const read = String(value);
  const isSameNumber = parseDecimal(source) === parseDecimal(read);
  if (name === 'moreThan') {
    // A threshold is always a number, so only rounding changes it. `checkRule` refuses whole numbers that are too large.
    return parseDecimal(source) !== null && !isSameNumber && Math.abs(Number(value)) <= Number.MAX_SAFE_INTEGER;
  }
  return (
    name === 'value' && source !== read && !(FRACTION.test(source) && isSameNumber && !TEXT_OPERATORS.has(operator))
  );
}
