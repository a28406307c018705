import { common } from '@hyperledger/fabric-protos';
import { beforeAll, describe, expect, it } from 'vitest';
import { encodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { OwnChannel, type Tree } from '#test/kit/channel/ownChannel.ts';
import { ConfigView } from '#fabric/protos/configView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { configUpdateOf } from './configUpdate.ts';
import { traceAll } from '#test/unit/assembleRecorded.ts';
import { BlockSource } from './blockSource.ts';
import { firstEnvelope, realBlock } from '#test/kit/blocks/changedBlock.ts';

let channel: OwnChannel;
let before: ConfigView;
beforeAll(() => {
  channel = new OwnChannel();
  const config = { config: channel.bundle.config, lastUpdate: null };
  before = ConfigView.fromBytes(encodeConfigEnvelope(config));
});

/** The envelope that an orderer puts into a block for an update. */
async function ordered(edit: (root: Tree) => void): Promise<EnvelopeView> {
  const lastUpdate = await channel.envelope(channel.updateTo(edit));
  const { config } = await channel.bundle.validator.proposeConfigUpdate(lastUpdate);
  const envelope = common.Envelope.deserializeBinary(firstEnvelope(realBlock(0)));
  const payload = common.Payload.deserializeBinary(envelope.getPayload_asU8());
  payload.setData(encodeConfigEnvelope({ config, lastUpdate }));
  envelope.setPayload(payload.serializeBinary());
  return EnvelopeView.fromBytes(envelope.serializeBinary());
}

describe('the changes of a configuration update', () => {
  it('lists the changes and the signers of a recorded update', () => {
    const [, transaction] = new BlockSource().decode(realBlock(67));
    expect(transaction?.record.ftl).toMatchObject({
      creator: { id: 'Org2MSP/Admin@org2.example.com' },
      config_update: {
        changes: [{ path: '/Channel/Application/Org3MSP', kind: 'group', change: 'added' }],
        signers: [{ id: 'Org1MSP/Admin@org1.example.com' }, { id: 'Org2MSP/Admin@org2.example.com' }],
      },
    });
    const { traces } = traceAll(new BlockSource().decode(realBlock(67)));
    expect(traces[0]?.trace).toMatchObject({
      configUpdate: {
        author: 'Org2MSP/Admin@org2.example.com',
        signers: ['Org1MSP/Admin@org1.example.com', 'Org2MSP/Admin@org2.example.com'],
      },
    });
    expect(new BlockSource().decode(realBlock(0))[1]?.record.ftl.config_update).toBeUndefined();
  });

  it('gives old and new values if the previous configuration is known', async () => {
    const envelope = await ordered(({ groups }) => {
      groups.Orderer.values.BatchTimeout.value.timeout = '750ms';
      groups.Application.policies.Endorsement.policy.value.rule = 'ANY';
    });
    const timeout = { path: '/Channel/Orderer/BatchTimeout', kind: 'value', change: 'changed', after: '750ms' };
    const policy = {
      path: '/Channel/Application/Endorsement',
      kind: 'policy',
      change: 'changed',
      after: 'ANY Endorsement',
    };
    expect(configUpdateOf(envelope, before)?.changes).toEqual([
      { ...policy, before: 'MAJORITY Endorsement' },
      { ...timeout, before: before.batch.timeout },
    ]);
    expect(configUpdateOf(envelope, null)?.changes).toEqual([policy, timeout]);
  });

  it('lists removed elements only if the previous configuration is known', async () => {
    const envelope = await ordered(({ groups }) => {
      delete groups.Application.groups.Org2MSP;
    });
    expect(configUpdateOf(envelope, before)?.changes).toEqual([
      { path: '/Channel/Application/Org2MSP', kind: 'group', change: 'removed' },
    ]);
    expect(configUpdateOf(envelope, null)?.changes).toEqual([
      { path: '/Channel/Application', kind: 'group', change: 'changed' },
    ]);
  });
});
