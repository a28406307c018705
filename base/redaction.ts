import { URL_PASSWORD } from './urlPassword.ts';

/**
 * The rules that remove secrets from text that others wrote (docs/reference/secrets.md). Each rule either consumes what it scans or scans a
 * bounded length, so the time is linear in the length of the text.
 */

export const REMOVED = '(removed)';

/** A prefilter that matches a part of every rule. Few texts match it, so most texts are scanned only once. */
const HINT =
  /pass|pwd|secret|token|pin\b|auth[os]|_auth|(?:api|private).?key|bearer|basic |:\\?\/\\?\/|%3A%2F%2F|sig(?:nature)?=|proxy=|couchdbaddress|eyJ| -[bu] |--boot|--user|@tcp|LS0tLS1|ftl_/i;

/** The end of a name whose value is a secret. `_auth` holds npm's credentials, but `client_auth` is a setting. */
const NAME = String.raw`pass(?:word|wd|phrase)?|pwd|pin|secret(?:[_-]?(?:access[_-]?)?key)?|token|(?<![a-z\d])_auth|authsession|authorization|api[ _-]?key|private[_-]?key(?:_?pem)?`;
const ENDS_WITH_NAME = new RegExp(`(?:${NAME})$`, 'i');
/** A name and what leads to its value: an assignment, the end of an XML tag, or the gap after a flag. */
const NAMED = new RegExp(
  String.raw`(?<name>${NAME})(?:(?<assignment>\\{0,3}["']?[ \t]{0,40}(?:=>|:=|[:=])[ \t]*)|(?<tag>>)| +|\\?["'], ?)`,
  'gi',
);
/** The most characters before and after a name that decide whether its value is a secret. */
const CONTEXT = 120;

/** Matches one character within a line, also if the line is inside a JSON string. */
const IN_LINE = String.raw`(?:\\[^n]|[^\\\n]|\\$)`;
/** A closing bracket does not end a password such as `{noop}abc`. */
const AFTER_BRACKET = String.raw`(?:\w[^\s"”\\]*)?`;
const QUOTED = String.raw`\\{3}".*?(?:(?<!\\)\\{3}"|$)|\\"(?:\\\\\\"|(?!\\").)*(?:\\")?|"(?:\\.|[^"\\])*"?|'[^']*'?|(?:\[\]string)?\{[^}]*\}?${AFTER_BRACKET}|\[[^\]]*\]?${AFTER_BRACKET}|<Buffer [^>]*>?`;
const VALUE = new RegExp(
  String.raw`${QUOTED}|(?:(?:Basic|Bearer|Token|ApiKey|Negotiate|NTLM|OAuth) )?(?:(?![\s"”])${IN_LINE})+`,
  'imy',
);
const REST_OF_LINE = /.+/y;
const REST_OF_ESCAPED_LINE = new RegExp(`(?:(?!")${IN_LINE})+`, 'y');
const ELEMENT_TEXT = /[^<]+(?=<\/)/y;

