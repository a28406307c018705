import type { Edge, Trace } from '../../shared/api/types.ts';
import { traceTexts } from '../texts.ts';
import { pointWord } from './terms.ts';

type Method = NonNullable<Edge['method']>;

const METHODS = {
  push: 'methodPush',
  pull: 'methodPull',
  state_transfer: 'methodStateTransfer',
  committer: 'methodCommitter',
} as const;

export const methodWords = (method: Method): string => traceTexts.text(METHODS[method]);

/** The name of an edge's step. A committer sends its blocks on a separate stream, not by gossip. */
export const stepWord = ({ point, method }: Pick<Edge, 'point' | 'method'>): string =>
  method === 'committer' ? methodWords(method) : pointWord(point);

/** How the block came to a peer. */
export interface Arrival {
  /** The node that delivered it; null if unknown. */
  readonly from: string | null;
  readonly method: Method | null;
  /** Number of deliveries from the orderer to this peer; null if one of them is unknown. */
  readonly hops: number | null;
}

const isDelivery = ({ point }: Edge) => point === 'deliver' || point === 'gossip';

/** The arrivals of the block at the peers that committed it, by peer. */
export function arrivalsOf({ edges }: Pick<Trace, 'edges'>): ReadonlyMap<string, Arrival> {
  const arrivals = new Map<string, Arrival>();
  const sources = new Map(edges.filter(({ point }) => point === 'commit').map(({ from, to }) => [to, from]));
  const deliveryTo = (peer: string) =>
    edges.find((edge) => isDelivery(edge) && edge.to === peer && edge.from !== null && edge.from === sources.get(peer));
  for (const [peer, from] of sources) {
    arrivals.set(peer, { from, method: deliveryTo(peer)?.method ?? null, hops: hopsTo(peer) });
  }
  return arrivals;

  function hopsTo(peer: string): number | null {
    const passed = new Set<string>();
    for (let at = peer; !passed.has(at); ) {
      passed.add(at);
      const delivery = deliveryTo(at);
      if (delivery === undefined || delivery.from === null) {
        return null;
      }
      if (delivery.point === 'deliver') {
        return passed.size;
      }
      at = delivery.from;
    }
    return null;
  }
}
