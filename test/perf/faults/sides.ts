// Whose problem a fault is, as each member of the network has to see it. The labels are model-labelled.
import type { Injection, Notes, OwnSide, Side } from './recording.ts';
import { MEMBERS } from './topology.ts';

/** Who has to act. */
interface Owner {
  /** The right answers for an organisation that has to act. */
  readonly own: readonly OwnSide[];
  /** MSP IDs. By default, the fault's party or the owners of its nodes, and otherwise each member for itself. */
  readonly organizations?: (member: string) => readonly string[];
}

const ORDERING = 'OrdererMSP';

const NODE: Owner = { own: ['own_node'] };
/** A chaincode's code and definition belong to the application of every member. */
const APPLICATION: Owner = { own: ['own_application'] };
const CONNECTION: Owner = { own: ['own_connection'] };
/** An operator counts a chaincode service, or the member's own part of a channel's configuration, to either side. */
const NODE_OR_APPLICATION: Owner = { own: ['own_node', 'own_application'] };
const NODE_OR_CONNECTION: Owner = { own: ['own_node', 'own_connection'] };
const ORDERING_SERVICE: Owner = { own: [], organizations: () => [ORDERING] };
/** No member can undo the change alone, so each has to call the others. */
const MAJORITY: Owner = { own: [], organizations: () => MEMBERS };

/** The kinds whose owner does not follow from their place. Some of them exist only in recordings of other networks. */
const OWNERS: Readonly<Record<string, Owner>> = {
  address_overrides_with_wrong_ca: NODE_OR_CONNECTION,
  address_used_twice: NODE_OR_CONNECTION,
  block_validation_for_admins: ORDERING_SERVICE,
  called_chaincode_out_of_memory: NODE_OR_APPLICATION,
  chaincode_crashes_on_one_input: NODE_OR_APPLICATION,
  chaincode_down: NODE_OR_APPLICATION,
  chaincode_frozen: NODE_OR_APPLICATION,
  chaincode_name_does_not_resolve: NODE_OR_CONNECTION,
  chaincode_port_blocked: NODE_OR_CONNECTION,
  client_unit_renamed: NODE_OR_APPLICATION,
  commit_status_acl_for_admins: MAJORITY,
  couchdb_link_loses_packets: NODE_OR_CONNECTION,
  endorsement_role_for_admins: { ...NODE, organizations: () => ['Org2MSP', 'Org3MSP'] },
  field_reserved_by_couchdb: { ...APPLICATION, organizations: (member) => [member, 'Org2MSP'] },
  flapping_link: CONNECTION,
  ingress_resets_connections: CONNECTION,
  intermittent_chaincode_error: NODE_OR_APPLICATION,
  link_cut: CONNECTION,
  member_loses_link_to_orderers: CONNECTION,
  monitor_loses_its_route: CONNECTION,
  mtu_black_hole: CONNECTION,
  name_server_silent: CONNECTION,
  narrow_link: CONNECTION,
  one_way_link: CONNECTION,
  orderer_endpoints_do_not_resolve: ORDERING_SERVICE,
  organization_removed: { ...APPLICATION, organizations: (member) => (member === 'Org3MSP' ? MEMBERS : ['Org3MSP']) },
  other_code_in_one_organisation: NODE_OR_APPLICATION,
  overload: APPLICATION,
  own_chaincode_service_throttled: NODE_OR_APPLICATION,
  own_firewall_admits_only_orderers: CONNECTION,
  own_uplink_loses_packets: CONNECTION,
  package_requires_tls: NODE_OR_APPLICATION,
  package_with_wrong_port: NODE_OR_APPLICATION,
  packet_loss: CONNECTION,
  peer_cut_off_from_peers: CONNECTION,
  peer_name_gone_from_dns: NODE_OR_CONNECTION,
  peer_requires_client_certificates: NODE_OR_APPLICATION,
  propose_acl_for_admins: MAJORITY,
  proxy_routes_to_wrong_peer: { ...CONNECTION, organizations: () => ['Org1MSP'] },
  readers_of_a_hot_key: { ...APPLICATION, organizations: (member) => [member, 'Org3MSP'] },
  readers_without_peers: NODE,
  root_certificate_replaced: NODE_OR_APPLICATION,
  service_with_stale_package_id: NODE_OR_APPLICATION,
  site_isolated: CONNECTION,
  slow_chaincode_in_one_organisation: NODE_OR_APPLICATION,
  slow_link: CONNECTION,
  sparse_chaincode_hangs: NODE_OR_APPLICATION,
  stale_addresses_of_orderers: CONNECTION,
  too_many_open_files: NODE_OR_APPLICATION,
  two_organizations_separated: { ...CONNECTION, organizations: () => ['Org1MSP', 'Org2MSP'] },
  unsupported_capability: { ...NODE, organizations: () => MEMBERS },
  upgrade_without_package: NODE_OR_APPLICATION,
  writers_policy_changed: NODE_OR_APPLICATION,
};

/** Each of the returned sides is a right answer for the member. */
export function sidesOf(
  { kind, node, party }: Pick<Injection, 'kind' | 'node' | 'party'>,
  member: string,
  nodes: Notes['nodes'],
): Side[] {
  const { own, organizations } = OWNERS[kind] ?? (node === null ? APPLICATION : NODE);
  const hosts = new Set([node ?? []].flat());
  const ofHosts = nodes
    .filter(({ name }) => hosts.has(name))
    .map(({ name, mspId }) => (name.startsWith('orderer') ? ORDERING : mspId));
  const owners = organizations?.(member) ?? (node === null ? [party ?? member] : ofHosts);
  return [...new Set(owners)].flatMap((owner): readonly Side[] =>
    owner === member ? own : [owner === ORDERING ? 'ordering_service' : `other_member:${owner}`],
  );
}
