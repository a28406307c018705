import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { readHash } from './writtenHash.ts';

const HEX = hash('sha256', 'contract 4');
const BYTES = Buffer.from(HEX, 'hex');
const PAIRS = HEX.toUpperCase().match(/../g)!;

test.each([
  HEX,
  ` "${HEX.toUpperCase()}"\n`,
  `0x${HEX}`,
  `sha256:${HEX}`,
  `SHA256 Fingerprint=${PAIRS.join(':')}`,
  PAIRS.join(' '),
  BYTES.toString('base64'),
  BYTES.toString('base64url'),
  `sha256-${BYTES.toString('base64')}`,
  `${HEX}  my contract (2).pdf`,
  `${HEX} *contract.pdf`,
  `SHA256 (contract.pdf) = ${HEX}`,
  `SHA2-256(contract.pdf)= ${HEX}`,
])('reads %s', (text) => {
  expect(readHash(text)).toBe(HEX);
});

test.each([
  HEX.slice(1),
  `${HEX} state:valid`,
  HEX.match(/.{8}/g)!.join(' '),
  'dev-peer0-org1-example-com-basic-1-0-abcdes',
])('does not take %s for a hash', (text) => {
  expect(readHash(text)).toBeNull();
});
