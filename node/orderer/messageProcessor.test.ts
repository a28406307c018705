import { common } from '@hyperledger/fabric-protos';
import { expect, test } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { checkUsable, MessageProcessor, type MessageProcessorModules } from './messageProcessor.ts';

function envelope(payload: Uint8Array): EnvelopeView {
  const message = new common.Envelope();
  message.setPayload(payload);
  return EnvelopeView.fromBytes(message.serializeBinary());
}

function configOf(data: string): EnvelopeView {
  const payload = new common.Payload();
  payload.setData(Buffer.from(data, 'hex'));
  return envelope(payload.serializeBinary());
}

const bundle = { orderer: null, sequence: 5 } as unknown as ChannelBundle;
const modules = { bundle: () => bundle } as unknown as MessageProcessorModules;
const options = { checkExpiration: true, permittedTypes: new Set<string>(), now: () => new Date(0) };
const processor = new MessageProcessor(options, modules);

test.each<[what: string, work: () => Promise<unknown>, code: string, message: string]>([
  ['no payload', () => processor.processNormal(envelope(new Uint8Array(0))), 'empty_message', 'Message was empty'],
  [
    'a payload where the channel has no orderer',
    () => processor.processNormal(envelope(Buffer.from('a'))),
    'too_large',
    'message payload is 1 bytes and exceeds maximum allowed 0 bytes',
  ],
  [
    'a configuration without its update',
    () => processor.processConfig(configOf('')),
    'config_rejected',
    'the configuration has no last update',
  ],
  ['a configuration that cannot be read', () => processor.processConfig(configOf('ffff')), 'config_rejected', ''],
])('%s is refused', async (_what, work, code, message) => {
  await expect(work()).rejects.toMatchObject({ code, message: expect.stringContaining(message) as string });
});

test('a configuration without an Orderer section is refused', () => {
  expect(() => checkUsable(bundle, 'here')).toThrow('here: config does not contain orderer config');
});

test.each([
  [common.HeaderType.CONFIG_UPDATE, 'config_update'],
  [common.HeaderType.ORDERER_TRANSACTION, 'unsupported'],
  [common.HeaderType.CONFIG, 'config'],
  [common.HeaderType.ENDORSER_TRANSACTION, 'normal'],
  [common.HeaderType.MESSAGE, 'normal'],
  [99, 'normal'],
])('classifies a message of type %i as %s', (type, found) => {
  expect(processor.classify({ type })).toBe(found);
});
