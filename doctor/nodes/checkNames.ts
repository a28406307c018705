import { nearest } from '#base/nearest.ts';
import { shortened } from '#base/terminalText.ts';
import { type GoKind, keysOfRelease } from '#trace/releases/goKeys.ts';
import { isBefore, isExact, isMaintained, NEWEST_RELEASE, newestPatchOf } from '#trace/releases/release.ts';
import { scalarText } from '../files/readFile.ts';
import { entryAt } from '../files/scanFolders.ts';
import { errorIf, type Findings } from '../findings.ts';
import { checkLists } from '../settings/checkLists.ts';
import { FTL_KEYS } from '../settings/readAsFtl.ts';
import { hasAllKeysOf, releaseRangeText } from '../settings/goReleases.ts';
import type { Objection } from '../settings/reading.ts';
import type { NodeSetup } from './nodeSetup.ts';

/** Variables of the peer command, of chaincode, and of the test network's scripts. */
const OF_OTHER_PROGRAMS =
  /^(?:CORE_PEER_TLS_SERVERHOSTOVERRIDE|ORDERER_(?:CA|ADDRESS|HOME|HOST|ADMIN_TLS_(?:SIGN_CERT|PRIVATE_KEY)))$/;
/** The search for a similar name is slow. */
const MAX_NAMES = 100;
const TLS_FILE = /^(?:peer\.tls\.(?:cert|key|rootcert)\.file|General\.TLS\.(?:Certificate|PrivateKey))$/;
const MEANT_AS_TRUE = /^\W*(?:true|yes|y|on|enabled?)\W*$/i;
const EXAMPLES: Readonly<Record<GoKind | 'section', string>> = {
  text: 'a single value',
  path: 'a single path',
  texts: 'a list',
  paths: 'a list of paths',
  structure: 'a list or map',
  section: 'a section with keys',
  switch: 'true or false',
  count: 'a whole number',
  integer: 'a whole number',
  port: 'a port number',
  number: 'a number',
  duration: 'a duration such as 30s',
  size: 'a size such as 1 MB',
};

type Of<Type> = Extract<Objection, { type: Type }>;

/**
 * Reports variables and keys that the node does not read, and values of the wrong type.
 * @param all the nodes of the set-up
 */
export function checkNames(node: NodeSetup, findings: Findings, all: readonly NodeSetup[] = []): void {
  const hasAllKeys = node.isFtl || hasAllKeysOf(node.source.release);
  const byName = Map.groupBy(
    node.readings.flatMap(({ objections }) => objections),
    ({ name }) => name,
  );
  if (byName.size > MAX_NAMES) {
    findings.skip(node.source.file, `Only the first ${MAX_NAMES} doubtful settings of ${node.name} were checked.`);
  }
  for (const [name, objections] of byName.entries().take(MAX_NAMES)) {
    const objection = objections.findLast(({ type }) => type === 'value') ?? objections.at(-1)!;
    const isUnanimous = objections.length >= node.readings.length;
    const stops = isUnanimous && objections.every((one) => one.stops);
    const file = objection.isVariable ? node.source.variables.get(name)!.file : node.source.configFile!;
    const check = { node, findings, all, file, stops };
    if (objection.type === 'value') {
      reportValue(check, objection, isUnanimous);
    } else if (!hasAllKeys && objection.type !== 'unread') {
      findings.skip(file, "FTL does not know all keys of this node's release, so it did not judge the other names.");
    } else if (isUnanimous && !OF_OTHER_PROGRAMS.test(name)) {
      reportName(check, objection);
    }
  }
  checkUnits(node, findings);
  checkLists(node, findings);
}

interface Check {
  readonly node: NodeSetup;
  readonly findings: Findings;
  readonly all: readonly NodeSetup[];
  readonly file: string;
  /** Whether no release that the node may run starts. */
  readonly stops: boolean;
}

function keysOf({ kind, readings }: NodeSetup): { readonly name: string; readonly kind: GoKind }[] {
  const { release } = readings.at(-1)!;
  const own = Object.entries(FTL_KEYS[kind]).map(([name, spec]) => ({ name, kind: spec.kind }));
  return (release === null ? own : keysOfRelease(kind, release)).filter(({ name }) => !name.endsWith('*'));
}

