import { existsSync } from 'node:fs';
import { chartValueOf, chartValues } from './chartValues.ts';
import { environmentName, flagName, OPTIONS, type OptionKey, type Options, type OptionSpec } from './options.ts';
import { parseSettings } from './parseSettings.ts';
import { readText } from '#base/readText.ts';
import { withoutUrlPassword } from '#base/urlPassword.ts';

/** An invalid option. The message names its source and the expected value. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  /** The file with unexpected content. The CLI describes it to the user. */
  readonly file: string | undefined;

  constructor(message: string, options: { readonly cause?: unknown; readonly file?: string } = {}) {
    super(message, 'cause' in options ? { cause: options.cause } : {});
    this.file = options.file;
  }
}

export interface OptionSources {
  /** The flags that were set. */
  readonly flags: Readonly<Partial<Record<OptionKey, unknown>>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The value of `--config`. The defaults are `FTL_CONFIG`, then `ftl.yaml` in the working directory if it exists. */
  readonly configFile?: string | undefined;
}

export interface LoadedOptions {
  readonly options: Options;
  /** Keys with their default value, because no source sets them. */
  readonly defaulted: ReadonlySet<OptionKey>;
  /** Keys with the value of the configuration file. */
  readonly fromFile: ReadonlySet<OptionKey>;
  readonly configFile: string | null;
}

/**
 * Merges the sources. Flags override the environment, which overrides the file.
 * @throws ConfigError for an unreadable file, an unknown key or an invalid value
 */
export function loadOptions(sources: OptionSources): LoadedOptions {
  const { file, path } = readConfigFile(sources);
  const options: Record<string, unknown> = {};
  const defaulted = new Set<OptionKey>();
  const fromFile = new Set<OptionKey>();
  for (const key of Object.keys(OPTIONS) as OptionKey[]) {
    const spec = OPTIONS[key] as OptionSpec<unknown>;
    const found = firstSet(key, spec, sources, file, path);
    if (found === undefined) {
      options[key] = spec.fallback;
      defaulted.add(key);
      continue;
    }
    if (found.isFromFile === true) {
      fromFile.add(key);
    }
    options[key] = parseOption(key, found);
  }
  return { options: options as Options, defaulted, fromFile, configFile: path };
}

export interface FoundValue {
  readonly value: unknown;
  /** The source, for messages. */
  readonly where: string;
  readonly isFromFile?: boolean;
}

/** @throws ConfigError for an invalid value */
export function parseOption(key: OptionKey, { value, where }: FoundValue): unknown {
  const spec = OPTIONS[key] as OptionSpec<unknown>;
  if (spec.namesKeyFiles && [value].flat().some(isFileContent)) {
    throw new ConfigError(
      `${where} must be the path of a file, not its content. Save it to a file, and give that path.`,
    );
  }
  const parsed = spec.type.safeParse(entriesOf(spec, { value, where }));
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    const shown = mayHoldSecret(key) ? 'invalid' : JSON.stringify(value, maskPasswords);
    throw new ConfigError(`${where} is ${shown}: ${issue?.message ?? 'invalid'}. ${spec.meaning}`);
  }
  return parsed.data;
}

function mayHoldSecret(key: string): boolean {
  const spec = (OPTIONS as Partial<Record<string, OptionSpec<unknown>>>)[key];
  return spec?.secret === true || spec?.mayHoldToken === true || spec?.entry !== undefined;
}

/** Hides the whole value of an option that may hold a secret, such as `networks`, which contains other options. */
function maskPasswords(key: string, value: unknown): unknown {
  if (mayHoldSecret(key)) {
    return '***';
  }
  return typeof value === 'string' ? withoutUrlPassword(value) : value;
}

/** Matches text that looks like the content of a file (JSON, YAML, PEM or Base64) rather than a path. */
const CONTENT = /["']\s*:|\w\w:(?:\s|$)|^\{\w+:|-----BEGIN|[A-Za-z\d+]{70}/;

const isFileContent = (value: unknown): boolean =>
  typeof value === 'string' ? CONTENT.test(value) && !existsSync(value) : typeof value === 'object' && value !== null;

/** Reads the value of a list option in the same way from every source. Other values are unchanged. */
function entriesOf({ list, mayBeBlank }: OptionSpec<unknown>, { value, where }: FoundValue): unknown {
  if (list === undefined || (typeof value === 'object' && !Array.isArray(value))) {
    return value;
  }
  return [value].flat().flatMap((given: unknown): unknown[] => {
    if (typeof given !== 'string') {
      return [given];
    }
    if (given === '[]') {
      return [];
    }
    const entries = list(given);
    if (entries.length === 0 && !mayBeBlank) {
      throw new ConfigError(`${where} has an empty value. Add an entry, or write [] for an empty list.`);
    }
    return entries;
  });
}

function firstSet(
  key: OptionKey,
  spec: OptionSpec<unknown>,
  sources: OptionSources,
  file: Readonly<Record<string, unknown>>,
  path: string | null,
): FoundValue | undefined {
  const flag = sources.flags[key];
  const name = environmentName(key);
  if (flag !== undefined && spec.secret) {
    throw new ConfigError(`Secrets cannot be passed as flags. Set ${name} instead.`);
  }
  if (flag !== undefined) {
    return { value: flag, where: `--${flagName(key)}` };
  }
  const text = sources.environment[name];
  if (text !== undefined && text !== '') {
    return { value: text, where: name };
  }
  if (key in file) {
    const where = chartValues(sources.environment) === undefined ? `${key} in ${path}` : chartValueOf(key);
    return { value: file[key], where, isFromFile: true };
  }
  return undefined;
}

function readConfigFile(sources: OptionSources): { file: Readonly<Record<string, unknown>>; path: string | null } {
  const asked = sources.configFile ?? sources.environment.FTL_CONFIG;
  const path = asked ?? (existsSync('ftl.yaml') ? 'ftl.yaml' : null);
  if (path === null || path === '') {
    return { file: {}, path: null };
  }
  const content = readSettingsFile('configuration', path, parseSettings);
  if (content === null || content === undefined) {
    return { file: {}, path };
  }
  if (typeof content !== 'object' || Array.isArray(content)) {
    throw new ConfigError(`${path} must contain \`key: value\` lines.`, { file: path });
  }
  for (const key of Object.keys(content)) {
    if (!(key in OPTIONS)) {
      throw new ConfigError(`${path}: unknown key \`${key}\`. Known: ${Object.keys(OPTIONS).join(', ')}.`, {
        file: path,
      });
    }
  }
  return { file: content as Record<string, unknown>, path };
}

/** @throws ConfigError if the file cannot be read or parsed */
export function readSettingsFile(kind: string, file: string, parse: (text: string) => unknown): unknown {
  try {
    return parse(readText(file));
  } catch (cause) {
    throw new ConfigError(`Cannot read the ${kind} file ${file}: ${(cause as Error).message}`, { cause, file });
  }
}
