import type { Difference, TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { HIDDEN_VALUE } from '../texts/hiddenValue.ts';
import { isText } from '../texts/mapValues.ts';
import { joined, SEMICOLON } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const TEXTS = defineTexts('endorsementsDiffer', {
  status: ['{peers} returned status {status}', '{peers} 返回状态 {status}'],
  differ: ['Endorsers returned different results: {told}.', '背书节点返回的结果不一致：{told}。'],
  first: ['the first endorser', '第一个背书节点'],
  other: ['the other', '另一个'],
  difference: ['{what}{key}{place}', '{place}{key}{what}'],
  between: ['{type} between {endorsers}', '{endorsers} 的差异为“{type}”'],
  and: [' and ', '，'],
  forKey: [' for key {key}', '键 {key}：'],
  inPlace: [' in {place}', '{place}：'],
  value: ['{endorser} has “{value}”', '{endorser} 的值为“{value}”'],
});

const MAX_DIFFERENCES = 3;

export const endorsementsDiffer: FindingRule = ({ edges, differences }) => {
  if (differences.length === 0 && edges.every(({ point, status }) => point !== 'endorse' || status === 200)) {
    return null;
  }
  const answered = answersOf(edges);
  const told: Text[] = [];
  if (answered.some(({ status }) => status !== answered[0]!.status)) {
    const statuses = distinct(answered.map(({ status }) => String(status))).toSorted();
    for (const status of statuses) {
      const who = answered.filter((edge) => String(edge.status) === status).map(({ to }) => to);
      told.push(TEXTS.status({ peers: listOf(who), status }));
    }
  }
  told.push(...differences.slice(0, MAX_DIFFERENCES).map(sentence));
  if (told.length === 0) {
    return null;
  }
  const records = differences.length === 0 ? answered.flatMap((edge) => edge.records) : [];
  return {
    severity: 'warning',
    message: [
      TEXTS.differ({
        told: joined(told, SEMICOLON),
      }),
    ],
    records: distinct([...records, ...differences.map(({ record }) => record)]),
    identities: differences.length === 0 ? answered.map(({ to }) => to) : differences.flatMap((one) => one.endorsers),
  };
};

/** The key, and the value that each of the two endorsers had. */
function sentence({ type, namespace, collection, key, initial, invoked, endorsers }: Difference): Text {
  const place = [namespace, collection].filter((part) => part !== undefined).join('/');
  const [first, second] = endorsers.map((node) => ({ node }));
  const values = [
    ...(initial === undefined ? [] : [valueOf(first ?? TEXTS.first(), initial)]),
    ...(invoked === undefined ? [] : [valueOf(second ?? TEXTS.other(), invoked)]),
  ];
  return TEXTS.difference({
    what:
      values.length === 0
        ? // The type is a name from Fabric's log.
          TEXTS.between({
            type,
            endorsers: listOf(endorsers),
          })
        : joined(values, TEXTS.and()),
    key: key === undefined ? '' : TEXTS.forKey({ key: { key } }),
    place: place === '' ? '' : TEXTS.inPlace({ place }),
  });
}

const valueOf = (endorser: TextValue, value: string): Text => TEXTS.value({ endorser, value: { quote: value } });

/** A value of the finding's text, without the data that an endorser would have written or returned. */
export const withoutValue = (value: TextValue): TextValue =>
  isText(value) && value.id === 'endorsementsDiffer.value'
    ? { ...value, values: { ...value.values, value: HIDDEN_VALUE } }
    : value;

/** Each endorser's first response. A later rejection of the same proposal as a replay is not a different result. */
function answersOf(edges: TraceWithoutFindings['edges']): TraceWithoutFindings['edges'] {
  const seen = new Set<string>();
  return edges.filter(({ point, status, to }) => {
    const first = point === 'endorse' && typeof status === 'number' && !seen.has(to);
    if (first) {
      seen.add(to);
    }
    return first;
  });
}
