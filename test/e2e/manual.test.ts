import {
  copyFileSync,
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Finished, runFtl } from '../kit/processes/ftlProcess.ts';
import { importInto } from '../kit/processes/importedStore.ts';
import { ManualShell, PASSWORD, peersOf } from '../kit/processes/manualShell.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';
import { codeBlocks } from '../unit/docs/codeBlocks.ts';
import { PAGES, ROOT } from '../unit/docs/pages.ts';

const RECORDING = join(ROOT, 'localnet/recording');
const PEER = { port: 0, chaincodePort: 0, operationsPort: 0 };
const LAYOUT = JSON.stringify({
  organizations: [
    {
      name: 'Orderer',
      domain: 'example.com',
      orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }],
    },
    { name: 'Org1', peers: [PEER] },
    { name: 'Org2', peers: [PEER] },
  ],
  chaincodes: [{ name: 'assets', port: 0 }],
});
/** The commands of these pages use the network that the examples on other pages trace. The last page stops it. */
const NETWORK_PAGES: readonly string[] = ['docs/nodes/README.md', 'docs/nodes/local-network.md'];

/** This page needs its own network, so fabcoin.test.ts runs its commands. */
const FABCOIN_PAGE = 'docs/nodes/fabcoin.md';

/** The commands of these pages use an account that another page or a `console` block creates. */
const WITH_ACCOUNT: ReadonlySet<string> = new Set(['docs/develop/api.md', 'docs/operate/sign-in.md']);

const base = mkdtempSync(join(tmpdir(), 'ftl-manual-'));
const network = join(base, 'network-page');
const template = join(base, 'template');
let ftl: ServingFtl | undefined;

const succeeded = ({ status, stdout, stderr }: Finished) => expect(`${stdout}${stderr}\n${status}`).toMatch(/\n0$/);

beforeAll(async () => {
  mkdirSync(network);
  mkdirSync(template);
  writeFileSync(join(base, 'layout.yaml'), LAYOUT);
  cpSync(join(ROOT, 'test/chaincode/contract'), join(network, 'chaincode/loans'), { recursive: true });
  const store = join(template, 'ftl-data/ftl.db');
  const up = ['network', 'up', '--dir', join(network, 'ftl-data/network'), '--layout', join(base, 'layout.yaml')];
  const [made, ledger] = await Promise.all([
    runFtl(up),
    runFtl(['ledger', 'import', '--ledger', join(template, 'backup/peer0'), join(RECORDING, 'blocks')]),
    importInto(dirname(store), [join(RECORDING, 'logs'), join(RECORDING, 'blocks')]),
  ]);
  [made, ledger].forEach(succeeded);
  ftl = spawnServing(['serve', '--store', `sqlite:${store}`], { cwd: base });
  await ftl.url;
  fillTemplate(store);
});

afterAll(async () => {
  await ftl?.end();
  await runFtl(['network', 'down', '--dir', join(network, 'ftl-data/network')]);
  rmSync(base, { recursive: true, force: true });
});

const at = (path: string) => join(template, path);

/** Creates the files that the manual assumes: a network's logs and blocks, a store, a copy of a ledger, and the nodes' addresses. */
function fillTemplate(store: string): void {
  for (const path of ['etc/ftl', 'var/lib/ftl', 'var/fabric', 'var/hyperledger/production', 'var/log/fabric', 'logs']) {
    mkdirSync(at(path), { recursive: true });
  }
  copyFileSync(store, at('var/lib/ftl/ftl.db'));
  for (const path of ['var/hyperledger/production/ledgersData', 'audit']) {
    cpSync(at('backup/peer0'), at(path), { recursive: true });
  }
  const logs = join(ROOT, 'test/vectors/fabric-v2.5.9/logs');
  for (const name of readdirSync(logs)) {
    const text = gunzipSync(readFileSync(join(logs, name)));
    for (const path of ['logs', 'var/log/fabric']) {
      writeFileSync(join(at(path), name.replace('.gz', '')), text);
    }
  }
  const [log = ''] = readdirSync(logs);
  copyFileSync(join(logs, log), at('orderer.log.gz'));
  writeFileSync(at('peer0.log'), gunzipSync(readFileSync(join(logs, log))));
  const { ca, server } = tlsMaterial();
  const files = {
    'ftl.pem': server.cert,
    'ftl.key': server.key,
    'etc/ftl/tls.crt': server.cert,
    'etc/ftl/tls.key': server.key,
    'senders-ca.pem': ca,
    'password.txt': PASSWORD,
  };
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(at(name), text);
  }
  for (const path of ['blocks', 'var/fabric/blocks']) {
    cpSync(join(RECORDING, 'blocks'), at(path), { recursive: true });
  }
  const genesis = readdirSync(at('blocks')).find((name) => name.startsWith('mychannel_0.')) ?? '';
  copyFileSync(at(`blocks/${genesis}`), at('genesis.block'));
  const made = join(network, 'ftl-data/network');
  writeFileSync(at('peers.yaml'), peersOf(join(made, 'deliver.yaml')));
  copyFileSync(join(made, 'connections/prometheus-targets.json'), at('targets.yaml'));
  for (const profile of ['connection-org1.json', 'connection-org2.json']) {
    copyFileSync(join(made, 'connections', profile), at(profile));
  }
  for (const user of globSync('**/users/User1@org*', { cwd: made })) {
    cpSync(join(made, user), at(`wallet/${basename(user)}`), { recursive: true });
  }
  const fablo = at('fablo-target/fabric-config');
  cpSync(at('connection-org1.json'), join(fablo, 'connection-profiles/connection-profile-org1.json'));
  cpSync(at('wallet'), join(fablo, 'crypto-config'), { recursive: true });
}

