import { hex } from '#base/bytes.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { couchSettings } from '#node/settings/couchSettings.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import { isPrivateNamespace } from '#fabric/state/namespaces.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { stateFromBlocks } from '#app/cli/ledger/openLedger.ts';
import { CHANNEL, type RolesUnderLoad } from '../processes/rolesUnderLoad.ts';

export interface PeerAudit {
  readonly height: number;
  readonly commitHash: string;
  readonly keys: number;
  /** The entries that are only in CouchDB, or only in the state replayed from the blocks. */
  readonly different: readonly string[];
}

async function entriesOf(state: StateDatabase): Promise<Set<string>> {
  const entries = await Array.fromAsync(state.scan((name) => !isPrivateNamespace(name)));
  return new Set(entries.map((one) => JSON.stringify([one.namespace, one.key, one.version, hex(one.value)])));
}

/** Stops the network, and compares each peer's CouchDB with its blocks. The sample chaincode writes JSON that CouchDB does not change. */
export async function auditPeers(network: RolesUnderLoad): Promise<readonly PeerAudit[]> {
  await network.stopOrdering();
  await network.close();
  const audits: PeerAudit[] = [];
  for (const { host } of network.layout.organizations.flatMap(({ peers }) => peers)) {
    const { data, folder } = network.folder.node(host);
    const config = FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment: {}, workingFolder: folder });
    await using stack = new AsyncDisposableStack();
    const state = stack.adopt(new CouchDb(couchSettings(config)), (one) => one.close());
    const ledger = stack.use(
      await PeerLedger.open({ folder: new LedgerFolders(data).ledgers, channelId: CHANNEL, state }),
    );
    const [stored, replayed] = [await entriesOf(ledger.state), await entriesOf(await stateFromBlocks(ledger.blocks))];
    audits.push({
      height: ledger.height,
      commitHash: hex(ledger.commitHash ?? new Uint8Array(0)),
      keys: stored.size,
      different: [...stored.symmetricDifference(replayed)],
    });
  }
  return audits;
}
