/** A part of configtxlator's JSON. */
export type Tree = Record<string, unknown>;

export const ROOT = 'channel_group';
export const APPLICATION = `${ROOT}.groups.Application`;
export const ORDERER = `${ROOT}.groups.Orderer`;
export const BATCH_SIZE = `${ORDERER}.values.BatchSize.value`;
export const BATCH_TIMEOUT = `${ORDERER}.values.BatchTimeout.value.timeout`;
export const CONSENSUS = `${ORDERER}.values.ConsensusType.value`;

export const groupOf = (name: string): string => `${name === 'Orderer' ? ORDERER : APPLICATION}.groups.${name}MSP`;
export const mspOf = (name: string): string => `${groupOf(name)}.values.MSP.value.config`;

export const valueAt = (tree: Tree, path: string): unknown =>
  path.split('.').reduce((parent, key) => parent[key] as Tree, tree);

/** @param edits new values by their path. Undefined removes an element. */
export function edited(config: Tree, edits: Tree): Tree {
  const copy = structuredClone(config);
  for (const [path, value] of Object.entries(edits)) {
    const dot = path.lastIndexOf('.');
    (valueAt(copy, path.slice(0, dot)) as Tree)[path.slice(dot + 1)] = value;
  }
  return copy;
}

/** The edit that sets a signature policy. @param principals such as `Org1MSP.admin` */
export function signedBy(group: string, name: string, principals: readonly string[], n = 1): Tree {
  const identities = principals
    .map((one) => one.split('.'))
    .map(([id, role]) => ({
      principal_classification: 'ROLE',
      principal: { msp_identifier: id, role: role!.toUpperCase() },
    }));
  const rule = { n_out_of: { n, rules: principals.map((_, index) => ({ signed_by: index })) } };
  return { [`${group}.policies.${name}`]: { mod_policy: 'Admins', policy: { type: 1, value: { identities, rule } } } };
}

export function implicitMeta(group: string, name: string, rule: string, subPolicy = name): Tree {
  return { [`${group}.policies.${name}.policy.value`]: { rule, sub_policy: subPolicy } };
}

export function acl(resource: string, policy: string): Tree {
  const value = { acls: { [resource]: { policy_ref: policy } } };
  return { [`${APPLICATION}.values.ACLs`]: { mod_policy: 'Admins', value } };
}

export function capability(group: string, name: string): Tree {
  return { [`${group}.values.Capabilities.value.capabilities`]: { [name]: {} } };
}
