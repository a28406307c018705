import { Command, Option } from 'commander';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { Ask } from '#server/http/ask.ts';
import type { QueryOf } from '#server/http/signature.ts';
import { KEY_CSV_HEADING, keyCsvRows } from '#server/keys/keyCsv.ts';
import { collectionsWith } from '#server/keys/keyNames.ts';
import { getKeyHistory } from '#server/keys/routes.ts';
import { compositeKey, looksLikeHash } from '#trace/keys/keyParts.ts';
import { hashOfKey } from '#trace/keys/privateHashes.ts';
import type { TraceReader } from '#trace/reader.ts';
import { namesFor } from '#ledger/names/withNames.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { type CommandContext, withApi } from '../api/withApi.ts';
import { printValueCheck, readValue } from '../keys/checkValueRun.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { drawKeyHistory } from '../keys/keyDrawing.ts';
import { printKeyList } from '../keys/keyListRun.ts';
import { addLineageFlags, asksLineage, hasLineageDetails, type LineageFlags } from '../keys/lineageFlags.ts';
import { withStore } from '../store/refreshedStore.ts';
import { keyOfNames } from '../keys/keyOfNames.ts';

interface Flags extends LineageFlags {
  readonly channel?: string;
  readonly collection?: string;
  readonly block?: string;
  readonly only?: string;
  readonly checkValue?: string;
  readonly related?: true;
  readonly limit: number;
  readonly json?: true;
  readonly csv?: true;
}

export function keyCommand(): Command {
  const command: Command = new Command('key')
    .description('Show the history of a key, or what its record was made from and went into')
    .argument('<chaincode>', 'chaincode that owns the key')
    .argument(
      '[key...]',
      'key as traces show it, or the object type and attributes of a composite key; omit it to list the keys',
    )
    .option('--channel <name>', 'channel; required only if the key exists in several channels')
    .option('--collection <name>', 'private data collection; the key is then the plain key or its hash in hex')
    .option('--block <number>', 'show the key as it was after this block')
    .addOption(new OptionWithValues('--only <kind>', 'only versions, or only failed attempts', ['versions', 'failed']))
    .addOption(
      new Option(
        '--check-value <file>',
        'compare a private value with the hashes in the ledger; - reads standard input',
      ).conflicts(['csv', 'only']),
    )
    .addOption(
      new Option('--related', 'show the records that this record names, and the records that name it').conflicts([
        'csv',
        'only',
        'collection',
        'checkValue',
        'madeFrom',
        'wentInto',
        'recall',
        'fields',
      ]),
    )
    .option('--limit <number>', 'number of entries to show', wholeNumber(1, 1000), 50)
    .option('--json', "print the key's state and these entries as JSON, or a line for each record of its lineage")
    .option('--csv', 'print the whole history or lineage as CSV');
  addLineageFlags(command);
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl key basic item22
  ftl key basic item22 --block 80 --json | jq -r .version.value.text
  ftl key marbles color~name blue marble1 --csv
  ftl key private customer17 --collection assetCollection
  ftl key private customer17 --collection assetCollection --check-value customer17.json
  ftl key basic
  ftl key orders order-17 --related
  ftl key goods bag-1 --made-from
  ftl key goods cherries-3 --recall --holder-field holder --csv
  ftl key goods --fields

With --made-from, --went-into and --recall, --json prints a line for each record, and --csv a row. Both list all records unless
--limit is given. If the list may be incomplete, standard error says why. With --recall, it also names the groups of
other connected records, and --steps lists their records.

A client's name, such as bob, @bob or Org1MSP/bob, can stand for its client ID. --json and --csv have the IDs themselves.

Values are shown if the contents of the chaincode are collected. Private keys and values are hashed on this machine, and are not stored.

Exit status: 0 if found, 1 if not found or in several channels, 2 if a lineage or the related records may be incomplete.
With --check-value: 0 if the value matches the last write, 2 if it matches only an earlier version, 3 if it matches no version,
4 if FTL lacks versions or hashes to decide.`,
    )
    .action(async (chaincode: string, [first, ...attributes]: readonly string[]) => {
      const flags = command.opts<Flags>();
      const { channel, collection, block, only, checkValue, limit, json, csv } = flags;
      if (json && csv) {
        command.error('error: use either --json or --csv');
      }
      if (checkValue !== undefined && collection === undefined) {
        command.error('error: --check-value is for private data, so it needs --collection');
      }
      const { options } = optionsOf(command, STORE_OPTIONS);
      const written = attributes.length === 0 ? first : compositeKey(first!, attributes);
      if (asksLineage(flags)) {
        // The other forms of the command start faster without the ledger index.
        const { printLineage } = await import('../keys/printLineage.ts');
        await printLineage(command, options, chaincode, written);
        return;
      }
      if (hasLineageDetails(flags)) {
        command.error(
          'error: --depth, --life, --steps and the choice of fields need --made-from, --went-into, --recall or --fields',
        );
      }
      if (flags.related) {
        const { printRelated } = await import('../keys/printRelated.ts');
        await printRelated(command, options, chaincode, written);
        return;
      }
      if (written === undefined) {
        if ((collection ?? block ?? only) !== undefined) {
          command.error('error: --collection, --block and --only need a key');
        }
        const format = json ? 'json' : csv ? 'csv' : 'table';
        await withStore(options, (store) => printKeyList(store, { chaincode, channel, limit, format }));
        return;
      }
      // A private key is hashed before it is checked, because it may be longer than the keys that records keep.
      const key = collection === undefined || written === '' || looksLikeHash(written) ? written : hashOfKey(written);
      const query = parseFlags(command, getKeyHistory, { chaincode, key, channel, collection, block, only, limit });
      const value = checkValue === undefined ? null : await readValue(checkValue);
      await withApi(options, (ask, { store }) => printKey(ask, store, query, flags, value));
    });
}

async function printKey(
  ask: Ask<CommandContext>,
  store: TraceReader,
  asked: QueryOf<typeof getKeyHistory>,
  { json, csv }: Flags,
  value: Uint8Array | null,
) {
  const query = asked.collection === undefined ? { ...asked, key: await keyOfNames(store, asked) } : asked;
  const page = await ask(getKeyHistory, query);
  const name = { channel: page.channel, namespace: page.namespace, collection: page.collection, key: page.key };
  async function* laterPages() {
    for (let { next } = page; next !== null; ) {
      const more = await ask(getKeyHistory, {
        ...query,
        channel: name.channel,
        key: name.key,
        limit: 1000,
        cursor: next,
      });
      yield more;
      ({ next } = more);
    }
  }
  if (value !== null) {
    const pages = [page, ...(await Array.fromAsync(laterPages()))];
    const whole = { ...page, items: pages.flatMap(({ items }) => items), gaps: pages.flatMap(({ gaps }) => gaps) };
    process.exitCode = printValueCheck(value, whole, { block: query.block, json: json === true });
  } else if (csv) {
    process.stdout.write(KEY_CSV_HEADING + keyCsvRows(name, page));
    for await (const more of laterPages()) {
      process.stdout.write(keyCsvRows(name, more));
    }
  } else if (json) {
    process.stdout.write(`${terminalJson(page, 2)}\n`);
  } else {
    process.stdout.write(drawKeyHistory(page, query.block, await namesFor(store, page)));
    const collections = query.collection === undefined ? await collectionsWith(store, { ...query, ...name }) : [];
    if (collections.length > 0) {
      const list = terminalText(collections.join(', '));
      process.stdout.write(`A private key of this name was written in ${list}. Use --collection to see it.\n`);
    }
  }
}