/** Runs a page's commands. Returns the output of the first command that fails, or null if all succeed. */
async function failureOf(page: string, folder: string): Promise<string | null> {
  const shell = new ManualShell({ folder, url: (await ftl?.url) ?? '' });
  let before = '';
  if (WITH_ACCOUNT.has(page)) {
    succeeded(await shell.run('ftl user add ann'));
  }
  for (const { language, text, line } of codeBlocks(page)) {
    const [, file] = /^# ([a-z]+\.yaml)\n/.exec(text) ?? [];
    // Skip these two files, because tests must not contact the example addresses in them.
    if (file !== undefined && !['peers.yaml', 'targets.yaml'].includes(file)) {
      writeFileSync(join(folder, file), shell.adapt(text));
    }
    if (language !== 'sh') {
      continue;
    }
    const { status, stdout, stderr } = await shell.run(`${before}\n${text}`);
    if (status !== 0) {
      return `${page}:${line} ended with ${status}: ${stdout}${stderr}`;
    }
    // A reader's shell keeps its variables from one code block to the next.
    before += Array.from(text.matchAll(/^(?:export )?[A-Z_]+=\S*$/gm), ([setting]) => setting).join('\n');
  }
  return null;
}

/** Translations have the same commands, which a unit test checks. */
const originals = PAGES.filter((page) => !page.endsWith('.zh-CN.md'));
const pages = originals.filter((page) => codeBlocks(page).some(({ language }) => language === 'sh'));

describe('the commands in the manual', () => {
  beforeAll(() => ['curl', 'jq', 'openssl', 'unzip'].forEach((name) => requireProgram(name)));

  it.concurrent.each(pages.filter((page) => !NETWORK_PAGES.includes(page) && page !== FABCOIN_PAGE))(
    'runs the commands of %s, with stubs for programs that need another machine',
    async (page) => {
      const folder = join(base, page.replaceAll('/', '-'));
      cpSync(template, folder, { recursive: true });
      expect(await failureOf(page, folder)).toBeNull();
    },
  );

  it('gives a current verdict from a profile and logs, without a running FTL', async () => {
    const sources = ['--profile', at('connection-org1.json'), '--wallet', at('wallet')];
    const records = new NetworkFolder(join(network, 'ftl-data/network')).records;
    const cwd = mkdtempSync(join(base, 'status-'));
    const [status, doctor] = await Promise.all([
      runFtl(['status', '--json', ...sources, '--logs', records], { cwd }),
      runFtl(['doctor', '--port', '0', ...sources], { cwd }),
    ]);
    expect(JSON.parse(status.stdout)).toMatchObject({ about: 'now', read: { nodes: 3, hasBlocks: true } });
    expect(doctor.stdout).toContain('✔ peer0.org1.example.com: blocks (mychannel)');
    expect(doctor.stdout).toContain('• FTL lacks the log of peer0.org1.example.com.');
    expect(readdirSync(cwd)).toEqual([]);
  });

  it.each(NETWORK_PAGES)("runs the commands of %s, with stubs for Go's programs", async (page) => {
    expect(await failureOf(page, network)).toBeNull();
  });
});
