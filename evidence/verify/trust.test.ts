import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { testNode } from '#test/kit/evidence/recordedEvidence.ts';
import { authority } from '#test/kit/organization/authority.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { isTrusted, readTrust } from './trust.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
const write = (name: string, content: string | Uint8Array): string => {
  const path = join(folder.path, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, content);
  return path;
};

describe('the blocks and certificates that users trust', () => {
  const [one, other] = [authority('ca.one'), authority('ca.other')];

  it('reads trust anchors from CA certificates, MSP folders and configuration blocks', () => {
    write('org/msp/cacerts/ca.pem', other.pem);
    const { certificates, blocks } = readTrust([
      write('ca.pem', one.pem),
      join(folder.path, 'org'),
      join(folder.path, 'org/msp'),
      write('genesis.block', realBlock(0)),
      write('genesis.block.gz', gzipSync(realBlock(0))),
    ]);
    expect(certificates.map(({ subject }) => subject.commonName)).toEqual(['ca.one', 'ca.other', 'ca.other']);
    expect(blocks.map(({ number }) => number)).toEqual([0, 0]);
    expect(isTrusted({ certificates, blocks }, one.certificate)).toBe(true);
    expect(isTrusted({ certificates, blocks }, authority('ca.one').certificate)).toBe(false);
  });

  it.each([
    ["a node's certificate", () => write('node.pem', testNode().certificate.pem)],
    ['a block without a configuration', () => write('4.block', realBlock(4))],
    ['an empty folder', () => join(write('empty/file', ''), '..')],
    ['other text', () => write('text', 'trust me')],
    ['nothing', () => join(folder.path, 'none')],
  ])('refuses to read trust anchors from %s', (_name, path) => {
    expect(() => readTrust([path()])).toThrow(expect.objectContaining({ code: 'bad_trust' }));
  });

  it.each([
    ['none', /^--trust: .*none does not exist\.$/],
    ['text', /text is not a CA certificate \(PEM\), an MSP folder or a configuration block\.$/],
  ])('says what is wrong with %s', (name, message) => {
    write('text', 'trust me');
    expect(() => readTrust([join(folder.path, name)])).toThrow(message);
  });
});
