import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { csvLine } from '#base/csvLine.ts';
import { cellsOf } from '#base/readCsv.ts';
import type { ContentsOptions } from '#collector/contents/contentsSettings.ts';
import type { ExportOptions } from '#evidence/export/exportEvidence.ts';
import { LIMITS, STATEMENT } from '#evidence/format.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { AssetScope } from '#ledger/assets/assetReader.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { statementEvidence } from '#server/evidence/statementEvidence.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { unpackBlocks } from '../blocks/packedBlocks.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import { EvidenceFiles } from './changedEvidence.ts';
import { evidenceOfBlocks } from './recordedEvidence.ts';

type Channel = Parameters<typeof evidenceOfBlocks>[0];

/** @param name a file of packed blocks in the vectors */
export function packedChannel(name: string): Channel {
  const blocks = unpackBlocks(gunzipSync(readFileSync(vectorPath(name)))).map((bytes, number) => ({ number, bytes }));
  return { channel: BlockView.fromBytes(blocks[0]!.bytes).channel!, blocks };
}

/** Imports a channel with its contents, and exports the statements of its accounts. */
export async function statementFiles(
  channel: Channel,
  folder: string,
  { mappings = [], ...contents }: { readonly mappings?: readonly AssetEntry[] } & Partial<ContentsOptions> = {},
) {
  const recorded = await evidenceOfBlocks(channel, folder, null, { chaincodes: ['*'], ...contents });
  const indexes = new LedgerIndexes({ mappings });
  const ledger = await indexes.open(recorded.store, channel.channel);
  return {
    ledger,
    async exported(chaincode: string, account: string, scope: AssetScope & Pick<ExportOptions, 'withoutOthers'> = {}) {
      const assets = (await ledger.assets(chaincode))!;
      const topic = await statementEvidence(assets, assets.accounts(account)[0]!.id, scope, LIMITS.transactions);
      const { path } = await recorded.write('statement.zip', { ...topic, withoutOthers: scope.withoutOthers ?? false });
      return new EvidenceFiles(await EvidenceFiles.read(path));
    },
    async [Symbol.asyncDispose]() {
      indexes.close();
      await recorded[Symbol.asyncDispose]();
    },
  };
}

export type StatementRow = Record<string, string>;

/** Changes the rows of a statement, and writes the table as FTL would. */
export function editRows(evidence: EvidenceFiles, change: (rows: StatementRow[]) => unknown): void {
  const lines = evidence.text(STATEMENT).slice(1, -2).split('\r\n');
  const [headings = [], ...cells] = lines.map((line) => cellsOf(line, ',')!);
  const rows = cells.map((row) => Object.fromEntries(headings.map((heading, at) => [heading, row[at]!])));
  change(rows);
  const table = [headings, ...rows.map((row) => headings.map((heading) => row[heading] ?? ''))];
  evidence.edit(STATEMENT, (text) => text[0] + table.map(csvLine).join(''));
}

/** Makes the running and closing balances of a statement of whole numbers follow from its rows, as a careful forger would. */
export function rebalance(rows: readonly StatementRow[]): void {
  const balances = new Map<string | undefined, bigint>();
  const steps = Map.groupBy(rows, (row) => row['Transaction ID'] || row).values();
  for (const step of steps.filter(([row]) => row!['Balance'] !== '')) {
    for (const { Entry, Asset, Amount, Balance } of step) {
      const change = BigInt(Amount!) * (Entry === 'out' ? -1n : 1n);
      balances.set(Asset, Entry === 'opening balance' ? BigInt(Balance!) : balances.get(Asset)! + change);
    }
    step.forEach((row) => (row['Balance'] = String(balances.get(row['Asset']))));
  }
}
