import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { certificateOf } from '#test/kit/names/recordedClients.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { AccountNames } from './accountNames.ts';

const CASES = JSON.parse(readFileSync(vectorPath('msp', 'javaClientIds.json'), 'utf8')) as Record<
  'about' | 'pem' | 'java',
  string
>[];

it.each(CASES)('matches the ID of the Java shim with a certificate that has $about', ({ pem, java: id }) => {
  const names = new AccountNames([certificateOf({ pem, mspId: 'Org1MSP' })]);
  expect(names.account(id)).toEqual({ id, name: 'ann', identity: 'Org1MSP/ann' });
});
