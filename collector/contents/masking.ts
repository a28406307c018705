import { halfWidth, SEPARATOR } from '#base/settings/typedList.ts';
import { atOnce, forEachInSteps, type Steps } from '#base/steps.ts';
import { splitAtClientIds } from '#trace/clientIds/splitAtClientIds.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { flatten, isDecimal, type JsonScalar, opensJson, scalarSteps, workOf } from '#trace/contents/flatten.ts';
import { isTelling, maskScalars, maskWhole } from '#trace/contents/masks/maskScalars.ts';
import { textsOfKeys } from '#trace/contents/masks/maskTexts.ts';
import { isNumberedPath } from '#trace/contents/protobuf/numberedFields.ts';
import { withNumberedFields } from '#trace/contents/protobuf/withNumberedFields.ts';
import { SoughtTexts } from './soughtTexts.ts';

/** A shorter number occurs inside too many other numbers, so only an exact match counts as its copy. */
const MIN_SOUGHT_DIGITS = 6;

/**
 * Applies masks to the values of one transaction. A path alone is not enough: `Transfer(asset1, Zoe)` has the new owner in an argument and
 * may return the previous one. So a value without a field name is only kept if the transaction shows it anyway, as a key, in a field
 * that is not masked, or as a written number that the operator has unmasked.
 */
export class Masking {
  /** The number of distinct masked values whose copies are sought within other texts. */
  soughtCount = 0;
  readonly #paths: readonly string[];
  readonly #quoted: readonly string[];
  readonly #scalars = new Map<ContentValue, readonly JsonScalar[]>();
  /** The masked values, in lower case because searches ignore case. */
  readonly #secrets = new Set<string>();
  #sought = new SoughtTexts([]);
  /** JSON that was not read may have masked values, so any text may be a copy of one. */
  #hasUnread: boolean;
  #hasMaskedNumber = false;
  readonly #shown: Set<string>;
  /** A field of a protobuf message is `face_value` in its `.proto` file, and `faceValue` in code. A mask may use either spelling. */
  readonly #spelling: (path: string) => string;
  #fields: Fields | undefined;
  #last: { readonly names: readonly string[]; readonly isMasked: boolean } | undefined;

  /**
   * @param keys the keys that the transaction read or wrote, which its trace shows anyway
   * @param lacksValues whether the transaction has further values
   */
  static *of(
    paths: readonly string[],
    values: readonly ContentValue[],
    keys: readonly string[],
    lacksValues = false,
  ): Steps<Masking> {
    const masking = new Masking(paths, values, keys, lacksValues);
    yield* masking.#read(values);
    return masking;
  }

  private constructor(
    paths: readonly string[],
    values: readonly ContentValue[],
    keys: readonly string[],
    lacksValues: boolean,
  ) {
    const hasMessages = values.some(isMessage);
    this.#hasUnread =
      lacksValues || values.some(({ cut, text }) => cut && (hasMessages || text === '' || opensJson(text)));
    this.#spelling = hasMessages ? (path) => path.replaceAll('_', '') : (path) => path;
    this.#paths = paths.map(comparable).map(this.#spelling);
    this.#quoted = paths.map(comparable).flatMap(quotedForms);
    this.#shown = textsOfKeys(keys);
  }

