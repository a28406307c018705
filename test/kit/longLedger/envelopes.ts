import { hash } from 'node:crypto';
import { patternBlock, signWith } from './patterns.ts';
import { field, fields, get, join, numberField, set } from './wire.ts';

// Paths from the envelope.
const CHANNEL_HEADER = [1, 1, 1];
const CREATOR = [1, 1, 2, 1];
const ACTION = [1, 2, 1, 2];
const LAST_UPDATE = [1, 2, 2];
// Paths of field numbers, starting at the ChannelHeader.
const TIMESTAMP = [3];
const TX_ID = [5];
// Paths of field numbers, starting at the ChaincodeActionPayload.
const INPUT = [1, 1, 1, 3];
const ENDORSED = [2];
const RESPONSE = [2, 1];
const RESULTS = [2, 1, 2, 1];

export const sha256 = (...parts: readonly Buffer[]): Buffer => hash('sha256', join(...parts), 'buffer');

const recorded = (block: number, index = 0): Buffer => patternBlock(block).envelopes[index]!;
const timestamp = (ms: number) => join(numberField(1, Math.floor(ms / 1000)), numberField(2, (ms % 1000) * 1e6));
const dated = (envelope: Buffer, ms: number) => set(envelope, [...CHANNEL_HEADER, ...TIMESTAMP], timestamp(ms));

function transaction(pattern: Buffer, ms: number, action = get(pattern, ACTION)): Buffer {
  const creator = get(pattern, CREATOR);
  const nonce = sha256(timestamp(ms)).subarray(0, 24);
  const signer = join(field(1, creator), field(2, nonce));
  const txId = sha256(nonce, creator).toString('hex');
  const header = set(set(get(pattern, CHANNEL_HEADER), TIMESTAMP, timestamp(ms)), TX_ID, txId);
  const response = set(get(action, RESPONSE), [1], sha256(header, signer, get(action, [1])));
  const endorsements = fields(get(action, ENDORSED))
    .filter(({ number }) => number === 2)
    .map(({ value }) => get(value, [1]))
    .map((endorser) => field(2, field(1, endorser), field(2, signWith(endorser, join(response, endorser)))));
  const endorsed = set(action, ENDORSED, join(field(1, response), ...endorsements));
  const data = field(1, field(1, signer), field(2, endorsed));
  const payload = join(field(1, field(1, header), field(2, signer)), field(2, data));
  return join(field(1, payload), field(2, signWith(creator, payload)));
}

export const genesis = (ms: number): Buffer => dated(recorded(0), ms);

/** Two approvals and the commit of the chaincode `basic`, 5 s apart. */
export const definition = (ms: number): Buffer[] =>
  [1, 2, 3].map((block) => transaction(recorded(block), ms + 5000 * block));

/** Sequence 2 of `basic`, with another endorsement policy. */
export const upgrade = (ms: number): Buffer => transaction(recorded(13, 1), ms);

/** Adds a revocation list. */
export function configUpdate(ms: number): Buffer {
  const update = dated(recorded(107), ms);
  return set(update, LAST_UPDATE, dated(get(update, LAST_UPDATE), ms));
}

export interface AssetCall {
  /** The index of the organisation, 0 or 1. */
  readonly organization: number;
  readonly ms: number;
  readonly key: string;
  readonly owner: string;
  readonly version?: readonly [block: number, position: number];
}

/** Creates the asset, or transfers it if it has a version. */
export function assetCall({ organization, ms, key, owner, version }: AssetCall): Buffer {
  const pattern = version ? recorded(19, 1 + 2 * organization) : recorded(15 + organization);
  const args = version ? ['TransferAsset', key, owner] : ['CreateAsset', key, 'blue', '5', owner, '100'];
  const readVersion = version ? field(2, numberField(1, version[0]), numberField(2, version[1])) : '';
  const value = JSON.stringify({ ID: key, Color: 'blue', Size: 5, Owner: owner, AppraisedValue: 100 });
  const readWriteSet = field(2, field(1, field(1, key), readVersion), field(3, field(1, key), field(3, value)));
  const readOfDefinition = get(recorded(5), [...ACTION, ...RESULTS, 2]);
  const results = join(field(2, readOfDefinition), field(2, field(1, 'basic'), readWriteSet));
  const input = join(...args.map((arg) => field(1, arg)));
  return transaction(pattern, ms, set(set(get(pattern, ACTION), INPUT, input), RESULTS, results));
}
