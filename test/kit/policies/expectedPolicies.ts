import type { ChannelPolicies } from './channelPolicies.ts';
import { type Definition, LIFECYCLE, sequenceKey } from './definitions.ts';
import { idOfKey, isDeletion, isWrite, type KeyOperation } from './keyOperations.ts';
import type { LedgerModel } from './ledgerModel.ts';
import { describePolicy, type TransactionTruth } from './policyTruth.ts';
import { type Call, checkedNamespaces, IMPLICIT } from './randomCalls.ts';
import type { Policy } from './randomPolicies.ts';

/** The state before a block. */
export interface Before {
  readonly model: LedgerModel;
  readonly channel: ChannelPolicies;
  readonly definitions: ReadonlyMap<string, Definition>;
}

/** The policies that apply to a call, as in Fabric's core/common/validation/statebased, and the kinds of cases that it covers. */
export function expectedPolicies(
  call: Call,
  earlier: readonly Call[],
  { model, channel, definitions }: Before,
): Pick<TransactionTruth, 'applied' | 'kinds'> {
  const kinds = new Set<string>();
  const defined = (kind: string, namespace: string, collection: string, policy: Policy) => {
    const isReference = typeof policy === 'string';
    kinds.add(namespace === LIFECYCLE ? 'definition' : `${kind} policy, ${isReference ? 'reference' : 'signature'}`);
    const definedIn = model.get(sequenceKey(namespace))?.version.block ?? 0;
    const block = Math.max(definedIn, isReference ? channel.changedIn(policy) : 0);
    return describePolicy(kind, `${namespace}/${collection}`, block);
  };
  const ofChaincode = (namespace: string) =>
    defined('chaincode', namespace, '', definitions.get(namespace)?.policy ?? 'Application/LifecycleEndorsement');
  const ofKey = ({ name }: KeyOperation): string => {
    const { namespace, collection = '' } = name;
    const own = model.get(name)?.policy;
    if (own) {
      kinds.add(`policy of a ${collection === '' ? 'public' : 'private'} key`);
      return describePolicy('key', idOfKey(name), own.setBy);
    }
    if (collection.startsWith(IMPLICIT)) {
      kinds.add('implicit collection');
      const block = channel.changedIn(`${collection.slice(IMPLICIT.length)}/Endorsement`);
      return describePolicy('implicit_collection', `${namespace}/${collection}`, block);
    }
    const policy = definitions.get(namespace)?.collections[collection];
    if (policy === undefined && collection !== '') {
      kinds.add('collection without a policy');
    }
    return policy === undefined ? ofChaincode(namespace) : defined('collection', namespace, collection, policy);
  };
  const writes = call.operations.filter(isWrite);
  const contested = earlier.flatMap(({ operations }) => operations.filter(({ policy }) => policy !== undefined));
  const applied: TransactionTruth['applied'][number][] = writes.map((one) => {
    const key = idOfKey(one.name);
    const isContested = contested.some(({ name }) => idOfKey(name) === key);
    for (const kind of [...kindsOf(one, model), ...(isContested ? ['follows a change in its block'] : [])]) {
      kinds.add(kind);
    }
    return isContested ? { policy: ofKey(one), key, isContested } : { policy: ofKey(one), key };
  });
  if (!writes.some(({ name }) => name.namespace === call.chaincode)) {
    applied.push({ policy: ofChaincode(call.chaincode) });
  }
  const shape = writes.length === 0 ? ['read-only'] : checkedNamespaces(call).size > 1 ? ['several chaincodes'] : [];
  return { applied, kinds: [...kinds, ...shape] };
}

function kindsOf(operation: KeyOperation, model: LedgerModel): string[] {
  const { name, write, policy } = operation;
  const [state, ending] = [model.get(name), model.endings.get(idOfKey(name))];
  const setting =
    write === undefined
      ? state
        ? 'alone'
        : 'on a missing key'
      : `with a ${isDeletion(operation) ? 'deletion' : 'write'}`;
  return [
    ...(typeof policy === 'object' ? [`sets a policy ${setting}`] : []),
    ...(typeof policy === 'string' && state?.policy ? ['removes a policy'] : []),
    ...(ending === undefined ? [] : [`writes a key that lost its policy (${ending})`]),
  ];
}
