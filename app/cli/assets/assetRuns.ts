import { ConfigError } from '#app/config/loadOptions.ts';
import type { Options } from '#app/config/options.ts';
import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { terminalText } from '#base/terminalText.ts';
import type { FlowStep, Statement } from '#ledger/assets/answers.ts';
import type { AssetReader, FlowQuery } from '#ledger/assets/assetReader.ts';
import type { Account } from '#ledger/names/account.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { cannotTell, caveatsOf, hasCertainFigures } from '#ledger/wording/certainty.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { unmappedTexts } from '#ledger/wording/unmappedText.ts';
import { holderTable, TRANSFER_TABLE } from '#server/assets/assetCsv.ts';
import { withAccountId } from '#server/assets/chooseAccount.ts';
import { type AssetChoice, openAssets } from '#server/assets/openAssets.ts';
import {
  getAssetOverview,
  getFlows,
  getStatement,
  listDiscrepancies,
  listHolders,
  listPatterns,
  listTransfers,
  requestedOverviews,
} from '#server/assets/routes.ts';
import { allHolders, allTransfers, cutAt, statementTable } from '#server/assets/wholeList.ts';
import type { ChaincodeChoice } from '#server/contents/chaincodeChannel.ts';
import { figureText } from '#trace/texts/figureText.ts';
import { english } from '#trace/texts/render.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { channelWithContents, contentsAdvice } from '../api/storedContents.ts';
import type { UseApi } from '../api/withApi.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { printParts } from '../terminal/printParts.ts';
import { type AssetFlags, refuseFlags, scopeOf, typedAccount } from './assetFlags.ts';
import {
  CHAINCODE_HEADINGS,
  chaincodeRow,
  DISCREPANCY_TABLE,
  drawnChaincodeRow,
  FIGURES_TABLE,
  flowTable,
  PATTERN_TABLE,
  STATEMENT_HEADINGS,
  statementRows,
} from './assetTables.ts';
import { drawRows, emptyText, jsonLines, note, noteComputed, noteCoverage, printList } from './printList.ts';

type Run = (options: Options, flags: AssetFlags) => Promise<void>;

const withChaincode = <T>(options: Options, choice: ChaincodeChoice, use: UseApi<T>): Promise<T> =>
  withLedgerApi(options, async (ask, context) => {
    await channelWithContents(context, choice);
    return use(ask, context);
  });

/** For a subcommand that combines several answers, which must all come from one snapshot. */
const withSnapshot = <T>(
  options: Options,
  choice: AssetChoice,
  use: (assets: AssetReader) => T | Promise<T>,
): Promise<T> =>
  withChaincode(options, choice, async (_ask, context) => {
    using ending = new DisposableStack();
    return await use(await openAssets(context, choice, true, ending));
  });

const listChaincodes: Run = async (options, flags) => {
  // The flags are those of one chaincode's overview, and apply to each chaincode.
  const query = parseFlags(refuseFlags, getAssetOverview, { ...scopeOf(flags), chaincode: '*' });
  if (query.mapping !== undefined) {
    throw new ConfigError('--mapping needs a chaincode.');
  }
  const { items, unmapped, hasContents } = await withLedgerApi(options, (_ask, context) =>
    requestedOverviews(context, query.channel, query),
  );
  if (!hasContents) {
    throw new ConfigError(`No arguments and values are stored. ${contentsAdvice()}`);
  }
  items.filter((one) => one.dating !== undefined || caveatsOf(one).length > 0).forEach((one) => noteCoverage(one));
  unmappedTexts(unmapped).forEach((text) => note(english(text)));
  if (flags.csv) {
    const rows = items.map(chaincodeRow);
    const headings = [...new Set([...CHAINCODE_HEADINGS, ...Object.keys(rows[0] ?? {})])];
    const cells = rows.map((row) => headings.map((name) => row[name] ?? null));
    return printParts([BYTE_ORDER_MARK, csvLine(headings), ...cells.map(csvLine)]);
  }
  return printParts([
    flags.json ? jsonLines(items) : drawRows([...CHAINCODE_HEADINGS, 'Explains'], items.map(drawnChaincodeRow)),
  ]);
};

const listAssets: Run = async (options, flags) => {
  const query = parseFlags(refuseFlags, getAssetOverview, scopeOf(flags));
  const overview = await withChaincode(options, query, (ask) => ask(getAssetOverview, query));
  const { assets, assetCount } = overview;
  const coverage = assetCount > assets.length ? cutAt(overview, assets.length) : overview;
  return printList(
    flags,
    { coverage, pages: [assets] },
    {
      ...FIGURES_TABLE,
      figures: ['Supply', 'Holders', 'Payments', 'Paid', 'Burnt', 'Minted'],
      balances: 'Supply',
      ifEmpty: 'No assets match.',
    },
  );
};

const brief = (account: Account | null) =>
  account && { id: account.id, name: account.name, identity: account.identity };

const transfers: Run = (options, flags) => {
  const { account, type, min, max, order, limit } = flags;
  const query = parseFlags(refuseFlags, listTransfers, {
    ...scopeOf(flags),
    ...typedAccount(account),
    type,
    min,
    max,
    order,
    limit,
  });
  return withSnapshot(options, query, (assets) =>
    printList(flags, allTransfers(assets, withAccountId(assets, query)), {
      ...TRANSFER_TABLE,
      ifEmpty: 'No transfers match.',
      jsonOf: ({ txId, block, time, blockTime, signer, from, to, asset, amount }) => ({
        txId,
        block,
        ...(blockTime !== undefined && { time, blockTime }),
        signer: brief(signer),
        from: brief(from),
        to: brief(to),
        asset,
        amount,
      }),
    }),
  );
};

