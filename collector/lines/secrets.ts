import { URL_PASSWORD } from '#base/urlPassword.ts';

export const REMOVED = '(removed)';

/** Shorter secrets are not searched for, because they occur in too many ordinary words. */
const MIN_SECRET = 4;
const MAX_SECRETS = 1000;

/** A prefilter that matches a part of every rule. Few lines match it, so most lines are scanned only once. */
const HINT =
  /pass|pwd|secret|token|pin\b|auth[os]|api.?key|private.?key|bearer|:\/\/|eyJ| -[bu] |--boot|--user|@tcp|LS0tLS1|ftl_/i;

/** Matches the start of a word, also inside a name in camel case. */
const WORD_START = '(?:(?<![a-z])|(?-i:(?=[A-Z][a-z])))';
const NAME = String.raw`(?:pass(?:word|wd|phrase)|secret(?:_?(?:access_?)?key)?|token|authsession|authorization|(?:api|private)[_-]?key(?:_?pem)?|pwd|${WORD_START}(?:pin|pass))`;
const ASSIGNED = String.raw`\s{0,40}(?:=>|:=|[:=])`;
/** Matches one character within a line, also if the line is inside a JSON string. */
const IN_LINE = String.raw`(?:\\[^n]|[^\\]|\\$)`;
const QUOTED = String.raw`\\{3}".*?(?:(?<!\\)\\{3}"|$)|\\"(?:\\\\\\"|(?!\\").)*(?:\\")?|"(?:\\.|[^"\\])*"?|'[^']*'?|\[[^\]]*\]?|\{[^}]*\}?|<Buffer [^>]*>?`;
const VALUE = String.raw`(?:${QUOTED}|(?:(?:Basic|Bearer|Token|ApiKey|Negotiate) )?(?:(?![\s"])${IN_LINE})+)`;

/** The first group of each rule is kept. */
const RULES: readonly RegExp[] = [
  /(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)(?:(?!-----END).)+/g,
  // Private keys in Base64, as in Microfab's identities and in Kubernetes' Secrets: PKCS #8, EC and RSA.
  /()LS0tLS1CRUdJTiB(?:QUklWQVRF|FQyBQUklW|SU0EgUFJJ)[\w+/=-]+/g,
  // A line of YAML or of an environment, whose value may contain spaces.
  new RegExp(String.raw`(^\s*(?:- |export )?[\w.-]{0,100}${NAME} ?[:=] ?)\S.*`, 'gi'),
  new RegExp(String.raw`(\\n(?: |\\t)*[\w.-]{0,100}${NAME} ?[:=] ?)(?:(?!")${IN_LINE})+`, 'gi'),
  new RegExp(String.raw`(${NAME}\\{0,3}["']?${ASSIGNED}\s*)${VALUE}`, 'gi'),
  new RegExp(String.raw`(<[\w:.-]{0,40}${NAME}>)[^<]+(?=</)`, 'gi'),
  new RegExp(String.raw`(--[\w.-]{0,40}${NAME}(?: +|\\?["'], ?))${VALUE}`, 'gi'),
  URL_PASSWORD,
  // The MySQL database of a Fabric CA.
  /(\w:)[^\s"]{1,200}(?=@tcp\()/g,
  // The first administrator of a Fabric CA, and the user of curl.
  /((?: -[bu]|--boot|--user)[ =]"?[^\s:]{1,200}:)(?!\/\/)[^\s"]+/g,
  /(\bBearer )[\w.~+/=-]{8,}/gi,
  /()(?<![\w-])eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*/g,
  // Matches FTL's own tokens. A capital letter is required, so that metric names with the same prefix do not match.
  /(\bftl_)(?=[\w-]{0,42}[A-Z])[\w-]{40,}/g,
];

/** Removes secrets from lines, both by their form and by known values. */
export class Secrets {
  readonly #values = new Set<string>();
  #known: RegExp | null = null;

  add(values: Iterable<string | undefined>): void {
    const before = this.#values.size;
    for (const value of values) {
      if (value !== undefined && value.length >= MIN_SECRET && this.#values.size < MAX_SECRETS) {
        this.#values.add(value).add(encodeURIComponent(value.toWellFormed())).add(JSON.stringify(value).slice(1, -1));
      }
    }
    if (this.#values.size > before) {
      const longestFirst = [...this.#values].toSorted((a, b) => b.length - a.length);
      this.#known = new RegExp(longestFirst.map((one) => one.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|'), 'g');
    }
  }

  mayBeIn(text: string): boolean {
    return HINT.test(text) || (this.#known !== null && text.search(this.#known) !== -1);
  }

  removeFrom(text: string): string {
    // Remove known values that are plain words only after the rules have run, because a rule may need such a word, like `password`.
    const known = (line: string, keep: RegExp | null) =>
      this.#known === null ? line : line.replace(this.#known, (value) => (keep?.test(value) ? value : REMOVED));
    return known(
      RULES.reduce((line, rule) => line.replace(rule, `$1${REMOVED}`), known(text, /^\w+$/)),
      null,
    );
  }
}

/** Whether a private key begins in this line and continues in the next lines. */
export const opensKey = (text: string): boolean => /-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----(?!.*-----END)/.test(text);

/** Removes key material from a line of a private key. Such a line has a prefix if a peer relays a chaincode's output. */
export const withoutKeyPart = (text: string): string =>
  text.replaceAll(/[A-Za-z\d+/=]{40,}|(?<=^|\s|"msg":")[A-Za-z\d+/=]+(?=(?:"\}|\s*-----END.*)?\s*$)/g, REMOVED);
