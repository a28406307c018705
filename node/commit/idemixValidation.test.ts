import { common, msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { MspCollector } from '#fabric/channel/organizations.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { checkTransaction } from '#fabric/validation/checkSignatures.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { checkProposal } from '#node/endorser/checkProposal.ts';
import type { UnpackedProposal } from '#node/endorser/unpackProposal.ts';
import { CreatorCheck } from '#fabric/ordering/creatorCheck.ts';
import { broadcastStatus } from '#fabric/ordering/ordererError.ts';
import { OwnChannel, type Tree } from '#test/kit/channel/ownChannel.ts';
import { credentialSigner, impostorOf } from '#test/kit/idemix/credentialSigner.ts';
import { field, flipped, join, withValue } from '#test/kit/idemix/changes.ts';
import { MATERIAL, mspConfig } from '#test/kit/idemix/material.ts';
import { TestRevocationAuthority } from '#test/kit/idemix/revocationAuthority.ts';
import { anonymousOrganization, CREATORS, endorsedWrite, ENDORSERS, POLICIES } from '#test/kit/idemix/transactions.ts';
import { PolicyEvaluator } from '#fabric/validation/policies/policyEvaluator.ts';

/** `test/interop/idemix.test.ts` checks that Go's nodes give the results that are expected here. */

const channel = new OwnChannel(({ channel_group: root }: Tree) => {
  root.values.Capabilities.value.capabilities = { V2_0: {} };
  root.groups.Application.groups.AnonMSP = anonymousOrganization();
});
const { bundle } = channel;
const older = bundle.underOlderRules as ChannelBundle;

const envelopeOf = async (signer: Signer) =>
  EnvelopeView.fromBytes((await endorsedWrite('assets', signer, [])).envelope);

describe('an Idemix creator', () => {
  it.each(Object.entries(CREATORS))(
    'gives an Idemix creator the same result in a block and in a proposal: %s',
    async (_, [signer, accepted]) => {
      const isValid = accepted === true;
      const envelope = await envelopeOf(signer);
      expect((await checkTransaction(envelope, bundle)).result.code).toBe(
        isValid ? Code.VALID : Code.BAD_CREATOR_SIGNATURE,
      );
      expect((await checkTransaction(envelope, older)).result.code).toBe(
        accepted === false ? Code.BAD_CREATOR_SIGNATURE : Code.VALID,
      );
      const nonce = new Uint8Array(24);
      const proposal = createProposal({ channelId: 'mychannel', chaincode: 'assets', args: [], nonce }, signer);
      const signed = {
        type: 3,
        epoch: 0,
        nonce,
        creator: signer.identity,
        signature: await signer.sign(proposal.bytes),
      };
      const checked = checkProposal({ ...proposal, ...signed } as unknown as UnpackedProposal, bundle.mspManager);
      expect(await checked.catch((error: unknown) => error)).toMatchObject(
        isValid ? { identity: { mspId: 'AnonMSP' } } : { code: 'access_denied' },
      );
    },
  );

  it('refuses an Idemix creator whose credential is not verified yet, and wherever a node requires a certificate', () => {
    const { identity } = credentialSigner();
    expect(() => bundle.mspManager.deserializeIdentity(identity).validate()).toThrow('has not been verified');
    expect(() => bundle.mspManager.certifiedIdentity(identity)).toThrow('not checked here');
  });
});

describe('a flood of forged Idemix requests', () => {
  it('refuses more anonymous requests with a retryable error, but never X.509 requests or a block’s transactions', async () => {
    const [anonymous, certified] = [await envelopeOf(credentialSigner()), await envelopeOf(channel.org1User)];
    const forger = bundle.mspManager.deserializeIdentity(credentialSigner().identity);
    const creators = new CreatorCheck(bundle, { checkExpiration: false });
    const garbage = Uint8Array.of(0xff);
    const flood = Array.from({ length: 1100 }, () => forger.verify(garbage, garbage, 'request'));
    const [refused, accepted, validated] = await Promise.all([
      creators.check(anonymous, 0, 'request').catch(broadcastStatus),
      creators.check(certified, 0, 'request').then(() => 'accepted'),
      checkTransaction(anonymous, bundle),
      Promise.allSettled(flood),
    ]);
    expect([refused, accepted, validated.result.code]).toEqual([
      common.Status.SERVICE_UNAVAILABLE,
      'accepted',
      Code.VALID,
    ]);
  });
});

describe('Idemix endorsers', () => {
  it.each(Object.entries(ENDORSERS))(
    'counts Idemix endorsers towards a policy as Go Fabric does: %s',
    async (_, [chaincode, signers, accepted]) => {
      const { envelope } = await endorsedWrite(chaincode, channel.org1User, signers);
      const policy = field(1, parsePolicy(POLICIES[chaincode]).serializeBinary());
      const isSatisfied = async (under: ChannelBundle) => {
        const { endorsers } = await checkTransaction(EnvelopeView.fromBytes(envelope), under);
        return new PolicyEvaluator(under).evaluate(policy, endorsers as NonNullable<typeof endorsers>) === null;
      };
      expect([await isSatisfied(bundle), await isSatisfied(older)]).toEqual([accepted === true, accepted !== false]);
    },
  );
});

const openReaders = ({ groups }: Tree) => {
  const { policies } = groups.Application.groups.AnonMSP;
  policies.Readers = policies.Writers;
};

const forged = ({ groups }: Tree) => {
  groups.Application.groups.AnonMSP = anonymousOrganization({ issuerKey: withValue(MATERIAL.issuerKey, '9', flipped) });
};

describe('a configuration update', () => {
  const admin = credentialSigner(MATERIAL.admin);

  it("requires the administrator's signature to update an Idemix organisation", async () => {
    expect((await channel.change(openReaders, [admin])).sequence).toBe(bundle.sequence + 1);
    for (const signer of [credentialSigner(), impostorOf(admin.idBytes)]) {
      await expect(channel.change(openReaders, [signer])).rejects.toMatchObject({ code: 'policy_not_satisfied' });
    }
  });

  it('refuses an update with an invalid Idemix issuer key', async () => {
    await expect(channel.change(forged, [admin])).rejects.toThrow('the proof in the issuer public key is invalid');
  });

  it('accepts an update to V3_0 while the channel has an Idemix MSP', async () => {
    const upgraded = await channel.change(({ values }: Tree) => {
      values.Capabilities.value.capabilities = { V3_0: {} };
    });
    expect((await checkTransaction(await envelopeOf(admin), upgraded)).result.code).toBe(Code.VALID);
    expect(upgraded.underOlderRules).toBeNull();
  });

  it('ends the credentials of other epochs when the MSP names one', async () => {
    const authority = new TestRevocationAuthority();
    const next = await channel.change(
      ({ groups }: Tree) => {
        groups.Application.groups.AnonMSP = anonymousOrganization({ revocationKey: authority.publicKey, epoch: 2 });
      },
      [admin],
    );
    const resultIn = async (epoch: bigint) =>
      (await checkTransaction(await envelopeOf(credentialSigner(MATERIAL.member, authority.epoch(epoch))), next))
        .result;
    expect((await resultIn(2n)).code).toBe(Code.VALID);
    expect((await resultIn(1n)).reason).toContain('the credential is of epoch 1, but the MSP requires epoch 2');
  });

  it('opens a stored configuration that names another curve, but refuses it as a new one', () => {
    const config = new msp.MSPConfig();
    config.setType(1);
    config.setConfig(join(mspConfig(), field(6, 'BLS12_381')));
    const msps = new MspCollector('1.4.3');
    expect(msps.add(config, '/Channel/Application/AnonMSP')).toBe('AnonMSP');
    expect(msps.refusal?.message).toContain('FTL verifies Idemix only on the curve FP256BN_AMCL, not on "BLS12_381"');
  });

  it("does not count Idemix signatures in the tracer's bundle, which skips Idemix", async () => {
    const skipping = ChannelBundle.fromConfig('mychannel', bundle.config, { skipsIdemix: true });
    const envelope = await channel.envelope(channel.updateTo(openReaders), [admin]);
    await expect(skipping.validator.proposeConfigUpdate(envelope)).rejects.toMatchObject({
      code: 'policy_not_satisfied',
    });
  });
});
