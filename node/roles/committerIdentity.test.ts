import { expect, it } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ownOrganization } from '#test/kit/organization/ownOrganization.ts';
import { CommitterIdentity } from './committerIdentity.ts';

const org = ownOrganization('Org1MSP');
const bundle = { mspManager: org.msp } as unknown as ChannelBundle;
const MESSAGE = Buffer.from('codes');

it("accepts a committer's certificate until it expires, and also the renewed certificate that is listed beside it", async () => {
  const { expiresAt } = org.msp.deserializeIdentity(org.node.identity);
  const later = new Date(expiresAt.getTime() + 1000);
  const renewed = org.member('peer0.Org1MSP', 'peer', { notAfter: later });
  const identity = new CommitterIdentity(
    [org.node, renewed].map((one) => Buffer.from(one.certificate.pem)),
    org.msp,
  );
  const signature = org.node.signSync(MESSAGE);
  await expect(identity.signerOf(MESSAGE, signature, bundle, expiresAt)).resolves.toBeDefined();
  await expect(identity.signerOf(MESSAGE, signature, bundle, later)).rejects.toThrow(/committer \S+ has expired/);
  await expect(identity.signerOf(MESSAGE, renewed.signSync(MESSAGE), bundle, later)).resolves.toBeDefined();
});
