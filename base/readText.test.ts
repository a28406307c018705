import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, describe, expect, it } from 'vitest';
import { readQuestion } from '#app/cli/questions/readQuestion.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { readNodes } from '#app/config/readNodes.ts';
import { readOptionFile } from '#app/config/readOptionFile.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-text-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const text = 'port: 8080\nlogs:\n  - /srv/Zürich/*.log\n';
const units = Buffer.from(text, 'utf16le');

function saved(bytes: Buffer): string {
  const path = join(folder, 'ftl.yaml');
  writeFileSync(path, bytes);
  return path;
}
const load = (bytes: Buffer) => loadOptions({ flags: {}, environment: {}, configFile: saved(bytes) });

describe('a configuration file', () => {
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-16 of PowerShell', Buffer.concat([Buffer.from([0xff, 0xfe]), units])],
    ['UTF-16 without a mark', units],
    ['UTF-16, the other way round', Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from(units).swap16()])],
  ])('reads a file encoded in %s', (_encoding, bytes) => {
    expect(load(bytes).options).toMatchObject({ port: 8080, logs: ['/srv/Zürich/*.log'] });
  });

  it('refuses a file in another code page, and names the offending line', () => {
    const bytes = Buffer.from(text, 'latin1');
    const why = 'line 3 is not valid UTF-8. Save the file as UTF-8';
    expect(() => load(bytes)).toThrow(why);
    expect(() => readNodes(saved(bytes))).toThrow(why);
  });
});

describe('other texts', () => {
  const cyrillic = Buffer.from([0xc8, 0xe2, 0xe0, 0xed]);

  it('refuses the file of a secret in another code page, and drops a byte-order mark', () => {
    expect(() => readOptionFile('evidenceKeyFile', saved(cyrillic))).toThrow('Save the file as UTF-8');
    expect(readOptionFile('evidenceKeyFile', saved(Buffer.from('\ufeffИван')))).toBe('Иван');
  });

  it('refuses a question on standard input in another code page', async () => {
    const input = Readable.from([Buffer.from('{"from": "'), cyrillic, Buffer.from('"}')]);
    await expect(readQuestion('-', () => input)).rejects.toThrow('line 1 is not valid UTF-8. Save the file as UTF-8');
  });
});
