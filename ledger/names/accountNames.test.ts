import { describe, expect, it } from 'vitest';
import { printable } from '#collector/blocks/printable.ts';
import { certificateOf, ID_FORMS, RECORDED_CLIENTS, recordedClient } from '#test/kit/names/recordedClients.ts';
import { nameHints } from '#trace/clientIds/idFragments.ts';
import { accountLabel } from './accountLabel.ts';
import { AccountNames } from './accountNames.ts';
import { namedKeyLabel, NO_CERTIFICATES, withNames } from './withNames.ts';

const names = new AccountNames(RECORDED_CLIENTS.map(certificateOf));
const [bob1, bob2] = [recordedClient('bob1'), recordedClient('bob2')];

describe.each(ID_FORMS)('client IDs in the form %s', (form) => {
  it('matches each recorded ID with its certificate, and names it without one', () => {
    for (const { [form]: id, commonName: name, mspId } of RECORDED_CLIENTS) {
      expect(names.account(id)).toEqual({ id, name, identity: `${mspId}/${name}` });
      expect(NO_CERTIFICATES.account(id)).toEqual({ id, name, identity: null });
      expect(nameHints(name).some((hint) => id.includes(hint))).toBe(true);
    }
  });

  it('finds them in JSON, keys and messages, and keeps the text around them', () => {
    const texts = [
      (id: string) => JSON.stringify({ from: id, to: [id], note: 'x509::' }),
      (id: string) => `account ${id} has insufficient funds, balance=5`,
      (id: string) => `${id} is not the owner`,
      (id: string) => `Keys read: ${id}, ${id}. Owner: ${id} → ${id}, Size: 5 (${id})`,
    ];
    for (const { [form]: id, commonName, mspId } of RECORDED_CLIENTS) {
      const label = `‹${commonName} (${mspId})›`;
      expect(texts.map((text) => withNames(text(id), names))).toEqual(texts.map((text) => text(label)));
      expect(namedKeyLabel(printable(`\0allowance\0${id}\0${id}\0`), names)).toBe(`allowance / ${label} / ${label}`);
    }
  });

  it('leaves a truncated ID as it is', () => {
    for (let length = 0; length < bob1[form].length; length++) {
      for (const before of ['', 'key ', '{"to":"']) {
        const cut = `${before}${bob1[form].slice(0, length)}…`;
        expect(withNames(cut, names)).toBe(cut);
      }
    }
  });
});

it('gives no identity to an ID that the holder of the certificate cannot use', () => {
  const others = [
    bob1.goDecoded.replace('OU=client,O=Hyperledger', 'O=Hyperledger,OU=client'),
    bob1.node.replace('San Francisco', 'Durham'),
    `${bob1.node} `,
  ];
  expect(others.map((id) => names.account(id))).toEqual(others.map((id) => ({ id, name: 'bob', identity: null })));
  expect(names.account(bob1.go.replace(/=$/, ''))).toMatchObject({ name: null, identity: null });
});

it('gives no identity if two organisations have issued the same subject and issuer', () => {
  const both = new AccountNames([bob1, { ...bob1, mspId: 'Org2MSP' }].map(certificateOf));
  expect(both.account(bob1.go)).toMatchObject({ name: 'bob', identity: null });
});

it('labels plain text and all namesakes differently', () => {
  const labels = (known: AccountNames) => ['bob', bob1.go, bob2.go].map((id) => accountLabel(known.account(id)));
  const ofOneOrganisation = new AccountNames([bob1, { ...bob2, mspId: 'Org1MSP' }].map(certificateOf));
  expect(labels(names)).toEqual(['"bob"', 'bob (Org1MSP)', 'bob (Org2MSP)']);
  expect(new Set([...labels(NO_CERTIFICATES), ...labels(ofOneOrganisation)]).size).toBe(5);
  expect(withNames('‹bob (Org1MSP)›', names)).not.toBe(withNames(bob1.go, names));
});
