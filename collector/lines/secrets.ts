import { mayHaveSecret, redact, REMOVED } from '#base/redaction.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { redactQuote } from '#trace/record/redactQuote.ts';
import { hasQuote, redactStored } from '#trace/record/redactRecord.ts';

/** Shorter secrets are not searched for, because they occur in too many ordinary words. */
const MIN_SECRET = 4;
const MAX_SECRETS = 1000;
/** Matches words, numbers and short values, any of which can also be a part of a name or an ID. */
const ORDINARY_WORD = /^(?:[a-z]+|\d+|.{0,7})$/i;

/** Removes secrets from lines and records, both by their form and by known values. */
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
    return mayHaveSecret(text) || (this.#known !== null && text.search(this.#known) !== -1);
  }

  removeFrom(text: string): string {
    // Remove known values that are plain words only after the rules have run, because a rule may need such a word, like `password`.
    return this.#withoutKnown(redact(this.#withoutKnown(text, /^\w+$/)), null);
  }

  /**
   * Removes secrets before a record is stored, because Kibana and Grafana read the store directly. A record with a hash stays as its node
   * wrote it. A known value that is a plain word stays too, because causes are recognised by words such as `couchdb` and `password`.
   */
  removeFromRecord(stored: StoredRecord): StoredRecord {
    const { ftl } = stored.record;
    return hasQuote(ftl) && ftl.chain === undefined
      ? redactStored(stored, (text) => this.#withoutKnown(redactQuote(text), ORDINARY_WORD))
      : stored;
  }

  #withoutKnown(text: string, keep: RegExp | null): string {
    return this.#known === null ? text : text.replace(this.#known, (value) => (keep?.test(value) ? value : REMOVED));
  }
}

/** Whether a private key begins in this line and continues in the next lines. */
export const opensKey = (text: string): boolean => /-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----(?!.*-----END)/.test(text);

/** Removes key material from a line of a private key. Such a line has a prefix if a peer relays a chaincode's output. */
export const withoutKeyPart = (text: string): string =>
  text.replaceAll(/[A-Za-z\d+/=]{40,}|(?<=^|\s|"msg":")[A-Za-z\d+/=]+(?=(?:"\}|\s*-----END.*)?\s*$)/g, REMOVED);
