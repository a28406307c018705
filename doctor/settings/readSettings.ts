import { basename, extname } from 'node:path';
import { FabricConfigError } from '#node/settings/fabricConfigError.ts';
import { fieldsOf } from '#node/settings/values.ts';
import { distinctReleases, NEWER_YAML, variableOf } from '#trace/releases/goKeys.ts';
import { isAtLeast } from '#trace/releases/release.ts';
import { readBytes } from '../files/readFile.ts';
import { errorIf, type Findings } from '../findings.ts';
import type { NodeSource } from '../nodes/nodeSource.ts';
import { type GoYaml, parseGoYaml, SYNTAX_FIX, type SyntaxFlaw } from './goYaml.ts';
import { readAsFtl } from './readAsFtl.ts';
import { readAsGo } from './readAsGo.ts';
import type { Reading } from './reading.ts';

export interface Readings {
  /** One for each program that may read the files, the newest release last. */
  readonly all: readonly Reading[];
  /** Whether the files prove which defaults apply. */
  readonly areDefaultsProven: boolean;
}

/** The first release whose orderer accepts a tab at the start of any blank line or comment. */
const ACCEPTS_TABS = '3.1.6';
const NO_FILE: GoYaml = { content: null, flaw: null };
/** Fabric's largest sample file has less than 50 KiB. */
const MAX_BYTES = 256 * 1024;
const READABLE = new Set(['.yaml', '.yml', '.json']);
/** Every copy of Go's sample file has this section, and files for FTL's nodes do not need it. */
const OF_GO = { peer: ['chaincode', 'system'], orderer: ['general', 'bccsp'] } as const;

/** Reads a node's file and variables. Null if they cannot be read, which is reported. */
export function readSettings(source: NodeSource, findings: Findings): Readings | null {
  const { kind, configFile, variables, service } = source;
  const yaml = configFile === null ? NO_FILE : parseFile(configFile, findings);
  if (yaml === null) {
    return null;
  }
  const top = fieldsOf(yaml.content?.yaml12);
  const isFtl =
    /\bftl\b/.test(service?.image ?? '') ||
    (!source.isKnownImage &&
      (top.has('ftl') || variables.keys().some((name) => name.startsWith(variableOf(kind, 'ftl.')))));
  if (isFtl) {
    return ftlReadings(source, findings);
  }
  if (yaml.flaw?.isProven === false) {
    const reason = `FTL cannot read the settings: ${yaml.flaw.reason}. Go may accept it. Indent the lines within brackets or quotes.`;
    findings.skip(configFile!, reason);
    return null;
  }
  const releases = distinctReleases(source.release);
  const mayAcceptTab = kind === 'orderer' && isAtLeast(releases.at(-1), ACCEPTS_TABS);
  if (yaml.flaw !== null && !(yaml.flaw.isStrayTab && mayAcceptTab)) {
    return unreadable(configFile!, yaml.flaw, findings);
  }
  // Outside Compose, nothing tells whose program reads a short file.
  const [section, inner] = OF_GO[kind];
  const addsSample = service === null && !fieldsOf(top.get(section)).has(inner);
  const input = { kind, content: yaml.content, variables, addsSample };
  const all = bestFitting(releases.map((release) => readAsGo(input, release)));
  checkSyntax(source, yaml, all, findings);
  const hasImageFile = source.isKnownImage && source.locate(`${kind === 'peer' ? 'core' : kind}.yaml`) === 'absent';
  return { all, areDefaultsProven: configFile === null ? hasImageFile : !addsSample };
}

function parseFile(file: string, findings: Findings): GoYaml | null {
  if (!READABLE.has(extname(file))) {
    findings.skip(file, 'FTL reads the settings of a node only from YAML and JSON.');
    return null;
  }
  const bytes = readBytes(file, findings);
  if (bytes !== null && bytes.length > MAX_BYTES) {
    findings.skip(file, "FTL reads a node's settings only from a file of at most 256 KiB.");
    return null;
  }
  return bytes === null ? null : parseGoYaml(bytes);
}

const refused = ({ objections }: Reading) =>
  objections.filter(({ stops, type }) => stops && type !== 'value').map(({ name }) => name);

/** An orderer refuses keys of other releases, so its file tells which releases it is meant for. */
function bestFitting(readings: readonly Reading[]): Reading[] {
  const best = readings.toReversed().toSorted((a, b) => refused(a).length - refused(b).length)[0]!;
  return readings.filter((one) => refused(one).join() === refused(best).join());
}

/** Reports syntax that only some of Go's parsers refuse. */
function checkSyntax(
  { kind, configFile }: NodeSource,
  yaml: GoYaml,
  all: readonly Reading[],
  findings: Findings,
): void {
  const first = NEWER_YAML[kind];
  const areNewer = new Set(all.map(({ release }) => isAtLeast(release, first)));
  const report = (stops: boolean, problem: string, fix: string) =>
    findings.add(errorIf(stops), { code: 'syntax', file: configFile!, problem, fix });
  if (yaml.repeatedKey !== undefined) {
    const problem = `Line ${yaml.repeatedKey} repeats a key. From Fabric ${first} on, the ${kind} does not start with that. Earlier releases read only the last value.`;
    report(!areNewer.has(false), problem, 'Keep only one of the two.');
  }
  const acceptTab = new Set(all.map(({ release }) => isAtLeast(release, ACCEPTS_TABS)));
  if (yaml.flaw !== null && acceptTab.has(false)) {
    const problem = `In ${basename(configFile!)}, ${yaml.flaw.reason}. Before Fabric ${ACCEPTS_TABS}, the orderer does not start with that.`;
    report(!acceptTab.has(true), problem, SYNTAX_FIX);
  } else if (yaml.tabAfterComment !== undefined && areNewer.has(false)) {
    const problem = `Line ${yaml.tabAfterComment} starts with a tab. Before Fabric ${first}, the ${kind} does not start with that.`;
    report(!areNewer.has(true), problem, SYNTAX_FIX);
  }
}

function ftlReadings(source: NodeSource, findings: Findings): Readings | null {
  try {
    return { all: [readAsFtl(source)], areDefaultsProven: true };
  } catch (error) {
    if (!(error instanceof FabricConfigError)) {
      throw error;
    }
    const { configFile, variables } = source;
    const isProven = error.code === 'unreadable';
    // The parser's words about a variable may quote a secret.
    const reason = isProven
      ? error.message.replace(`cannot read ${configFile}: `, '')
      : error.message.replace(/:[^]*| \(environment.*/, '');
    const file = (isProven ? undefined : variables.get(reason.split(' ')[0]!)?.file) ?? configFile ?? source.file;
    return unreadable(file, { reason, fix: SYNTAX_FIX, isProven }, findings);
  }
}

function unreadable(file: string, { reason, fix, isProven }: SyntaxFlaw, findings: Findings): null {
  const problem = `The settings in ${basename(file)} cannot be read: ${reason}.`;
  findings.add(errorIf(isProven), { code: 'syntax', file, problem, fix });
  findings.skip(file, 'The other settings of this node depend on it.');
  return null;
}
