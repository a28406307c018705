import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Logger } from 'pino';
import { onTicks } from '#base/ticks.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ServerError } from '../serverError.ts';
import { type Warning, warningOf } from '../warnings.ts';

const TEXTS = defineTexts('serverCertificate', {
  invalid: [
    'the new certificate or key is invalid, so the previous one is used; see the server log',
    '新证书或密钥无效，因此继续使用之前的证书；请查看服务器日志',
  ],
  expired: ['the certificate expired at {time}', '证书已于 {time} 过期'],
});

export interface TlsOptions {
  /** PEM file with the server's certificate, then its intermediates. */
  readonly certificate: string;
  /** PEM file with the private key. */
  readonly key: string;
  /** Seconds for which browsers use only HTTPS for this host name. Defaults to a year; 0 makes them forget it. */
  readonly hstsSeconds?: number;
  /** Milliseconds between checks whether the files have changed. */
  readonly checkMs?: number;
}

export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

const CHECK_MS = 10_000;

/** The certificate of the server. Changed files are used without a restart. If they are invalid, the previous certificate is kept. */
export class ServerCertificate {
  readonly #options: TlsOptions;
  #pair: KeyPair;
  #leaf: X509Certificate;
  /** The error of the last check. Files are invalid while they are being written, so only a second failure in a row counts. */
  #suspect: string | null = null;
  #isRefused = false;

  /** @throws ServerError `tls_invalid`, which names the option and the file */
  constructor(options: TlsOptions) {
    this.#options = options;
    this.#pair = readPair(options);
    this.#leaf = checkPair(this.#pair, options);
  }

  get pair(): KeyPair {
    return this.#pair;
  }

  /** A host name in the certificate that a browser can open. Prefers `localhost`. */
  get hostName(): string {
    const names = [...(this.#leaf.subjectAltName ?? '').matchAll(/DNS:([\w.-]+)(?:,|$)/g)].map(([, name]) => name);
    return names.includes('localhost') ? 'localhost' : (names[0] ?? 'localhost');
  }

  /** Checks the files regularly. Call the result to stop. */
  watch(onChange: (pair: KeyPair) => void, logger: Logger): () => void {
    this.#reportExpiry(logger);
    const timer = onTicks(this.#options.checkMs ?? CHECK_MS, () => this.#check(onChange, logger));
    return () => timer.cancel();
  }

  warning(): Warning | null {
    if (this.#isRefused) {
      return warningOf('tls', TEXTS.invalid());
    }
    return this.#leaf.validToDate < new Date()
      ? warningOf(
          'tls',
          TEXTS.expired({
            time: this.#leaf.validToDate.toISOString(),
          }),
        )
      : null;
  }

  /** Logs an expired certificate, because browsers then refuse the page, so it cannot show the warning. */
  #reportExpiry(logger: Logger): void {
    if (this.#leaf.validToDate < new Date()) {
      logger.warn(`the TLS certificate expired at ${this.#leaf.validToDate.toISOString()}`);
    }
  }

  #check(onChange: (pair: KeyPair) => void, logger: Logger): void {
    try {
      const pair = readPair(this.#options);
      if (pair.cert !== this.#pair.cert || pair.key !== this.#pair.key) {
        const leaf = checkPair(pair, this.#options);
        onChange(pair);
        this.#pair = pair;
        this.#leaf = leaf;
        logger.info({ 'tls.server.not_after': leaf.validToDate.toISOString() }, 'using the new TLS certificate');
        this.#reportExpiry(logger);
      }
      this.#suspect = null;
      this.#isRefused = false;
    } catch (error) {
      const { message } = error as Error;
      if (this.#suspect === message && !this.#isRefused) {
        this.#isRefused = true;
        logger.error({ err: error }, 'the new TLS certificate is invalid, the previous one is used');
      }
      this.#suspect = message;
    }
  }
}

function readPair({ certificate, key }: TlsOptions): KeyPair {
  return { cert: readPem('--tls-certificate', certificate), key: readPem('--tls-key', key) };
}

function readPem(flag: string, path: string): string {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw invalid(`${flag} ${path}: cannot read the file: ${(error as Error).message}`, error);
  }
  if (!text.includes('-----BEGIN ')) {
    throw invalid(`${flag} ${path} is not a PEM file.`);
  }
  return text;
}

/** Returns the server's own certificate, which must be the first in its file. */
function checkPair({ cert, key }: KeyPair, files: TlsOptions): X509Certificate {
  let leaf: X509Certificate;
  try {
    leaf = new X509Certificate(cert);
  } catch (error) {
    throw invalid(`--tls-certificate ${files.certificate} contains no valid certificate.`, error);
  }
  let isOwnKey: boolean;
  try {
    isOwnKey = leaf.checkPrivateKey(createPrivateKey(key));
  } catch (error) {
    const why =
      (error as NodeJS.ErrnoException).code === 'ERR_MISSING_PASSPHRASE'
        ? 'is encrypted. FTL needs a key without a passphrase'
        : 'contains no valid private key';
    throw invalid(`--tls-key ${files.key} ${why}.`, error);
  }
  if (!isOwnKey) {
    throw invalid(
      `--tls-key ${files.key} does not belong to the first certificate in --tls-certificate ${files.certificate}. The server's certificate must come before its intermediates.`,
    );
  }
  return leaf;
}

const invalid = (message: string, cause?: unknown): ServerError => new ServerError('tls_invalid', message, cause);
