/**
 * A committer, an endorser and a full peer of another organisation on one CouchDB, as real processes. Under load, CouchDB and each peer
 * are killed in turn. Clients read each of their writes. At the end it compares the commit hashes, and each peer's CouchDB with a replay
 * of its blocks. It keeps the network's folder if they differ or a client has read an old value.
 *
 *     node test/perf/couchDbChaos.ts [--kills 50] [--clients 4]
 */
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { auditPeers } from '../kit/couchdb/auditPeers.ts';
import { CouchDbServer } from '../kit/couchdb/couchDbServer.ts';
import { RolesUnderLoad } from '../kit/processes/rolesUnderLoad.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: { kills: { type: 'string', default: '50' }, clients: { type: 'string', default: '4' } },
});

await using server = await CouchDbServer.start();
const folder = temporaryFolder();
const network = await RolesUnderLoad.create(join(folder.path, 'network'), {
  endorsers: 1,
  fullPeer: true,
  batchTimeout: '20ms',
  layout: server.layout(),
});
const targets = [null, ...network.layout.organizations.flatMap(({ peers }) => peers.map(({ host }) => host))];

let isSound = false;
try {
  await network.start();
  await network.underLoad(Number(values.clients), 0, async () => {
    for (let kill = 0; kill < Number(values.kills); kill++) {
      await network.commits(6);
      // Wait a random time, so that kills hit different steps of a commit.
      await delay(randomInt(150));
      const host = targets[kill % targets.length] ?? null;
      await (host === null ? server.restart() : network.disturb(host, 'kill', async () => {}));
      console.log(`kill ${kill + 1}: ${host ?? 'CouchDB'}, ${network.committed} commits so far`);
    }
    await network.commits(6);
  });
  console.log(
    `${network.reads} reads after a commit, ${network.stale.length} of an old value`,
    ...network.stale.slice(0, 5),
  );
  const audits = new Set((await auditPeers(network)).map((one) => JSON.stringify(one)));
  console.log(`ledgers ${audits.size === 1 ? 'equal' : 'DIFFERENT'}: ${[...audits].join('\n')}`);
  isSound =
    audits.size === 1 && [...audits].every((one) => one.includes('"different":[]')) && network.stale.length === 0;
} finally {
  await network.close();
  if (isSound) {
    folder.remove();
  } else {
    console.log(`logs and ledgers are in ${folder.path}`);
  }
}
