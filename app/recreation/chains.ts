import { LEDGER_KEY_PREFIX } from '#collector/containers/containerContext.ts';
import { DELIVER_KEY_PREFIX } from '#collector/deliver/deliverSource.ts';
import { BLOCK_KEY_PREFIX } from '#collector/sources/blockFiles.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Network } from '#trace/topology/network.ts';

export interface Genesis {
  readonly channel: string;
  readonly hash: string;
  /** Milliseconds since 1970. */
  readonly at: number;
}

export const BLOCKS_AT_ONCE = 50;

export const timeOf = (record: TraceRecord): number => Date.parse(record['@timestamp']);

/** The collected genesis blocks of all channels, oldest first. */
export function genesisBlocks({ facts }: Pick<Network, 'facts'>): Genesis[] {
  const byHash = new Map<string, Genesis>();
  for (const { record } of facts) {
    const { point, channel, block } = record.ftl;
    if (point === 'channel.config' && channel !== undefined && block?.number === 0 && block.hash !== undefined) {
      byHash.set(block.hash, { channel, hash: block.hash, at: timeOf(record) });
    }
  }
  return [...byHash.values()];
}

/** The headers and commits of `count` blocks, from any chain, sorted by block number. */
export async function ledgerRecords(
  store: WholeReader,
  channel: string,
  first: number,
  count = BLOCKS_AT_ONCE,
): Promise<TraceRecord[]> {
  const numbers = Array.from({ length: count }, (_, n) => first + n).filter((number) => number >= 0);
  const byNumber = await store.blockRecords(channel, numbers);
  return numbers
    .flatMap((number) => byNumber.get(number) ?? [])
    .map(({ record }) => record)
    .filter(({ ftl }) => ftl.point === 'block.header' || ftl.point === 'gossip.commit');
}

/** The hashes of these genesis blocks and of the collected blocks that descend from them. */
export async function chainHashes(store: WholeReader, roots: readonly Genesis[]): Promise<Set<string>> {
  const hashes = new Set(roots.map(({ hash }) => hash));
  for (const channel of new Set(roots.map((root) => root.channel))) {
    for (let first = 1, before = -1; hashes.size > before; first += BLOCKS_AT_ONCE) {
      before = hashes.size;
      for (const { ftl } of await ledgerRecords(store, channel, first)) {
        if (ftl.block?.hash !== undefined && hashes.has(ftl.block.previous_hash ?? '')) {
          hashes.add(ftl.block.hash);
        }
      }
    }
  }
  return hashes;
}

/** The hash of the last block that was read from each ledger, by the key of its checkpoint. */
export const ledgerPositions = (checkpoints: ReadonlyMap<string, string>): [key: string, hash: string][] =>
  [...checkpoints].flatMap(([key, text]): [string, string][] => {
    const isLedger = key.startsWith(DELIVER_KEY_PREFIX) || key.startsWith(BLOCK_KEY_PREFIX);
    const hash = isLedger ? /\b[0-9a-f]{64}\b/.exec(text)?.[0] : undefined;
    return hash === undefined ? [] : [[key, hash]];
  });

/** Whether the key of a ledger's checkpoint names this peer. A path or a forwarded port does not tell whose ledger it is. */
export function isLedgerOf(key: string, peer: string, channel: string): boolean {
  if (key.startsWith(DELIVER_KEY_PREFIX)) {
    return key.endsWith(`/${peer}`) || key.includes(`@${peer}:`);
  }
  return key.startsWith(LEDGER_KEY_PREFIX) && key.endsWith(` ${peer} ${channel}`);
}
