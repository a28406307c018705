import { splitWords } from '#base/settings/typedList.ts';
import type { RecordedSpan } from '#trace/record/record.ts';
import { plainValue } from './attributeValue.ts';
import type { KeyValue } from './definitions.ts';

export type Attributes = NonNullable<RecordedSpan['attributes']>;

export interface AttributeOptions {
  /** Names of attributes that are not stored. `*` matches any characters. */
  readonly omittedAttributes: readonly string[];
  /** Maximum number of attributes in a list, of events and of links. */
  readonly maxCount: number;
  /** Maximum length of a text. */
  readonly maxLength: number;
}

const MAX_NAME = 256;
/** Maximum number of attribute names in the cache. Applications use far fewer. */
const MAX_KNOWN = 10_000;

/** The number of characters of a span or resource that can still be stored. */
export class TextBudget {
  /** Whether anything was left out because of a limit. */
  truncated = false;
  #left: number;

  constructor(characters: number) {
    this.#left = characters;
  }

  /** Returns whether the budget was large enough. */
  spend(characters: number): boolean {
    const isEnough = characters <= this.#left;
    this.#left -= isEnough ? characters : 0;
    this.truncated ||= !isEnough;
    return isEnough;
  }
}

/** Reads attributes within the limits, and leaves out the attributes that must not be stored. */
export class AttributeReader {
  readonly #options: AttributeOptions;
  readonly #omitted: RegExp;
  /** Whether an attribute is stored, by its name. */
  readonly #known = new Map<string, boolean>();

  constructor(options: AttributeOptions) {
    this.#options = options;
    const patterns = options.omittedAttributes.map((name) =>
      name
        .split('*')
        .map((part) => RegExp.escape(part))
        .join('.*'),
    );
    this.#omitted = new RegExp(`^(?:${patterns.join('|')})$`, 'is');
  }

  /** Attributes that are lists or objects become JSON. */
  read(list: readonly KeyValue[], budget: TextBudget): Attributes {
    const entries: [string, string | number | boolean][] = [];
    // The limit includes the names of the objects around a value. Otherwise one long name would be compared again for each of its parts.
    const isStored = (name: string): boolean => {
      budget.truncated ||= name.length > MAX_NAME;
      return name.length <= MAX_NAME && this.#isStored(name);
    };
    for (const { key, value } of this.limited(list, budget)) {
      const name = key ?? '';
      const plain = isStored(name) ? plainValue(value, name, isStored) : null;
      if (plain === null) {
        continue;
      }
      const whole = typeof plain === 'object' ? JSON.stringify(plain) : plain;
      const shortened = typeof whole === 'string' ? this.text(whole, budget) : whole;
      if (budget.spend(name.length + String(shortened).length)) {
        entries.push([name.toWellFormed(), shortened]);
      }
    }
    return Object.fromEntries(entries);
  }

  /** Returns at most the maximum number of elements. */
  limited<T>(list: readonly T[], budget: TextBudget): readonly T[] {
    budget.truncated ||= list.length > this.#options.maxCount;
    return list.slice(0, this.#options.maxCount);
  }

  text(text: string, budget: TextBudget): string {
    budget.truncated ||= text.length > this.#options.maxLength;
    return text.slice(0, this.#options.maxLength).toWellFormed();
  }

  #isStored(name: string): boolean {
    const known = this.#known.get(name);
    if (known !== undefined) {
      return known;
    }
    // The option splits a name such as `card number` into a list of words, so omit the attribute if any of its words matches.
    const isStored = ![name, ...splitWords(name)].some((one) => this.#omitted.test(one));
    if (this.#known.size < MAX_KNOWN) {
      this.#known.set(name, isStored);
    }
    return isStored;
  }
}
