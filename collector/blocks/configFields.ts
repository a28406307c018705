import { hash } from 'node:crypto';
import { catching } from '#base/tryOr.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import type { Json } from '#fabric/channel/json/jsonText.ts';
import { decodeToJson } from '#fabric/channel/json/protolator.ts';
import { printable } from './printable.ts';

/** The message types of the values that a short text does not describe fully. */
const TYPES = new Map([
  ['ACLs', 'protos.ACLs'],
  ['ChannelRestrictions', 'orderer.ChannelRestrictions'],
  ['ConsensusType', 'orderer.ConsensusType'],
  ['KafkaBrokers', 'orderer.KafkaBrokers'],
  ['MSP', 'msp.MSPConfig'],
  ['Orderers', 'common.Orderers'],
]);

/** Certificates and revocation lists are too long to show, so a short hash stands for them. */
function fieldsOf(json: Json, path: readonly string[]): string[] {
  if (typeof json === 'object') {
    return Object.entries(json ?? {}).flatMap(([key, inner]) =>
      fieldsOf(inner, Array.isArray(json) ? path : [...path, key]),
    );
  }
  const value = String(json);
  return [`${path.join('.')}=${value.length > 100 ? `#${hash('sha256', value).slice(0, 8)}` : value}`];
}

/** The fields in which two versions of a configuration value differ. Returns nothing if the value cannot be decoded. */
export function differingFields(name: string, ...versions: [Uint8Array, Uint8Array]): (string | undefined)[] {
  const compare = () => {
    const type = TYPES.get(name);
    const sets = type === undefined ? [] : versions.map((bytes) => new Set(fieldsOf(decodeToJson(type, bytes), [])));
    return sets.map((own, index) => printable([...own.difference(sets[1 - index]!)].join(', ')));
  };
  return catching(ChannelError, compare, []);
}
