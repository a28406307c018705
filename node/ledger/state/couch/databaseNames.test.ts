import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { metadataDatabase, namespaceDatabase } from './databaseNames.ts';

it('builds database names without capital letters or dots', () => {
  expect(namespaceDatabase('my.channel', 'myCC$$pOrg1')).toBe('my$channel_my$c$c$$p$org1');
  expect([metadataDatabase('my.channel'), namespaceDatabase('my.channel', '')]).toEqual(['my$channel_', 'my$channel_']);
});

it('database names longer than 238 characters keep 50 characters of each part, plus a hash of the whole name', () => {
  const [channel, namespace] = ['c'.repeat(100), `${'N'.repeat(40)}$$h${'o'.repeat(60)}`];
  expect(namespaceDatabase(channel, namespace)).toBe(
    `${'c'.repeat(50)}_${'$n'.repeat(25)}$$h${'o'.repeat(49)}(${hash('sha256', `${channel}_${namespace}`)})`,
  );
  expect(metadataDatabase('c'.repeat(249))).toBe(`${'c'.repeat(50)}(${hash('sha256', 'c'.repeat(249))})_`);
});
