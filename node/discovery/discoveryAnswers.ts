import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { EndorsementPlan } from './endorsementPlan.ts';

/** A serialised `discovery.QueryResult`. */
export type QueryResult = Uint8Array;

/** Fields of `discovery.QueryResult`. */
const RESULT = { error: 1, config: 2, endorsers: 3, members: 4 } as const;

export interface OrdererEndpoint {
  readonly host: string;
  readonly port: number;
}

/** The parts of a channel's configuration that a client needs, by MSP ID. */
export interface ChannelOverview {
  /** Each a serialised `msp.FabricMSPConfig`. */
  readonly msps: ReadonlyMap<string, Uint8Array>;
  readonly orderers: ReadonlyMap<string, readonly OrdererEndpoint[]>;
}

/** The information about a peer that clients receive. */
export interface AnsweredPeer extends Pick<ChannelPeer, 'identity' | 'aliveMessage'> {
  /** Null outside any channel. */
  readonly stateInfo: Uint8Array | null;
}

export function errorResult(message: string): QueryResult {
  return new WireWriter().message(RESULT.error, (error) => error.string(1, message)).finish();
}

export function configResult({ msps, orderers }: ChannelOverview): QueryResult {
  const writer = new WireWriter(4096);
  writer.message(RESULT.config, (config) => config.map(1, msps, (one) => one).map(2, orderers, endpoints));
  return writer.finish();
}

export function endorsersResult(plans: readonly EndorsementPlan[]): QueryResult {
  const writer = new WireWriter(4096);
  writer.message(RESULT.endorsers, (result) => {
    for (const { chaincode, endorsers, layouts } of plans) {
      result.message(1, (descriptor) => {
        descriptor.string(1, chaincode).map(2, endorsers, peers);
        for (const layout of layouts) {
          descriptor.message(3, (one) => layout.forEach((count, group) => writeQuantity(one, group, count)));
        }
      });
    }
  });
  return writer.finish();
}

/** @param byOrganization peers by MSP ID */
export function membersResult(byOrganization: ReadonlyMap<string, readonly AnsweredPeer[]>): QueryResult {
  return new WireWriter(4096).message(RESULT.members, (members) => members.map(1, byOrganization, peers)).finish();
}

/** A serialised `discovery.Response`. */
export function response(results: readonly QueryResult[]): Uint8Array {
  const writer = new WireWriter(4096);
  results.forEach((result) => writer.element(1, result));
  return writer.finish();
}

function writeQuantity(layout: WireWriter, group: string, count: number): void {
  layout.message(1, (entry) => entry.string(1, group).number(2, count));
}

/** A `discovery.Peers`. */
function peers(list: readonly AnsweredPeer[]): Uint8Array {
  const writer = new WireWriter(4096);
  for (const peer of list) {
    writer.message(1, (one) => one.element(1, peer.stateInfo).element(2, peer.aliveMessage).bytes(3, peer.identity));
  }
  return writer.finish();
}

/** A `discovery.Endpoints`. */
function endpoints(list: readonly OrdererEndpoint[]): Uint8Array {
  const writer = new WireWriter();
  list.forEach(({ host, port }) => writer.message(1, (one) => one.string(1, host).number(2, port)));
  return writer.finish();
}
