import { type Logger, pino } from 'pino';
import { ECS_VERSION, type FtlFields, RECORD_VERSION } from '#trace/record/record.ts';
import { TimeText } from './wallClock.ts';

/** A record's own fields, without those that the writer adds, such as `version`. */
export type RecordFields = Omit<FtlFields, 'version' | 'seq' | 'chain'>;

/** Text that JSON does not escape. */
const PLAIN = /^[ !#-[\]-~]*$/;

/**
 * Formats records as pino does: the fields of the Elastic Common Schema, then `ftl`, then a line feed. There are thousands of transaction
 * records per second, so they are assembled here, byte for byte as pino would write them, mostly from cached parts.
 */
export class RecordLines {
  readonly #logger: Logger;
  readonly #timeText = new TimeText();
  readonly #head: string;
  readonly #base: string;
  /** Cached JSON of parties, because the same few objects occur again and again. */
  readonly #written = new WeakMap<object, string>();
  /** The last text of each JSON member, because most members have the same value as in the previous record. */
  readonly #members = new Map<string, { readonly start: string; value: unknown; text: string }>();
  #micros = 0;
  #line = '';

  constructor(serviceType: string, nodeName: string) {
    const base = {
      'log.logger': 'ftl.trace',
      'ecs.version': ECS_VERSION,
      'service.type': serviceType,
      'service.node.name': nodeName,
    };
    const write = (line: string): void => {
      this.#line = line;
    };
    this.#logger = pino(
      {
        base,
        timestamp: () => `,"@timestamp":"${this.#timeText.of(this.#micros)}"`,
        formatters: { level: (label) => ({ 'log.level': label }) },
      },
      { write },
    );
    this.#head = '{"log.level":"info","@timestamp":"';
    this.#base = `",${JSON.stringify(base).slice(1, -1)}`;
  }

  /** @param micros since 1970 @param previous for the first record of a stream: the end of the previous stream */
  line(fields: RecordFields, traceId: string | null, micros: number, previous: object | null): string {
    if (traceId !== null && previous === null) {
      return this.#transaction(fields, traceId, micros);
    }
    this.#micros = micros;
    // `ftl` comes last, because number and chain are appended to its fields.
    const ftl = { version: RECORD_VERSION, ...fields, ...(previous === null ? null : { previous }) };
    this.#logger.info(traceId === null ? { ftl } : { 'trace.id': traceId, ftl });
    return this.#line;
  }

  #transaction(fields: RecordFields, traceId: string, micros: number): string {
    let line = `${this.#head}${this.#timeText.of(micros)}${this.#base},"trace.id":"${traceId}","ftl":{"version":${RECORD_VERSION}`;
    for (const name in fields) {
      const value: unknown = fields[name];
      if (value !== undefined) {
        line += this.#member(name, value);
      }
    }
    return `${line}}}\n`;
  }

  #member(name: string, value: unknown): string {
    let last = this.#members.get(name);
    if (last === undefined) {
      last = { start: `,"${name}":`, value: undefined, text: '' };
      this.#members.set(name, last);
    }
    if (last.value !== value) {
      last.text = last.start + this.#json(value);
      last.value = value;
    }
    return last.text;
  }

  #json(value: unknown): string {
    if (typeof value === 'string') {
      return PLAIN.test(value) ? `"${value}"` : JSON.stringify(value);
    }
    if (typeof value === 'number' && Number.isFinite(value)) {
      return `${value}`;
    }
    if (typeof value !== 'object' || value === null) {
      return JSON.stringify(value);
    }
    let json = this.#written.get(value);
    if (json === undefined) {
      json = JSON.stringify(value);
      this.#written.set(value, json);
    }
    return json;
  }
}
