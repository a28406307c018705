import { describe, expect, it } from 'vitest';
import type { SeenCertificate } from '#trace/record/recordedNetwork.ts';
import { at, record, txIdOf, validBlock } from './exampleRecords.ts';
import { appendAndRefresh, filledStore, unrefreshedStore } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';

const certificate = (fingerprint: string, more: Partial<SeenCertificate>): SeenCertificate => ({
  fingerprint: fingerprint.repeat(64),
  msp: 'Org1MSP',
  role: 'client',
  use: 'identity',
  subject: 'CN=User1@org1.example.com',
  issuer: 'CN=ca.org1.example.com',
  serial: fingerprint,
  not_before: '2026-01-01T00:00:00.000Z',
  not_after: '2027-01-01T00:00:00.000Z',
  ...more,
});
const seen = (ms: number, of: SeenCertificate) =>
  record({ ms, point: 'certificate.seen', certificate: of, source: 'block' });

export function certificateSuite(newStore: NewStore): void {
  describe('certificates', () => {
    it("lists certificates by expiry, with their holder's last transaction", async () => {
      const { store, again } = await newStore();
      await appendAndRefresh(store, [
        ...validBlock(1, txIdOf('11')),
        ...validBlock(2, txIdOf('22')),
        seen(1000, certificate('b', { name: 'User1@org1.example.com' })),
        seen(
          0,
          certificate('a', { role: 'ca', subject: 'CN=ca.org1.example.com', not_after: '2036-01-01T00:00:00.000Z' }),
        ),
      ]);
      const certificates = await store.certificates();
      expect(certificates).toMatchObject([
        {
          identity: 'Org1MSP/User1@org1.example.com',
          role: 'client',
          seenAt: at(1000),
          lastUsedAt: at(2000),
          issued: 0,
        },
        { identity: null, role: 'ca', notAfter: '2036-01-01T00:00:00.000Z', lastUsedAt: null, issued: 1 },
      ]);
      const other = await again();
      expect(await other.certificates()).toEqual(certificates);
    });

    it('marks a certificate with the block that revoked it, until a configuration lifts the revocation', async () => {
      const issuer = 'CN=ca.org1.example.com';
      const config = (number: number, serials: readonly string[]) =>
        record({
          ms: number * 1000,
          point: 'channel.config',
          channel: 'mychannel',
          block: { number },
          config: {
            sequence: number,
            organizations: [
              { msp: 'Org1MSP', role: 'application', revoked: serials.map((serial) => ({ serial, issuer })) },
            ],
          },
          source: 'block',
        });
      const store = await unrefreshedStore(newStore, [
        ...['a', 'b', 'c'].map((serial) => seen(0, certificate(serial, {}))),
        seen(0, certificate('d', { serial: 'a', issuer: 'CN=other' })),
        config(3, ['a']),
        config(1, []),
        config(2, ['a', 'b']),
      ]);
      expect((await store.certificates()).map(({ revoked }) => revoked)).toEqual([
        { channel: 'mychannel', block: 2, at: at(2000) },
        undefined,
        undefined,
        undefined,
      ]);
    });

    it('changes neither summaries nor nodes when a certificate is added', async () => {
      const store = await filledStore(newStore, validBlock(1, txIdOf('11')));
      const nodes = await store.nodes();
      await store.append([seen(0, certificate('c', { name: 'peer7.org1.example.com', role: 'peer' }))]);
      expect(await store.refresh()).toMatchObject({ refreshed: 0, remaining: 0 });
      expect(await store.nodes()).toEqual(nodes);
    });
  });
}
