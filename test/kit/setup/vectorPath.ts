import { join } from 'node:path';

/** The path of a file of the checkout. Tests run in an empty working folder, so a relative path would not find it. */
export const inCheckout = (path: string): string => join(import.meta.dirname, '../../..', path);

export const VECTORS = inCheckout('test/vectors');
/** The recording `fabric-v3.1.5` is part of the product, which plays it for `ftl start --recording`. */
export const SHIPPED_RECORDING = inCheckout('localnet/recording');

/** The path of a file or folder of recorded data, such as `fabric-v3.1.5/logs`. */
export function vectorPath(...parts: readonly string[]): string {
  const [name, ...rest] = parts.flatMap((part) => part.split('/'));
  return name === 'fabric-v3.1.5' ? join(SHIPPED_RECORDING, ...rest) : join(VECTORS, ...parts);
}
