import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { loadPkcs11 } from './pkcs11js.ts';

it('names the package to install if pkcs11js is missing', () => {
  const require = createRequire(import.meta.url);
  expect(() => loadPkcs11((name) => require(`./missing/${name}`))).toThrow(
    /need the package pkcs11js, .*\(Cannot find module .*`npm install --global pkcs11js`/,
  );
});
