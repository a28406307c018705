import { shortened } from '#base/terminalText.ts';
import type { Difference } from './differences.ts';
import type { Part } from './outcome.ts';
import type { ReplayResult, ShownStep } from './result.ts';

/** The lines in this file are not escaped, because the callers escape them for the terminal. */

const PARTS: Readonly<Record<Part, string>> = {
  failure: 'a failure',
  write: 'a write',
  policy: 'a key-level policy',
  return: 'the return value',
  event: "the event's payload",
  event_name: "the event's name",
  status: 'the status',
  read: 'a read',
  range: 'a range query',
};
const MAX_LISTED_KEYS = 5;
export const VARIES = 'is not deterministic';

/** Returns a text such as "`Owner` is now lower case". The items of a list count as one field. */
export function headline({ part, field, change }: Difference): string {
  if (part === 'failure' && change !== VARIES) {
    return 'it now fails';
  }
  return `${field === undefined ? PARTS[part] : `\`${field.replaceAll(/\[\d+\]/g, '[]')}\``} ${change}`;
}

export const placeText = ({ part, field }: Difference): string => (field === undefined ? '' : ` in ${PARTS[part]}`);

/** `asset7: Zoe → zoe` */
export function example({ part, key, before, after }: Difference, longest: number): string {
  const [old, now] = [before, after].map((side) => shortened(side ?? '(none)', longest));
  const values =
    part === 'failure' && before === undefined ? now : (before ?? after) === undefined ? undefined : `${old} → ${now}`;
  return [key, values].filter((text) => text !== undefined).join(': ');
}

/** The differences between two runs, followed by the differences from the block. */
export function allDifferences({ differences = [], nondeterministic = [] }: ReplayResult): Difference[] {
  const varies = ({ part, key, field }: Difference): boolean =>
    nondeterministic.some((one) => one.part === part && one.key === key && one.field === field);
  return [...nondeterministic.map((one) => ({ ...one, change: VARIES })), ...differences.filter((one) => !varies(one))];
}

export const skipText = ({ explanation, reason, subject }: ReplayResult): string =>
  reason === 'other_chaincode' ? explanation!.replace('NAME', () => subject!) : explanation!;

/** One transaction, with each of its steps. */
export function transactionLines(result: ReplayResult): string[] {
  const { txId, channel, block, code, steps = [], returned } = result;
  const isNested = new Set(steps.map(({ chaincode }) => chaincode)).size > 1;
  return [
    `${result.function}(${result.arguments?.join(', ') ?? '…'})`,
    `${txId} in block ${block} of ${channel}, ${code}`,
    '',
    ...steps.map((step) => `  ${isNested ? `${step.chaincode}: ` : ''}${stepText(step)}`),
    ...(returned === undefined ? [] : [`  returns ${returned}`]),
    ...(result.steps === undefined ? [] : ['']),
    result.result === 'same'
      ? 'Same: writes, reads, return value and event match the block.'
      : result.result === 'skipped'
        ? `Skipped: ${skipText(result)}${result.subject === undefined ? '' : ` (${result.subject})`}`
        : 'Differs from the block:',
    ...allDifferences(result).map((one) => `  ${headline(one)}${placeText(one)}  ${example(one, 2000)}`.trimEnd()),
  ];
}

function stepText({ call, key, value, results, error }: ShownStep): string {
  if (call === 'output') {
    return `| ${value}`;
  }
  const more = results !== undefined && results.length > MAX_LISTED_KEYS ? `, … (${results.length} keys)` : '';
  const answer = error ?? (results && (results.slice(0, MAX_LISTED_KEYS).join(', ') + more || 'no keys'));
  const arrow = call === 'GetState' ? '→' : call === 'PutState' ? '←' : undefined;
  return [call, key, value && arrow, value, answer && `→ ${answer}`].filter((text) => text !== undefined).join(' ');
}
