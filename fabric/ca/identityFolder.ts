import { createPrivateKey, hash, type KeyObject } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { makeFolder } from '#base/makeFolder.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import type { KeyedCertificate } from '#fabric/crypto/certificateBuilder.ts';
import { isSameKey, skiOf } from '#fabric/crypto/keys.ts';
import { serialText } from '#fabric/crypto/serialText.ts';
import { nodeUnitsYaml } from '#fabric/msp/nodeUnitsYaml.ts';
import type { Enrollment } from './caClient.ts';
import { CaError } from './caError.ts';
import { type FileContent, inheritOwner, writeDurably } from './writeDurably.ts';

const GENERATED_KEY_NAME = /^[\da-f]{64}_sk$/;

export const keyPemOf = (key: KeyObject): string => key.export({ format: 'pem', type: 'pkcs8' });

/**
 * The folder of an enrolled identity, in the layout of `fabric-ca-client`. A TLS folder also has `server.crt`,
 * `server.key` and `ca.crt`, because node settings need stable file names.
 */
export class IdentityFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** As in Fabric, the first certificate in `signcerts` is used. */
  get certificate(): Certificate | null {
    return this.#certificates('signcerts')[0]?.value ?? null;
  }

  get certificateFile(): string {
    return join(this.path, this.#certificates('signcerts')[0]?.file ?? 'signcerts/cert.pem');
  }

  get isForTls(): boolean {
    return this.#certificates('cacerts').length === 0 && this.#certificates('tlscacerts').length > 0;
  }

  /** Whether there is a certificate that an enrolment would replace. */
  get isInUse(): boolean {
    return this.certificate !== null || ['server.crt', 'server.key'].some((file) => existsSync(join(this.path, file)));
  }

  /** Null without a certificate or its key. */
  get identity(): KeyedCertificate | null {
    const { certificate } = this;
    const privateKey = this.#keys().find(({ value }) => certificate?.matchesKey(value))?.value;
    return certificate === null || privateKey === undefined ? null : { certificate, privateKey };
  }

  /** The TLS certificate and key that a node serves; null if the files are missing or do not match. */
  get serverPair(): KeyedCertificate | null {
    const certificate = this.#read('server.crt', (bytes) => Certificate.fromPem(bytes));
    const privateKey = this.#read('server.key', createPrivateKey);
    return certificate !== null && privateKey !== null && certificate.matchesKey(privateKey)
      ? { certificate, privateKey }
      : null;
  }

  /** @throws CaError `bad_input` */
  requireIdentity(): KeyedCertificate {
    const { identity, path } = this;
    if (identity !== null) {
      return identity;
    }
    throw new CaError(
      'bad_input',
      this.certificate === null
        ? `no certificate found in ${join(path, 'signcerts')}. --msp names a folder that \`ftl identity enroll\` or fabric-ca-client has written`
        : `no readable key in ${join(path, 'keystore')} matches the certificate. Keys in an HSM need fabric-ca-client`,
    );
  }

  /** The key's path in the keystore, whether or not the file exists. */
  keyFile(key: KeyObject): string {
    const present = this.#keys().find(({ value }) => isSameKey(value, key));
    return join(this.path, present?.file ?? `keystore/${skiOf(key)}_sk`);
  }

  /** Undoes a replacement that was interrupted between `server.key` and `server.crt`. @returns whether there was one */
  repairServerPair(): boolean {
    const { identity } = this;
    const served = this.#read('server.key', createPrivateKey);
    const isOurs = served !== null && existsSync(this.keyFile(served));
    if (identity === null || !isOurs || this.serverPair !== null) {
      return false;
    }
    const certificate = this.#read('server.crt', (bytes) => Certificate.fromPem(bytes));
    const privateKey = this.#keys().find(({ value }) => certificate?.matchesKey(value))?.value;
    const pair = certificate === null || privateKey === undefined ? identity : { certificate, privateKey };
    writeDurably(this.path, this.#pairFiles(pair));
    return true;
  }

  /**
   * Asks the CA, and stores the key. It first tests that the key can be written, because an unwritable folder must not waste a one-time
   * secret. The key is not on disk while the CA is asked, so that an interrupted command leaves no key without a certificate.
   * @throws what `ask` throws, with the folder as it was
   */
  async withKey<T>(key: KeyObject, ask: () => Promise<T>): Promise<T> {
    const [keystore, file] = [join(this.path, 'keystore'), this.keyFile(key)];
    if (existsSync(file)) {
      return ask();
    }
    const created = [keystore, this.path].filter((folder) => !existsSync(folder));
    makeFolder(this.path);
    makeFolder(keystore, 0o700);
    if (created.includes(keystore)) {
      inheritOwner(keystore, this.path);
    }
    const store = (): void => writeDurably(this.path, [{ path: file, text: keyPemOf(key), secret: true }]);
    store();
    rmSync(file);
    try {
      const answer = await ask();
      store();
      return answer;
    } catch (error) {
      for (const folder of created) {
        if (readdirSync(folder).length === 0) {
          rmdirSync(folder);
        }
      }
      throw error;
    }
  }

  /**
   * Makes a certificate the folder's identity. The keystore has both keys while `signcerts` changes, so the MSP is valid at any moment.
   * Replaced certificates and keys move to `previous`. A key file that somebody has renamed keeps its name, because settings refer to it.
   * @param options.authorityName the name of the CA's files, without extension
   * @param options.nodeUnits whether to write `config.yaml` if the folder has no administrators of another kind
   */
  install(
    { certificate, authorities }: Enrollment,
    privateKey: KeyObject,
    options: { readonly forTls: boolean; readonly authorityName: string; readonly nodeUnits: boolean },
  ): void {
    const { forTls, authorityName, nodeUnits } = options;
    const replaced = [this.identity, forTls ? this.serverPair : null].filter((one) => one !== null);
    const files = authorities.map((one) => this.#addAuthority(one, forTls ? 'tls' : '', authorityName));
    const issuer = files[authorities.findIndex((one) => certificate.signedBy(one))] as string;
    const config = join(this.path, 'config.yaml');
    const needsConfig = nodeUnits && !forTls && !existsSync(config) && this.#certificates('admincerts').length === 0;
    const outdated = this.#keys()
      .filter(({ value }) => !isSameKey(value, privateKey) && replaced.some((one) => isSameKey(one.privateKey, value)))
      .map(({ file }) => join(this.path, file));
    const renamed = outdated.filter((file) => !GENERATED_KEY_NAME.test(basename(file)));
    const generated = [...outdated, ...(renamed.length === 0 ? [] : [this.keyFile(privateKey)])].filter((file) =>
      GENERATED_KEY_NAME.test(basename(file)),
    );
    writeDurably(this.path, [
      ...this.#previousFiles(forTls, replaced, privateKey),
      ...(needsConfig ? [{ path: config, text: nodeUnitsYaml(issuer) }] : []),
      ...(forTls ? [this.#rootsFile(authorities), ...this.#pairFiles({ certificate, privateKey })] : []),
      { path: this.certificateFile, text: certificate.pem },
      ...renamed.map((path) => ({ path, text: keyPemOf(privateKey), secret: true })),
    ]);
    // Delete the surplus key files, because applications often take the first file of the keystore.
    for (const file of generated) {
      rmSync(file);
    }
  }

  #previousFiles(forTls: boolean, replaced: readonly KeyedCertificate[], kept: KeyObject): readonly FileContent[] {
    const at = ({ serialNumber }: Certificate, extension: string): string =>
      join(this.path, 'previous', `${serialText(serialNumber)}.${extension}`);
    const served = forTls ? this.#read('server.crt', (bytes) => Certificate.fromPem(bytes)) : null;
    const certificates = [this.certificate, served].filter((one) => one !== null);
    const keys = replaced
      .filter(({ privateKey }) => !isSameKey(privateKey, kept))
      .map((one) => ({ path: at(one.certificate, 'key'), text: keyPemOf(one.privateKey), secret: true }));
    // Copies these files byte for byte, because they may be encrypted or in another encoding.
    const strays = (forTls && this.serverPair === null ? ['server.key', 'server.crt'] : []).flatMap((name) => {
      const copy = (text: Buffer): FileContent => ({
        path: join(this.path, 'previous', `${hash('sha256', text, 'hex').slice(0, 16)}-${name}`),
        text,
        secret: true,
      });
      return this.#read(name, copy) ?? [];
    });
    return [...certificates.map((one) => ({ path: at(one, 'crt'), text: one.pem })), ...keys, ...strays];
  }

  #pairFiles({ certificate, privateKey }: KeyedCertificate): readonly FileContent[] {
    return [
      { path: join(this.path, 'server.key'), text: keyPemOf(privateKey), secret: true },
      { path: join(this.path, 'server.crt'), text: certificate.pem },
    ];
  }

  /** Keeps the certificates that an operator has added. */
  #rootsFile(authorities: readonly Certificate[]): FileContent {
    const current = this.#read('ca.crt', (bytes) => `${bytes.toString().trimEnd()}\n`) ?? '';
    const missing = authorities.map(({ pem }) => pem).filter((pem) => !current.includes(pem));
    return { path: join(this.path, 'ca.crt'), text: [current, ...missing].join('') };
  }

  /**
   * Each CA gets its own file, because Fabric reads only the first certificate of a file. A CA that the folder has is not added again, even
   * with a renewed certificate, because Fabric refuses identities with two chains.
   * @returns the file's path in the folder
   */
  #addAuthority(authority: Certificate, prefix: '' | 'tls', name: string): string {
    const folder = `${prefix}${authority.signedBy(authority) ? 'cacerts' : 'intermediatecerts'}`;
    const present = this.#certificates(folder).find(
      ({ value }) =>
        Buffer.compare(value.rawPublicKey, authority.rawPublicKey) === 0 &&
        Buffer.compare(value.rawSubject, authority.rawSubject) === 0,
    );
    if (present !== undefined) {
      return present.file;
    }
    const stem = `${folder}/${prefix === '' ? '' : 'tls-'}${name}`;
    const file = existsSync(join(this.path, `${stem}.pem`))
      ? `${stem}-${authority.fingerprint.slice(0, 8)}.pem`
      : `${stem}.pem`;
    writeDurably(this.path, [{ path: join(this.path, file), text: authority.pem }]);
    return file;
  }

  #certificates(folder: string): readonly { readonly file: string; readonly value: Certificate }[] {
    return this.#readAll(folder, (bytes) => Certificate.fromPem(bytes));
  }

  #keys(): readonly { readonly file: string; readonly value: KeyObject }[] {
    return this.#readAll('keystore', createPrivateKey);
  }

  #readAll<T>(folder: string, parse: (bytes: Buffer) => T): readonly { readonly file: string; readonly value: T }[] {
    const names = existsSync(join(this.path, folder)) ? readdirSync(join(this.path, folder)).toSorted() : [];
    return names.flatMap((name) => {
      const value = this.#read(`${folder}/${name}`, parse);
      return value === null ? [] : [{ file: `${folder}/${name}`, value }];
    });
  }

  /** Null if the file is missing or cannot be parsed. Throws if access is denied, so that it is not overwritten. */
  #read<T>(file: string, parse: (bytes: Buffer) => T): T | null {
    try {
      return parse(readFileSync(join(this.path, file)));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') {
        throw error;
      }
      return null;
    }
  }
}
