import type { Command } from 'commander';
import type { z } from 'zod';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { Options } from '#app/config/options.ts';
import { readRuleFile } from '#app/serving/ruleFile.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { withoutUrlPassword } from '#base/urlPassword.ts';
import { isServedWithSignIn } from '#server/access/signInMarker.ts';
import { given } from '#server/http/given.ts';
import { parseInput } from '#server/http/parseInput.ts';
import type { Principal } from '#server/http/principal.ts';
import { ApiProblem, invalidInput } from '#server/http/problems.ts';
import { Journal } from '#server/journal/journal.ts';
import { ruleOfFile } from '#server/rules/fileRules.ts';
import { currentRules } from '#server/rules/savedRules.ts';
import { saveEnd, saveSilence } from '#server/silences/changeSilences.ts';
import { readSilences } from '#server/silences/savedSilences.ts';
import { MATCH_FIELDS, NewSilence, type Silence, SilenceEnd } from '#server/silences/schemas.ts';
import { trailDetail } from '#server/silences/trailDetail.ts';
import { StoreError } from '#store/errors.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { withAccounts } from '../access/openAccounts.ts';
import { optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { flagOf, issueText } from '../arguments/issueText.ts';
import { askStore, withStoreToWrite } from '../store/refreshedStore.ts';
import { textTable } from '../terminal/textTable.ts';

/** FTL has not authenticated the user of the machine, so the name is recorded as not verified. */
const COMMAND_LINE: Principal = { name: 'command line', isAnonymous: true };

export async function listSilences(command: Command): Promise<void> {
  const { all = false, json = false } = command.opts<{ all?: boolean; json?: boolean }>();
  const saved = await askStore(optionsOf(command, STORE_OPTIONS).options, (store) => readSilences(new Journal(store)));
  const silences = saved.filter(({ state }) => all || state !== 'ended');
  if (json) {
    process.stdout.write(silences.map((one) => `${terminalJson(one)}\n`).join(''));
  } else if (silences.length === 0) {
    process.stderr.write(all ? 'No silences.\n' : 'No active or scheduled silences.\n');
  } else {
    process.stdout.write(textTable([['ID', 'STATE', 'FROM', 'TO', 'MATCH', 'BY', 'NOTE'], ...silences.map(rowOf)]));
  }
}

export async function addSilence(command: Command): Promise<void> {
  const { all = false, from, to, duration, note, ...flags } = command.opts<Record<string, unknown>>();
  const match = given(Object.fromEntries(MATCH_FIELDS.map((field) => [field, flags[field]])));
  const hasConditions = Object.keys(match).length > 0;
  if (all === hasConditions) {
    command.error(`error: give either --all or some of ${MATCH_FIELDS.map(flagOf).join(', ')}`);
  }
  await change(command, async (store, by, { rules: file }) => {
    const journal = new Journal(store);
    const wanted = parse(NewSilence, { match, from, to, duration, note, by });
    const ofFile = wanted.match.rule === undefined || file === '' ? [] : readRuleFile(file).map(ruleOfFile);
    const ruleIds = (await currentRules(ofFile, journal)).map(({ id }) => id);
    const silence = await saveSilence({ store, journal, ruleIds }, COMMAND_LINE, wanted);
    const period = `from ${timeText(silence.from)} to ${timeText(silence.to)}`;
    process.stderr.write(`Silenced ${terminalText(matchText(silence))} ${period}.\n`);
    process.stdout.write(`${silence.id}\n`);
    return silence;
  });
}

export async function endSilence(command: Command, id: string): Promise<void> {
  const { note } = command.opts<{ note?: string }>();
  await change(command, async (store, by) => {
    const silence = await saveEnd(new Journal(store), COMMAND_LINE, parse(SilenceEnd, { id, note, by }));
    process.stdout.write(`Silence ${silence.id} has ended.\n`);
    return silence;
  });
}

/** Saves a change, and records it in the audit trail. */
async function change(
  command: Command,
  save: (store: TraceStore, by: string | null, options: Options) => Promise<Silence>,
): Promise<void> {
  const { options } = optionsOf(command, [...STORE_OPTIONS, 'accounts', 'accountsIn', 'rules']);
  try {
    await withAccounts(command, ({ store: accounts, trail, actor }) =>
      withStoreToWrite(options, async (store) => {
        // Refuse the change if the audit trail is missing. That happens with a named network, whose store is not where the accounts are.
        if (accounts.id() === null && (await isServedWithSignIn(store))) {
          throw new ConfigError(
            `The server of this store requires sign-in, but its audit trail is not in ${accounts.location}. Name the server's accounts file with --accounts, or its top-level store in Elasticsearch with --accounts-in.`,
          );
        }
        const silence = await save(store, command.opts<{ by?: string }>().by ?? actor.by, options);
        const detail = JSON.stringify({ ...trailDetail(silence), store: withoutUrlPassword(options.store) });
        await trail.record(Date.now(), {
          ...actor,
          action: 'change',
          subject: `ftl silence ${command.name()}`,
          detail,
        });
      }),
    );
  } catch (error) {
    if (error instanceof ApiProblem && error.details.issues !== undefined) {
      command.error(issueText(error.details.issues, 'error', (path) => `${flagOf(path.replace('match.', ''))}:`));
    }
    // The API hides the path of the store. On this machine, the store's own error says more.
    throw error instanceof ApiProblem && error.cause instanceof StoreError ? error.cause : error;
  }
}

/** The operations that change silences need an HTTP request for the audit trail, so a command only uses their schemas. */
function parse<S extends z.ZodType>(schema: S, input: Record<keyof z.input<S>, unknown>): z.output<S> {
  const read = parseInput(schema, input);
  if ('issues' in read) {
    throw invalidInput(read.issues, 'body');
  }
  return read.data;
}

function rowOf(silence: Silence): string[] {
  const { id, state, from, to, created, ended } = silence;
  const period = ended !== null && ended.at < from ? ['-', '-'] : [from, ended?.at ?? to].map(timeText);
  return [id, state, ...period, matchText(silence), created.by, created.note ?? ''].map((cell) => terminalText(cell));
}

const timeText = (iso: string): string => `${iso.slice(0, 19)}Z`;

const matchText = ({ match }: Silence): string =>
  MATCH_FIELDS.flatMap((field) => (match[field] ? `${field}=${match[field].join(',')}` : [])).join(' ') || 'all';
