import type { ListedNetwork } from '../../shared/api/types.ts';

export type Tone = 'bad' | 'warn' | 'good' | 'unknown';

/** Gravest first. */
function troublesOf({ state, figures }: ListedNetwork): readonly boolean[] {
  return [
    state === 'failed' || state === 'unhealthy',
    figures?.ledgers?.state === 'different',
    (figures?.alerts?.critical ?? 0) > 0,
    figures !== null && (figures.alerts?.warning ?? 0) + figures.peersBehind + figures.networkFindings > 0,
  ];
}

/** `unknown` if no ledgers can be compared, because then nothing says that the network is in order. */
export function toneOf(network: ListedNetwork): Tone {
  const [isBroken, differs, isCritical, isWarned] = troublesOf(network);
  if (isBroken || differs || isCritical) {
    return 'bad';
  }
  if (isWarned) {
    return 'warn';
  }
  return network.figures?.ledgers?.state === 'same' ? 'good' : 'unknown';
}

const shareOf = ({ figures }: ListedNetwork): number =>
  figures === null || figures.transactions === 0 ? 0 : figures.failed / figures.transactions;

/** The networks that need attention first: the broken ones, then by ledgers, alerts, other troubles and the share of failed transactions. */
export function worstFirst(networks: readonly ListedNetwork[]): ListedNetwork[] {
  return networks.toSorted((a, b) => {
    const [own, other] = [troublesOf(a), troublesOf(b)];
    const at = own.findIndex((trouble, index) => trouble !== other[index]);
    return at < 0 ? shareOf(b) - shareOf(a) : Number(other[at]) - Number(own[at]);
  });
}
