import type { ConfigChange } from '../record/recordedNetwork.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { Network } from '../topology/network.ts';
import { definitionChanges } from './definitionChanges.ts';
import { comparedChanges } from './configChanges.ts';

export const TEXTS = defineTexts('networkChanges', {
  changed: [
    'Block {block} changed {name} from {before} to {after}.',
    '区块 {block} 将 {name} 从 {before} 改为 {after}。',
  ],
  set: ['Block {block} set {name} to {after}.', '区块 {block} 将 {name} 设为 {after}。'],
  rewritten: ['Block {block} changed {name}.', '区块 {block} 变更了 {name}。'],
  added: ['Block {block} added {name}.', '区块 {block} 新增了 {name}。'],
  removed: ['Block {block} removed {name}.', '区块 {block} 删除了 {name}。'],
  inBlock: ['Block {block}: {text}', '区块 {block}：{text}'],
  definition: ['the definition of {chaincode}', '链码 {chaincode} 的定义'],
  policy: ['the endorsement policy of {chaincode}', '链码 {chaincode} 的背书策略'],
  approval: ['the approval of {chaincode} by {msp}', '{msp} 对链码 {chaincode} 的批准'],
  keyPolicy: ['a key-level endorsement policy of {chaincode}', '链码 {chaincode} 的键级背书策略'],
  started: ['{node} started.', '{node} 已启动。'],
  ofNode: ['{node} changed its {aspect} from {before} to {after}.', '{node} 的{aspect}从 {before} 改为 {after}。'],
  aspect: ['the {aspect} of {node}', '{node} 的{aspect}'],
  release: ['release', '版本'],
  image: ['image', '镜像'],
  settings: ['settings', '设置'],
});

/** One element of a channel or of a node that got a new value. */
export interface NetworkChange {
  readonly at: number;
  /** The same for all changes of this element. For a part of a channel's configuration, it is the path. */
  readonly element: string;
  readonly name: TextValue;
  readonly text: Text;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** The names and new values by which an error would point to this change. */
  readonly words: readonly string[];
  readonly channel?: string;
  readonly block?: number;
  readonly chaincode?: string;
  readonly organization?: string | undefined;
  readonly node?: string;
  /** The IDs of the failed transactions that are attributed to a key-level policy. */
  readonly failed?: ReadonlySet<string>;
}

/** Addresses, paths, large numbers and hosts, which do not appear in an error by chance. */
const DISTINCTIVE = [/[\w.-]+:\d+|(?:\/[\w.-]+){2,}|(?<![#\w])\d{4,}\b/g, /[\w.-]+(?=:\d)/g];
const distinctiveIn = (text = ''): string[] => DISTINCTIVE.flatMap((pattern) => text.match(pattern) ?? []);
const without = (all: readonly string[], some: readonly string[]): string[] => all.filter((one) => !some.includes(one));

/** @param listed by configuration, the changes that its transaction lists, if that is stored */
export function configurationChanges(
  network: Network,
  channel: string,
  listed: WeakMap<object, readonly ConfigChange[] | undefined>,
): NetworkChange[] {
  return network.configs(channel).flatMap(({ block, at, value }, index, all) => {
    const old = all[index - 1]?.value;
    const changes = listed.get(value) ?? (old?.sequence === value.sequence - 1 ? comparedChanges(old, value) : []);
    return changes.map(({ path, kind, change, before, after }) => {
      const plain = TEXTS[change === 'changed' ? 'rewritten' : change];
      const say = after === undefined ? plain : before === undefined ? TEXTS.set : TEXTS.changed;
      const parts = path.split('/');
      return {
        at: Date.parse(at),
        channel,
        block,
        element: path,
        name: path,
        text: say({ block, name: path, before: before || '∅', after: after || '∅' }),
        before: change === 'added' ? '' : before,
        after: change === 'removed' ? '' : after,
        organization:
          parts[2] === 'Application' ? value.organizations.find(({ msp }) => msp === parts[3])?.msp : undefined,
        words: kind === 'policy' ? [`'${parts.at(-1)}'`, path] : without(distinctiveIn(after), distinctiveIn(before)),
      };
    });
  });
}

export function chaincodeChanges(network: Network, channel: string): NetworkChange[] {
  const history = { configs: network.configs(channel), definitions: network.definitions(channel) };
  const defined = history.definitions.map((definition): NetworkChange => {
    const [{ block, at }, chaincode] = [definition, definition.value.name];
    const [old, now] = [block, block + 1].map((number) => network.definition(channel, chaincode, number));
    const place = { at: Date.parse(at), channel, block, chaincode };
    if (old && now && old.expression !== now.expression) {
      const values = { name: TEXTS.policy({ chaincode }), before: old.expression, after: now.expression };
      const text = TEXTS.changed({ block, ...values });
      return Object.assign(place, values, { element: `${chaincode}/Endorsement`, text, words: [] });
    }
    const [head, ...rest] = definitionChanges(definition, history);
    const detail = old && rest.find(({ kind }) => kind !== 'unknown');
    const [before, after] = [old, now].map((one) => (detail ? JSON.stringify(one?.collections) : one?.version));
    const text = TEXTS.inBlock({ block, text: (detail ?? head!).text });
    const changed = now?.collections?.filter((one) => detail && !before?.includes(JSON.stringify(one))) ?? [];
    const [name, words] = [TEXTS.definition({ chaincode }), changed.map((one) => one.name)];
    return Object.assign(place, { element: `${chaincode}/definition`, name, text, before, after, words });
  });
  // Only an approval of the definition in force has an effect of its own: it selects the package that the organisation runs.
  const approved = network.approvals(channel).flatMap(({ block, at, value: { name: chaincode, msp, sequence } }) => {
    const name = TEXTS.approval({ chaincode, msp });
    const place = { at: Date.parse(at), channel, block, chaincode, organization: msp, words: [] };
    return network.definition(channel, chaincode, block)?.sequence === sequence
      ? Object.assign(place, { element: `${chaincode}/${msp}/approval`, name, text: TEXTS.rewritten({ block, name }) })
      : [];
  });
  return [...defined, ...approved];
}

/** What a node started with. */
interface NodeState {
  readonly at: number;
  readonly node: string;
  readonly values: readonly string[];
}

const MAX_SHOWN = 4;

/** Compares each state of a node with its previous state. @param states sorted by time */
export function nodeChanges(element: 'release' | 'image' | 'settings', states: readonly NodeState[]): NetworkChange[] {
  const last = new Map<string, readonly string[]>();
  return states.flatMap(({ at, node, values }) => {
    const old = last.get(node) ?? values;
    last.set(node, values);
    const [before, after] = [without(old, values), without(values, old)].map(
      (all) => all.slice(0, MAX_SHOWN).join(', ') + (all.length > MAX_SHOWN ? ', …' : ''),
    );
    if (before === after) {
      return [];
    }
    const names = { node: { node }, aspect: TEXTS[element]() };
    const quoted = (quote = '') => ({ quote: quote || '∅', by: node });
    const text = TEXTS.ofNode({ ...names, before: quoted(before), after: quoted(after) });
    const words = without(distinctiveIn(after), distinctiveIn(old.join()));
    return { at, node, element, name: TEXTS.aspect(names), text, before, after, words };
  });
}
