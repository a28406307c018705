import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import {
  CreateBucketCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  paginateListObjectsV2,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { accepts, freePorts } from '#localnet/ports.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { type ServicePorts, Weed } from './weed.ts';

const READY_MS = 90_000;

export const BUCKET = 'ledger';
export const CREDENTIALS = { accessKeyId: 'ftl-test', secretAccessKey: 'not-a-real-secret-7f3a' } as const;

/**
 * For tests: SeaweedFS with one bucket, on 127.0.0.1 and in a temporary folder. Writes may wait during the first 20 seconds, while its
 * master warms up, so start it first. The master is a process of its own that survives `kill`, so that a restart does not wait again.
 */
export class S3Server implements AsyncDisposable {
  readonly endpoint: string;
  readonly #folder = temporaryFolder();
  readonly #ports: Readonly<Record<'master' | 'volume' | 'filer' | 's3', ServicePorts>>;
  readonly #client: S3Client;
  #hasBucket = false;
  #master: Weed | null = null;
  #server: Weed | null = null;

  private constructor(ports: readonly number[]) {
    const pair = (at: number): ServicePorts => ({ http: ports[at] as number, grpc: ports[at + 1] as number });
    this.#ports = { master: pair(0), volume: pair(2), filer: pair(4), s3: pair(6) };
    this.endpoint = `http://127.0.0.1:${this.#ports.s3.http}`;
    this.#client = new S3Client({
      endpoint: this.endpoint,
      region: 'us-east-1',
      credentials: { ...CREDENTIALS },
      forcePathStyle: true,
      defaultsMode: 'standard',
      maxAttempts: 1,
    });
    const credentials = [{ accessKey: CREDENTIALS.accessKeyId, secretKey: CREDENTIALS.secretAccessKey }];
    const identities = [{ name: 'test', credentials, actions: ['Admin', 'Read', 'Write', 'List'] }];
    mkdirSync(this.#path('data'));
    mkdirSync(this.#path('master'));
    writeFileSync(this.#path('s3.json'), JSON.stringify({ identities }));
    writeFileSync(this.#path('accessKeyId'), `${CREDENTIALS.accessKeyId}\n`);
    writeFileSync(this.#path('secretAccessKey'), `${CREDENTIALS.secretAccessKey}\n`);
  }

  static async start(): Promise<S3Server> {
    const server = new S3Server(await freePorts(8));
    try {
      await server.restart();
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
    return server;
  }

  /** The value of a peer's key `archive` in a layout, and of `ftl.archive` in its `core.yaml`. */
  layout(more: Readonly<Record<string, unknown>> = {}): Record<string, unknown> {
    return {
      endpoint: this.endpoint,
      bucket: BUCKET,
      accessKeyIdFile: this.#path('accessKeyId'),
      secretAccessKeyFile: this.#path('secretAccessKey'),
      ...more,
    };
  }

  /** Returns the peer's settings for this server, by the dotted keys of `core.yaml`. */
  peerSettings(more: Readonly<Record<string, unknown>> = {}): Record<string, unknown> {
    return Object.fromEntries(Object.entries(this.layout(more)).map(([key, value]) => [`ftl.archive.${key}`, value]));
  }

  /**
   * Starts the server with the same ports and data, killing it first if it is running. Resolves when it lists the bucket and holds all its
   * ports.
   */
  async restart(): Promise<void> {
    await this.kill();
    const { master, ...own } = this.#ports;
    this.#master ??= new Weed(this.#folder.path, { master }, [
      'master',
      `-mdir=${this.#path('master')}`,
      // By default, SeaweedFS sends telemetry to its developers.
      '-telemetry=false',
      '-volumeSizeLimitMB=256',
      `-port=${master.http}`,
      `-port.grpc=${master.grpc}`,
    ]);
    const server = new Weed(this.#folder.path, own, [
      'server',
      `-dir=${this.#path('data')}`,
      '-master=false',
      '-master.telemetry=false',
      `-master.peers=127.0.0.1:${master.http}.${master.grpc}`,
      '-s3',
      '-s3.ip.bind=127.0.0.1',
      '-s3.port.iceberg=0',
      `-s3.config=${this.#path('s3.json')}`,
      `-s3.localSocket=${this.#path('s3.sock')}`,
      `-filer.localSocket=${this.#path('filer.sock')}`,
      '-volume.max=64',
      '-volume.minFreeSpace=0',
      ...Object.entries(own).flatMap(([name, { http, grpc }]) => [
        `-${name}.port=${http}`,
        `-${name}.port.grpc=${grpc}`,
      ]),
    ]);
    this.#server = server;
    for (const deadline = Date.now() + READY_MS; ; await delay(100)) {
      try {
        if (!this.#hasBucket) {
          await this.#client.send(new CreateBucketCommand({ Bucket: BUCKET }));
          this.#hasBucket = true;
        }
        await this.keys('none');
        // Wait for all services, because a network that is created next could otherwise choose the port of one that is not listening yet.
        await Promise.all(Object.values(this.#ports).flatMap(({ http, grpc }) => [accepts(http), accepts(grpc)]));
        return;
      } catch (cause) {
        if (!server.isRunning || !this.#master.isRunning || Date.now() > deadline) {
          throw new Error(`SeaweedFS does not start: ${this.#master.log}\n${server.log}`, { cause });
        }
      }
    }
  }

  /** Kills the process that serves the API and stores the objects' names and data. */
  async kill(): Promise<void> {
    await this.#server?.kill();
    this.#server = null;
  }

  /** Sorted. */
  async keys(prefix = ''): Promise<string[]> {
    const pages = paginateListObjectsV2({ client: this.#client }, { Bucket: BUCKET, Prefix: prefix });
    return (await Array.fromAsync(pages))
      .flatMap(({ Contents = [] }) => Contents.map(({ Key = '' }) => Key))
      .toSorted();
  }

  async get(key: string): Promise<Buffer> {
    const { Body } = await this.#client.send(new GetObjectCommand({ Bucket: BUCKET, Key: key }));
    return Buffer.from((await Body?.transformToByteArray()) ?? []);
  }

  async put(key: string, bytes: Uint8Array): Promise<void> {
    await this.#client.send(new PutObjectCommand({ Bucket: BUCKET, Key: key, Body: bytes }));
  }

  async delete(key: string): Promise<void> {
    await this.#client.send(new DeleteObjectCommand({ Bucket: BUCKET, Key: key }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#client.destroy();
    await this.kill();
    await this.#master?.kill();
    this.#folder.remove();
  }

  #path(name: string): string {
    return join(this.#folder.path, name);
  }
}
