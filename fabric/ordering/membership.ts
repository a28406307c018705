import { orderer } from '@hyperledger/fabric-protos';
import { joinHostPort } from '#base/address.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { OrdererError, rejected } from './ordererError.ts';

/** Another consenter of a channel, as the channel's configuration lists it. */
export interface ClusterMember {
  /** Its Raft ID. */
  readonly id: number;
  /** `host:port`. */
  readonly endpoint: string;
  /** PEM. The server at the endpoint must have this public key. */
  readonly serverCertificate: Uint8Array;
  /** PEM. Messages from a TLS client with this public key are attributed to this member. */
  readonly clientCertificate: Uint8Array;
}

/** A channel's consenters with their Raft IDs. */
export interface Membership {
  /** In the order of the configuration. */
  readonly members: readonly ClusterMember[];
  /** The ID of the next consenter that is added. IDs are never reused. */
  readonly nextId: number;
}

/** A consenter as the configuration lists it. */
export type ListedConsenter = Omit<ClusterMember, 'id'>;

export interface MembershipChange {
  readonly next: Membership;
  /** Null if the same client certificates are listed. A renewal replaces one of them, and keeps the ID. */
  readonly step: { readonly type: 'add' | 'remove' | 'renew'; readonly nodeId: number } | null;
}

/** Null for a configuration of another consensus type. */
export function consentersOf(bundle: ChannelBundle): readonly ListedConsenter[] | null {
  const consenters = bundle.orderer?.raftMetadata()?.getConsentersList();
  return (
    consenters?.map((one) => ({
      endpoint: joinHostPort(one.getHost(), one.getPort()),
      serverCertificate: one.getServerTlsCert_asU8(),
      clientCertificate: one.getClientTlsCert_asU8(),
    })) ?? null
  );
}

/**
 * Reads the consenter's metadata of the last block. Without any, as in a genesis block, the consenters are numbered from 1.
 * @throws OrdererError `corrupt`; ProtoError
 */
export function readBlockMetadata(
  bytes: Uint8Array,
  consenters: readonly ListedConsenter[],
): { readonly membership: Membership; readonly raftIndex: number } {
  const written = decodeMessage(orderer.etcdraft.BlockMetadata, bytes, 'etcdraft.BlockMetadata');
  const listed = written.getConsenterIdsList();
  const ids = listed.length === 0 ? consenters.map((_, index) => index + 1) : listed;
  if (ids.length !== consenters.length) {
    throw new OrdererError(
      'corrupt',
      `the last block has ${ids.length} consenter IDs, but the configuration has ${consenters.length} consenters. Remove the channel from this orderer and join it again`,
    );
  }
  const members = consenters.map((one, index) => ({ ...one, id: ids[index] as number }));
  const nextId = Math.max(written.getNextConsenterId(), Math.max(...ids) + 1);
  return { membership: { members, nextId }, raftIndex: written.getRaftIndex() };
}

/** An `etcdraft.BlockMetadata`. */
export function encodeBlockMetadata({ members, nextId }: Membership, raftIndex: number): Uint8Array {
  const metadata = new orderer.etcdraft.BlockMetadata();
  metadata.setConsenterIdsList(members.map(({ id }) => id));
  metadata.setNextConsenterId(nextId);
  metadata.setRaftIndex(raftIndex);
  return metadata.serializeBinary();
}

/**
 * Assigns the IDs after a configuration update. Every orderer of a cluster must get the same result, so consenters are compared as in
 * Fabric: by the bytes of their client certificate.
 * @throws OrdererError `config_rejected` if more than one consenter changes
 */
export function changeMembership(current: Membership, consenters: readonly ListedConsenter[] | null): MembershipChange {
  if (consenters === null) {
    return { next: current, step: null };
  }
  const ids = consenters.map((one) => current.members.find((member) => isSame(member, one))?.id);
  const added = ids.filter((id) => id === undefined).length;
  const removed = current.members.filter(({ id }) => !ids.includes(id));
  if (added > 1 || removed.length > 1) {
    throw rejected(
      `update of more than one consenter at a time is not supported, requested changes: add ${added} node(s), remove ${removed.length} node(s)`,
    );
  }
  const nodeId = removed[0]?.id ?? current.nextId;
  const members = consenters.map((one, index) => ({ ...one, id: ids[index] ?? nodeId }));
  if (removed.length === 1) {
    return { next: { ...current, members }, step: { type: added === 1 ? 'renew' : 'remove', nodeId } };
  }
  return added === 1
    ? { next: { members, nextId: nodeId + 1 }, step: { type: 'add', nodeId } }
    : { next: { ...current, members }, step: null };
}

/**
 * Whether too few active consenters would remain. A cluster that grows to two, or renews one of two, cannot avoid that, so it is allowed.
 * @param active IDs of the consenters that the leader hears, with its own
 */
export function losesQuorum({ next, step }: MembershipChange, active: readonly number[]): boolean {
  if (step === null || (step.type !== 'remove' && next.members.length <= 2)) {
    return false;
  }
  return active.filter((id) => id !== step.nodeId).length <= next.members.length / 2;
}

/** The second step of a membership change: the voter change that makes Raft's voters equal the consenters in the ledger. */
export function pendingConfChange(
  { members }: Membership,
  voters: readonly number[],
): { type: 'add' | 'remove'; nodeId: number } | null {
  const missing = members.find(({ id }) => !voters.includes(id));
  if (missing !== undefined) {
    return { type: 'add', nodeId: missing.id };
  }
  const surplus = voters.find((voter) => !members.some(({ id }) => id === voter));
  return surplus === undefined ? null : { type: 'remove', nodeId: surplus };
}

function isSame(one: ListedConsenter, other: ListedConsenter): boolean {
  return Buffer.compare(one.clientCertificate, other.clientCertificate) === 0;
}
