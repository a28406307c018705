import type { ChaincodeApproval, ConfigChange } from '../record/recordedNetwork.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { Network } from '../topology/network.ts';
import { ruleText } from '../topology/principals.ts';
import { comparedChanges } from './configChanges.ts';
import { differences, type Fields, VERBS } from './differences.ts';

export const TEXTS = defineTexts('networkChanges', {
  byUpdate: ['A configuration update (block {block}) {did}.', '一次配置更新（区块 {block}）{did}。'],
  byDefinition: [
    'A new definition of {chaincode} (block {block}) {did}.',
    '{chaincode} 的新定义（区块 {block}）{did}。',
  ],
  byTransaction: ['A transaction (block {block}) changed {name}.', '一笔交易（区块 {block}）变更了{name}。'],
  committed: ['was committed', '已提交'],
  definition: ['the definition of {chaincode}', '链码 {chaincode} 的定义'],
  field: ['{field} in the definition of {chaincode}', '链码 {chaincode} 定义中的 {field}'],
  policy: ['the endorsement policy of {chaincode}', '链码 {chaincode} 的背书策略'],
  approval: ['the approval of {chaincode} by {msp}', '{msp} 对链码 {chaincode} 的批准'],
  keyPolicy: ['a key-level endorsement policy of {chaincode}', '链码 {chaincode} 的键级背书策略'],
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
      const { names, did, words } = differences({ [path]: before }, { [path]: after });
      const plain = VERBS[change === 'changed' ? 'rewritten' : change]({ name: path });
      const parts = path.split('/');
      return {
        at: Date.parse(at),
        channel,
        block,
        element: path,
        name: path,
        text: TEXTS.byUpdate({ block, did: after === undefined || names.length === 0 ? plain : did }),
        before: change === 'added' ? '' : before,
        after: change === 'removed' ? '' : after,
        organization:
          parts[2] === 'Application' ? value.organizations.find(({ msp }) => msp === parts[3])?.msp : undefined,
        words: kind === 'policy' ? [`'${parts.at(-1)}'`, path] : words,
      };
    });
  });
}

/** The fields of the definition that is in force at a block. Some are known only from its approvals, if these agree. */
function definitionAt(network: Network, channel: string, chaincode: string, block: number): Fields {
  const { sequence, version, expression, collections = [] } = network.definition(channel, chaincode, block) ?? {};
  const approvals = network
    .approvals(channel)
    .flatMap(({ value }) => (value.name === chaincode && value.sequence === sequence ? value : []));
  const agreed = (read: (one: ChaincodeApproval) => string | undefined) =>
    new Set(approvals.map(read)).size === 1 ? read(approvals[0]!) : undefined;
  const ofCollections = collections.flatMap(({ name, members, required_peer_count: required, policies }) =>
    Object.entries({
      policy: policies?.members ? ruleText(policies.members) : members.join(),
      requiredPeerCount: required,
      memberOnlyRead: policies?.member_only_read,
      memberOnlyWrite: policies?.member_only_write,
      endorsementPolicy: policies && (policies.endorsement?.expression ?? ''),
    }).map(([field, value]) => [`collections.${name}.${field}`, value?.toString()]),
  );
  return {
    'endorsement policy': expression,
    'endorsement-plugin': agreed(({ plugins }) => plugins[0]),
    'validation-plugin': agreed(({ plugins }) => plugins[1]),
    'init-required': agreed((one) => String(one.init_required)),
    ...Object.fromEntries(ofCollections),
    version,
    'collections-config': agreed((one) => `#${one.collections_hash.slice(0, 8)}`),
  };
}

export function chaincodeChanges(network: Network, channel: string): NetworkChange[] {
  const defined = network.definitions(channel).map(({ block, at, value: { name: chaincode } }): NetworkChange => {
    const [old = {}, now = {}] = [block, block + 1].map((number) => definitionAt(network, channel, chaincode, number));
    // A field that is unknown on either side is not compared, but a collection may be new.
    const known = Object.keys(now).filter(
      (key) => now[key] !== undefined && old[key in old ? key : 'version'] !== undefined,
    );
    const collections = known.flatMap((key) => (old[key] === now[key] ? [] : (key.split('.')[1] ?? [])));
    // The hash of the collections stands for the fields that are not stored.
    const keys = known.filter((key) => key !== 'collections-config' || collections.length === 0);
    const only = (all: Fields) => Object.fromEntries(keys.map((key) => [key, all[key]]));
    const { names, did } = differences(only(old), only(now));
    const [field = 'version'] = names;
    const isOfPolicy = field === 'endorsement policy';
    // An undoing may have yet another version.
    const essential = names.filter((key) => key !== 'version' || key === field);
    const [before, after] = [old, now].map((all) => JSON.stringify(all, essential));
    const name = TEXTS[isOfPolicy ? 'policy' : field === 'version' ? 'definition' : 'field']({ chaincode, field });
    const text = TEXTS.byDefinition({ block, chaincode, did: names.length > 0 ? did : TEXTS.committed() });
    const words = [...collections, ...names.flatMap((key) => (key.endsWith('-plugin') ? now[key]! : []))];
    const element = `${chaincode}/${isOfPolicy ? 'Endorsement' : 'definition'}`;
    return { at: Date.parse(at), channel, block, chaincode, element, name, text, before, after, words };
  });
  // Only an approval of the definition in force has an effect of its own: it selects the package that the organisation runs.
  const approved = network.approvals(channel).flatMap(({ block, at, value: { name: chaincode, msp, sequence } }) => {
    const name = TEXTS.approval({ chaincode, msp });
    const place = { at: Date.parse(at), channel, block, chaincode, organization: msp, name, words: [] };
    return network.definition(channel, chaincode, block)?.sequence === sequence
      ? Object.assign(place, { element: `${chaincode}/${msp}/approval`, text: TEXTS.byTransaction({ block, name }) })
      : [];
  });
  return [...defined, ...approved];
}
