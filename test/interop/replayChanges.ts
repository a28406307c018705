import type { Committed } from './replayNetwork.ts';
import type { SampleName } from './replaySamples.ts';

/** A small change of a sample's source. */
export interface Change {
  readonly title: string;
  readonly name: SampleName;
  readonly file: string;
  /** The text to replace. Only its first occurrence is replaced. */
  readonly from: string;
  readonly to: string;
  readonly concerns: (args: Committed['args']) => boolean;
  /** A field that each difference names. */
  readonly field?: string;
}

const QUERIES = { name: 'queries', file: 'lib/asset_transfer_ledger_chaincode.js' } as const;
const EVENTS = { name: 'events', file: 'lib/assetTransferEvents.js' } as const;

export const CHANGES: readonly Change[] = [
  {
    ...QUERIES,
    title: 'an owner in lower case',
    from: '.owner = newOwner',
    to: '.owner = newOwner.toLowerCase()',
    // A transfer of the pink assets is not affected, because no asset is pink.
    concerns: ([name, what, owner]) => name?.startsWith('Transfer') === true && what !== 'pink' && owner !== 'cem',
    field: 'owner',
  },
  {
    ...QUERIES,
    title: 'another value under a composite key',
    from: String.raw`'\u0000'`,
    to: "'1'",
    concerns: ([name]) => name === 'CreateAsset' || name === 'InitLedger',
  },
  {
    ...QUERIES,
    title: 'a missing deletion',
    from: 'deleteState(colorNameIndexKey)',
    to: 'getTxID()',
    concerns: ([name]) => name === 'DeleteAsset',
  },
  {
    ...QUERIES,
    title: 'a range without its end',
    from: 'getStateByRange(startKey, endKey)',
    to: "getStateByRange(startKey, '')",
    concerns: ([name, , end]) => name === 'GetAssetsByRange' && end !== '',
  },
  {
    ...QUERIES,
    title: 'another form of the return value',
    from: 'JSON.stringify(results)',
    to: 'JSON.stringify({ results })',
    concerns: ([name]) => name === 'GetAssetsByRange',
  },
  {
    ...QUERIES,
    title: 'a further read',
    from: 'const assetJSON = await',
    to: "await ctx.stub.getState('asset1'); const assetJSON = await",
    concerns: ([name]) => name === 'ReadAsset',
  },
  {
    ...EVENTS,
    title: 'a renamed event',
    from: "setEvent('TransferAsset'",
    to: "setEvent('Transferred'",
    concerns: ([name]) => name === 'TransferAsset',
  },
  {
    ...EVENTS,
    title: 'a number in place of a string',
    from: '.Size = size',
    to: '.Size = Number(size)',
    concerns: ([name]) => name === 'UpdateAsset',
    field: 'Size',
  },
  {
    name: 'utxo',
    file: 'chaincode/token_contract.go',
    title: 'a new limit in Go',
    from: 'if amount <= 0',
    to: 'if amount <= 0 || amount > 1000',
    concerns: ([name, amount]) => name === 'Mint' && Number(amount) > 1000,
  },
  {
    name: 'sbe',
    file: 'src/main/java/org/hyperledger/fabric/samples/sbe/AssetContract.java',
    title: 'a further organisation in a key-level policy in Java',
    from: 'List.of(newOwnerOrg)',
    to: 'List.of(newOwnerOrg, "Org1MSP")',
    concerns: ([name, , , organization]) => name === 'TransferAsset' && organization !== 'Org1MSP',
  },
];
