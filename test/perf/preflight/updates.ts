import { HOST } from '#localnet/ports.ts';
import {
  acl,
  APPLICATION,
  BATCH_SIZE,
  BATCH_TIMEOUT,
  capability,
  CONSENSUS,
  groupOf,
  implicitMeta,
  mspOf,
  ORDERER,
  ROOT,
  signedBy,
  type Tree,
} from './configJson.ts';
import type { Material } from './material.ts';

export interface UpdateCase {
  readonly edits: Tree;
  /** Makes the file an envelope with these signatures. By default, the seed chooses the form. */
  readonly signers?: readonly string[];
  /** Another update, which is applied first. */
  readonly before?: Tree;
  /** The update was computed before that other update. */
  readonly isStale?: true;
}

const CONSENTERS = `${CONSENSUS}.metadata.consenters`;
const ENDPOINTS = `${groupOf('Orderer')}.values.Endpoints.value.addresses`;
const ADMINS = '/Channel/Application/Admins';
const LARGER_BLOCKS = { [`${BATCH_SIZE}.max_message_count`]: 50 };
const MAINTENANCE = { [`${CONSENSUS}.state`]: 'STATE_MAINTENANCE' };
const UNUSED_POLICY = signedBy(APPLICATION, 'Auditors', ['Org1MSP.admin']);

const maxBytes = (bytes: number): Tree => ({
  [`${BATCH_SIZE}.absolute_max_bytes`]: bytes,
  [`${BATCH_SIZE}.preferred_max_bytes`]: bytes,
});
const roles = (name: string, policy: string, ...allowed: string[]): Tree =>
  signedBy(
    groupOf(name),
    policy,
    allowed.map((role) => `${name}MSP.${role}`),
  );

export function updateCases(material: Material): Record<string, UpdateCase> {
  const plain = Object.entries({ ...ordering(material), ...policies(), ...membership(material) });
  return { ...Object.fromEntries(plain.map(([name, edits]) => [name, { edits }])), ...procedures(material) };
}

function ordering(material: Material): Record<string, Tree> {
  return {
    batch_timeout_shorter: { [BATCH_TIMEOUT]: '100ms' },
    batch_timeout_minutes: { [BATCH_TIMEOUT]: '2m' },
    batch_timeout_without_unit: { [BATCH_TIMEOUT]: '2' },
    batch_count_zero: { [`${BATCH_SIZE}.max_message_count`]: 0 },
    max_bytes_below_largest: maxBytes(43_000),
    max_bytes_above_largest: maxBytes(64_000),
    preferred_bytes_tiny: { [`${BATCH_SIZE}.preferred_max_bytes`]: 1000 },
    preferred_bytes_above_max: { [`${BATCH_SIZE}.preferred_max_bytes`]: 1_000_000 },
    maintenance: MAINTENANCE,
    maintenance_with_other_change: { ...MAINTENANCE, ...LARGER_BLOCKS },
    consensus_solo: { [CONSENSUS]: { type: 'solo' } },
    election_tick_too_low: { [`${CONSENSUS}.metadata.options.election_tick`]: 1 },
    consenter_added: material.append(CONSENTERS, material.consenter()),
    consenter_of_foreign_ca: material.append(CONSENTERS, material.consenter(material.foreignCa)),
    consenter_expired: material.append(CONSENTERS, material.consenter(undefined, new Date('2010-01-01'))),
    consenter_twice: material.list(CONSENTERS, (all) => [...all, all[0]]),
    two_consenters_removed: material.list(CONSENTERS, (all) => all.slice(0, 1)),
    endpoint_removed: material.list(ENDPOINTS, (all) => all.slice(0, 2)),
    endpoints_of_listen_address: material.list<string>(ENDPOINTS, (all) =>
      all.map((one) => one.replace(HOST, '0.0.0.0')),
    ),
    endpoints_of_wrong_port: { [ENDPOINTS]: [`${HOST}:${material.deadPort}`] },
    channel_capability_v3: capability(ROOT, 'V3_0'),
    orderer_capability_v3: capability(ORDERER, 'V3_0'),
    application_capability_v3: capability(APPLICATION, 'V3_0'),
    hashing_algorithm_md5: { [`${ROOT}.values.HashingAlgorithm.value.name`]: 'MD5' },
    application_removed: { [APPLICATION]: undefined },
  };
}

