export interface MetricSample {
  /** With its suffix: `…_sum`, `…_count`. */
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/**
 * Parses the samples with these names (Prometheus exposition format 0.0.4). Does not parse the lines of other metrics, which are the
 * majority, and skips malformed lines.
 */
export function* parseSamples(text: string, wanted: Pick<ReadonlySet<string>, 'has'>): Generator<MetricSample> {
  for (let start = 0; start < text.length; ) {
    let end = text.indexOf('\n', start);
    if (end < 0) {
      end = text.length;
    }
    const name = nameAt(text, start, end);
    if (name !== '' && wanted.has(name)) {
      const sample = parseRest(name, text.slice(start + name.length, end));
      if (sample !== null) {
        yield sample;
      }
    }
    start = end + 1;
  }
}

export interface MetricMetadata {
  readonly type?: string;
  readonly help?: string;
}

/** Reads the lines `# TYPE` and `# HELP`, by the name of the metric. */
export function parseMetadata(text: string): Map<string, MetricMetadata> {
  const all = new Map<string, MetricMetadata>();
  for (const [, key, name, value] of text.matchAll(/^# (TYPE|HELP) ([\w:]+) (.*)/gm)) {
    all.set(name!, { ...all.get(name!), ...(key === 'TYPE' ? { type: value! } : { help: unescaped(value!) }) });
  }
  return all;
}

function nameAt(text: string, start: number, end: number): string {
  let at = start;
  for (; at < end; at++) {
    const code = text.charCodeAt(at);
    // a to z, A to Z, 0 to 9, _ and :
    const isName =
      (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || (code >= 48 && code <= 58) || code === 95;
    if (!isName) {
      break;
    }
  }
  return text.slice(start, at);
}

const LABEL = /\s*([A-Za-z_]\w*)\s*=\s*"((?:[^"\\]|\\.)*)"\s*(,?)/y;

/** Parses the part after the name: `{label="value",…} value [time]`. */
function parseRest(name: string, text: string): MetricSample | null {
  const rest = text.trimStart();
  const labels: Record<string, string> = {};
  let at = 0;
  if (rest.startsWith('{')) {
    at = 1;
    for (;;) {
      LABEL.lastIndex = at;
      const match = LABEL.exec(rest);
      if (match === null) {
        break;
      }
      labels[match[1] as string] = unescaped(match[2] as string);
      at = LABEL.lastIndex;
      if (match[3] === '') {
        break;
      }
    }
    const close = /\s*\}/y;
    close.lastIndex = at;
    if (close.exec(rest) === null) {
      return null;
    }
    at = close.lastIndex;
  }
  const [number = ''] = rest.slice(at).trim().split(/\s+/, 1);
  const value = sampleValueOf(number);
  return value === null ? null : { name, labels, value };
}

function unescaped(text: string): string {
  return text.includes('\\')
    ? text.replaceAll(/\\(.)/g, (_match, letter: string) => (letter === 'n' ? '\n' : letter))
    : text;
}

/** Null if the text is not a number. Case-insensitive like Go, because prom-client writes `Nan`. */
export function sampleValueOf(text: string): number | null {
  const [, sign, word] = /^([+-]?)(nan|inf|infinity)$/i.exec(text) ?? [];
  if (word !== undefined) {
    return word.toLowerCase() === 'nan' ? Number.NaN : sign === '-' ? -Infinity : Infinity;
  }
  return text === '' || Number.isNaN(Number(text)) ? null : Number(text);
}
