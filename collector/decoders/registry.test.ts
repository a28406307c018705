import { describe, expect, it } from 'vitest';
import { chooseDecoder, createStreamDecoder, holdsPieces, isKnownLine, unreadableEntry } from './registry.ts';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { decodeAll, recordedLogs } from '#test/kit/logs/recordedLogs.ts';

const OPTIONS = { fallbackName: 'node' };
const RECORD = '{"@timestamp":"2026-11-21T00:20:18Z","ftl":{"version":1,"point":"tx.seen","tx_id":"t"}}';
const COMMIT =
  '2026-11-21 01:24:48.082 UTC 0001 INFO [kvledger] commit -> [c] Committed block [1] with 1 transaction(s) in 1ms () commitHash=[]';

describe('choosing a decoder', () => {
  it.each([
    [RECORD, 'ftl'],
    [COMMIT, 'fabric'],
    [`\u001b[34m${COMMIT}`, 'fabric'],
    ['2026-11-21 01:24:48.082 UTC [kvledger] commit -> INFO 001\u001b[0m [c] Committed block', 'fabric'],
    ['{"level":"info","ts":1,"name":"endorser","msg":"x"}', 'fabric'],
    ['{"level":"info","msg":"another program"}', undefined],
    ['goroutine 1 [running]:', undefined],
    ['', undefined],
  ])('%s', (line, name) => {
    expect(chooseDecoder(line)?.name).toBe(name);
  });

  it.each([
    ['as it is', COMMIT],
    ['a record', RECORD],
    ['from Docker', JSON.stringify({ log: `\u001b[34m${COMMIT}\n`, stream: 'stderr', time: '2026-11-21T01:24:48Z' })],
    ['from Kubernetes', `2026-11-21T01:24:48.1Z stderr F ${COMMIT}`],
    ['from Docker Compose', `peer0.org1  | ${COMMIT}`],
  ])('recognises a line %s', (_, line) => {
    expect(isKnownLine(line)).toBe(true);
  });

  it.each(['{"log":"', JSON.stringify({ log: 'hello\n' }), 'goroutine 1 [running]:', 'a | b', ''])(
    'does not recognise %s',
    (line) => {
      expect(isKnownLine(line)).toBe(false);
    },
  );

  it('chooses a decoder for each line if a stream mixes Fabric logs and records', () => {
    const decoded = decodeAll([RECORD, COMMIT, RECORD], createStreamDecoder('auto', OPTIONS));
    expect(decoded.records.map(({ ftl }) => ftl.point)).toEqual(['tx.seen', 'gossip.commit', 'tx.seen']);
  });

  it('uses only the configured decoder, and turns lines that it cannot read into dead letters', () => {
    expect(decodeAll([RECORD, COMMIT, ''], createStreamDecoder('ftl', OPTIONS))).toMatchObject({
      records: [{ ftl: { point: 'tx.seen' } }],
      dead: [{ code: 'bad_json' }],
    });
    expect(decodeAll([RECORD, COMMIT], createStreamDecoder('fabric', OPTIONS))).toMatchObject({
      records: [{ ftl: { point: 'gossip.commit' } }],
      dead: [],
    });
  });

  it('gives the same records for whole logs with a detected and with a configured format', () => {
    for (const { lines } of recordedLogs('fabric-v2.5.9')) {
      expect(decodeAll(lines, createStreamDecoder('auto', OPTIONS))).toEqual(
        decodeAll(lines, createStreamDecoder('fabric', OPTIONS)),
      );
    }
  });

  it('detects console logs, even if a configuration dump in them contains a format string', () => {
    for (const { node, lines } of recordedLogs('fabric-v3.1.5')) {
      const printed = lines.slice(0, 300).flatMap((line) => asConsole(line, '2.5', true).split('\n'));
      const decoded = decodeAll(printed, createStreamDecoder('auto', OPTIONS));
      expect({ node, ...decoded }).toEqual({ node, ...decodeAll(printed, createStreamDecoder('fabric', OPTIONS)) });
      expect(decoded.records.map(({ ftl }) => ftl.point)).toContain('node.start');
    }
  });

  it('ignores a damaged snapshot', () => {
    for (const snapshot of [null, 1, 'x', [], { nodes: 1 }, { nodes: [['', { fabric: 1 }]] }]) {
      expect(decodeAll([COMMIT], createStreamDecoder('auto', OPTIONS, snapshot)).records).toHaveLength(1);
    }
  });
});

const commit = (block: number) => COMMIT.replace('block [1]', `block [${block}]`);
const restarted = (decoder: ReturnType<typeof createStreamDecoder>) =>
  createStreamDecoder('auto', OPTIONS, JSON.parse(JSON.stringify(decoder.snapshot())));
/** Returns `node block` for each record, restarting the decoder from its snapshot after each line. */
function told(lines: readonly string[]): string[] {
  let decoder = createStreamDecoder('auto', OPTIONS);
  const found = lines.map((line) => {
    const { records } = decoder.line(line);
    decoder = restarted(decoder);
    return records;
  });
  return [...found, decoder.flush().records]
    .flat()
    .map((record) => `${record['service.node.name']} ${record.ftl.block?.number}`);
}

