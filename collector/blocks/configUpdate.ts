import { type ConfigGroupNode, readConfigUpdate } from '#fabric/protos/configTree.ts';
import type { ConfigView } from '#fabric/protos/configView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { ConfigChange, ConfigUpdate } from '#trace/record/recordedNetwork.ts';
import { creatorKind, identityOf } from './blockIdentity.ts';
import { differingFields } from './configFields.ts';
import { configPolicyText, configValueText } from './configValueText.ts';
import { printable } from './printable.ts';

const MAX_CHANGES = 100;
const MAX_SIGNERS = 100;

/**
 * Returns the changes of a configuration update, based on the versions in its read and write sets; null for a genesis block.
 * @param before the previous configuration, if known. It is required to detect removals.
 * @throws ProtoError
 */
export function configUpdateOf(envelope: EnvelopeView, before: ConfigView | null): ConfigUpdate | null {
  const update = envelope.configUpdate;
  return update && describeUpdate(update.payload.data, before, envelope.config);
}

/** @param update a serialised `common.ConfigUpdateEnvelope` @throws ProtoError */
export function describeUpdate(update: Uint8Array, before: ConfigView | null, after: ConfigView): ConfigUpdate {
  const { readSet, writeSet, signers } = readConfigUpdate(update);
  const changes: ConfigChange[] = [];
  compare({ read: readSet, write: writeSet, old: before?.root, now: after.root, path: '/Channel' }, changes);
  return {
    changes: changes.slice(0, MAX_CHANGES),
    ...(changes.length > MAX_CHANGES ? { truncated: true } : {}),
    signers: signers.slice(0, MAX_SIGNERS).map((bytes) => {
      const view = IdentityView.fromBytes(bytes);
      return identityOf(view, creatorKind(view));
    }),
  };
}

/** One configuration group as it appears in each part of an update. */
interface Place {
  readonly read: ConfigGroupNode;
  readonly write: ConfigGroupNode;
  /** The group before the update, if known. */
  readonly old: ConfigGroupNode | undefined;
  /** The complete group after the update. */
  readonly now: ConfigGroupNode | undefined;
  readonly path: string;
}

function compare(place: Place, changes: ConfigChange[]): void {
  const { read, write, old, now, path } = place;
  const count = changes.length;
  const member = (name: string): string => `${path}/${printable(name)}`;
  for (const [name, group] of write.groups) {
    const readGroup = read.groups.get(name);
    if (readGroup === undefined && group.version === 0) {
      changes.push({ path: member(name), kind: 'group', change: 'added' });
    } else {
      const next = { old: old?.groups.get(name), now: now?.groups.get(name), path: member(name) };
      compare({ ...next, read: readGroup ?? NOTHING_READ, write: group }, changes);
    }
  }
  for (const [name, bytes] of write.values) {
    const version = write.valueVersions.get(name) ?? 0;
    if (read.valueVersions.get(name) === version) {
      continue;
    }
    const was = old === undefined ? undefined : (old.values.get(name) ?? new Uint8Array());
    const short = [configValueText(name, old?.values.get(name)), configValueText(name, bytes)];
    const [before, after] = was !== undefined && short[0] === short[1] ? differingFields(name, was, bytes) : short;
    const texts = textsOf(before, after);
    changes.push({ path: member(name), kind: 'value', change: version === 0 ? 'added' : 'changed', ...texts });
  }
  for (const [name, policy] of write.policies) {
    const version = policy.getVersion();
    if (read.policies.get(name)?.getVersion() === version) {
      continue;
    }
    const texts = textsOf(configPolicyText(old?.policies.get(name)), configPolicyText(policy));
    changes.push({ path: member(name), kind: 'policy', change: version === 0 ? 'added' : 'changed', ...texts });
  }
  if (write.version === read.version) {
    return;
  }
  // The members of the group or its modification policy changed.
  if (old !== undefined && now !== undefined) {
    changes.push(...removed(old, now, member));
    if (old.modPolicy !== now.modPolicy) {
      changes.push({ path, kind: 'group', change: 'changed' });
    }
  } else if (!changes.slice(count).some(({ change }) => change === 'added')) {
    changes.push({ path, kind: 'group', change: 'changed' });
  }
}

const NOTHING_READ: ConfigGroupNode = {
  version: 0,
  groups: new Map(),
  values: new Map(),
  valueVersions: new Map(),
  policies: new Map(),
  modPolicy: '',
};

function removed(old: ConfigGroupNode, now: ConfigGroupNode, member: (name: string) => string): ConfigChange[] {
  const gone = (kind: ConfigChange['kind'], was: ReadonlyMap<string, unknown>, is: ReadonlyMap<string, unknown>) =>
    [...was.keys()]
      .filter((name) => !is.has(name))
      .map((name): ConfigChange => ({ path: member(name), kind, change: 'removed' }));
  return [
    ...gone('group', old.groups, now.groups),
    ...gone('value', old.values, now.values),
    ...gone('policy', old.policies, now.policies),
  ];
}

/** Omits both texts if they are equal, which means that the change is in a part that they do not show, such as `mod_policy`. */
function textsOf(before: string | undefined, after: string | undefined): Pick<ConfigChange, 'before' | 'after'> {
  if (before === after) {
    return {};
  }
  return { ...(before === undefined ? {} : { before }), ...(after === undefined ? {} : { after }) };
}
