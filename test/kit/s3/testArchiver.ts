import { StoreHealth } from '#node/ledger/storeHealth.ts';
import { Archiver } from '#node/ledger/archive/archiver.ts';
import { blockHoldings } from '#node/ledger/archive/blockHoldings.ts';
import type { Archive } from '#node/ledger/archive/objectKeys.ts';
import { snapshotHoldings } from '#node/ledger/archive/snapshotHoldings.ts';
import type { PeerLedger } from '#node/ledger/peerLedger.ts';
import { VirtualClock } from '../gossip/virtualClock.ts';

/** An archiver of one ledger that works only when `pass` is called. */
export function testArchiver(
  ledger: PeerLedger,
  archive: Archive,
  { localBytes = 0, snapshots }: { readonly localBytes?: number; readonly snapshots?: string } = {},
) {
  const { channelId } = ledger;
  const clock = new VirtualClock();
  const health = new StoreHealth({ onFailure() {}, onHealthy() {} });
  const holdings =
    snapshots === undefined
      ? ({ channelId, kind: 'blocks', list: blockHoldings(ledger, archive) } as const)
      : ({ channelId, kind: 'snapshots', list: snapshotHoldings(snapshots, channelId, archive) } as const);
  const modules = { archive, clock, health, holdings: () => [holdings], onDone() {}, onSizes() {} };
  const archiver = new Archiver({ localBytes }, modules);
  return { clock, health, pass: () => archiver.pass() };
}
