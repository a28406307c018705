import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import {
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  S3ServiceException,
} from '@aws-sdk/client-s3';
import type { ArchiveSettings } from '#config/fabric/archiveSettings.ts';
import { connectionErrorText } from '#node/util/errorText.ts';
import { ArchiveError, type FileContent, type ObjectStore, type StoredObject } from './objectStore.ts';

/** S3's limit for an object that is uploaded in one request. */
const MAX_OBJECT_BYTES = 5 * 1024 ** 3;
const MAX_MESSAGE = 300;

/** A bucket of S3's API. Import this file lazily, because the SDK is large. */
export class S3Store implements ObjectStore {
  readonly name: string;
  readonly #settings: ArchiveSettings;
  readonly #client: S3Client;
  readonly #requests = new Set<AbortController>();
  #isClosed = false;

  constructor(settings: ArchiveSettings) {
    const { endpoint, region, credentials, pathStyle, tlsRoots } = settings;
    this.name = `s3://${settings.bucket}`;
    this.#settings = settings;
    // All is explicit, so that the SDK takes nothing from `AWS_…`, `~/.aws` or a metadata service that changes where requests go.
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
      maxAttempts: 1,
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      expectContinueHeader: false,
      // It would write to the console, beside the node's log.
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
    using request = this.#request();
    try {
      const Range = range && `bytes=${range.offset}-${range.offset + range.length - 1}`;
      const command = new GetObjectCommand({ Bucket: this.#settings.bucket, Key: key, Range });
      const { Body } = await this.#client.send(command, request.options);
      for await (const chunk of Body as Readable) {
        request.progress();
        yield chunk as Uint8Array;
      }
    } catch (error) {
      throw this.#failure(`read ${this.name}/${key}`, error, request.options.abortSignal);
    }
  }

  async create(key: string, { path, size, sha256 }: FileContent): Promise<void> {
    if (size > MAX_OBJECT_BYTES) {
      throw new ArchiveError('too_large', `${path} is larger than 5 GiB, the limit of an object. It stays on the disk`);
    }
    using request = this.#request();
    const body = Readable.from(withProgress(path, request.progress), { objectMode: false });
    body.on('error', request.abort);
    try {
      const command = new PutObjectCommand({
        Bucket: this.#settings.bucket,
        Key: key,
        Body: body,
        ContentLength: size,
        // The store refuses damaged bytes, which could never be replaced.
        ChecksumSHA256: Buffer.from(sha256, 'hex').toString('base64'),
        IfNoneMatch: '*',
      });
      await this.#client.send(command, request.options);
    } catch (error) {
      if (!(error instanceof S3ServiceException && error.$metadata.httpStatusCode === 412)) {
        throw this.#failure(`write ${this.name}/${key}`, error, request.options.abortSignal);
      }
    } finally {
      body.destroy();
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const request of this.#requests) {
      request.abort(new Error('the client is closed'));
    }
    this.#client.destroy();
  }

  async #page(input: { Prefix: string; MaxKeys?: number; ContinuationToken?: string | undefined }) {
    using request = this.#request();
    try {
      const command = new ListObjectsV2Command({ Bucket: this.#settings.bucket, ...input });
      return await this.#client.send(command, request.options);
    } catch (error) {
      throw this.#failure(`list ${this.name}/${input.Prefix}`, error, request.options.abortSignal);
    }
  }

  /** A request that is aborted when no bytes move for the timeout. The SDK's own timeouts end with the response's headers. */
  #request() {
    if (this.#isClosed) {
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

async function* withProgress(path: string, progress: () => void): AsyncGenerator<Uint8Array> {
  for await (const chunk of createReadStream(path)) {
    progress();
    yield chunk as Uint8Array;
  }
}
