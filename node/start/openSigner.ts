import type { Pkcs11Settings } from '#fabric/hsm/hsmKey.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import type { HsmKey } from '#fabric/hsm/hsmKey.ts';
import { readSignCertificate, readSigner } from '#fabric/msp/mspFolder.ts';
import type { LogSink } from '#base/logSink.ts';
import type { Shutdown } from './shutdown.ts';

export interface SignerSettings {
  readonly mspConfigPath: string;
  readonly localMspId: string;
  readonly pkcs11: Pkcs11Settings | null;
}

/**
 * Opens a node's enrolment key, in its MSP folder or in an HSM.
 * @param folder of the node's ledgers
 * @throws MspError, CryptoError, HsmError
 */
export async function openSigner(
  { mspConfigPath, localMspId: mspId, pkcs11 }: SignerSettings,
  folder: string,
  { log, shutdown }: { readonly log: LogSink; readonly shutdown: Shutdown },
): Promise<{ readonly signer: Signer; readonly hsm: HsmKey | null }> {
  if (pkcs11 === null) {
    return { signer: readSigner(mspConfigPath, mspId), hsm: null };
  }
  const certificatePem = readSignCertificate(mspConfigPath, mspId);
  const { publicKey } = Certificate.fromPem(certificatePem);
  const { HsmKey: Key } = await import('#fabric/hsm/hsmKey.ts');
  const token = { library: pkcs11.library, token: pkcs11.label };
  log.info(token, 'logging in to the HSM');
  const hsm = await Key.open({ ...pkcs11, publicKey, folder }, { log });
  shutdown.add(() => hsm.close());
  log.info({ ...token, process: hsm.pid }, 'signing with the key in the HSM');
  return { signer: new Signer({ mspId, certificatePem, key: hsm }), hsm };
}
