import { mspIdOf } from '../organizationOf.ts';
import type { FtlFields } from '../record/record.ts';
import { defineTexts } from '../texts/templates.ts';
import type { TextValue } from '../texts/text.ts';
import type { Transition } from '../settings/transitions.ts';
import { differences, VERBS } from './differences.ts';
import type { NetworkChange } from './networkChanges.ts';

const TEXTS = defineTexts('nodeChanges', {
  sentence: ['{clauses}.', '{clauses}。'],
  clause: ['{nodes} {did}', '{nodes} {did}'],
  name: ['{what} of {nodes}', '{nodes} 的{what}'],
  start: ['started', '已启动'],
  release: ['the release', '版本'],
  image: ['the image', '镜像'],
  settings: ['the settings', '设置'],
  logging: ['the log levels', '日志级别'],
  certificate: ['a certificate', '证书'],
  channel: ['the channels', '通道'],
  ledger: ['the ledger', '账本'],
  expiry: ['started with a different {use} certificate', '启动时使用了不同的 {use} 证书'],
  identity: ['got a new identity (PKI-ID)', '有了新的身份（PKI-ID）'],
  joined: ['joined the channel {channel}', '加入了通道 {channel}'],
  left: ['left the channel {channel}', '退出了通道 {channel}'],
  opened: ['started with the channel {channel} again', '启动时重新加载了通道 {channel}'],
  missing: ['started without the channel {channel}', '启动时未加载通道 {channel}'],
  height: ['went back to height {height} on {channel}', '在 {channel} 上回退到高度 {height}'],
});

/** What a node said about itself. */
export type Statement = { readonly at: number } & NonNullable<FtlFields['trait']>;

export interface NodeChange extends NetworkChange {
  readonly node: string;
  readonly aspect: 'start' | 'release' | 'image' | 'settings' | 'logging' | 'certificate' | 'channel' | 'ledger';
  readonly did: TextValue;
  /** The settings that differ. */
  readonly names?: readonly string[];
  /** The ID of the record that states the new settings. */
  readonly record?: string;
}

/** Describes changes of one aspect in one sentence. Organisations share no clause, because they must not see each other's values. */
export function together(changes: readonly Pick<NodeChange, 'node' | 'aspect' | 'did' | 'names'>[]) {
  const nodes = [...new Set(changes.map(({ node }) => node))].toSorted();
  const byNode = nodes.map((node) => ({ node, did: { list: changes.flatMap((c) => (c.node === node ? c.did : [])) } }));
  const alike = Map.groupBy(byNode, ({ node, did }) => JSON.stringify(did).replaceAll(node, mspIdOf(node) ?? node));
  const listed = (some: typeof byNode) => ({ list: some.map(({ node }) => ({ node })) });
  const list = Array.from(alike.values(), (own) => TEXTS.clause({ nodes: listed(own), did: own[0]!.did }));
  const { aspect, names, node: by } = changes[0]!;
  const what = names?.length === 1 && list.length === 1 ? { quote: names[0]!, by } : TEXTS[aspect]();
  return { nodes, name: TEXTS.name({ what, nodes: listed(byNode) }), text: TEXTS.sentence({ clauses: { list } }) };
}

type Particulars = Pick<NodeChange, 'at' | 'node' | 'aspect' | 'did'> & Partial<NodeChange>;

function described(own: Particulars): NodeChange {
  const change = { element: own.aspect, words: [], ...own };
  return { ...change, ...together([change]) };
}

/** A new release and the settings that somebody edited are two changes, because either can be the cause of a harm. */
export function changesOfTransition({ node, at, isOfRelease, edits, ...states }: Transition): NodeChange[] {
  const quoted = (quote: string) => ({ quote, by: node });
  const [before = '', after = ''] = [states.before.release, states.after.release];
  const did = VERBS.changed({ name: TEXTS.release(), before: quoted(before), after: quoted(after) });
  const valuesOf = (side: 'before' | 'after') => Object.fromEntries(edits.map((one) => [one.name, one[side]]));
  const edited = { ...differences(valuesOf('before'), valuesOf('after'), quoted), record: states.after.record };
  return [
    ...(isOfRelease ? [described({ at, node, aspect: 'release', did, before, after })] : []),
    ...(edits.length > 0 ? [described({ at, node, aspect: 'settings', ...edited })] : []),
  ];
}

/** Compares each statement of a node with its previous one. @param statements sorted by time, with only the heights that fell */
export function nodeChanges(node: string, statements: readonly Statement[]): NodeChange[] {
  const changes: NodeChange[] = [];
  const values = new Map<string, string>();
  const channels = new Map<string, 'served' | 'awaited' | 'gone'>();
  const quoted = (quote: string) => ({ quote, by: node });
  for (const { at, name, of, value: after } of statements) {
    const before = name === 'logging' ? of : (values.get(name + of) ?? after);
    values.set(name + of, after);
    const add = (aspect: NodeChange['aspect'], did: TextValue, more?: Partial<NodeChange>) =>
      changes.push(described({ at, node, aspect, did, before, after, ...more }));
    const move = (channel: string, how: 'joined' | 'left' | 'opened' | 'missing') => {
      const [was, is] = [channels.get(channel), how === 'left' || how === 'missing' ? 'gone' : 'served'] as const;
      if (how !== 'opened' || was === 'gone') {
        add('channel', TEXTS[how]({ channel }), { channel, before: is === 'gone' ? 'served' : was, after: is });
      }
      channels.set(channel, is);
    };
    if (name === 'start') {
      add(name, TEXTS.start());
      channels.forEach((state, channel) => state === 'served' && channels.set(channel, 'awaited'));
    } else if (name === 'ready') {
      channels.forEach((state, channel) => state === 'awaited' && move(channel, 'missing'));
    } else if (name === 'joined' || name === 'left' || name === 'opened') {
      move(of, name);
    } else if (name === 'height') {
      add('ledger', TEXTS.height({ channel: of, height: after }), { channel: of, before: after });
    } else if (before !== after && (name === 'expiry' || name === 'identity')) {
      add('certificate', TEXTS[name]({ use: of }), { element: name + of });
    } else if (before !== after && (name === 'image' || name === 'logging')) {
      add(name, VERBS.changed({ name: TEXTS[name](), before: quoted(before), after: quoted(after) }));
    }
  }
  return changes;
}
