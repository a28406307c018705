import { isObject, tryParseJson } from '#base/json.ts';

const MAX_DEPTH = 16;
const MAX_LENGTH = 2000;
const MAX_FIELDS = 10;
/** The operators that CouchDB can look up in an index. */
const INDEXED_OPERATORS = new Set(['$eq', '$gt', '$gte', '$lt', '$lte']);
/** The arguments of these operators are selectors. The arguments of all other operators are values, including any names in them. */
const COMBINING_OPERATORS = new Set(['$and', '$or', '$nor', '$not', '$elemMatch', '$allMatch', '$keyMapMatch']);
/** The placeholder for a value, and for a whole query that cannot be read. */
const VALUE = '?';

/** The selector and the sort fields of a Mango query as JSON, with `?` for each value. Only `?` if it is invalid or very long. */
export function queryShape(json: string): string {
  const { selector, sort } = read(json);
  const shape = JSON.stringify({ selector: withoutValues(selector, 0), ...(sort.length > 0 && { sort }) });
  return selector === null || shape.length > MAX_LENGTH ? VALUE : shape;
}

/** The fields of an index that serves a query or its shape: those that equal a value, then those of the sort, then ranges. */
export function indexFieldsOf(json: string): string[] {
  const { selector, sort } = read(json);
  const tests = testsOf(selector, '', 0);
  const equal = tests.filter(({ field, isEquality }) => isEquality && !sort.includes(field)).map(({ field }) => field);
  return [...new Set([...equal, ...sort, ...tests.map(({ field }) => field)])].slice(0, MAX_FIELDS);
}

/** The file that gives a chaincode an index on these fields. */
export function indexFile(fields: readonly string[], collection?: string): { path: string; content: string } {
  // Non-ASCII letters are replaced by their code, so that the indexes of two such fields get different names.
  const spelled = fields.map((field) =>
    field.replaceAll(/\P{ASCII}/gu, (one) => `u${one.codePointAt(0)?.toString(16)}`),
  );
  const words = spelled.flatMap((field) => field.match(/[A-Za-z0-9]+/g) ?? []);
  const name = `index${words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')}`.slice(0, 100);
  const folder = collection === undefined ? '' : `collections/${collection}/`;
  return {
    path: `META-INF/statedb/couchdb/${folder}indexes/${name}.json`,
    content: JSON.stringify({ index: { fields }, ddoc: `${name}Doc`, name, type: 'json' }),
  };
}

function read(json: string): { selector: Record<string, unknown> | null; sort: string[] } {
  // Invalid JSON is expected, because long log messages are cut and chaincode may send anything.
  const parsed = tryParseJson(json);
  if (!isObject(parsed) || !isObject(parsed['selector'])) {
    return { selector: null, sort: [] };
  }
  const { selector, sort } = parsed;
  return {
    selector,
    sort: (Array.isArray(sort) ? (sort as unknown[]) : []).flatMap((one) =>
      typeof one === 'string' ? one : isObject(one) ? Object.keys(one) : [],
    ),
  };
}

/** The comparisons that every result has to pass. Comparisons under `$or`, `$not` or `$regex` are of no use for an index. */
function testsOf(selector: unknown, field: string, depth: number): { field: string; isEquality: boolean }[] {
  if (!isObject(selector)) {
    return field === '' ? [] : [{ field, isEquality: true }];
  }
  return Object.entries(depth < MAX_DEPTH ? selector : {}).flatMap(([name, value]) => {
    if (name === '$and' && Array.isArray(value)) {
      return value.flatMap((one) => testsOf(one, field, depth + 1));
    }
    if (name.startsWith('$')) {
      return field !== '' && INDEXED_OPERATORS.has(name) ? [{ field, isEquality: name === '$eq' }] : [];
    }
    return testsOf(value, field === '' ? name : `${field}.${name}`, depth + 1);
  });
}

function withoutValues(selector: unknown, depth: number): unknown {
  if (depth >= MAX_DEPTH || !isObject(selector)) {
    return VALUE;
  }
  const shapeOf = (name: string, value: unknown): unknown => {
    if (!COMBINING_OPERATORS.has(name)) {
      return name.startsWith('$') ? VALUE : withoutValues(value, depth + 1);
    }
    if (!Array.isArray(value)) {
      return withoutValues(value, depth + 1);
    }
    // A list of alternatives has the same shape however many values it has.
    const shapes = value.map((one) => withoutValues(one, depth + 1));
    return [...new Map(shapes.map((shape) => [JSON.stringify(shape), shape])).values()];
  };
  return Object.fromEntries(Object.entries(selector).map(([name, value]) => [name, shapeOf(name, value)]));
}
