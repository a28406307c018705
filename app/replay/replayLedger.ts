import { common } from '@hyperledger/fabric-protos';
import { isConfiguration } from '#collector/blocks/blockContent.ts';
import type { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { validationCodeName, VALID } from '#fabric/protos/enumNames.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { storedCodes } from '#node/ledger/blockUpdates.ts';
import { type Judgement, skipped } from './judge.ts';
import { KeyVersions, positionOf } from './keyVersions.ts';
import type { ReplayLedger } from './ledgers/openLedgers.ts';
import { type PastTransaction, pastTransaction } from './pastTransaction.ts';
import { type ReplayResult, resultOf } from './result.ts';
import { NotInBlocks } from './skipReasons.ts';

export interface Selection {
  readonly chaincode: string;
  /** Only transactions from this time on are replayed. In seconds since the epoch, by the client's clock. */
  readonly since: number;
  /** If set, only the transaction whose ID has this prefix is replayed. */
  readonly txId: string | undefined;
}

export interface ReplayModules {
  /** The contents settings, which list every chaincode that the user has supplied. */
  readonly settings: ContentsSettings;
  readonly judge: (past: PastTransaction) => Promise<Judgement>;
  /** Reports progress: all transactions up to this block have been replayed. */
  readonly onBlock: (number: number) => void;
  /** Called for each transaction, also for those that are not replayed. */
  readonly onCall: (chaincode: string, txId: string) => void;
  readonly signal: AbortSignal;
}

interface Pending {
  readonly bytes: number;
  readonly result: Promise<ReplayResult>;
  isDone: boolean;
}

/** The maximum number of transactions whose results are pending. Results are yielded in the ledger's order. */
const MAX_PENDING = 500;
const MAX_PENDING_BYTES = 64 * 1024 * 1024;

/** Reads a channel from its first block, because each transaction may read what any earlier one wrote. */
export async function* replayLedger(
  ledger: ReplayLedger,
  selection: Selection,
  modules: ReplayModules,
): AsyncGenerator<ReplayResult, void> {
  const { settings, signal } = modules;
  using versions = new KeyVersions(settings.chaincodes);
  const pending: Pending[] = [];
  let bytes = 0;

  async function replay(envelope: EnvelopeView, block: number, tx: number, code: number): Promise<ReplayResult> {
    const place = {
      versions,
      position: positionOf({ block, tx }),
      completeFrom: versions.completeFrom,
      isValid: code === VALID,
    };
    const past = decodedOrNull(() => pastTransaction(envelope, selection.chaincode, place));
    const action = past?.envelope.transaction.action;
    const heading = {
      txId: envelope.channelHeader.txId,
      function: action?.functionName ?? '',
      channel: ledger.channel,
      block,
      code: validationCodeName(code),
      version: action?.chaincode.version ?? '',
    };
    return resultOf(
      heading,
      past,
      past === null ? skipped(new NotInBlocks('malformed')) : await modules.judge(past),
      settings,
    );
  }

  /** Yields the finished results in order, and waits for further results until at most `left` are pending. */
  async function* due(left: number): AsyncGenerator<ReplayResult, void> {
    for (
      let first = pending[0];
      first && (first.isDone || pending.length > left || bytes > MAX_PENDING_BYTES);
      first = pending[0]
    ) {
      pending.shift();
      bytes -= first.bytes;
      const result = await first.result;
      yield result;
      modules.onBlock(result.block);
    }
  }

  for await (const block of ledger.blocks(signal)) {
    versions.begin(block);
    // Skip configuration blocks, which have no validation code if they come from an orderer.
    const codes = block.envelopes.every(isConfiguration) ? [] : storedCodes(block);
    for (const [tx, code] of codes.entries()) {
      const envelope = block.envelopes[tx]!;
      // Skip a transaction that cannot be decoded, which is possible if it is invalid.
      const called = decodedOrNull(() => calledBy(envelope));
      if (called === null) {
        continue;
      }
      const { txId, timestamp } = envelope.channelHeader;
      modules.onCall(called, txId);
      const isSelected = (timestamp?.seconds ?? 0) >= selection.since && txId.startsWith(selection.txId ?? '');
      if (called === selection.chaincode && isSelected) {
        // Copy the envelope, so that the pending replay does not keep the whole block in memory.
        const result = replay(EnvelopeView.fromBytes(new Uint8Array(envelope.bytes)), block.number, tx, code);
        if (selection.txId !== undefined) {
          yield await result;
          return;
        }
        const entry = { bytes: envelope.bytes.length, result, isDone: false };
        // Ignore a rejection here, because `due` throws it when this result's turn comes.
        result.finally(() => (entry.isDone = true)).catch(() => {});
        pending.push(entry);
        bytes += envelope.bytes.length;
      }
      if (code === VALID) {
        versions.add(envelope, positionOf({ block: block.number, tx }));
      }
      if (pending.length > 0) {
        yield* due(MAX_PENDING);
      }
    }
    if (pending.length === 0) {
      modules.onBlock(block.number);
    }
  }
  yield* due(0);
}

export const calledBy = (envelope: EnvelopeView): string | null =>
  envelope.channelHeader.type === common.HeaderType.ENDORSER_TRANSACTION ? (envelope.headerChaincode ?? '') : null;
