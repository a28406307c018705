import { broadcast } from '#fabric/client/broadcast.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { GoTools } from '../interop/goTools.ts';
import { ORDERERS, PEERS, startIdemixNetwork } from '../interop/idemixNetwork.ts';
import { credentialSigner } from '../kit/idemix/credentialSigner.ts';
import { endorsedWrite } from '../kit/idemix/transactions.ts';
import { mainThreadMs, residentMb, treeCpuMs } from './processUse.ts';

/**
 * CPU time for a transaction by the kind of its creator, of FTL's and Go's nodes in one channel. A peer validates and commits all
 * transactions. An orderer receives half of them, by which its time is divided, and replicates all.
 * `FABRIC_BIN=… node test/perf/idemix.ts [transactions]`
 */
const COUNT = Number(process.argv[2] ?? 200);
const IN_FLIGHT = 20;

const [tools] = await GoTools.all();
if (tools === undefined) {
  throw new Error("FABRIC_BIN must name the folder of Go Fabric's programs");
}
await using stack = new AsyncDisposableStack();
const { network, connections, orderers, watchers, endorser } = await startIdemixNetwork(tools, stack);
const pids = [...PEERS, ...ORDERERS].map((host) => network.pidOf(host) as number);

async function commit(creator: () => Signer, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += IN_FLIGHT) {
    const codes = await Promise.all(
      Array.from({ length: Math.min(IN_FLIGHT, count - sent) }, async (_, index) => {
        const { txId, envelope } = await endorsedWrite('plain', creator(), [endorser]);
        const statuses = Promise.all(
          watchers.map((watcher) => watcher.commitStatus(txId, AbortSignal.timeout(120_000))),
        );
        await broadcast(orderers[index % 2] as GrpcClient, envelope);
        return statuses;
      }),
    );
    if (codes.flat().some(({ codeName }) => codeName !== 'VALID')) {
      throw new Error('a transaction is invalid');
    }
  }
}

const certified = connections.signer(network.organization('Org1'), 'User1');
const known = credentialSigner();
const creators = {
  'X.509': () => certified,
  'Idemix, one pseudonym': () => known,
  'Idemix, new pseudonyms': () => credentialSigner(),
};
const rows: Record<string, Record<string, number>> = {};
for (const [name, creator] of Object.entries(creators)) {
  await commit(creator, 2 * IN_FLIGHT);
  const [before, main] = [pids.map(treeCpuMs), mainThreadMs(pids[0] as number)];
  await commit(creator, COUNT);
  const used = (at: number) => (treeCpuMs(pids[at] as number) - (before[at] as number)) / COUNT;
  const row = {
    'FTL peer': used(0),
    'its main thread': (mainThreadMs(pids[0] as number) - main) / COUNT,
    'Go peer': used(1),
    'FTL orderer': 2 * used(2),
    'Go orderer': 2 * used(3),
    'FTL peer MB': residentMb(pids[0] as number),
    'Go peer MB': residentMb(pids[1] as number),
  };
  rows[name] = Object.fromEntries(Object.entries(row).map(([column, value]) => [column, Number(value.toFixed(1))]));
}
console.log(`Milliseconds of CPU for each of ${COUNT} transactions, beside Go Fabric ${tools.release}:`);
console.table(rows);
