import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createStreamDecoder } from '../registry.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';
import { decodeAll, recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { linesInDocument } from './documents.ts';

const decode = (lines: readonly string[], fallbackName = 'file') =>
  decodeAll(lines, createStreamDecoder('auto', { fallbackName }));
const textOf = (path: string) =>
  readFileSync(new URL(`../../../test/vectors/field-cases/${path}`, import.meta.url), 'utf8');

const control = fieldCase('control/peer0-nord.log');
const newestFirst = control.toReversed();
const timeOf = (line: string) => String(Date.parse(`${line.slice(0, 10)}T${line.slice(11, 23)}Z`));
const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;

const tableOf = (header: string, before: string) =>
  `${header}\n${control.map((line) => `${before}${quoted(line)}\n`).join('')}`;

describe('a document of many lines', () => {
  it.each([
    ['grafana-explore.json', 'JSON', 'nord-peer0-0'],
    ['get-log-events.json', 'JSON', 'file'],
    ['logs-insights-results.csv', 'CSV', 'file'],
  ])('reads a document like the log that it was exported from: %s', (file, form, name) => {
    const document = linesInDocument(textOf(`loki-cloudwatch/${file}`));
    expect(document?.form).toBe(form);
    expect(decode(document?.lines ?? [])).toEqual(decode(control, name));
  });

  it.each([
    [
      'an answer of Loki',
      JSON.stringify({
        status: 'success',
        data: {
          result: [{ stream: { pod: 'p' }, values: newestFirst.map((line) => [`${timeOf(line)}000000`, line]) }],
        },
      }),
      'p',
    ],
    [
      'an answer of CloudWatch Logs Insights',
      JSON.stringify({
        results: newestFirst.map((line) => [
          { field: '@timestamp', value: line.slice(0, 23) },
          { field: '@message', value: line },
        ]),
      }),
      'file',
    ],
    [
      'hits of Elasticsearch',
      JSON.stringify({
        hits: { hits: control.map((line) => ({ _id: 'a', _source: { message: line, container: { name: 'p' } } })) },
      }),
      'p',
    ],
    ['a list of lines', JSON.stringify(control, null, 2), 'file'],
    ['a spreadsheet’s table', control.map((line, row) => `${row};${quoted(line)}\r\n`).join(''), 'file'],
    [
      'a table with the line in its first column',
      `message,time\r\n${newestFirst.map((line) => `${quoted(line)},${timeOf(line)}\r\n`).join('')}`,
      'file',
    ],
    [
      'a table of Splunk, with the raw line first',
      `_raw,_time,host\n${newestFirst.map((line) => `${/[",]/.test(line) ? quoted(line) : line},${timeOf(line)},node7\n`).join('')}`,
      'file',
    ],
    [
      'a table that quotes only what it must',
      `@message,@timestamp\n${control.map((line) => `${/[",]/.test(line) ? quoted(line) : line},${timeOf(line)}\n`).join('')}`,
      'file',
    ],
    [
      'a dump with an object in each line',
      newestFirst
        .map((line) => `${JSON.stringify({ _source: { message: line, container: { name: 'p' } } })}\n`)
        .join(''),
      'p',
    ],
    [
      'a table whose times are told by no known column, or do not sort as text',
      `TimeGenerated [UTC],LogEntry\n${newestFirst.map((line, row) => `"${row}",${quoted(line)}\n`).join('')}`,
      'file',
    ],
    [
      'a table over the end of a month',
      `@timestamp,message\n${control.map((line, row) => `"${row < 3 ? 'Nov 30' : 'Dec 1'}, 2026 @ 23:59:51.615",${quoted(line)}\n`).join('')}`,
      'file',
    ],
    ['a table of Datadog', tableOf('Date,Host,Container Name,Message', '1,ip-10-0-0-7,p,'), 'p'],
    ['a table of Sumo Logic', tableOf('_messagetimems,_sourcehost,_sourcename,_raw', '1,node7,p,'), 'p'],
    ['a table of Splunk with its files', tableOf('_time,source,_raw', '1,/var/log/containers/p.log,'), 'p'],
    [
      'an archive of Papertrail',
      control
        .map(
          (line) => `1\t2026-11-21T01:25:15Z\t2026-11-21T01:25:15Z\t77\tp\t10.0.0.7\tUser\tInfo\tdocker/p\t${line}\n`,
        )
        .join(''),
      'p',
    ],
    ['a column of cells', control.map((line) => `${quoted(line)}\n`).join(''), 'file'],
  ])('gives the same records as the plain log: %s', (_, text, name) => {
    expect(decode(linesInDocument(text)?.lines ?? [])).toEqual(decode(control, name));
  });

  it('loses no rows of a table after a stray quotation mark', () => {
    const rows = control.map((line) => `1,${quoted(line)}`);
    const text = ['time,message', ...rows.with(2, `1,"${control[2]}`)].join('\n');
    expect(decode(linesInDocument(text)?.lines ?? [])).toEqual(decode(control));
  });

  it('keeps the lines of one cell together', () => {
    const cell = `${control[0]!.replace(/\[endorser\].*/, '[nodeCmd] serve -> Starting peer:')}\n Version: 2.5.9`;
    const lines = linesInDocument(`time,message\n1,${quoted(cell)}\n2,${quoted(control[1]!)}\n`)?.lines ?? [];
    expect(decode(lines).records[0]?.ftl.node_version).toBe('2.5.9');
  });
});

describe('input that is not a document', () => {
  it('leaves a plain log unchanged', () => {
    for (const { lines } of recordedLogs('fabric-v2.5.9')) {
      expect(linesInDocument(lines.join('\n'))).toBeUndefined();
    }
    for (const file of ['jq-pretty', 'jq-sorted', 'as-written']) {
      expect(linesInDocument(textOf(`json-rewritten/${file}.json.log`))).toBeUndefined();
    }
    for (const file of ['timestamps-flag/docker-logs-t.txt', 'journalctl-syslog/journalctl.txt', 'logspout/logs.txt']) {
      expect(linesInDocument(textOf(file))).toBeUndefined();
    }
  });

  it('does not treat a custom-format log with lines of similar length as a document', () => {
    const messages = ['finished chaincode: a duration: 5ms', 'one unknown message', 'another unknown one'];
    const lines = messages.map(
      (message) => `I Nov 21 2026 00:20:17.100 +0000 [endorser] -> ${message.padEnd(40, '.')}`,
    );
    expect(linesInDocument(lines.join('\n'))).toBeUndefined();
  });

  it('does not treat a text log as a document because chaincode prints objects in it', () => {
    const printed = [3, 2, 1].map((second) => JSON.stringify({ time: `2026-05-01T12:00:0${second}Z` }));
    expect(linesInDocument([control[0], ...printed].join('\n'))).toBeUndefined();
  });

  it('does not treat a single entry, or entries that are nested too deeply, as a document', () => {
    expect(linesInDocument(JSON.stringify({ message: control[0] }, null, 2))).toBeUndefined();
    const nested = (depth: number): unknown => (depth === 0 ? control : { a: nested(depth - 1) });
    expect(linesInDocument(JSON.stringify(nested(8)))?.lines).toHaveLength(control.length);
    expect(linesInDocument(JSON.stringify(nested(9)))).toBeUndefined();
  });

  it('treats concatenated logs as plain logs, in any order', () => {
    const entries = control.map((line) => JSON.stringify({ message: line }));
    const earlier = entries.map((entry) => entry.replace('"2025', '"2024'));
    expect(linesInDocument([...entries, ...earlier].join('\n'))).toBeUndefined();
  });

  it('does not treat empty or unrelated text as a document', () => {
    for (const text of [
      '',
      '{}',
      '[]',
      '[1,2]',
      'a,b\n1,2\n',
      '{"peer":{"id":"x"}}',
      '[[[[[[[[[[[[]]]]]]]]]]]]',
      '"',
    ]) {
      expect(linesInDocument(text)).toBeUndefined();
    }
  });
});