function reportName(check: Check, objection: Exclude<Objection, Of<'value'>>): void {
  const { node, findings, file, stops } = check;
  const { name, isVariable } = objection;
  const spelt = (key: string) => (isVariable ? node.variableOf(key) : key);
  const keys = keysOf(node).map((key) => key.name);
  // The orderer refuses an unknown section as a whole, so its name may be that of a section.
  const names = stops ? [...keys, ...new Set(keys.map((key) => key.replace(/\.\w+$/, '')))] : keys;
  const near = objection.type === 'other release' ? undefined : nearest(name, names.map(spelt));
  const key = keys.find((one) => spelt(one) === near);
  const value = scalarText(objection.written) ?? '';
  const isFatal = stops || (key !== undefined && failsWithout(check, key, value));
  const effect = `so the ${node.kind} ${stops ? 'does not start' : 'ignores it'}`;
  const [problem, fix] =
    objection.type === 'other release'
      ? [`is a setting of Fabric ${releaseRangeText(objection.span)}, ${effect}`, otherReleaseFix(node, objection)]
      : objection.type === 'unread'
        ? unreadText(node, objection)
        : [
            `is not a known setting, ${effect}`,
            near === undefined || near === name ? unknownFix(check) : `Write ${near}.`,
          ];
  const isOfFabric2 = stops && objection.type === 'other release' && objection.span.last === '2.5';
  findings.add(errorIf(isFatal), {
    code: isOfFabric2 ? 'fabric_3' : isVariable ? 'unknown_variable' : 'unknown_key',
    file,
    problem: `${shortened(name, 80)} ${problem}.`,
    fix,
  });
  if (isFatal && key !== undefined && value !== '') {
    node.assume(key, key === node.keys.tls ? MEANT_AS_TRUE.test(value) : value);
  }
}

const otherReleaseFix = ({ readings }: NodeSetup, { span: { first, last } }: Of<'other release'>): string =>
  first !== undefined && last === undefined && isBefore(readings.at(-1)!.release, first)
    ? `Upgrade the node to ${first} or later, or remove the setting until then.`
    : 'Remove it.';

/** An open tag may name a release that has the setting, and that FTL does not know. */
const unknownFix = ({ node: { source }, stops }: Check): string =>
  stops && source.isKnownImage && !isExact(source.release) && (source.release === null || isMaintained(source.release))
    ? `Remove it, or correct its name. If it is a setting of a release after ${newestPatchOf(source.release) ?? NEWEST_RELEASE}, name that release in the image's tag.`
    : 'Remove it, or correct its name.';

function unreadText({ source }: NodeSetup, { needs }: Of<'unread'>): [problem: string, fix: string] {
  const file = source.configFile === null ? "the image's orderer.yaml" : 'orderer.yaml';
  return needs === null
    ? ["has no effect, because Go's peer reads this section only from its file", 'Set it in core.yaml.']
    : [`has no effect, because ${file} has nothing under ${needs}`, `Set it in your own orderer.yaml.`];
}

/** Whether the node cannot work because a key does not get the value that was meant for it. */
function failsWithout({ node, all }: Check, key: string, meant: string): boolean {
  const effective = node.text(key);
  if (key === node.keys.tls) {
    const isNeeded =
      node.bootstrap.method === 'none' || all.some((one) => one.kind !== node.kind && one.isOn(one.keys.tls) === true);
    return isNeeded && MEANT_AS_TRUE.test(meant) && node.isOn(key) === false;
  }
  if (key === node.keys.mspId) {
    return meant !== effective && (node.lacks(key) || effective === 'SampleOrg');
  }
  if (key === node.keys.msp || (TLS_FILE.test(key) && node.isOn(node.keys.tls) === true)) {
    const location = effective === null ? 'unknown' : node.source.locate(effective);
    const isMissing = typeof location === 'string' ? location !== 'unknown' : entryAt(location.path) === 'missing';
    return meant !== effective && (isMissing || (node.lacks(key) && !key.includes('rootcert')));
  }
  return false;
}

function reportValue(check: Check, { name, written, key, kind }: Of<'value'>, isUnanimous: boolean): void {
  const { node, findings, file, stops } = check;
  const text = scalarText(written);
  const isFatal = stops || (kind === 'switch' && failsWithout(check, key, text ?? ''));
  // A value in the wrong place may be a password.
  const isShown = text !== undefined && kind !== 'section' && kind !== 'text';
  const what = isShown ? `is ${JSON.stringify(shortened(text, 40))}, which is not` : 'is not';
  const effect = stops
    ? `The ${node.kind} does not start.`
    : !isUnanimous
      ? "Only some of Fabric's releases read it."
      : `The ${node.kind} ${kind === 'switch' ? 'takes it as false' : 'cannot use it'}.`;
  const fix = kind === 'section' ? 'Set the keys below it one by one.' : `Write ${EXAMPLES[kind]}.`;
  findings.add(errorIf(isFatal), {
    code: 'bad_value',
    file,
    problem: `${name} ${what} ${EXAMPLES[kind]}. ${effect}`,
    fix,
  });
  if (isFatal) {
    const single = scalarText([written].flat()[0])?.replace(/^\[(.*)\]$/, '$1');
    node.assume(key, kind === 'path' ? (single ?? null) : null);
  }
}

/** A duration without a unit counts in nanoseconds, which nobody intends. */
function checkUnits(node: NodeSetup, findings: Findings): void {
  for (const key of keysOf(node).filter(({ kind }) => kind === 'duration')) {
    const value = node.given(key.name) ?? '';
    if (/^[1-9]\d{0,5}$/.test(value)) {
      const { name, file } = node.origin(key.name);
      const problem = `${name} is ${value} without a unit, which means nanoseconds.`;
      findings.add('warning', { code: 'bad_value', file, problem, fix: `Write ${EXAMPLES.duration}.` });
    }
  }
}
