import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import {
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  S3ServiceException,
} from '@aws-sdk/client-s3';
import { backoffDelay } from '#base/backoff.ts';
import type { ArchiveSettings } from '#node/settings/archiveSettings.ts';
import { type Clock, FOREGROUND_CLOCK, sleep } from '#base/clock.ts';
import { connectionErrorText } from '#base/errorText.ts';
import { ArchiveError, type FileContent, type ObjectStore, type StoredObject } from './objectStore.ts';

/** S3's limit for an object that is uploaded in one request. */
const MAX_OBJECT_BYTES = 5 * 1024 ** 3;
const MAX_MESSAGE = 300;
const MAX_ATTEMPTS = 4;
const RETRY = { firstMs: 200, maxMs: Infinity, jitter: 0.5 };
const TRANSIENT_STATUSES = new Set([408, 429, 500, 502, 503, 504]);
/**
 * Error codes that are retried: S3 errors with status 400 or 409, and Node errors for a broken connection. A store that is down or silent
 * is reported at once.
 */
const TRANSIENT_CODES = new Set([
  'RequestTimeout',
  'ConditionalRequestConflict',
  'OperationAborted',
  'ECONNRESET',
  'EPIPE',
]);

interface Attempt extends Disposable {
  readonly options: { readonly abortSignal: AbortSignal };
  readonly abort: (reason: unknown) => void;
  /** Called when bytes were transferred. */
  readonly progress: () => void;
}

/** A bucket of S3's API. Import this file lazily, because the SDK is large. */
export class S3Store implements ObjectStore {
  readonly name: string;
  readonly #settings: ArchiveSettings;
  readonly #client: S3Client;
  readonly #requests = new Set<AbortController>();
  readonly #closing = new AbortController();
  readonly #clock: Clock;

