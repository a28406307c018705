import type { ListedNetwork } from '../../shared/api/types.ts';

export type Tone = 'bad' | 'warn' | 'good' | 'unknown';

/** The network's problems, most severe first. */
function troublesOf({ state, figures }: ListedNetwork): readonly boolean[] {
  return [
    state === 'failed' || state === 'unhealthy',
    figures?.verdict.state === 'incident' || figures?.ledgers?.state === 'different',
    (figures?.alerts?.critical ?? 0) > 0,
    figures !== null && (figures.alerts?.warning ?? 0) + figures.peersBehind + figures.networkFindings > 0,
  ];
}

/** `good` only if the verdict says that the network is in order. */
export function toneOf(network: ListedNetwork): Tone {
  const [isBroken, hasIncident, isCritical, isWarned] = troublesOf(network);
  if (isBroken || hasIncident || isCritical) {
    return 'bad';
  }
  if (isWarned) {
    return 'warn';
  }
  return network.figures?.verdict.state === 'ok' ? 'good' : 'unknown';
}

const shareOf = ({ figures }: ListedNetwork): number =>
  figures === null || figures.submitted === 0 ? 0 : figures.failed / figures.submitted;

/** Sorts networks by need for attention: broken ones first, then by incidents, alerts, other problems and failure rate. */
export function worstFirst(networks: readonly ListedNetwork[]): ListedNetwork[] {
  return networks.toSorted((a, b) => {
    const [own, other] = [troublesOf(a), troublesOf(b)];
    const at = own.findIndex((trouble, index) => trouble !== other[index]);
    return at < 0 ? shareOf(b) - shareOf(a) : Number(other[at]) - Number(own[at]);
  });
}
