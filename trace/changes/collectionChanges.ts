import type { ChaincodeDefinition } from '../record/recordedNetwork.ts';
import { ruleText } from '../topology/principals.ts';
import { type Policy, policyChange } from './policyChange.ts';
import { comparePolicies } from './policyStrength.ts';
import type { RuleChange } from './ruleChange.ts';
import { CHANGE_TEXTS as TEXTS } from './texts.ts';

type Collection = NonNullable<ChaincodeDefinition['collections']>[number];
type Policies = NonNullable<Collection['policies']>;
type Names = { readonly name: string; readonly collection: string };

const elementOf = ({ name, collection }: Names, field: string) => `${name}/${collection}/${field}`;

/** The earlier definition with which a definition's collections are compared. */
export interface Earlier {
  readonly collections: readonly Collection[];
  /** The chaincode's endorsement policy before and after, which applies to collections without their own. Null if unknown. */
  readonly inherited: readonly [before: Policy | null, after: Policy | null];
  readonly resolve: (policy: NonNullable<Policies['endorsement']>) => Policy | null;
}

/** Lists the added and changed collections. Fabric does not let a definition remove a collection. */
export function collectionChanges({ name, collections = [] }: ChaincodeDefinition, earlier?: Earlier): RuleChange[] {
  return collections.flatMap((now): RuleChange[] => {
    const names = { name, collection: now.name };
    const old = earlier?.collections.find((one) => one.name === now.name);
    if (earlier === undefined || old === undefined) {
      const members = now.members.length === 0 ? TEXTS.unknownMembers() : { list: now.members };
      const own = now.policies?.endorsement;
      const added: RuleChange = { kind: 'collection', text: TEXTS.collectionAdded({ ...names, members }) };
      return own === undefined
        ? [added]
        : [added, { kind: 'policy', text: TEXTS.collectionHasPolicy(names), after: own.expression }];
    }
    const [before, after] = [old.required_peer_count, now.required_peer_count];
    const changes = memberChanges(names, old, now);
    if (before !== after) {
      const text = TEXTS.collectionPeers({ ...names, before, after });
      changes.push({
        kind: 'collection',
        element: elementOf(names, 'requiredPeerCount'),
        text,
        transition: [before, after],
      });
    }
    return old.policies === undefined || now.policies === undefined
      ? [...changes, { kind: 'unknown', text: TEXTS.noCollectionPolicies(names) }]
      : [
          ...changes,
          ...accessChanges(names, old.policies, now.policies),
          ...endorsementChanges(names, old.policies, now.policies, earlier),
        ];
  });
}

function memberChanges(names: Names, old: Collection, now: Collection): RuleChange[] {
  const kind = 'collection';
  const added = now.members.filter((msp) => !old.members.includes(msp));
  const removed = old.members.filter((msp) => !now.members.includes(msp));
  const changes: RuleChange[] = [];
  if (now.members.length > 0 && old.members.length > 0) {
    if (added.length > 0) {
      changes.push({
        kind,
        text: TEXTS.collectionOpened({ ...names, members: { list: added } }),
        strength: 'weakened',
      });
    }
    if (removed.length > 0) {
      changes.push({ kind, text: TEXTS.collectionClosed({ ...names, members: { list: removed } }) });
    }
  }
  if (changes.length > 0) {
    return changes;
  }
  // The remaining cases are the same organisations with other roles, or members that are not defined by roles.
  const [was, is] = [old.policies?.members, now.policies?.members];
  if (was === undefined || is === undefined) {
    return added.length + removed.length > 0 ? [{ kind, text: TEXTS.collectionMembers(names) }] : [];
  }
  const [before, after] = [ruleText(was), ruleText(is)];
  if (before === after) {
    return [];
  }
  const { strength } = comparePolicies(was, is);
  const [element, policy] = [elementOf(names, 'policy'), TEXTS.ofCollectionMembers(names)];
  return [{ kind, element, policy, text: TEXTS[strength]({ policy }), strength, before, after }];
}

const ACCESS = [
  ['member_only_read', TEXTS.readOpened, TEXTS.readClosed],
  ['member_only_write', TEXTS.writeOpened, TEXTS.writeClosed],
] as const;

const accessChanges = (names: Names, old: Policies, now: Policies): RuleChange[] =>
  ACCESS.filter(([flag]) => old[flag] !== now[flag]).map(([flag, opened, closed]) => ({
    kind: 'collection',
    text: (now[flag] ? closed : opened)(names),
    strength: now[flag] ? 'strengthened' : 'weakened',
  }));

function endorsementChanges(names: Names, old: Policies, now: Policies, { inherited, resolve }: Earlier): RuleChange[] {
  if (old.endorsement?.expression === now.endorsement?.expression) {
    return [];
  }
  const before = old.endorsement === undefined ? inherited[0] : resolve(old.endorsement);
  const after = now.endorsement === undefined ? inherited[1] : resolve(now.endorsement);
  const [element, policy] = [elementOf(names, 'endorsementPolicy'), TEXTS.ofCollection(names)];
  return [
    before === null || after === null
      ? { kind: 'policy', element, policy, text: TEXTS.unknown({ policy }), strength: 'unknown' }
      : policyChange({ element, policy }, before, after),
  ];
}
