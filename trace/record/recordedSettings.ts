import { REMOVED } from '#base/redaction.ts';

// Decides which settings of a node a record may hold. A text is kept only under a name that is known to hold harmless texts, so that a
// secret stays out whatever it is called.

/** The version of these rules, which a record with settings states as `settings_rules`. */
export const SETTINGS_RULES = 2;

const SECTIONS =
  /^(?:peer|chaincode|ledger|vm|operations|metrics|general|(?:file|ram)ledger|debug|consensus|channelparticipation|admin|kafka|ftl)\./i;
const NAME = /^[\w.-]{1,200}$/;
const SECRET_NAME =
  /pass|pwd|pin(?:code)?\b|puk\b|secret|token|credential|user|login|(?<!pre)auth$|code$|bccsp|key(?:id)?$|\.pem|env(?:ironment)?\b/i;
/** Fabric's own names that only look like those of secrets. */
const HARMLESS_NAME =
  /\.blockcensorshiptimeoutkey$|\.bccsp\.(?:default|(?:sw|pkcs11)\.(?:hash|security|library|softwareverify|immutable|filekeystore\.keystore(?:path)?))$/i;
/** The ends of the names whose values are addresses, paths and keywords. */
const NAME_OF_TEXT = new RegExp(
  `(?:${[
    String.raw`address|endpoint|bootstrap|brokers|\.dns(?:search)?|extrahosts|hostoverride|overrides\.(?:from|to)`,
    String.raw`files?|path|dir|location|library|keystore|certificates?|rootcas`,
    String.raw`^peer\.id|networkid|mspid|topicids|\.name|prefix|systemchannel|bucket|region`,
    String.raw`policy|provider|mode|type|method|mechanism|network|database|level|shim|role|runas|richqueries|version`,
    String.raw`\.default|\.hash|\.builder|\.runtime|^chaincode\.system\.\w+|capadd|capdrop|securityopt|cgroupparent|cpuset\w+`,
  ].join('|')})$`,
  'i',
);
/** Nothing, a switch, a number, a duration or a size. */
const QUANTITY =
  /^(?:|\[\]|null|true|false|-?\d{1,19}(?:\.\d+)?(?:e[+-]?\d+)?(?: ?[kmg]i?b?)?|-?(?:[\d.]{1,12}(?:[nuµm]?s|m|h)){1,4})$/i;
/** This excludes URLs with credentials or a query, keys in PEM, and long tokens. */
const PLAIN_TEXT = /^(?!.*\w{32})[\p{L}\w./\\:, [\]$()-]{0,1000}$/u;
const IMAGE_WITH_DIGEST = /^[\w./:-]{1,200}@sha256:[\da-f]{64}$/;
const LOG_FORMAT = /^(?!.*\w{32})(?=.*%\{\w+)[ -~]{1,300}$/;
/** Several times the number of Fabric's keys. */
const MAX_SETTINGS = 1000;

/** No record shows whether such a setting is set. */
export const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && !HARMLESS_NAME.test(name);

function isHarmless(name: string, value: string): boolean {
  if (/\.log(?:ging\.)?format$/i.test(name)) {
    return value === 'json' || value === '' || LOG_FORMAT.test(value);
  }
  return QUANTITY.test(value) || (NAME_OF_TEXT.test(name) && (PLAIN_TEXT.test(value) || IMAGE_WITH_DIGEST.test(value)));
}

/**
 * Lists settings as `name=value`. A secret's name is left out. Any other value that may hold a secret becomes `(removed)`, so that nobody
 * takes the setting for unset.
 */
export function recordedSettings(entries: Iterable<readonly [name: string, value: string]>): string[] {
  return Iterator.from(entries)
    .filter(([name]) => NAME.test(name) && SECTIONS.test(name) && !isSecretName(name))
    .map(([name, value]) => `${name}=${isHarmless(name, value) ? value : REMOVED}`)
    .take(MAX_SETTINGS)
    .toArray();
}

const MAX_DEPTH = 10;
const listOf = (values: readonly string[]): string => `[${values.join(' ')}]`;

/** Flattens a value of YAML. A list is written as Go prints it. A list of maps gives one list for each field. */
export function flatSettings(name: string, value: unknown, depth = 0): [name: string, value: string][] {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    return [[name, String(value)]];
  }
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) {
    return [];
  }
  if (!Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, inner]) => flatSettings(`${name}.${key}`, inner, depth + 1));
  }
  const items = value.flatMap((item) => flatSettings(name, item, depth + 1));
  const fields = Map.groupBy(items, ([field]) => field);
  return items.length === 0
    ? [[name, '[]']]
    : Array.from(fields, ([field, own]) => [field, listOf(own.map(([, one]) => one))]);
}

const FIRST_SECTIONS = /^(?:peer|chaincode|ledger|General|FileLedger|ChannelParticipation)\./;
const FIRST_SECRET = /pass|pwd|pin\b|secret|token|credential|user|bccsp|key$|\.pem|builders/i;
const FIRST_PLAIN = /^(?!.*\w{32})[\w./:, [\]-]{0,200}$/;

/**
 * Whether a record without `settings_rules` has this entry exactly as a newer record would have it. Only such entries can be compared
 * between the two, because the first rules kept fewer settings, and misread a peer's lists and folded lines.
 */
export function isKeptByFirstRules(name: string, value: string): boolean {
  const isOfPeer = /^[a-z]/.test(name);
  const isMisread = isOfPeer && (/\.(?:addressoverrides|authfilters|decorators)\b/.test(name) || /^[[:]| /.test(value));
  const isInBoth = recordedSettings([[name, value]])[0] === `${name}=${value}`;
  return FIRST_SECTIONS.test(name) && !FIRST_SECRET.test(name) && FIRST_PLAIN.test(value) && !isMisread && isInBoth;
}
