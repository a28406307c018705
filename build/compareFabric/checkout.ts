import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

export class NotACheckout extends Error {}

/** Values by name. */
export type Facts = ReadonlyMap<string, string>;

/** A key that the sample file lacks, or has without a value. */
export const NO_VALUE = '(no value)';

export interface Checkout {
  readonly release: string | undefined;
  readonly settings: Readonly<Record<'peer' | 'orderer', Facts>>;
  readonly metrics: Facts;
  readonly acls: Facts;
  readonly dependencies: Facts;
  /** The string literals of the nodes' code, with `%v` for every verb, each with the log levels at which it is written. */
  readonly messages: Facts;
}

/** Fabric's own libraries write into the nodes' logs too. */
const SOURCES = [
  '{cmd,common,core,discovery,gossip,internal,msp,orderer,pkg,protoutil,bccsp}/**/*.go',
  'vendor/github.com/{hyperledger*,IBM}/**/*.go',
];
const NOT_OF_NODES = /_test\.go$|\.pb\.go$|(?:^|\/)(?:mocks?|fakes?|testdata)\//;

/** A checkout that has moved one of these files is refused, because an empty list would read as "nothing has changed". */
export function readCheckout(folder: string): Checkout {
  const read = (path: string) => {
    if (!existsSync(join(folder, path))) {
      throw new NotACheckout(`${folder} is not a checkout of Fabric that this script can read: it lacks ${path}.`);
    }
    return readFileSync(join(folder, path), 'utf8');
  };
  const sampleOf = (name: string) => flattened(parse(read(`sampleconfig/${name}.yaml`), { uniqueKeys: false }));
  const dependencies = dependenciesIn(read('go.mod'));
  const sources = globSync(SOURCES, { cwd: folder })
    .filter((path) => !NOT_OF_NODES.test(path))
    .map(read);
  const found = {
    settings: {
      peer: withKeys(sampleOf('core'), sources.flatMap(peerKeysIn)),
      orderer: withKeys(sampleOf('orderer'), ordererKeysIn(read('orderer/common/localconfig/config.go'))),
    },
    metrics: metricsIn(read('docs/source/metrics_reference.rst')),
    acls: aclsIn(read('core/aclmgmt/resources/resources.go'), read('core/aclmgmt/defaultaclprovider.go')),
    dependencies,
    messages: messagesIn(sources),
  };
  for (const [name, facts] of Object.entries({ ...found, settings: found.settings.orderer })) {
    if (facts.size === 0) {
      throw new NotACheckout(`The script finds no ${name} in ${folder}. Their format may have changed.`);
    }
  }
  return { release: /^(?:FABRIC_VER|BASE_VERSION) \??= (\S+)/m.exec(read('Makefile'))?.[1], ...found };
}

function flattened(value: unknown, name = ''): [string, string][] {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, one]) => flattened(one, name === '' ? key : `${name}.${key}`));
  }
  return [[name, value === null ? NO_VALUE : typeof value === 'string' ? value : JSON.stringify(value)]];
}

/** Adds the keys that only the code has. Go ignores the case of a key. */
function withKeys(sample: readonly [string, string][], keys: readonly string[]): Facts {
  const known = sample.map(([name]) => `${name.toLowerCase()}.`);
  const others = keys.filter((key) => !known.some((name) => name.startsWith(`${key.toLowerCase()}.`)));
  return new Map([...sample, ...others.map((key): [string, string] => [key, NO_VALUE])]);
}

