import { type Coin, coinKey, decodeCoin, encodeCoin, type Scope } from '#localnet/fabcoin/chaincode/rules.ts';
import fabcoin from '#localnet/fabcoin/plugin/validation.ts';
import { signRequest, type UnsignedRequest } from '#localnet/fabcoin/wallet/requests.ts';
import type { ConfigGroup } from '#fabric/channel/configGroup.ts';
import { newTransactionId } from '#fabric/client/proposal.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { Height } from '#fabric/state/height.ts';
import { policies } from '#localnet/genesis/configParts.ts';
import { CHANNEL, EITHER, orderers, org1, org2, ownChannel, transaction } from '../../unit/commitNetwork.ts';
import type { NamespaceWrites, TransactionParts } from '../blocks/signedBlocks.ts';
import { channelConfig } from '../channel/signedChannel.ts';

export const FABCOIN = 'fabcoin';
/** Any two of these banks can mint together. */
export const BANKS = [org1.client, org2.client, org2.other] as const;
const TWO_OF_THREE = "OutOf(2,'Org1MSP.client','Org2MSP.client','Org2MSP.peer')";

export type CoinLedger = Awaited<ReturnType<typeof coinLedger>>;

/** A peer's real pipeline and ledger with Fabcoin's plugin, and a chaincode `other` that anybody may endorse. */
export async function coinLedger(banks: string | null = TWO_OF_THREE) {
  const config = channelConfig([org1, org2], orderers);
  const root = config.channelGroup as ConfigGroup;
  const application = root.groups.get('Application') as ConfigGroup;
  const withBanks = new Map([...application.policies, ...policies(banks === null ? {} : { FabcoinBanks: banks })]);
  const changed = new Map(root.groups).set('Application', { ...application, policies: withBanks });
  const channel = await ownChannel(
    { validationPlugins: { fabcoin } },
    [
      { name: FABCOIN, policy: EITHER, plugin: 'fabcoin' },
      { name: 'other', policy: EITHER },
    ],
    { ...config, channelGroup: { ...root, groups: changed } },
  );
  /** @throws Refusal if the namespace holds anything but coins */
  const coins = async (): Promise<Map<string, Coin>> => {
    const entries = await Array.fromAsync(channel.ledger.state.range(FABCOIN, '', ''));
    return new Map(entries.map(({ key, value }) => [key, decodeCoin(value)]));
  };
  return Object.assign(channel, { coins });
}

/** A transaction before it is encoded. A dishonest client or endorser can change every part. */
export interface Draft {
  readonly scope: Scope;
  parts: Partial<TransactionParts>;
  reads: NonNullable<NamespaceWrites['reads']>;
  writes: NonNullable<NamespaceWrites['writes']>;
  more: Pick<NamespaceWrites, 'policies' | 'collections'>;
}

/** The reads and writes that follow from a request, whether or not the chaincode would accept it. */
export function draftOf(
  request: UnsignedRequest,
  versionOf: (key: string) => Height | null,
  { creator = org1.client, nonce: given }: { readonly creator?: Signer; readonly nonce?: Uint8Array } = {},
): Draft {
  const { nonce, txId } = newTransactionId(creator, given);
  const scope = { channel: CHANNEL, chaincode: FABCOIN, txId };
  // A simulation lists each key once, even if the request repeats it.
  const spent = request.kind === 'spend' ? [...new Set(request.inputs)] : [];
  return {
    scope,
    parts: { creator, nonce, chaincode: FABCOIN, endorsers: [org1.node], args: signRequest(request, scope) },
    reads: spent.map((key) => ({ key, version: versionOf(key) })),
    writes: [
      ...spent.map((key) => ({ key, value: null })),
      ...request.outputs.map((coin, index) => ({ key: coinKey(txId, index), value: encodeCoin(coin) })),
    ],
    more: {},
  };
}

export const envelopeOf = ({ parts, reads, writes, more }: Draft): Uint8Array =>
  transaction([{ namespace: FABCOIN, reads, writes, ...more }], parts);