  /** @param clock for pauses, during which a command must keep running */
  constructor(settings: ArchiveSettings, clock = FOREGROUND_CLOCK) {
    const { endpoint, region, credentials, pathStyle, tlsRoots } = settings;
    this.name = `s3://${settings.bucket}`;
    this.#settings = settings;
    this.#clock = clock;
    // Every option is explicit, so that nothing in `AWS_…`, `~/.aws` or a metadata service can change where the SDK sends requests.
    this.#client = new S3Client({
      endpoint,
      region,
      credentials: { ...credentials },
      forcePathStyle: pathStyle,
      defaultsMode: 'standard',
      authSchemePreference: ['sigv4'],
      useFipsEndpoint: false,
      useDualstackEndpoint: false,
      disableS3ExpressSessionAuth: true,
      retryMode: 'standard',
      // Disable the SDK's retries, which repeat neither an upload from a stream nor a download that has begun.
      maxAttempts: 1,
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      expectContinueHeader: false,
      // Silence the SDK's logger, which would write to the console and bypass the node's log.
      logger: { debug() {}, info() {}, warn() {}, error() {} },
      requestHandler: { httpsAgent: tlsRoots.length === 0 ? {} : { ca: tlsRoots.map((pem) => Buffer.from(pem)) } },
    });
  }

  async probe(prefix: string): Promise<void> {
    await this.#page({ Prefix: prefix, MaxKeys: 1 });
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    const found: StoredObject[] = [];
    let token: string | undefined;
    do {
      const page = await this.#page({ Prefix: prefix, ContinuationToken: token });
      found.push(...(page.Contents ?? []).map(({ Key = '', Size = 0 }) => ({ key: Key, size: Size })));
      token = page.NextContinuationToken === token ? undefined : page.NextContinuationToken;
    } while (token !== undefined && token !== '');
    return found;
  }

  async *get(key: string, range?: { readonly offset: number; readonly length: number }): AsyncGenerator<Uint8Array> {
    let offset = range?.offset ?? 0;
    const last = range === undefined ? '' : range.offset + range.length - 1;
    for (let attempts = 1; ; attempts++) {
      using request = this.#request();
      try {
        // Resume a broken download at its offset. That is safe because no object is ever replaced.
        const Range = range === undefined && offset === 0 ? undefined : `bytes=${offset}-${last}`;
        const command = new GetObjectCommand({ Bucket: this.#settings.bucket, Key: key, Range });
        const { Body } = await this.#client.send(command, request.options);
        for await (const chunk of Body as AsyncIterable<Uint8Array>) {
          request.progress();
          offset += chunk.length;
          yield chunk;
        }
        return;
      } catch (error) {
        await this.#backOff(`read ${this.name}/${key}`, error, request, attempts);
      }
    }
  }

  async create(key: string, { path, size, sha256 }: FileContent): Promise<void> {
    if (size > MAX_OBJECT_BYTES) {
      throw new ArchiveError('too_large', `${path} is larger than 5 GiB, the limit of an object. It stays on the disk`);
    }
    await this.#withRetries(`write ${this.name}/${key}`, async (request) => {
      const body = Readable.from(withProgress(path, request.progress), { objectMode: false });
      body.on('error', request.abort);
      try {
        const command = new PutObjectCommand({
          Bucket: this.#settings.bucket,
          Key: key,
          Body: body,
          ContentLength: size,
          // The checksum makes the store refuse damaged bytes. That matters because an object is never replaced.
          ChecksumSHA256: Buffer.from(sha256, 'hex').toString('base64'),
          IfNoneMatch: '*',
        });
        await this.#client.send(command, request.options);
      } catch (error) {
        if (!(error instanceof S3ServiceException && error.$metadata.httpStatusCode === 412)) {
          throw error;
        }
      } finally {
        body.destroy();
      }
    });
  }

  close(): void {
    this.#closing.abort();
    for (const request of this.#requests) {
      request.abort(new Error('the client is closed'));
    }
    this.#client.destroy();
  }

  #page(input: { Prefix: string; MaxKeys?: number; ContinuationToken?: string | undefined }) {
    return this.#withRetries(`list ${this.name}/${input.Prefix}`, ({ options }) =>
      this.#client.send(new ListObjectsV2Command({ Bucket: this.#settings.bucket, ...input }), options),
    );
  }

  async #withRetries<T>(action: string, send: (request: Attempt) => Promise<T>): Promise<T> {
    for (let attempts = 1; ; attempts++) {
      using request = this.#request();
      try {
        return await send(request);
      } catch (error) {
        await this.#backOff(action, error, request, attempts);
      }
    }
  }

  /** Resolves when the next attempt is due. @throws ArchiveError if there is none */
  async #backOff(action: string, error: unknown, failed: Attempt, attempts: number): Promise<void> {
    const { abortSignal } = failed.options;
    if (attempts >= MAX_ATTEMPTS || abortSignal.aborted || !isTransient(error)) {
      throw this.#failure(action, error, abortSignal);
    }
    // Abort the request, because an upload that was refused midway would keep its connection open.
    failed.abort(error);
    await sleep(backoffDelay(attempts - 1, RETRY), this.#closing.signal, this.#clock);
  }

  /** A request that is aborted when no bytes move for the timeout. The SDK's own timeouts end with the response's headers. */
  #request(): Attempt {
    if (this.#closing.signal.aborted) {
      throw new ArchiveError('unavailable', `the client of ${this.name} is closed`);
    }
    const { timeoutMs } = this.#settings;
    const controller = new AbortController();
    const abort = (reason: unknown): void => controller.abort(reason);
    const timer = setTimeout(() => abort(new Error(`no response for ${timeoutMs / 1000} s`)), timeoutMs);
    this.#requests.add(controller);
    return {
      options: { abortSignal: controller.signal },
      abort,
      progress: (): void => void timer.refresh(),
      [Symbol.dispose]: () => {
        clearTimeout(timer);
        this.#requests.delete(controller);
      },
    };
  }

  /** Has no `cause`, because S3's errors repeat the key ID and parts of the signed request, and logs print causes. */
  #failure(action: string, error: unknown, signal: AbortSignal): ArchiveError {
    const { endpoint, credentials } = this.#settings;
    const isAnswer = error instanceof S3ServiceException;
    const reason = isAnswer
      ? `${error.name} (status ${error.$metadata.httpStatusCode}): ${error.message}`
      : connectionErrorText(signal.aborted ? signal.reason : error);
    const shown = reason.replaceAll(credentials.secretAccessKey, '…').split('\n')[0]?.slice(0, MAX_MESSAGE);
    return new ArchiveError(
      isAnswer && error.name === 'NoSuchKey' ? 'missing' : 'unavailable',
      `object storage: cannot ${action} at ${endpoint}: ${shown}`,
    );
  }
}

/** Whether a retry may help. The status also covers pages that the SDK cannot parse, such as a proxy's error page. */
function isTransient(error: unknown): boolean {
  const { name = '', code = '', $metadata } = error as Partial<S3ServiceException> & { readonly code?: string };
  return (
    TRANSIENT_STATUSES.has($metadata?.httpStatusCode ?? 0) || TRANSIENT_CODES.has(name) || TRANSIENT_CODES.has(code)
  );
}

async function* withProgress(path: string, progress: () => void): AsyncGenerator<Uint8Array> {
  for await (const chunk of createReadStream(path)) {
    progress();
    yield chunk as Uint8Array;
  }
}
