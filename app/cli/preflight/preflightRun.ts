import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Command } from 'commander';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { OptionKey } from '#app/config/options.ts';
import { readText } from '#base/readText.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { identifyFile } from '#collector/files/identifyFile.ts';
import { tryEndpoint } from '#collector/probe/tryEndpoint.ts';
import type { DefinitionRequest } from '#fabric/client/systemChaincodes.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { collectionConfig, CollectionInput, policyMessage } from '#fabric/definitions/collectionInput.ts';
import { judgeDefinition } from '#server/preflight/definition.ts';
import type { Probe } from '#server/preflight/orderingHarm.ts';
import { judgeRelease } from '#server/preflight/release/judgeRelease.ts';
import type { Preflight, ReleasePreflight } from '#server/preflight/schemas.ts';
import { judgeUpdate } from '#server/preflight/update.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { optionsOf } from '../arguments/commandOptions.ts';
import { reportUnread } from '../imports/importFiles.ts';
import { drawChange, drawRelease } from './drawPreflight.ts';
import { reading, sortFiles } from './preflightFiles.ts';
import { askStore } from '../store/refreshedStore.ts';
import { chosenSources } from '../sources/chosenSources.ts';
import { reportLacks } from '../sources/statusOfNetwork.ts';
import { surveyNetwork } from '../sources/surveyNetwork.ts';
import { withFiles, withMemoryStore } from '../imports/withFiles.ts';
import { fitLines } from '../terminal/wrapText.ts';

const probe: Probe = async (address, tlsRoots) =>
  (await tryEndpoint({ address, tlsRoots: tlsRoots || null })).answers.at(-1);

/** Both configurations have the same sequence, so only their names can show that they were swapped. */
const seemsModified = (file: string) => /modif|updated|new/i.test(basename(file));

export async function runPreflight(command: Command, keys: readonly OptionKey[], files: string[]): Promise<void> {
  const flags = command.opts<Partial<Record<string, string>>>();
  const channel = flags.channel ?? flags.channelID;
  const { release } = flags;
  const isUpdate = files.length > 0 && (release ?? flags.name ?? flags.sequence ?? flags.version) === undefined;
  const request = isUpdate || release !== undefined ? null : await definitionOf(flags, channel);
  const { options } = optionsOf(command, keys);
  const isTyped = (key: string) => command.getOptionValueSource(key) === 'cli';
  const { proposal, original, others, taken } = await sortFiles(
    files,
    isTyped('blocks') ? options.blocks : [],
    isUpdate,
  );
  if (release !== undefined && original !== undefined) {
    throw new ConfigError(
      `${original.file} is a configuration without its block. With --release, give blocks and logs.`,
    );
  }
  if (proposal && 'config' in proposal && original && seemsModified(original.file) && !seemsModified(files[0]!)) {
    const note = `FTL takes ${files[0]} as the modified configuration, and ${original.file} as the original. If that is wrong, swap them.`;
    process.stderr.write(`• ${terminalText(note)}\n`);
  }
  // Like a block, a configuration is read instead of the store, unless a store is named.
  const replacesStore = original !== undefined && !isTyped('store');
  const sources = chosenSources(
    command,
    options,
    others.filter((file) => !taken.has(file) || (replacesStore && file === original.file)),
  );
  const [paths, { isLive }] = [sources.paths.filter((path) => !taken.has(path)), sources];
  let hasFailed = false;
  const judge = async (store: TraceStore): Promise<Preflight | ReleasePreflight> => {
    if (isLive) {
      const survey = await surveyNetwork({ ...options, probe: 'off', canary: [], canarySubmit: [] }, store);
      hasFailed = reportLacks(survey) || hasFailed;
    }
    if (release !== undefined) {
      return judgeRelease(store, release);
    }
    return request
      ? judgeDefinition(store, request, original?.config)
      : judgeUpdate(store, proposal!, { channel, probe: flags.probe ? probe : undefined, original: original?.config });
  };
  const judgeFiles = () =>
    withFiles(options, { paths, quiet: true }, (store, imported) => {
      reportUnread(imported);
      hasFailed = imported.errors.length > 0;
      return judge(store);
    });
  const result = await (paths.length > 0
    ? judgeFiles()
    : isLive || replacesStore
      ? withMemoryStore(judge)
      : askStore(options, judge));
  const [drawn, isRefused, isUnknown] =
    'outcome' in result
      ? [drawRelease(result), false, result.outcome === 'unknown']
      : [drawChange(result), result.acceptance === 'refused', false];
  process.stdout.write(`${flags.json ? terminalJson(result) : fitLines(drawn)}\n`);
  process.exitCode = result.isHarmful || isRefused ? 1 : hasFailed || isUnknown ? 2 : 0;
}

async function definitionOf(flags: Partial<Record<string, string>>, channelId?: string): Promise<DefinitionRequest> {
  const { name, version, sequence, endorsementPlugin = '', validationPlugin = '' } = flags;
  if (!channelId || !name || !version || sequence === undefined) {
    throw new ConfigError(
      'Give the file of an update before the options, or --channelID, --name, --version and --sequence of a definition, or --release.',
    );
  }
  const file = flags.collectionsConfig;
  const collections = CollectionConfigPackage.of(file ? await reading(file, () => readCollections(file)) : []);
  const validationParameter = await reading('--signature-policy', () => policyMessage(flags).serializeBinary());
  const fields = { version, endorsementPlugin, validationPlugin, validationParameter, collections };
  return {
    channelId,
    name,
    definition: { ...fields, sequence: Number(sequence), initRequired: 'initRequired' in flags },
  };
}

function readCollections(file: string) {
  try {
    const json: unknown = JSON.parse(readText(file), withKnownCase);
    return CollectionInput.array().parse(json).map(collectionConfig);
  } catch (error) {
    const kind = identifyFile(readFileSync(file), file);
    throw kind === null || kind.id === 'collections'
      ? error
      : new Error(`The file is ${kind.what}, not a list of collections.`);
  }
}

const FIELDS = [...Object.keys(CollectionInput.shape), 'signaturePolicy', 'channelConfigPolicy'];
const fieldOf = (key: string) => FIELDS.find((field) => field.toLowerCase() === key.toLowerCase()) ?? key;

/** Go ignores the case of a field's name. */
const withKnownCase = (_: string, value: object | null) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [fieldOf(key), one]))
    : value;
