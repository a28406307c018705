import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { HsmError } from './hsmError.ts';

export type Handle = Buffer;

/** The part of `pkcs11js` that FTL uses. It is declared here, so that the type check also passes without the package. */
export interface Pkcs11 {
  load(library: string): void;
  C_Initialize(options: { readonly flags: number }): void;
  C_Finalize(): void;
  C_GetSlotList(withToken: boolean): Handle[];
  C_GetTokenInfo(slot: Handle): { readonly label: string; readonly maxSessionCount: number | bigint };
  C_OpenSession(slot: Handle, flags: number): Handle;
  C_CloseAllSessions(slot: Handle): void;
  C_Login(session: Handle, userType: number, pin: string): void;
  C_FindObjectsInit(session: Handle, template: { readonly type: number; readonly value: number | Buffer }[]): void;
  C_FindObjects(session: Handle, count: number): Handle[];
  C_FindObjectsFinal(session: Handle): void;
  C_SignInit(session: Handle, mechanism: { readonly mechanism: number }, key: Handle): void;
  C_SignAsync(session: Handle, data: Buffer, output: Buffer): Promise<Buffer>;
}

/** Constants of PKCS#11 2.40. */
export const CK = {
  OS_LOCKING_OK: 0x2,
  SERIAL_SESSION: 0x4,
  USER: 1,
  CLASS: 0x0,
  ID: 0x102,
  PRIVATE_KEY: 3,
  ECDSA: 0x1041,
} as const;

/** @throws HsmError `no_module` */
export function loadPkcs11(require: (name: string) => unknown = createRequire(import.meta.url)): Pkcs11 {
  try {
    return new (require('pkcs11js') as { readonly PKCS11: new () => Pkcs11 }).PKCS11();
  } catch (cause) {
    const [reason] = (cause as Error).message.split('\n');
    const here = fileURLToPath(new URL('.', import.meta.url));
    throw new HsmError(
      'no_module',
      `keys in an HSM need the package pkcs11js, which cannot be loaded from ${here} (${reason}). Install it as you installed FTL, for example with \`npm install --global pkcs11js\`. It needs a C++ compiler, make and Python. See docs/nodes/hsm.md`,
    );
  }
}