const holders: Run = (options, flags) => {
  const { chaincode, channel, mapping, asset, block, to, perOwner, limit } = flags;
  const query = parseFlags(refuseFlags, listHolders, {
    chaincode,
    channel,
    mapping,
    asset,
    block,
    to,
    sort: flags.sort,
    perOwner,
    limit,
  });
  const { sort = 'amount' } = query;
  return withSnapshot(options, query, (assets) => {
    const list = allHolders(assets, query);
    return printList(flags, list, {
      ...holderTable(list.coverage),
      figures: ['Amount', 'Paid', 'Received'],
      balances: 'Amount',
      ifEmpty: 'No holders match.',
      jsonOf: (one) => ({
        account: brief(one.account),
        asset: one.asset,
        amount: one.amount,
        [sort]: one[sort],
        paidToSelf: one.paidToSelf,
      }),
    });
  });
};

function noteStatement(found: Statement): void {
  noteCoverage(found);
  noteComputed(
    found,
    found.assets.map(({ paidToSelf }) => ({ account: found.account, paidToSelf })),
  );
}

const statement: Run = async (options, flags) => {
  const query = parseFlags(refuseFlags, getStatement, { ...scopeOf(flags), ...typedAccount(flags.account) });
  if (flags.csv) {
    return withSnapshot(options, query, (assets) => {
      const { statement: found, parts } = statementTable(assets, query);
      noteStatement(found);
      return printParts(parts);
    });
  }
  const found = await withChaincode(options, query, (ask) => ask(getStatement, query));
  noteStatement(found);
  if (flags.json) {
    return printParts([jsonLines([found])]);
  }
  const shown = withShortNames(found);
  const tables = shown.assets.map((one) => {
    const title = terminalText(`Statement of ${accountLabel(shown.account)} for ${one.asset}`);
    return `${title}\n${drawRows(STATEMENT_HEADINGS, statementRows(one, found))}`;
  });
  return printParts([tables.join('\n') || `${emptyText(found, 'No balances or transfers match.')}\n`]);
};

const follow: Run = async (options, flags) => {
  const { account, back, at, limit } = flags;
  const direction = back ? 'back' : 'forward';
  const query = parseFlags(refuseFlags, getFlows, {
    ...scopeOf(flags),
    ...typedAccount(account),
    direction,
    at,
    limit,
  });
  const steps = await withSnapshot(options, query, (assets) =>
    largestPath(assets, withAccountId(assets, query), flags.steps ?? 1),
  );
  const first = steps[0]!;
  const omissions = [...new Map(steps.flatMap((step) => step.omissions).map((one) => [one.kind, one])).values()];
  const numbered = steps.map((step, n) => Object.assign({ step: n + 1 }, step));
  await printList(
    flags,
    { coverage: { ...first, omissions }, pages: [numbered] },
    { ...flowTable(back === true), ifEmpty: 'No transfers match.' },
  );
  const last = steps.at(-1)!;
  const doubt = last !== first && last.flows.length === 0 ? cannotTell(last) : null;
  if (doubt !== null) {
    note(`Step ${steps.length}: ${english(doubt)}`);
  }
  if (steps.some(({ isProven }) => !isProven)) {
    note('This is only a possible path, because the ledger does not say which receipt paid for which payment.');
  }
};

function largestPath(assets: AssetReader, query: FlowQuery, length: number): FlowStep[] {
  const step = assets.flows(query);
  const [largest] = step.flows;
  if (length === 1 || !largest?.account) {
    return [step];
  }
  const { account, asset, at } = largest;
  return [step, ...largestPath(assets, { ...query, account: account.id, asset, at }, length - 1)];
}

const patterns: Run = async (options, flags) => {
  const query = parseFlags(refuseFlags, listPatterns, scopeOf(flags));
  const found = await withChaincode(options, query, (ask) => ask(listPatterns, query));
  const numbered = found.items.map((one, n) => Object.assign({ number: n + 1 }, one));
  await printList(
    flags,
    { coverage: found, pages: [numbered] },
    { ...PATTERN_TABLE, ifEmpty: 'No patterns were found.' },
  );
  if (numbered.length > 0) {
    note('A pattern does not show that anybody did wrong.');
  }
};

const reconcile: Run = async (options, flags) => {
  const query = parseFlags(refuseFlags, listDiscrepancies, scopeOf(flags));
  const { found, reconciliation } = await withSnapshot(options, query, (assets) => ({
    found: assets.discrepancies(query),
    reconciliation: assets.overview(query).reconciliation,
  }));
  if (reconciliation === null) {
    noteCoverage(found);
    process.exitCode = 3;
    return;
  }
  const ifEmpty = 'No differences between transfers and written balances were found.';
  await printList(flags, { coverage: found, pages: [found.items] }, { ...DISCREPANCY_TABLE, ifEmpty });
  const { differing, unchecked } = reconciliation;
  const isCertain = hasCertainFigures(found) && unchecked === 0;
  note(
    `Transactions that differ: ${english(figureText(String(differing), isCertain))}. Transactions that could not be checked: ${unchecked}.`,
  );
  process.exitCode = found.items.length > 0 ? 2 : isCertain && cannotTell(found) === null ? 0 : 3;
};

const list: Run = (options, flags) => (flags.chaincode === undefined ? listChaincodes : listAssets)(options, flags);

/** The subcommands of `ftl assets`. */
export const RUNS = { list, transfers, holders, statement, follow, patterns, reconcile };
