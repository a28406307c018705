/**
 * A committer, three endorsers, a full peer of another organisation and an S3 server as real processes. Under load, each of the first four
 * and the server is killed in turn, and in later rounds the peers are also frozen. Clients read each of their writes at all endorsers. At
 * the end it compares commit hashes and states, and keeps the network's folder if they differ or a client has read an old value.
 * With FABRIC_BIN, a Go peer commits the same blocks and is compared too.
 *
 *     node test/perf/rolesChaos.ts [--rounds 4] [--clients 8]
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { GoTools } from '../interop/goTools.ts';
import { RolesUnderLoad } from '../kit/processes/rolesUnderLoad.ts';
import { S3Server } from '../kit/s3/s3Server.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { startGoPeer } from './goPeerBeside.ts';

const { values } = parseArgs({
  options: { rounds: { type: 'string', default: '4' }, clients: { type: 'string', default: '8' } },
});
/** Longer than `ftl.committer.timeout`. */
const COMMITTER_AWAY_MS = 7000;

const [go] = await GoTools.all();
await using s3 = await S3Server.start();
const folder = temporaryFolder();
const peers = await RolesUnderLoad.create(join(folder.path, 'network'), {
  endorsers: 3,
  fullPeer: go === undefined ? 1 : 2,
  // The committer keeps few blocks, so that an endorser that was away gets them through the bucket.
  peer: (index) => (index === 0 ? { archive: s3.layout({ fileSize: '64 KB', localSize: 0 }) } : {}),
});

async function round(fault: 'kill' | 'freeze'): Promise<void> {
  for (const [index, host] of peers.hosts.entries()) {
    await peers.disturb(host, fault, () => (index === 0 ? delay(COMMITTER_AWAY_MS) : peers.commits(20)));
    await peers.commits(20);
  }
  await s3.kill();
  await peers.commits(20);
  await s3.restart();
  await peers.commits(20);
  console.log(`${fault} of each peer, kill of the S3 server: ${peers.committed} commits so far`);
}

let isSound = false;
try {
  await peers.start();
  await using goPeer = go === undefined ? undefined : await startGoPeer(go, peers);
  await peers.underLoad(Number(values.clients), 100, async () => {
    await peers.commits(20);
    for (let number = 0; number < Number(values.rounds); number++) {
      await round(number % 2 === 0 ? 'kill' : 'freeze');
    }
  });
  console.log(`${peers.reads} reads after a commit, ${peers.stale.length} of an old value`, ...peers.stale.slice(0, 5));
  console.log(`${(await s3.keys()).length} objects in the bucket`);
  const ledgers = await peers.audit(goPeer);
  const different = new Set(ledgers);
  console.log(
    `${ledgers.length} ledgers${go === undefined ? '' : `, one of Go ${go.release}`}, ${different.size === 1 ? 'equal' : 'DIFFERENT'}: ${[...different].join('\n')}`,
  );
  isSound = different.size === 1 && peers.stale.length === 0;
} finally {
  await peers.close();
  if (isSound) {
    folder.remove();
  } else {
    console.log(`logs and ledgers are in ${folder.path}`);
  }
}
