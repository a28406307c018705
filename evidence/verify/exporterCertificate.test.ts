import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization, mspConfig } from '#test/kit/channel/signedChannel.ts';
import { authority, issue, revocationList } from '#test/kit/organization/authority.ts';
import { Authorities } from './authorities.ts';
import { exporterAuthority } from './exporterCertificate.ts';
import { NO_TRUST, type Trust } from './trust.ts';

const genesis = BlockView.fromBytes(realBlock(0));
const bundle = ChannelBundle.fromBlock(genesis);
const member = BlockView.fromBytes(realBlock(37)).envelopes[0]?.creator?.pem as string;
const ca = authority('ca.regulator');
const regulator = Buffer.from(issue(ca, { name: 'Regulator' }).pem).toString();

function vouches(pem: string, isInFile: boolean, trust: Partial<Trust> = {}) {
  const authorities = new Authorities();
  const channel = { bundle, restOn: authorities.under('unconfirmed') };
  const found = exporterAuthority(pem, isInFile ? [channel] : [], { ...NO_TRUST, ...trust });
  return [found?.msp, found?.name, authorities.list.length];
}

describe("the exporter's certificate", () => {
  it("accepts the exporter's name if a CA of the channel issued the certificate, and names that CA", () => {
    expect(vouches(member, true)).toEqual(['Org1MSP', 'ca.org1.example.com', 1]);
  });

  it("accepts the exporter's name if a CA that the user trusts issued the certificate", () => {
    expect(vouches(regulator, true, { certificates: [ca.certificate] })).toEqual([null, 'ca.regulator', 0]);
    expect(vouches(member, false, { blocks: [genesis] })).toEqual(['Org1MSP', 'ca.org1.example.com', 0]);
  });

  it("does not accept the exporter's name once a configuration revokes the certificate, whatever else the user trusts", () => {
    const holder = issue(ca, { name: 'Former employee', units: ['client'] });
    const pem = Buffer.from(holder.pem).toString();
    const orderers = makeOrganization('OrdererMSP', 'orderer');
    const blockWith = (...lists: Uint8Array[]): BlockView => {
      const config = channelConfig(
        [{ ...orderers, mspId: 'Org2MSP', config: mspConfig('Org2MSP', ca.pem, lists) }],
        orderers,
      );
      return BlockView.fromBytes(new BlockMaker(orderers.node).next([genesisEnvelope('mychannel', config)]));
    };
    const [first, revoking] = [blockWith(), blockWith(revocationList(ca, [holder]))];
    const under = (inFile: BlockView, trust: Partial<Trust>) =>
      exporterAuthority(pem, [{ bundle: ChannelBundle.fromBlock(inFile), restOn: () => {} }], {
        ...NO_TRUST,
        ...trust,
      });
    expect(under(first, { blocks: [first] })).toMatchObject({ msp: 'Org2MSP' });
    expect(under(revoking, { blocks: [first] })).toBeNull();
    expect(under(revoking, { certificates: [ca.certificate] })).toBeNull();
    expect(under(first, { blocks: [revoking] })).toBeNull();
  });

  it("treats the exporter's name as only a claim if no known CA issued the certificate", () => {
    const namesake = issue(authority('ca.org1.example.com'), { name: 'User1@org1.example.com' });
    const nobody = [undefined, undefined, 0];
    expect(vouches(Buffer.from(namesake.pem).toString(), true, { blocks: [genesis] })).toEqual(nobody);
    expect(vouches(regulator, true, { certificates: [authority('ca.regulator').certificate] })).toEqual(nobody);
    expect(vouches(member, false)).toEqual(nobody);
  });
});