const piece = (log: string, logtag: string) => JSON.stringify({ log, logtag, pod_name: 'p0' });

describe('several logs in one stream', () => {
  it('separates the logs by the file headers of `tail`', () => {
    const lines = ['==> /var/log/p0.log <==', commit(1), '', '==> p1.txt.gz <==', commit(2), '==> ', commit(3)];
    expect(told([commit(0), ...lines])).toEqual(['node 0', 'p0 1', 'p1 2', 'p1 3']);
  });

  it('keeps the decoders of at most 256 nodes', () => {
    const decoder = createStreamDecoder('auto', OPTIONS);
    const saved = () => (decoder.snapshot() as { nodes: [string, unknown][] }).nodes.map(([name]) => name);
    for (let node = 0; node < 256; node++) {
      decoder.line(`p${node}  | ${COMMIT}`);
    }
    decoder.line(`p0  | ${commit(2)}`);
    expect(saved()).toHaveLength(257);
    decoder.line(`p256  | ${COMMIT}`);
    // The node that has been silent longest is evicted.
    expect([saved().length, saved().includes('p0'), saved().includes('p1')]).toEqual([257, true, false]);
  });

  it('attributes a line that the container runtime has split to its source, also if the last piece is missing', () => {
    expect(told([piece(commit(1), 'F'), piece(commit(2).slice(0, 90), 'P'), piece(commit(2).slice(90), 'F')])).toEqual([
      'p0 1',
      'p0 2',
    ]);
    expect(told([piece(commit(1), 'P')])).toEqual(['p0 1']);
    expect(told([`2026-11-21T01:24:48.1Z stderr P ${commit(1)}`])).toEqual(['node 1']);
  });
});

describe('a line of the stream', () => {
  it('decodes several log lines that were joined into one', () => {
    const line = JSON.stringify({
      message: `${commit(1)}\n${COMMIT.slice(0, 50)}\n${commit(2)}\n${COMMIT.replace('-11-', '-13-')}`,
    });
    const { records, parts, dead } = createStreamDecoder('auto', OPTIONS).line(line);
    expect(records.map(({ ftl }) => ftl.block?.number)).toEqual([1, 2]);
    expect(parts?.map((part) => part.line)).toEqual([commit(1), undefined, commit(2), undefined]);
    expect(dead?.code).toBe('bad_console');
  });

  it('reassembles a split line, even if the split falls inside a character', () => {
    const call =
      '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] f -> finished chaincode: bé duration: 5ms channel=c txID=aaaa0001';
    const bytes = Buffer.from(call);
    const at = bytes.indexOf('é') + 1;
    const pieces = [bytes.subarray(0, at), bytes.subarray(at)].map((part, index) =>
      Buffer.concat([Buffer.from(`2026-11-21T01:24:48.1Z stderr ${index === 0 ? 'P' : 'F'} `), part]),
    );
    const chaincodes = [true, false].map((hasBytes) => {
      const decoder = createStreamDecoder('auto', OPTIONS);
      const records = pieces.flatMap((part) => {
        const origin = hasBytes ? { raw: () => part.toString('latin1') } : undefined;
        return decoder.line(part.toString(), origin).records;
      });
      return records.map(({ ftl }) => ftl.chaincode);
    });
    expect(chaincodes).toEqual([['bé'], ['b\ufffd\ufffd']]);
  });

  it('turns an unknown line into a dead letter only in a stream with the format ftl', () => {
    const codes = (['ftl', 'fabric', 'auto'] as const).map(
      (format) => createStreamDecoder(format, OPTIONS).line('p0  | hello').dead?.code,
    );
    expect(codes).toEqual(['bad_json', undefined, undefined]);
  });

  it('reports a truncated entry as a dead letter, but decodes an HTML-escaped entry', () => {
    const cut = COMMIT.slice(0, 50);
    expect(createStreamDecoder('auto', OPTIONS).line(cut).dead?.code).toBe('bad_console');
    expect(createStreamDecoder('auto', OPTIONS).line(COMMIT.replace('->', '-&gt;')).records).toHaveLength(1);
  });

  it('reports which wrapper surrounds the entries', () => {
    const decoder = createStreamDecoder('auto', OPTIONS);
    expect(decoder.around).toEqual([]);
    decoder.line(`p0  | ${COMMIT}`);
    expect(decoder.around).toEqual(['`docker compose logs`, `docker service logs`, logspout']);
    decoder.line(COMMIT);
    expect(decoder.around).toEqual([]);
  });
});

it('detects entries that are split into pieces or lack required fields', () => {
  const whole = `2026-11-21T01:24:48.1Z stderr F ${COMMIT}`;
  const pieces = [whole.replace(' F ', ' P ').slice(0, 60), `2026-11-21T01:24:48.1Z stderr F ${COMMIT.slice(28)}`];
  expect([holdsPieces(pieces), holdsPieces([whole]), holdsPieces(pieces.slice(0, 1)), holdsPieces(['x'])]).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect(unreadableEntry('finished chaincode: basic duration: 5ms')?.code).toBe('bad_format');
  expect([COMMIT, 'hello'].map(unreadableEntry)).toEqual([undefined, undefined]);
});
