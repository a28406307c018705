import { mspIdOf } from '../organizationOf.ts';
import { NUMBER_ATTRIBUTES, type Searched, TEXT_ATTRIBUTES, type Texts } from './attributes.ts';
import type { Condition, Match, Test } from './condition.ts';
import { matchesContents } from './searchedContents.ts';

export const MATCHES: Readonly<Record<Match, (text: string, value: string) => boolean>> = {
  is: (text, value) => text === value,
  startsWith: (text, value) => text.startsWith(value),
  endsWith: (text, value) => text.endsWith(value),
  contains: (text, value) => text.toLowerCase().includes(value),
  includes: (text, value) => text.includes(value),
  memberOf: (text, value) => mspIdOf(text) === value,
};

/** Decides a condition in memory, as the stores do. A trace needs only the fields that the condition tests. */
export function predicateOf(condition: Condition): (trace: Partial<Searched>) => boolean {
  if ('of' in condition) {
    const parts = condition.of.map((one) => predicateOf(one));
    return condition.kind === 'all'
      ? (trace) => parts.every((holds) => holds(trace))
      : (trace) => parts.some((holds) => holds(trace));
  }
  const passes = testOf(condition) as (trace: Partial<Searched>) => boolean;
  return condition.isNegated === true ? (trace) => !passes(trace) : passes;
}

function testOf(test: Test): (trace: Searched) => boolean {
  if (test.kind === 'among') {
    return (trace) => test.keys.some(({ channel, txId }) => txId === trace.txId && channel === trace.channel);
  }
  if (test.kind === 'contents') {
    const { match, organizations } = test;
    return ({ contents = [] }) =>
      contents.some((one) => organizations?.includes(one.msp ?? '') !== false && matchesContents(match, one));
  }
  if (test.kind === 'between') {
    const read = NUMBER_ATTRIBUTES[test.attribute];
    return (trace) => {
      const value = read(trace);
      return value !== null && value >= test.min && value <= test.max;
    };
  }
  const read: (trace: Searched) => Texts = TEXT_ATTRIBUTES[test.attribute];
  const matches = MATCHES[test.kind];
  const fits = (text: string) => test.values.some((value) => matches(text, value));
  return (trace) => {
    const texts = read(trace);
    return typeof texts === 'string' ? fits(texts) : texts?.some(fits) === true;
  };
}
