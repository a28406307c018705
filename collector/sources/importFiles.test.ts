import { chmodSync, copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { pack } from 'tar-stream';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { importAll, type ImportResult } from '../importAll.ts';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { unprivileged } from '#test/kit/unprivileged.ts';

const CASES = fileURLToPath(new URL('../../test/vectors/field-cases/', import.meta.url));
const CONTROL = `${CASES}control/peer0-nord.log`;

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

async function imported(...paths: string[]): Promise<ImportResult & { readonly ids: readonly string[] }> {
  const store = new MemoryRecords();
  const result = await importAll({ paths }, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
  return { ...result, ids: [...store.records.keys()].toSorted() };
}

describe("the import's report on each file", () => {
  it("reports a log's node, time range, level and number of records", async () => {
    const { reports } = await imported(CONTROL);
    expect(reports).toMatchObject([{ file: CONTROL, isRead: true, form: 'log' }]);
    expect(reports[0]?.summary).toBe(
      'written by peer0-nord (peer) from 2025-05-16T07:22:38Z to 2025-05-16T07:22:40Z at level info; ' +
        '7 lines give 5 records about 2 transactions and 1 block: 2 endorsements, 1 commit',
    );
  });

  it('reports the wrapper around the lines', async () => {
    const { reports } = await imported(`${CASES}timestamps-flag/docker-logs-t.txt`);
    expect(reports[0]?.summary).toContain('format: `docker logs --timestamps`');
  });

  it("reports that an orderer's blocks have no validation codes, with the remedy", async () => {
    const { blockReports } = await imported(`${CASES}blocks/from-orderer`);
    expect(blockReports).toHaveLength(1);
    expect(blockReports[0]).toMatch(
      /^block.* of cargo, without validation codes.*Fetch them from a peer instead, or validate them with `ftl ledger import`/,
    );
    expect((await imported(`${CASES}blocks/from-peer`)).blockReports[0]).toMatch(/ of cargo, with validation codes$/);
  });

  it('reports why a log gives no records', async () => {
    const warnings = '2026-11-21 01:24:48.082 UTC 0042 WARN [peer.orderers] connectTo -> whatever\n'.repeat(3);
    writeFileSync(rig.path('warnings.log'), warnings);
    writeFileSync(
      rig.path('bare.log'),
      '[endorser] callChaincode -> finished chaincode: a duration: 1ms channel=c txID=7e0fee16\n',
    );
    const [bare, warned] = (await imported(rig.path('warnings.log'), rig.path('bare.log'))).reports;
    // Unrecognised warnings give records.
    expect([bare?.isRead, warned?.isRead]).toEqual([false, true]);
    expect(bare?.summary).toMatch(/FABRIC_LOGGING_FORMAT does not contain the time/);
    expect(warned?.summary).toMatch(/at level warning\. Set FABRIC_LOGGING_SPEC=info/);
  });

  it('names empty files and empty folders', async () => {
    mkdirSync(rig.path('nothing'));
    writeFileSync(rig.path('empty.log'), '');
    const { reports, errors } = await imported(rig.path('nothing'), rig.path('empty.log'));
    expect(errors).toMatchObject([{ file: rig.path('nothing'), reason: 'the folder is empty' }]);
    expect(reports).toMatchObject([{ file: rig.path('empty.log'), isRead: false, summary: 'empty' }]);
  });

  it('names files without permission', needs('posix'), async () => {
    copyFileSync(CONTROL, rig.path('secret.log'));
    chmodSync(rig.path('secret.log'), 0o000);
    using _ = unprivileged(rig.path(''));
    expect((await imported(rig.path('secret.log'))).errors[0]?.reason).toMatch(/permission denied/);
  });
});

describe('logs whose form is guessed', () => {
  const BROKEN = fileURLToPath(new URL('../../test/vectors/broken-networks/', import.meta.url));

  it.each(['orderer1.harbour.example.log', 'peer0.bakery.example.log', 'peer0.mill.example.log'])(
    'gives the same records with and without quotation marks around the format: %s',
    async (name) => {
      const path = `${BROKEN}quoted-log-format/${name}`;
      const text = readFileSync(path, 'utf8');
      writeFileSync(
        rig.path(name),
        text.replaceAll(/^"/gm, '').replaceAll(/(?<!=)"(?=$| [\w.]+=)(?<!="[^"\n]*")/gm, ''),
      );
      const [quoted, plain] = [await imported(path), await imported(rig.path(name))];
      expect(quoted.ids).toEqual(plain.ids);
      const lines = text.trimEnd().split('\n').length;
      expect(quoted.reports).toMatchObject([{ isRead: true, lines, linesUnderstood: lines }]);
      expect(quoted.reports[0]?.summary).toContain(`${lines} of ${lines} lines understood`);
    },
  );

  it("attributes a log to one peer if each line starts with the level's letter", async () => {
    const { reports } = await imported(`${BROKEN}level-letter-first/node.log`);
    expect(reports).toMatchObject([{ lines: 4, linesUnderstood: 4 }]);
    expect(reports[0]?.summary).toMatch(/^written by node \(peer\) from/);
  });

  it("attributes lines to the nodes in Microfab's prefixes, and reports Microfab's own line as not understood", async () => {
    const { reports } = await imported(`${BROKEN}microfab-couchdb-query/microfab.log`);
    expect(reports[0]?.summary).toMatch(/^written by orderer \(orderer\), millpeer \(peer\) and bakerypeer \(peer\) /);
    expect(reports[0]?.summary).toContain('16 of 17 lines understood, not “[       microfabd] 2021/04/06');
  });

  it('counts entries in an unknown form as not understood, but not the lines of a stack trace', async () => {
    const [first, ...rest] = readFileSync(CONTROL, 'utf8').trimEnd().split('\n');
    const lines = [first, 'goroutine 1 [running]:', '\tmain.go:12', '16/05 07:22:39 something else', ...rest];
    writeFileSync(rig.path('peer.log'), lines.join('\n'));
    expect((await imported(rig.path('peer.log'))).reports).toMatchObject([{ lines: 10, linesUnderstood: 9 }]);
  });

  it('explains a log whose format was `json` in quotation marks', async () => {
    writeFileSync(rig.path('peer.log'), '"json"\n"json" channel=grain\n');
    expect((await imported(rig.path('peer.log'))).reports[0]?.summary).toContain('part of FABRIC_LOGGING_FORMAT');
  });
});

const little = (text: string) => Buffer.from(text, 'utf16le');

describe('files as people send them', () => {
  it.each(['logs.zip', 'logs.tar.gz'])('reads files from an archive: %s', async (name) => {
    const plain = await imported(CONTROL);
    const { ids, reports, skipped, errors } = await imported(`${CASES}archives/${name}`);
    expect(errors).toEqual([]);
    expect(ids).toEqual(plain.ids);
    expect(reports.filter(({ isRead }) => isRead)).toMatchObject([
      { file: `${CASES}archives/${name}/logs/peers/peer0-nord.log` },
    ]);
    expect(skipped).toEqual([`${CASES}archives/${name}/logs/crypto-config.yaml`]);
  });

  it('unpacks an archive only into its own folder, whatever its paths, and leaves nothing behind', async () => {
    const archive = pack();
    archive.entry({ name: '../../outside/peer0-nord.log' }, readFileSync(CONTROL));
    archive.finalize();
    writeFileSync(rig.path('logs.tar'), await buffer(archive));
    mkdirSync(rig.path('temporary'));
    vi.stubEnv('TMPDIR', rig.path('temporary'));
    const { reports } = await imported(rig.path('logs.tar'));
    vi.unstubAllEnvs();
    expect(reports).toMatchObject([{ file: rig.path('logs.tar', 'outside', 'peer0-nord.log'), isRead: true }]);
    expect(readdirSync(rig.folder).toSorted()).toEqual(['logs.tar', 'temporary']);
    expect(readdirSync(rig.path('temporary'))).toEqual([]);
  });

  it('refuses a damaged archive, and names the remedy', async () => {
    const whole = readFileSync(`${CASES}archives/logs.zip`);
    writeFileSync(rig.path('half.zip'), whole.subarray(0, whole.length / 2));
    const { errors } = await imported(rig.path('half.zip'));
    expect(errors).toMatchObject([{ file: rig.path('half.zip'), code: 'bad_archive' }]);
    expect(errors[0]?.reason).toMatch(/incomplete.*\. Unpack it first/);
  });

  it.each(['grafana-explore.json', 'get-log-events.json', 'logs-insights-results.csv'])(
    'reads an export with the oldest line first: %s',
    async (name) => {
      const log = readFileSync(CONTROL);
      const text = readFileSync(`${CASES}loki-cloudwatch/${name}`, 'utf8');
      // Put the JSON on one line, as some tools do when they export such a document.
      const isJson = name.endsWith('.json');
      writeFileSync(rig.path('peer0-nord.log'), log);
      writeFileSync(rig.path(name), isJson ? JSON.stringify(JSON.parse(text)) : text);
      const [plain, exported] = [await imported(rig.path('peer0-nord.log')), await imported(rig.path(name))];
      expect(exported.lines).toBe(plain.lines);
      expect(exported.added).toBe(plain.added);
      expect(exported.reports[0]?.summary).toContain(isJson ? 'a log service (JSON)' : 'a table (CSV)');
    },
  );

  it('reads UTF-16 in either byte order, with and without a byte-order mark, and with CRLF', async () => {
    const plain = await imported(CONTROL);
    const text = readFileSync(CONTROL, 'utf8').replaceAll('\n', '\r\n');
    const forms = [
      little(`\ufeff${text}`),
      little(text),
      little(`\ufeff${text}`).swap16(),
      little(text).swap16(),
      Buffer.from(`\ufeff${text}`),
    ];
    for (const bytes of forms) {
      writeFileSync(rig.path('peer0-nord.log'), bytes);
      expect((await imported(rig.path('peer0-nord.log'))).ids).toEqual(plain.ids);
    }
  });
});

async function writers(...folders: string[]) {
  const { reports } = await imported(...folders.map((folder) => rig.path(folder)));
  return reports.map(({ summary }) => /^written by (\S+)/.exec(summary)?.[1]);
}

describe('files of one name in several folders', () => {
  it('attributes files of the same name to separate nodes, unless one is a copy', async () => {
    const text = readFileSync(CONTROL, 'utf8');
    const lines = text.split('\n');
    for (const [folder, content] of Object.entries({ org1: text, org2: lines.slice(1).join('\n'), copy: text })) {
      mkdirSync(rig.path(folder));
      writeFileSync(rig.path(`${folder}/peer0.log`), content);
    }
    expect(await writers('org1', 'org2')).toEqual(['peer0@org1', 'peer0@org2']);
    expect(await writers('org1', 'copy')).toEqual(['peer0', 'peer0']);
  });
});
