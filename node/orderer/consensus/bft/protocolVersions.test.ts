import { describe, expect, it } from 'vitest';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { decodeVersioned, encodeMessage } from './core/wire.ts';
import { ProtocolVersions } from './protocolVersions.ts';

const HEARTBEAT = { type: 'heartBeat', view: 2, seq: 7 } as const;
const QUESTION = { type: 'stateTransferRequest' } as const;

const ofNewType = (version: number) => new WireWriter().number(11, version).string(12, 'new').finish();

describe("the versions of SmartBFT's protocol", () => {
  it('writes the version as field 11, after the content', () => {
    expect([...encodeMessage(HEARTBEAT, 1)]).toEqual([0x3a, 4, 0x08, 2, 0x10, 7, 0x58, 1]);
  });

  it('sends each consenter the heartbeat of the version that it used last', () => {
    const versions = new ProtocolVersions(() => {});
    const sentTo = (id: number) => decodeVersioned(versions.payloadFor(id, HEARTBEAT, encodeMessage(HEARTBEAT, 1)));
    versions.read(2, encodeMessage(QUESTION, 0));
    versions.read(3, encodeMessage(QUESTION, 1));
    const current = { message: HEARTBEAT, version: 1 };
    expect([2, 3, 4].map(sentTo)).toEqual([{ message: { ...HEARTBEAT, seq: 6 }, version: 0 }, current, current]);
    versions.read(2, encodeMessage(QUESTION, 1));
    expect(sentTo(2)).toEqual(current);
  });

  it('marks the heartbeats of version 0', () => {
    const versions = new ProtocolVersions(() => {});
    expect(versions.read(1, encodeMessage(HEARTBEAT, 0))).toEqual({ ...HEARTBEAT, isVersion0: true });
    expect(versions.read(1, encodeMessage(HEARTBEAT, 1))).toEqual(HEARTBEAT);
  });

  it('ignores a later version, also its new types, and warns once', () => {
    const warnings: string[] = [];
    const versions = new ProtocolVersions((message) => void warnings.push(message));
    expect([versions.read(4, encodeMessage(HEARTBEAT, 2)), versions.read(4, ofNewType(3))]).toEqual([null, null]);
    expect(warnings).toEqual([expect.stringContaining('Consenter 4 uses protocol version 2')]);
    expect(() => versions.read(4, ofNewType(1))).toThrow('no known type');
  });
});