/** Values that say that there is no secret, or that it has been removed before. */
const NO_SECRET =
  /^(?:\(removed\)|<nil>|nil|null|true|false|\*{3,}|(\\*["'])\*{0,40}\1)(?:[,;.:)}\]]*(?:[\s"'\\”…]|$)|[,;)}\]]\W)/;
/** Go wraps errors as `failed to read password: permission denied`. Such a cause begins with one of these words. */
const START_OF_CAUSE =
  /^(?:(?:an?|the|no|not|is|must|cannot|can't|could|unable|failed|error|invalid|incorrect|wrong|bad|missing|empty|unknown|unexpected|unsupported|expired|access|permission|context|connection|open|read|dial|rpc|key|secrets?|user|identity|certificate|signature|authentication|authorization) [\w"'/[]|(?:x509|asn1|pem|tls|pkcs11|crypto\/\w+): |EOF\b)/i;

/** Tokens with these names are credentials. Any other token may be an asset, or the name of a chaincode. */
const CREDENTIAL_TOKEN = /(?:access|auth|api|bearer|refresh|session|security|vault|jwt|oauth|(?<![a-z])id)[_.-]?$/i;
/** A number, a version, a port, or the hash in the ID of a package. */
const NUMBER_OR_HASH = /^\\*["']?(?:v?\d{1,10}(?:\.\d+){0,3}|[\da-f]{64}|[\da-f]{8}…)(?![\w+/=-])/;
/** What precedes the end of a chaincode's name or label, such as `Pass` in `chaincode boardingPass:1.0`. */
const IN_CHAINCODE_NAME = /\bchaincode [('"]?[\w.+-]*$/;
/** At least 12 characters that are not only a word, or a code such as `MVCC_READ_CONFLICT`. */
const RANDOM_TEXT = /^\\*["']?(?!(?:[A-Z]?[a-z]+|[A-Z]+(?:_[A-Z]+)+)(?![\w+/=-]))[\w.~+/=-]{12}/;

/** The first group of each rule is kept. */
const KEY_RULES: readonly RegExp[] = [
  /(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)(?!-----END|\(removed\))[^]+?(?=-----END|$)/g,
  // Private keys in Base64, as in Microfab's identities and in Kubernetes' Secrets: PKCS #8, EC and RSA.
  /()LS0tLS1CRUdJTiB(?:QUklWQVRF|FQyBQUklW|SU0EgUFJJ)[\w+/=-]+/g,
];
const FORM_RULES: readonly RegExp[] = [
  URL_PASSWORD,
  // A URL that was cut off before its `@`. A number is a port.
  /(:\/\/[^\s:/@"[]{0,200}:)(?!(?:\d+|port|PORT)(?![\w%])|\*{3}|\(removed\))(?:(?!:\/\/)[^\s"”@…]){1,200}(?=…|$)/g,
  // A URL with escaped slashes, as PHP and some Java libraries write it in JSON.
  /(:\\\/\\\/[^\s:/"]{0,200}:)[^\s"/]{1,200}(?=@)/g,
  // A URL that is a parameter of another URL.
  /(%3A%2F%2F(?:(?!%2F|%3A)[\w%.~+-]){0,200}%3A)(?:(?!%2F)[\w%.~+!*-]){1,200}(?=%40)/gi,
  // The signature of a URL that gives access to a file in Azure, S3 or Google's storage.
  /((?:[?&]|\\u0026)(?:sig|(?:X-Amz-|X-Goog-)?Signature)=)[\w%+/=-]{8,}/gi,
  // A proxy, and the address of a peer's CouchDB, are given without a scheme.
  /((?:proxy=|couchdbaddress\\?"?[:=] ?)\\?["']?[^\s:/"]{1,200}:)(?!\/\/)[^\s"]{1,200}(?=@)/gi,
  // An access token in place of the user, as Git hosts accept it.
  /(:\/\/)[\w%.~-]{20,500}(?=(?::\(removed\))?@)/g,
  // The MySQL database of a Fabric CA.
  /(?<![^\s"])([^\s":]+:)[^\s"]{1,200}(?=@tcp\()/g,
  // A password in quotation marks, as Go's `%q` and the statements of databases write it.
  /(\bpass(?:word|wd|phrase) (?:is )?)(?:"[^"\n]{1,200}"|\\"[^"\\]{1,200}\\"|'[^'\n]{1,200}')/gi,
  // The first administrator of a Fabric CA, and the user of curl.
  /((?: -[bu]|--boot|--user)[ =]"?[^\s:]{1,200}:)(?!\/\/)[^\s"”]+/g,
  // The scheme of a header without its name. `bearer instrument` and the chaincode `basic` are ordinary words.
  /(\b(?:Bearer|BEARER) |\bbearer (?![a-z]{8,15}\b))(?!authentication|authorization)[\w.~+/=-]{8,}/g,
  // In looser spellings, such as `bearer token: …`, only a value with a digit counts as a token.
  /(\bbearer(?: token)?(?:[:= \t]|%20)[ \t]{0,3}\\?["']?)(?=[\w.~+/=|-]{0,100}\d)[\w.~+/=|-]{8,}/gi,
  /(\bBasic )(?![A-Z]?[a-z]+\b)(?:[A-Za-z\d+/]{4}){2,250}(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?(?![\w+/=])/g,
  /()(?<![\w-])eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*/g,
  // Matches FTL's own tokens. A capital letter is required, so that metric names with the same prefix do not match.
  /(\bftl_)(?=[\w-]{0,42}[A-Z])[\w-]{40,}/g,
];
const CUT_RULES: readonly RegExp[] = [
  /(…)[^…]+?(?=-----END [A-Z ]{0,30}PRIVATE KEY)/g,
  // The rest of a name or of `Bearer` takes its value with it. A shortened ID is not a cut.
  /(?<!\b[\da-f]{8})(…)(?!\(removed\))(?:[\w"'\\-]{0,20}[:=])? ?(?:(?:B?earer|a?rer|e?r|B?asic|s?ic|c) )?[!-~]+/g,
];

/** False if `redact` certainly returns the text unchanged. */
export const mayHaveSecret = (text: string): boolean => HINT.test(text);

/** Replaces the secrets in a text with `(removed)`. Call it before the text is shortened or split, because a secret is found by its context. */
export function redact(text: string): string {
  return mayHaveSecret(text) ? applyRules(FORM_RULES, withoutNamedValues(applyRules(KEY_RULES, text))) : text;
}

/**
 * Like `redact`, for a text whose middle may have been omitted before it was redacted. The name of a secret may have been lost in the cut,
 * so the first word after each cut is removed too.
 */
export function redactExcerpt(text: string): string {
  return text.includes('…') ? applyRules(CUT_RULES, redact(text)) : redact(text);
}

/** Whether a field with this name holds a secret, such as the attribute `db.password` of a span. */
export function isSecretField(name: string, value: string): boolean {
  const match = ENDS_WITH_NAME.exec(name.slice(-CONTEXT));
  return match !== null && isSecret(match.input.slice(0, match.index), match[0], '=', value.slice(0, CONTEXT));
}

const applyRules = (rules: readonly RegExp[], text: string): string =>
  rules.reduce((rest, rule) => rest.replace(rule, `$1${REMOVED}`), text);

function withoutNamedValues(text: string): string {
  let result = '';
  let copied = 0;
  for (const match of text.matchAll(NAMED)) {
    const start = match.index + match[0].length;
    const length = match.index < copied ? 0 : secretLength(text, match);
    if (length > 0) {
      result += text.slice(copied, start) + REMOVED;
      copied = start + length;
    }
  }
  return result + text.slice(copied);
}

/** The length of the secret that follows a match of `NAMED`; 0 if no secret follows. */
function secretLength(text: string, { index, 0: lead, groups = {} }: RegExpExecArray): number {
  const { name = '', assignment, tag } = groups;
  const start = index + lead.length;
  const before = text.slice(Math.max(0, index - CONTEXT), index);
  const pattern = assignment === undefined ? patternInMarkup(before, tag) : patternOfAssigned(before, index);
  if (pattern === null || !isSecret(before, name, assignment ?? '=', text.slice(start, start + CONTEXT))) {
    return 0;
  }
  pattern.lastIndex = start;
  return pattern.exec(text)?.[0].length ?? 0;
}

/** Without an assignment, a name has a value only as an XML element or as a flag. */
function patternInMarkup(before: string, tag: string | undefined): RegExp | null {
  if (tag !== undefined) {
    return /<[\w:.-]{0,40}$/.test(before) ? ELEMENT_TEXT : null;
  }
  return /(?<!\w)--[\w.-]{0,40}$/.test(before) ? VALUE : null;
}

/** In a line of YAML or of an environment, the value may contain spaces. */
function patternOfAssigned(before: string, index: number): RegExp {
  const start = /(?<line>^|\n|\\n)(?:[ \t]|\\t)*(?:- |export )?[\w.-]*$/.exec(before)?.groups?.['line'];
  if (start === undefined || (start === '' && index > CONTEXT)) {
    return VALUE;
  }
  return start === String.raw`\n` ? REST_OF_ESCAPED_LINE : REST_OF_LINE;
}

/** @param before the text up to the name, including the first part of a longer name */
function isSecret(before: string, name: string, assignment: string, value: string): boolean {
  const isProse = /^\\*["']?:[ \t]/.test(assignment);
  if (value === '' || NO_SECRET.test(value) || (isProse && START_OF_CAUSE.test(value))) {
    return false;
  }
  if (assignment === ':' && IN_CHAINCODE_NAME.test(before) && NUMBER_OR_HASH.test(value)) {
    return false;
  }
  if (/^(?:pin|pass)$/i.test(name)) {
    // These two also end ordinary words, such as `bypass`, so they must begin a word or a part of a name in camel case.
    // Names of variables may have no separator, as in `DBPASS`.
    return !/[a-z]$/i.test(before) || /^P[a-z]/.test(name) || (name === 'PASS' && !/(?:BY|COM)$/.test(before));
  }
  if (!/^token$/i.test(name) || CREDENTIAL_TOKEN.test(before) || (name === 'TOKEN' && before.endsWith('_'))) {
    return true;
  }
  // Fabric writes `token: insufficient funds` and `token:1.0` about a chaincode. A field of a Go struct or map is not such a phrase.
  const isGoField = assignment === ':' && (name === 'Token' || /[{[]$/.test(before));
  const isPhrase = assignment.startsWith(':') && !isGoField;
  return !NUMBER_OR_HASH.test(value) && (!isPhrase || RANDOM_TEXT.test(value));
}