  *#read(values: readonly ContentValue[]): Steps {
    // Any field of protobuf without names may be a masked one, of which a named message has a copy.
    for (const value of values.some(isMessage) ? values : []) {
      const numbered = withNumberedFields(value);
      yield workOf(numbered);
      const fields = numbered.protobuf ? flatten(numbered) : [];
      yield* forEachInSteps(fields, ({ text }) => this.#shown.has(text) || this.#secrets.add(text.toLowerCase()));
    }
    for (const value of values.filter(({ form }) => form === 'json')) {
      yield* this.#readJson(value);
    }
    const sought: string[] = [];
    yield* forEachInSteps(this.#secrets, (one) => {
      this.#hasMaskedNumber ||= isDecimal(one);
      if (isTelling(one) && (one.length >= MIN_SOUGHT_DIGITS || Number.isNaN(Number(one)))) {
        sought.push(one);
      }
    });
    this.#sought = new SoughtTexts(sought);
    this.soughtCount = sought.length;
  }

  *#readJson(value: ContentValue): Steps {
    const scalars = yield* scalarSteps(value.text, (names) => this.#isMasked(names));
    this.#scalars.set(value, scalars);
    const masked: JsonScalar[] = [];
    yield* forEachInSteps(scalars, (scalar) => {
      const { names, text, isUnread } = scalar;
      this.#hasUnread ||= isUnread === true && this.#quotesMasked(text);
      if (this.#isMasked(names)) {
        masked.push(scalar);
      } else if (names.length > 0 && !this.#quotesMasked(text) && !isUnnamedPart(value, scalar)) {
        this.#shown.add(text);
      }
    });
    for (const { start, end } of masked) {
      yield* forEachInSteps(yield* scalarSteps(value.text.slice(start, end)), (inner) => {
        this.#secrets.add(inner.text.toLowerCase());
        this.#hasUnread ||= inner.isUnread === true;
      });
    }
  }

  /**
   * Keeps a written value that is a bare number, such as a balance, if nothing connects it with a mask. A masked number may be the
   * difference between two balances, and a key or a function can name a value as a field does. Call it before `apply`.
   * @param names the value's key, and the function that the client called
   */
  showNumber(names: readonly string[], { form, text }: ContentValue): void {
    // A client ID names no field, and its Base64 contains short words by chance.
    const pieces = names.flatMap((one) => splitAtClientIds(one, true)).filter(({ client }) => client === null);
    const name = this.#spelling(comparable(pieces.map((piece) => piece.text).join('.')));
    const isNamed = this.#paths.some((path) => name.includes(path.slice(path.lastIndexOf('.') + 1)));
    if (form === 'text' && isDecimal(text) && !this.#hasMaskedNumber && !this.#hasUnread && !isNamed) {
      this.#shown.add(text);
    }
  }

  /** @param value one of the values that were passed to `of` */
  *apply(value: ContentValue): Steps<ContentValue> {
    const { form, text } = value;
    const scalars = this.#scalars.get(value);
    yield text.length;
    if (scalars === undefined) {
      return form === 'text' && !value.cut && this.#keepsUnnamed(text) ? value : maskWhole(value);
    }
    const hidden: JsonScalar[] = [];
    yield* forEachInSteps(scalars, (one) => (isUnnamedPart(value, one) || this.#hides(one, text)) && hidden.push(one));
    return maskScalars(value, hidden);
  }

  /** Does the work of `hasField` in advance. */
  *readFields(): Steps {
    this.#fields ??= yield* fieldsOf(this.#scalars.keys());
  }

  /** Whether a value has a field with this path, also within a field that another mask hides. */
  hasField(path: string): boolean {
    atOnce(this.readFields());
    const { endings, quoting } = this.#fields!;
    const sought = comparable(path);
    return (
      endings.some((one) => this.#spelling(one).endsWith(`.${this.#spelling(sought)}`)) ||
      quoting.some((text) => quotesAny(text, quotedForms(sought)))
    );
  }

  /** Whether a text repeats a masked value. */
  repeats(text: string): boolean {
    const lower = text.toLowerCase();
    return isTelling(lower) && (this.#hasUnread || this.#secrets.has(lower) || this.#sought.isAnyIn(lower));
  }

  #hides({ names, text, start }: JsonScalar, json: string): boolean {
    if (this.#isMasked(names)) {
      return true;
    }
    if (json[start] === '{' || json[start] === '[') {
      // Either empty, or nested too deeply to be scanned.
      return text.slice(1, -1).trim() !== '';
    }
    return names.length === 0 ? !this.#keepsUnnamed(text) : this.repeats(text) || this.#quotesMasked(text);
  }

  #keepsUnnamed(text: string): boolean {
    return this.#shown.has(text) && !this.#secrets.has(text.toLowerCase()) && !this.repeats(text);
  }

  #isMasked(names: readonly string[]): boolean {
    // The items of a list share one array of names.
    if (this.#last?.names !== names) {
      this.#last = { names, isMasked: endsWithAny(this.#spelling(names.join('.')), this.#paths) };
    }
    return this.#last.isMasked;
  }

  #quotesMasked(text: string): boolean {
    return quotesAny(text, this.#quoted);
  }
}

const isMessage = ({ messageType }: ContentValue): boolean => messageType !== undefined;

/** Bytes in a protobuf message, and fields that its `.proto` file does not name, may contain a masked field. */
const isUnnamedPart = ({ messageType }: ContentValue, { names, text }: Pick<JsonScalar, 'names' | 'text'>): boolean =>
  messageType !== undefined && (/^0x[\da-f]+$/.test(text) || names.some(isNumberedPath));

/** The data that masks can match: the paths of all members, and the texts that may quote JSON. */
type Fields = Readonly<Record<'endings' | 'quoting', readonly string[]>>;

function* fieldsOf(values: Iterable<ContentValue>): Steps<Fields> {
  const paths = new Set<string>();
  const [endings, quoting]: [string[], string[]] = [[], []];
  let last: readonly string[] | undefined;
  for (const value of values) {
    yield* forEachInSteps(yield* scalarSteps(value.text), ({ names, text }) => {
      // The items of a list share one array of names, so process each array only once.
      if (names !== last) {
        names.forEach((_, at) => paths.add(names.slice(0, at + 1).join('.')));
        last = names;
      }
      if (text.includes('"')) {
        quoting.push(text);
      }
    });
  }
  yield* forEachInSteps(paths, (path) => endingsOf(path).forEach((ending) => endings.push(ending)));
  return { endings, quoting };
}

/** Nearly all names match this, and only need to be converted to lower case. */
const PLAIN = /^[\w.]*$/;

/**
 * Normalises a name. It is lower-cased, because Go's chaincodes accept field names in any case. Full-width characters become half-width,
 * and the quotes and brackets that a list of masks drops are removed.
 */
export const comparable = (text: string): string =>
  (PLAIN.test(text) ? text : halfWidth(text).replaceAll(/["'“”‘’「」【】[\]]/g, '')).toLowerCase();

/**
 * A path matches at any depth, because an event or a return value often wraps the asset. The mask for a name such as `姓名、电话` is read as
 * a list, so each part of such a name matches.
 */
function endsWithAny(field: string, paths: readonly string[]): boolean {
  return endingsOf(field).some((one) => paths.some((path) => one.endsWith(`.${path}`)));
}

const endingsOf = (path: string): string[] =>
  comparable(path)
    .split(SEPARATOR)
    .map((part) => `.${part.trim()}`);

/** The forms in which the last name of a path appears in JSON that is embedded in a string. */
const quotedForms = (path: string): string[] => ['"', '\\'].map((end) => `${path.split('.').at(-1)}${end}`);

function quotesAny(text: string, quoted: readonly string[]): boolean {
  const json = text.includes('"') ? text.split('"').map(comparable).join('"').split(SEPARATOR).join('') : '';
  return quoted.some((name) => json.includes(name));
}
