import { expect, test } from 'vitest';
import { pageAfterSignIn, signInAddress } from './pageAfterSignIn.ts';

const HOST = 'https://ftl.example:8443';

test.each([
  ['/networks/trade/nodes?range=1h#a', '/networks/trade/nodes?range=1h#a'],
  ['/sign-in', '/'],
  ['/sign-in#first-account=x', '/'],
  ['/sign-in?returnTo=%2Fblocks%3Fa%3D1', '/blocks?a=1'],
  ['/sign-in?returnTo=https://evil.example/', '/'],
  ['/sign-in?returnTo=//evil.example/a', '/'],
  ['/sign-in?returnTo=/.//evil.example/a', '/'],
  ['//evil.example/a', '/'],
  ['/sign-in?returnTo=/%5Cevil.example/a', '/'],
  ['/sign-in?returnTo=javascript:alert(1)', '/'],
  ['/sign-in?returnTo=/sign-in', '/'],
  ['/sign-in?returnTo=https://[', '/'],
])('%s leads to %s', (address, page) => {
  expect(pageAfterSignIn(HOST + address)).toBe(page);
});

test.each([
  ['/ftl/blocks?a=1', '/ftl/blocks?a=1'],
  ['/ftl/sign-in', '/ftl/'],
  ['/ftl/sign-in?returnTo=/ftl/blocks', '/ftl/blocks'],
  ['/ftl/sign-in?returnTo=/ftl-other/', '/ftl/'],
])('below the base path /ftl, %s leads to %s', (address, page) => {
  expect(pageAfterSignIn(HOST + address, '/ftl')).toBe(page);
});

test('other sign-in methods return to the requested page', () => {
  expect(signInAddress('/api/v1/openid', `${HOST}/blocks?a=1`)).toBe('/api/v1/openid?returnTo=%2Fblocks%3Fa%3D1');
});