function policies(): Record<string, Tree> {
  return {
    writers_only_admins: roles('Org2', 'Writers', 'admin'),
    writers_all_members: roles('Org2', 'Writers', 'member'),
    channel_writers_only_orderers: signedBy(ROOT, 'Writers', ['OrdererMSP.member']),
    readers_without_peers: roles('Org3', 'Readers', 'admin', 'client'),
    readers_without_clients: roles('Org1', 'Readers', 'admin', 'peer'),
    endorsement_by_admins: roles('Org2', 'Endorsement', 'admin'),
    endorsement_by_all: implicitMeta(APPLICATION, 'Endorsement', 'ALL'),
    endorsement_by_any: implicitMeta(APPLICATION, 'Endorsement', 'ANY'),
    lifecycle_policy_misspelt: implicitMeta(APPLICATION, 'LifecycleEndorsement', 'MAJORITY', 'Endorsment'),
    admins_unanimous: implicitMeta(APPLICATION, 'Admins', 'ALL'),
    admins_of_misspelt_msp: signedBy(groupOf('Org3'), 'Admins', ['Org3.admin']),
    mod_policy_misspelt: { [`${ORDERER}.values.BatchSize.mod_policy`]: 'Admin' },
    mod_policy_empty: { [`${ORDERER}.values.BatchSize.mod_policy`]: '' },
    blocks_signed_by_admins: signedBy(ORDERER, 'BlockValidation', ['OrdererMSP.admin']),
    acl_propose_for_admins: acl('peer/Propose', ADMINS),
    acl_propose_relative_name: acl('peer/Propose', 'Readers'),
    acl_commit_status_for_admins: acl('gateway/CommitStatus', '/Channel/Application/Org1MSP/Admins'),
    acl_unused_for_admins: acl('qscc/GetBlockByHash', '/Channel/Application/Org1MSP/Admins'),
  };
}

function membership(material: Material): Record<string, Tree> {
  return {
    revoke_user: material.revoke('Org2', 'User1'),
    revoke_only_peer: material.revoke('Org2', 'peer0'),
    revoke_only_admin: material.revoke('Org3', 'Admin'),
    revoke_unused_certificate: material.revokeSerial('Org1', '1234'),
    revoke_by_other_ca: material.revoke('Org2', 'User1', 'Org1'),
    root_added: material.append(`${mspOf('Org2')}.root_certs`, material.foreignRoot),
    root_malformed: material.append(`${mspOf('Org2')}.root_certs`, btoa('no certificate')),
    roots_replaced: material.foreignOrganization('Org3'),
    orderer_tls_root_replaced: { [`${mspOf('Orderer')}.tls_root_certs`]: [material.foreignRoot] },
    client_unit_renamed: {
      [`${mspOf('Org1')}.fabric_node_ous.client_ou_identifier.organizational_unit_identifier`]: 'user',
    },
    node_units_disabled: { [`${mspOf('Org2')}.fabric_node_ous.enable`]: false },
    msp_renamed: { [`${mspOf('Org3')}.name`]: 'OtherMSP' },
    organization_removed: { [groupOf('Org3')]: undefined },
    organization_raises_majority: material.foreignOrganization('Org4'),
    organization_added_with_policy: {
      ...material.foreignOrganization('Org4'),
      ...signedBy(APPLICATION, 'Endorsement', ['Org1MSP.peer', 'Org2MSP.peer', 'Org3MSP.peer', 'Org4MSP.peer'], 2),
    },
    anchor_peer_removed: { [`${groupOf('Org3')}.values.AnchorPeers`]: undefined },
  };
}

/** The cases in which it matters who signs, and what happened before. */
function procedures(material: Material): Record<string, UpdateCase> {
  const timeout = { [BATCH_TIMEOUT]: '250ms' };
  return {
    signed_by_majority: { edits: UNUSED_POLICY, signers: ['Org1', 'Org3'] },
    signed_twice_by_one: { edits: UNUSED_POLICY, signers: ['Org1', 'Org1', 'Org2/User1'] },
    signed_without_orderer: { edits: LARGER_BLOCKS, signers: ['Org1', 'Org2', 'Org3'] },
    stale_same_value: { edits: { [BATCH_TIMEOUT]: '1s' }, before: timeout, isStale: true, signers: ['Orderer'] },
    stale_other_value: { edits: LARGER_BLOCKS, before: timeout, isStale: true, signers: ['Orderer'] },
    maintenance_ends: { edits: { [`${CONSENSUS}.state`]: 'STATE_NORMAL' }, before: MAINTENANCE, signers: ['Orderer'] },
    unrelated_after_revocation: { edits: LARGER_BLOCKS, before: material.revoke('Org3', 'User1') },
  };
}