const PEER_KEY =
  /(?:\b(?:viper|v|config)\.\w+\(|OrDefault\(|Key :?= )"((?:peer|chaincode|ledger|vm|operations|metrics)(?:\.\w+)+)"[,)\n]/g;

const peerKeysIn = (source: string): string[] => Array.from(source.matchAll(PEER_KEY), ([, key]) => key!);

/** The orderer decodes its file into the structure `TopLevel`. */
function ordererKeysIn(source: string): string[] {
  const structures = new Map(
    Array.from(source.matchAll(/^type (\w+) struct \{$([^]*?)^\}/gm), ([, name, body]) => [
      name,
      [...body!.matchAll(/^\t([A-Z]\w*) +(\S+)(?!.*mapstructure:"-")/gm)],
    ]),
  );
  const keysOf = (type: string, prefix: string): string[] =>
    structures.get(type)?.flatMap(([, name, inner]) => keysOf(inner!, `${prefix}${name}.`)) ?? [prefix.slice(0, -1)];
  return structures.has('TopLevel') ? keysOf('TopLevel', '') : [];
}

/** The rows of the tables for Prometheus. A name may continue in the next line, and each label has a line of its own. */
function metricsIn(reference: string): Facts {
  const metrics: { name: string; type: string; labels: string[] }[] = [];
  for (const line of reference.split('\n')) {
    const [, name = '', type = '', , label = '', ...rest] = line.split('|').map((cell) => cell.trim());
    // The tables for StatsD have no labels, and so one column less.
    if (rest.length < 2) {
      continue;
    }
    if (/^(?:counter|gauge|histogram)$/.test(type)) {
      metrics.push({ name, type, labels: [] });
    } else if (/^[a-z\d_]+$/.test(name) && metrics.length > 0) {
      metrics.at(-1)!.name += name;
    }
    if (/^[a-z]\w*$/.test(label)) {
      metrics.at(-1)?.labels.push(label);
    }
  }
  return new Map(metrics.map(({ name, type, labels }) => [name, `${type} {${labels.join(', ')}}`]));
}

const POLICIES: Readonly<Record<string, string>> = {
  CHANNELREADERS: '/Channel/Application/Readers',
  CHANNELWRITERS: '/Channel/Application/Writers',
};

/** A policy of the peer's own organisation is `Admins` or `Members`. */
function aclsIn(resources: string, defaults: string): Facts {
  const names = new Map(
    Array.from(resources.matchAll(/(\w+) += "([^"]+)"/g), ([, constant, name]) => [constant, name]),
  );
  const assignments = defaults.matchAll(/ResourcePolicyMap\[resources\.(\w+)\] = (?:\w+\.)?(\w+)/g);
  return new Map(
    Array.from(assignments, ([, constant, policy]) => [names.get(constant) ?? constant!, POLICIES[policy!] ?? policy!]),
  );
}

const dependenciesIn = (goMod: string): Facts =>
  new Map(
    Array.from(
      goMod.matchAll(/^\s*(?:require |replace )?(go|toolchain|\S+\.\S+) (v?\d\S*|go\S+|=>.*)/gm),
      ([, name, version]) => [name!, version!],
    ),
  );

/** Comments and characters come first, so that a quotation mark in them starts no literal. */
const GO_TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\])+'|(?:\.(Debug|Info|Warn|Error|Panic|Fatal)(?:ing)?[fw]?\(\s*)?(?:"((?:\\.|[^"\\\n])*)"|`([^`]*)`)/g;

const GO_VERB = /%[-+#\d.[\]]*[a-zA-Z]/g;

function messagesIn(sources: readonly string[]): Facts {
  const levels = new Map<string, Set<string>>();
  for (const source of sources) {
    // Long messages are written as sums of literals, and these packages only make an error.
    const plain = source.replaceAll(/" *\+\s*"/g, '').replaceAll(/\b(?:fmt|errors|status|shim)\.Errorf?/g, '');
    for (const [, level, quoted, raw] of plain.matchAll(GO_TOKEN)) {
      // Neither another verb nor a value that is now appended with `+` changes what a node writes.
      const text = (quoted ?? raw ?? '').replaceAll(GO_VERB, '%v').replace(/ *(?:%v)?$/, '');
      if (text.includes(' ')) {
        levels.set(text, new Set([...(levels.get(text) ?? []), ...(level === undefined ? [] : [level.toLowerCase()])]));
      }
    }
  }
  return new Map(Array.from(levels, ([text, own]) => [text, [...own].toSorted().join(', ')]));
}
