import { quorumOf } from '#base/quorums.ts';
import { compareText } from '#base/compareText.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { type ProbeReader, readProbes } from '#trace/checkpoints/probeStates.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { TraceReader } from '#trace/reader.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { NOTICE_DAYS } from '../kinds.ts';
import { certificatesInUse, consenterId } from './certificatesInUse.ts';
import { BATCH_MS, type ExpiringCertificate, type ExpiryBatch, type ExpiryEvidence } from './expiry.ts';

/** A little longer than the first stage, so that the end of a batch is known when its first certificate is due. */
const HORIZON_MS = (NOTICE_DAYS + 1) * DAY_MS;
/** A prober that has been stopped for longer no longer says which nodes exist. */
const PROBED_MS = DAY_MS;

export type ExpiryReader = Pick<TraceReader, 'channels' | 'channelHistory' | 'nodes' | 'certificates'> & ProbeReader;

/** @param known what the caller has already read */
export async function readExpiries(
  store: ExpiryReader,
  now: number,
  known?: Pick<ExpiryEvidence, 'nodes' | 'certificates'>,
): Promise<ExpiryBatch[]> {
  const [nodes, certificates, summaries, probes] = await Promise.all([
    known?.nodes ?? store.nodes(),
    known?.certificates ?? store.certificates(),
    store.channels(),
    readProbes(store),
  ]);
  const channels = await Promise.all(
    summaries.map(async ({ channel, peers }) => {
      const history = await store.channelHistory(channel);
      return { channel, peers, config: history?.configs.at(-1)?.value };
    }),
  );
  const probed = probes.filter(({ savedAt }) => now - savedAt < PROBED_MS).flatMap((state) => state.nodes);
  return expiryBatches({ nodes, certificates, channels, probed }, now);
}

/** The certificates that expire within about a month or have just expired, the first batch first. Pure. */
export function expiryBatches(evidence: ExpiryEvidence, now: number): ExpiryBatch[] {
  const all = certificatesInUse(evidence, now)
    .filter(({ at }) => at - now <= HORIZON_MS)
    .toSorted((a, b) => a.at - b.at || compareText(a.holder, b.holder));
  const groups: ExpiringCertificate[][] = [];
  for (const certificate of all) {
    const last = groups.at(-1);
    if (last !== undefined && certificate.at - last[0]!.at <= BATCH_MS) {
      last.push(certificate);
    } else {
      groups.push([certificate]);
    }
  }
  return groups.map((certificates) => {
    // Earlier batches count too, because a channel loses its quorum with the last consenter that it needs.
    const expired = all.filter(({ at }) => at <= certificates.at(-1)!.at);
    const { withoutQuorum, withoutPeers } = stoppedChannels(evidence, certificates, expired);
    return {
      at: certificates[0]!.at,
      certificates,
      withoutQuorum,
      withoutPeers,
      others: othersOf(evidence, certificates),
    };
  });
}

function othersOf({ nodes }: ExpiryEvidence, certificates: readonly ExpiringCertificate[]): string[] {
  const own = new Set(nodes.filter(({ observed }) => observed).map(({ id, msp }) => mspIdOf(id) ?? msp));
  // A log whose organisation is unknown may be that of any holder.
  const isReaderKnown = own.size > 0 && !own.has(null);
  return isReaderKnown
    ? uniqueIds(certificates.map(({ holder }) => mspIdOf(holder))).filter((msp) => !own.has(msp))
    : [];
}

const nodesOf = (certificates: readonly ExpiringCertificate[]) => new Set(certificates.flatMap(({ nodes }) => nodes));
const isTls = ({ use }: ExpiringCertificate): boolean => use === 'tls';

function stoppedChannels(
  { channels, nodes }: ExpiryEvidence,
  batch: readonly ExpiringCertificate[],
  expired: readonly ExpiringCertificate[],
): Pick<ExpiryBatch, 'withoutQuorum' | 'withoutPeers'> {
  const leavesFewer = (needed: number, members: readonly string[], counts: typeof isTls = () => true): boolean => {
    const [own, all] = [nodesOf(batch.filter(counts)), nodesOf(expired.filter(counts))];
    return members.some((id) => own.has(id)) && members.filter((id) => !all.has(id)).length < needed;
  };
  const withoutQuorum = channels.filter(({ config }) => {
    const consenters = (config?.consenters ?? []).map((one, _, all) => consenterId(one, all, nodes));
    return leavesFewer(quorumOf(consenters.length, config?.consensus === 'BFT'), consenters, isTls);
  });
  const withoutPeers = channels.filter(({ peers }) => leavesFewer(1, peers));
  return {
    withoutQuorum: withoutQuorum.map(({ channel }) => channel),
    withoutPeers: withoutPeers.map(({ channel }) => channel),
  };
}
