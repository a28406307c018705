import { readFileSync } from 'node:fs';
import type { Logger } from 'pino';
import { renewalProblem } from '#fabric/grpc/renewalProblem.ts';
import type { KeyPair } from '#fabric/grpc/tlsMaterial.ts';
import { DeliverFault } from './explain.ts';
import type { DeliverTarget, Material } from './targets.ts';

/** A target's TLS client certificate. Its files are read for each connection. While they are being renewed, the last good pair is used. */
export class ClientKeyPair {
  readonly #files: DeliverTarget['clientCertificate'];
  readonly #logger: Pick<Logger, 'warn'> | undefined;
  #good: KeyPair | null = null;
  #logged: string | null = null;

  constructor({ clientCertificate }: Pick<DeliverTarget, 'clientCertificate'>, logger?: Pick<Logger, 'warn'>) {
    this.#files = clientCertificate;
    this.#logger = logger;
  }

  /** Returns the client's TLS key pair; undefined if the target has none. @throws DeliverFault `bad_material` */
  read(): KeyPair | undefined {
    if (this.#files === undefined) {
      return undefined;
    }
    const { certificate, key } = this.#files;
    let pair: KeyPair;
    try {
      pair = {
        certificate: readMaterial(certificate, 'clientCertificate'),
        key: readMaterial(key, 'clientCertificate'),
      };
    } catch (error) {
      if (this.#good === null) {
        throw error;
      }
      return this.#keep(this.#good, (error as Error).message);
    }
    const problem = renewalProblem(pair, 'TLS client', Date.now());
    if (problem === null) {
      this.#good = pair;
      this.#logged = null;
    }
    return problem === null || this.#good === null ? pair : this.#keep(this.#good, problem);
  }

  #keep(pair: KeyPair, reason: string): KeyPair {
    if (reason !== this.#logged) {
      this.#logged = reason;
      this.#logger?.warn({ file: this.#files?.certificate, reason }, 'keeping the previous TLS certificate');
    }
    return pair;
  }
}

/** @param key of the target, for the message @throws DeliverFault `bad_material` */
export function readMaterial(path: Material, key: string): Uint8Array {
  if (typeof path !== 'string') {
    return path;
  }
  try {
    return readFileSync(path);
  } catch (cause) {
    throw new DeliverFault('bad_material', `${key}: cannot read ${path}: ${(cause as Error).message}`, { cause });
  }
}
