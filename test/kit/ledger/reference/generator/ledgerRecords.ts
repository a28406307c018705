import { hash } from 'node:crypto';
import { atOnce } from '#base/steps.ts';
import { BlockMemory, blockRecords } from '#collector/blocks/blockRecords.ts';
import { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { encodeBlock } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { type Given, O1, orderer, P1, peer, record, START } from '#store/conformance/exampleRecords.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { field, join, numberField } from '../../../longLedger/wire.ts';
import { valueText } from './application.ts';
import { type TrueBlock, type TrueTransaction, VALUE_LIMIT } from './trueLedger.ts';

export const CHANNEL = 'mychannel';
const ENDORSER_TRANSACTION = 3;
const ENDORSEMENT_POLICY_FAILURE = 10;

/** Encodes blocks as Fabric does, without signatures, and gives them to the real collector, which masks and cuts their values. */
export class BlockCollector {
  readonly #memory = new BlockMemory();
  readonly #contents: ContentsSettings;

  constructor(mask: string | null) {
    const masks = mask === null ? [] : [mask];
    this.#contents = new ContentsSettings({
      chaincodes: ['*'],
      masks,
      unmasked: ['numbers', 'large'],
      maxValueBytes: VALUE_LIMIT,
    });
  }

  records({ number, transactions, collected }: TrueBlock): StoredRecord[] {
    if (collected === 'nothing') {
      return [];
    }
    const data = transactions.map(envelope);
    const codes =
      collected === 'noCodes' ? [] : transactions.map((one) => (one.isValid ? 0 : ENDORSEMENT_POLICY_FAILURE));
    const bytes = encodeBlock({
      number,
      previousHash: join(),
      dataHash: hash('sha256', join(...data), 'buffer'),
      data,
      metadata: [join(), join(), Buffer.from(codes)],
    });
    const options = collected === 'noContents' ? {} : { contents: this.#contents };
    return atOnce(blockRecords(BlockView.fromBytes(bytes), CHANNEL, 'fabric', this.#memory, options));
  }
}

function envelope(transaction: TrueTransaction): Buffer {
  const { id, stated, signer, application, event } = transaction;
  const chaincodeId = field(2, application.name);
  const channelHeader = join(
    numberField(1, ENDORSER_TRANSACTION),
    field(3, numberField(1, Math.floor(stated / 1000)), numberField(2, (stated % 1000) * 1e6)),
    field(4, CHANNEL),
    field(5, id),
    field(7, field(2, chaincodeId)),
  );
  const signatureHeader = field(1, field(1, signer.msp), field(2, signer.pem));
  const input = [transaction.function, ...(transaction.arguments ?? [])].map((text) => field(1, text));
  const invocation = field(1, field(2, chaincodeId), field(3, ...input));
  const action = join(
    field(1, field(2, field(1, application.name), field(2, readWriteSet(transaction)), hashedWrites(transaction))),
    event === undefined ? join() : field(2, field(3, event.name), field(4, valueText(event.payload))),
    field(3, numberField(1, 200)),
    field(4, chaincodeId),
  );
  const actionPayload = join(field(1, field(1, invocation)), field(2, field(1, field(2, action))));
  const header = field(1, field(1, channelHeader), field(2, signatureHeader));
  return field(1, header, field(2, field(1, field(1, signatureHeader), field(2, actionPayload))));
}

function hashedWrites({ id, writesPrivately }: TrueTransaction): Buffer {
  const digest = hash('sha256', id, 'buffer');
  const writes = field(2, field(1, digest), field(3, digest));
  return writesPrivately ? field(3, field(1, 'balances'), field(2, writes), field(3, digest)) : join();
}

function readWriteSet({ writes, readSet }: TrueTransaction): Buffer {
  return join(
    ...Array.from(readSet, ([key, writer]) =>
      field(1, field(1, key), writer ? field(2, numberField(1, writer.block), numberField(2, writer.index)) : ''),
    ),
    ...writes.map(([key, value]) =>
      field(3, field(1, key), value === null ? numberField(2, 1) : field(3, valueText(value))),
    ),
  );
}

const logged = (at: number, given: Given) => record({ ...given, channel: CHANNEL, ms: at - START });

/** What nodes logged about a block. A late transaction was really endorsed when its timestamp says. */
export function logRecords({ number, time, committedAt, transactions, logs }: TrueBlock): StoredRecord[] {
  const [block, atPeer] = [{ number }, { node: P1, receiver: peer(P1) }];
  const txs = transactions.map(({ id, isValid }) => ({ id, code: isValid ? 'VALID' : 'ENDORSEMENT_POLICY_FAILURE' }));
  const commit = logged(committedAt, { ...atPeer, point: 'gossip.commit', block, txs, tx_count: txs.length });
  if (logs !== 'all') {
    return logs === 'none' ? [] : [commit];
  }
  return [
    ...transactions.flatMap(({ id, stated, falseBy, application }) => {
      const about = { ...atPeer, tx_id: id, chaincode: application.name };
      const endorsedAt = stated - Math.max(0, falseBy);
      return [
        logged(endorsedAt + 5, { ...about, point: 'endorse.request' }),
        logged(endorsedAt + 15, { ...about, point: 'endorse.response', status: 200 }),
      ];
    }),
    logged(time, { node: O1, point: 'order.block', stage: 'created', sender: orderer, block }),
    logged(time + 10, { ...atPeer, point: 'deliver.block', sender: orderer, block }),
    commit,
  ];
}
