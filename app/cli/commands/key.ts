import { Command } from 'commander';
import { terminalJson } from '#base/terminalText.ts';
import { parseInput } from '#server/http/parseInput.ts';
import { KEY_CSV_HEADING, keyCsvRows } from '#server/keys/keyCsv.ts';
import { keyEntries, keyHistoryPage } from '#server/keys/keyPages.ts';
import { KeyHistoryQuery } from '#server/keys/schemas.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { issueText } from '../issueText.ts';
import { drawKeyHistory } from '../keyDrawing.ts';
import { withStore } from '../refreshedStore.ts';

interface Flags {
  readonly channel?: string;
  readonly collection?: string;
  readonly block?: string;
  readonly only?: string;
  readonly limit: number;
  readonly json?: true;
  readonly csv?: true;
}

export function keyCommand(): Command {
  const command: Command = new Command('key')
    .description('Show the history of a key: its versions, failed attempts and gaps')
    .argument('<chaincode>', 'chaincode that owns the key')
    .argument('<key...>', 'key as traces show it, or the object type and attributes of a composite key')
    .option('--channel <name>', 'channel; required only if the key exists in several channels')
    .option('--collection <name>', 'private data collection; the key is then its hash in hex')
    .option('--block <number>', 'show the key as it was after this block')
    .addOption(new OptionWithValues('--only <kind>', 'only versions, or only failed attempts', ['versions', 'failed']))
    .option('--limit <number>', 'number of entries to show', wholeNumber(1, 1000), 50)
    .option('--json', "print the key's state and these entries as JSON")
    .option('--csv', 'print the whole history as CSV');
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl key basic item22
  ftl key basic item22 --block 80 --json | jq -r .version.value.text
  ftl key marbles color~name blue marble1 --csv

Values are shown if the contents of the chaincode are collected.

Exit status: 0 if found, 1 if not found or in several channels.`,
    )
    .action(async (chaincode: string, [first = '', ...attributes]: readonly string[]) => {
      const { channel, collection, block, only, limit, json, csv } = command.opts<Flags>();
      if (json && csv) {
        command.error('error: use either --json or --csv');
      }
      const key = attributes.length === 0 ? first : compositeKey(first, attributes);
      const parsed = parseInput(KeyHistoryQuery, { chaincode, key, channel, collection, block, only, limit });
      if ('issues' in parsed) {
        command.error(issueText(parsed.issues));
      }
      await withStore(optionsOf(command, STORE_OPTIONS).options, async (store) => {
        const read = store.contents.bind(store);
        const page = await keyHistoryPage(store, read, parsed.data);
        if (!csv) {
          const drawn = () => drawKeyHistory(page, parsed.data.block);
          process.stdout.write(json ? `${terminalJson(page, 2)}\n` : drawn());
          return;
        }
        const name = { channel: page.channel, namespace: chaincode, collection, key };
        process.stdout.write(KEY_CSV_HEADING + keyCsvRows(name, page));
        for (let { next } = page; next !== null; ) {
          const more = await keyEntries(store, read, name, { ...parsed.data, limit: 1000, cursor: next });
          process.stdout.write(keyCsvRows(name, more));
          ({ next } = more);
        }
      });
    });
}
