import { implicitCollection } from '#base/implicitCollections.ts';
import type { Difference, TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { mspIdOf } from '../organizationOf.ts';
import { partOf, sidesOf } from '../record/resultParts.ts';
import { joined, SEMICOLON } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import { resultText } from './endorserResults.ts';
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
  deed: ['{endorser} {result}', '{endorser} {result}'],
  otherPrivateData: ['{endorsers} wrote different private data', '{endorsers} 写入了不同的私有数据'],
  askOnly: [
    'If the chaincode is meant to write the implicit collection of {msp} only on that organisation’s peers, the client must ask only {msp} to endorse.',
    '如果链码有意只在 {msp} 的节点上写入该组织的隐式集合，客户端就必须只请 {msp} 背书。',
  ],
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
  told.push(...mostTelling(differences).map(sentence));
  if (told.length === 0) {
    return null;
  }
  const records = differences.length === 0 ? answered.flatMap((edge) => edge.records) : [];
  return {
    severity: 'warning',
    message: [TEXTS.differ({ told: joined(told, SEMICOLON) }), ...adviceFor(differences)],
    records: distinct([...records, ...differences.map(({ record }) => record)]),
    identities: differences.length === 0 ? answered.map(({ to }) => to) : differences.flatMap((one) => one.endorsers),
  };
};

const sidesIn = ({ type, initial, invoked }: Difference) => sidesOf(type, [initial, invoked]);

/**
 * A peer reads a chaincode's definition whenever the chaincode uses a collection or calls another chaincode. So such a read of only one
 * endorser merely follows from another difference.
 */
const isSideEffect = (difference: Difference): boolean =>
  difference.namespace === '_lifecycle' && partOf(difference.type) === 'read' && sidesIn(difference).includes(null);

function mostTelling(differences: readonly Difference[]): readonly Difference[] {
  const own = differences.filter((one) => !isSideEffect(one));
  return (own.length > 0 ? own : differences).slice(0, MAX_DIFFERENCES);
}

/** The key, and what each of the two endorsers did with it. */
function sentence(difference: Difference): Text {
  const { namespace, collection, key } = difference;
  const place = [namespace, collection].filter((part) => part !== undefined).join('/');
  return TEXTS.difference({
    what: deedsOf(difference),
    key: key === undefined ? '' : TEXTS.forKey({ key: { key } }),
    place: place === '' ? '' : TEXTS.inPlace({ place }),
  });
}

function deedsOf(difference: Difference): TextValue {
  const { type, endorsers } = difference;
  const [part, sides] = [partOf(type), sidesIn(difference)];
  if (sides.length === 0) {
    // The type is a name from Fabric's log.
    return TEXTS.between({ type, endorsers: listOf(endorsers) });
  }
  const names = [TEXTS.first(), TEXTS.other()].map((unnamed, n) =>
    endorsers[n] === undefined ? unnamed : { node: endorsers[n] },
  );
  if (part === 'private' && !sides.includes(null)) {
    return TEXTS.otherPrivateData({ endorsers: { list: names } });
  }
  const deeds = sides.map((side, n) => TEXTS.deed({ endorser: names[n]!, result: resultText(part, side) }));
  return joined(deeds, TEXTS.and());
}

/** The organisation whose implicit collection only its own endorser wrote, as chaincode does on purpose; otherwise null. */
function soleWriterOf(difference: Difference): string | null {
  const sides = sidesIn(difference);
  const msp = mspIdOf(difference.endorsers[sides.findIndex((side) => side !== null)] ?? '');
  const other = mspIdOf(difference.endorsers[sides.indexOf(null)] ?? '');
  return other !== null && other !== msp && difference.collection === implicitCollection(msp ?? '') ? msp : null;
}

/** Says nothing if each of two organisations wrote its own collection, because the log does not show whose endorsement the client wants. */
function adviceFor(differences: readonly Difference[]): Text[] {
  const [msp, ...others] = distinct(differences.flatMap((one) => soleWriterOf(one) ?? []));
  return msp === undefined || others.length > 0 ? [] : [TEXTS.askOnly({ msp })];
}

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
