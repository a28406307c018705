import { hash } from 'node:crypto';
import { plainValue } from './attributeValue.ts';
import type { AnyValue, SentLogRecord, SentResource } from './definitions.ts';
import { type PartialSuccess, partialSuccessOf } from './encoding.ts';
import { type LogOrigin, logOrigin, type TextAttributes, textAttributes } from './logOrigin.ts';
import { OtlpError } from './otlpError.ts';

/** The lines of a request need their own limit, because the body of one log record can have any number of lines. */
const MAX_LINES = 500_000;
const MAX_LOGS = 4096;

const REASONS = {
  too_large: 'more than 1 MiB',
  no_text: 'neither text nor a map as their body',
  foreign:
    'no line of a Fabric node in their log so far. If it is the log of a node, add the attribute service.node.name. Otherwise, do not send it to FTL',
};

/** The lines of one log within one request. */
export interface LogPart {
  readonly origin: LogOrigin;
  readonly lines: string[];
  /** The number of log records that contained the lines. */
  records: number;
  /** When the sender read the first line. This distinguishes identical new lines from a repeated request. */
  readonly observed: unknown;
}

export const markOf = ({ observed, lines }: LogPart): string =>
  hash('sha256', JSON.stringify([observed, lines])).slice(0, 12);

/** Sorts the lines of a request by their log. */
export class RequestLines {
  readonly parts = new Map<string, LogPart>();
  /** Number of log records that are not read, by reason. */
  readonly #rejected = new Map<keyof typeof REASONS, number>();
  #lines = 0;
  #resource: { readonly sent: SentResource; readonly attributes: TextAttributes } | null = null;

  /** @throws OtlpError `too_large` */
  add(record: SentLogRecord | null, sent: SentResource): void {
    const attributes = textAttributes(record?.attributes);
    const text = record?.body?.stringValue || (attributes.get('log.record.original') ?? textOf(record?.body));
    if (text === undefined) {
      this.reject(record === null ? 'too_large' : 'no_text');
    }
    if (!text) {
      return;
    }
    if (this.#resource?.sent !== sent) {
      this.#resource = { sent, attributes: textAttributes(sent.attributes) };
    }
    const origin = logOrigin(attributes, this.#resource.attributes);
    const part = this.parts.get(origin.id) ?? { origin, lines: [], records: 0, observed: record?.observedTimeUnixNano };
    this.parts.set(origin.id, part);
    part.records++;
    for (const line of text.replace(/\r?\n$/, '').split(/\r?\n/, MAX_LINES + 1)) {
      if (++this.#lines > MAX_LINES || this.parts.size > MAX_LOGS) {
        throw new OtlpError('too_large', 'The request has too many lines or logs. Send smaller batches');
      }
      part.lines.push(line);
    }
  }

  reject(reason: keyof typeof REASONS, count = 1): void {
    this.#rejected.set(reason, (this.#rejected.get(reason) ?? 0) + count);
  }

  get partialSuccess(): PartialSuccess | null {
    return partialSuccessOf('log records', this.#rejected, REASONS);
  }
}

/** A map is a line in JSON that the sender has parsed, or its wrapper of a line, such as an entry of the journal. The decoders read both. */
function textOf(body: AnyValue | null | undefined): string | undefined {
  const value = plainValue(body, '', () => true);
  if (typeof value === 'string') {
    return body?.bytesValue?.length ? Buffer.from(body.bytesValue).toString() : value;
  }
  return body?.kvlistValue ? JSON.stringify(value) : undefined;
}
