import { expect, it } from 'vitest';
import { AccountNames } from '#ledger/names/accountNames.ts';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { txIdOf } from '#store/conformance/exampleRecords.ts';
import { block, writes } from '#store/conformance/keyBlocks.ts';
import { filledStore } from '#store/conformance/readEverything.ts';
import type { NewStore } from '#store/conformance/storeUnderTest.ts';
import { taggedName, toBase64 } from '#trace/clientIds/clientId.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import { certificateOf, RECORDED_CLIENTS, recordedClient } from './recordedClients.ts';

const [bob1, bob2, zoe] = [recordedClient('bob1'), recordedClient('bob2'), recordedClient('zoe')];
const like = (subject: string) => toBase64(bob1.goDecoded.replace('CN=bob', subject));
const LONG = like(`SERIALNUMBER=12,CN=Lena,OU=${'department'.repeat(20)}`);

/** The payee of each transaction. In Base64, `boH` differs from `bob` only in case. */
const PAYEES = Object.entries({
  a1: bob1.go,
  a2: bob1.node,
  a3: bob2.java,
  a4: 'bob',
  a5: like('CN=boH'),
  a6: like('CN=bobby'),
  a7: LONG,
  a8: zoe.go,
  a9: zoe.java,
});

const PAYMENTS = [
  ...block(
    1,
    PAYEES.map(([id, to]) => ({ id: txIdOf(id), sets: [writes(compositeKey('balance', [to]))] })),
  ),
  ...PAYEES.map(([id, to], txIndex) => storedContents(exampleContents(id, { from: LONG, to }, { txIndex }))),
];

const names = new AccountNames(RECORDED_CLIENTS.map(certificateOf));
const clients = [...names.clientsNamed('bob'), ...names.clientsNamed(zoe.commonName)];

const NAME_SEARCHES: readonly (readonly [TraceConditions, string])[] = [
  [{ field: 'to:bob' }, 'a1 a2 a3 a4'],
  [{ field: 'to:@BOB' }, 'a1 a2 a3'],
  [{ field: 'to:"bob"' }, 'a4'],
  [{ field: 'from:bob' }, ''],
  [{ field: 'to:Org1MSP/bob', clients }, 'a1 a2'],
  [{ field: 'to:Org1MSP/bob' }, ''],
  [{ field: `to:${taggedName({ id: bob2.java, name: 'bob' })}` }, 'a3'],
  [{ field: 'to:lena,bobby' }, 'a6 a7'],
  [{ field: 'to!=bob' }, 'a5 a6 a7 a8 a9'],
  [{ field: 'to:"Müller, Zoë"' }, 'a8 a9'],
  [{ text: 'Müller, Zoë' }, 'a8 a9'],
  [{ text: 'bobby' }, 'a6'],
  [{ content: '@bob' }, 'a1 a2 a3'],
  [{ text: 'bobby', withContents: false }, ''],
  [{ key: '@bob' }, 'a1 a2 a3'],
  [{ key: 'Org2MSP/bob', clients }, 'a3'],
  [{ key: zoe.commonName, clients }, 'a8 a9'],
  [{ not: { key: 'bob' }, clients }, 'a4 a5 a6 a7 a8 a9'],
];

export function clientNameSuite(newStore: NewStore): void {
  it('finds client IDs by name, and tells them from plain text and from namesakes', async () => {
    const store = await filledStore(newStore, PAYMENTS);
    for (const [conditions, expected] of NAME_SEARCHES) {
      const { items } = await store.traces({ withContents: true, ...conditions });
      const found = items.map(({ txId }) => txId.slice(0, 2)).toSorted();
      expect([conditions, found.join(' ')]).toEqual([conditions, expected]);
    }
  });
}
