import type { Rollout } from '#trace/settings/transitions.ts';
import { joined, SEMICOLON } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';

const TEXTS = defineTexts('rollout', {
  sentence: ['{nodes}: {changes}', '{nodes}：{changes}'],
  manyNodes: ['{first} and {count} more nodes', '{first} 及另外 {count} 个节点'],
  release: ['{before} → {after}', '{before} → {after}'],
  withDefaults: [
    '{release}, with {count} new defaults',
    '{release}，含 {count} 项新的默认值',
    '{release}, with one new default',
  ],
  edit: ['{name} {before} → {after}', '{name} {before} → {after}'],
  editOfSome: ['{edit} on {nodes}', '{nodes} 上 {edit}'],
  editsByNode: ['{name} changed, with values that differ by node', '{name} 已变更，各节点的值不同'],
  more: ['{count} more edited', '另有 {count} 项被修改'],
  assumed: ['{value} (assumed)', '{value}（推定）'],
  unset: ['not set', '未设置'],
  unknown: ['unknown', '未知'],
});

const MAX_NODES = 6;
const MAX_EDITS = 3;

function nodesText(ids: readonly string[]): TextValue {
  const [first = '', ...rest] = ids.toSorted();
  return ids.length > MAX_NODES
    ? TEXTS.manyNodes({ first: { node: first }, count: rest.length })
    : { list: [first, ...rest].map((node) => ({ node })) };
}

/** Each change of a value once, with the nodes that made it. */
export function valueChanges({ transitions }: Rollout, kind: 'edits' | 'newDefaults') {
  const all = transitions.flatMap((one) => one[kind].map((change) => ({ change, transition: one })));
  const alike = Map.groupBy(all, ({ change: { key, before, after } }) => JSON.stringify([key, before, after]));
  return Array.from(alike.values(), (own) => {
    const { name, before = null, after = null } = own[0]!.change;
    const assumed = (['before', 'after'] as const).filter((side) =>
      own.some(({ change, transition }) => transition[side].settings?.get(change.key)?.origin === 'default'),
    );
    return { name, before, after, assumed, nodes: own.map(({ transition }) => transition.node).toSorted() };
  });
}

function releaseText(rollout: Rollout): Text {
  const { transitions } = rollout;
  const before = [...new Set(transitions.flatMap((one) => one.before.release ?? []))].join(', ');
  const release = TEXTS.release({ before, after: transitions[0]!.after.release ?? TEXTS.unknown() });
  const count = new Set(transitions.flatMap(({ newDefaults }) => newDefaults.map(({ key }) => key))).size;
  return count === 0 ? release : TEXTS.withDefaults({ release, count });
}

/** One line for a change: its nodes, its releases, and its first edits. */
export function rolloutText(rollout: Rollout): Text {
  const all = rollout.transitions.map(({ node }) => node);
  const byName = Map.groupBy(valueChanges(rollout, 'edits'), ({ name }) => name);
  const edits = Array.from(byName, ([name, [first, ...others]]) => {
    const { assumed, nodes, ...values } = first!;
    const shown = (side: 'before' | 'after') => {
      const value = values[side] || TEXTS.unset();
      return assumed.includes(side) ? TEXTS.assumed({ value }) : value;
    };
    const edit = TEXTS.edit({ name, before: shown('before'), after: shown('after') });
    if (others.length > 0) {
      return TEXTS.editsByNode({ name });
    }
    return nodes.length < all.length ? TEXTS.editOfSome({ edit, nodes: nodesText(nodes) }) : edit;
  });
  const parts = [
    ...(rollout.isOfRelease ? [releaseText(rollout)] : []),
    ...edits.slice(0, MAX_EDITS),
    ...(edits.length > MAX_EDITS ? [TEXTS.more({ count: edits.length - MAX_EDITS })] : []),
  ];
  return TEXTS.sentence({ nodes: nodesText(all), changes: joined(parts, SEMICOLON) });
}
