import { expect, it } from 'vitest';
import { misspeltVariables } from './misspeltVariables.ts';

it.each([
  ['FTL_CONTENT_MASK', 'FTL_CONTENTS_MASK'],
  ['ftl_contentsMask', 'FTL_CONTENTS_MASK'],
  ['FTL_SIGNIN', 'FTL_SIGN_IN'],
  ['FTL_CONF', 'FTL_CONFIG'],
])('warns of the variable %s and suggests %s', (name, meant) => {
  expect(misspeltVariables({ [name]: 'x' })).toEqual([`the variable ${name} has no effect. Did you mean ${meant}?`]);
});

it('does not warn about valid option variables, or variables of local networks and Kubernetes', () => {
  const names = [
    'CONTENTS_MASK',
    'CONFIG',
    'NETWORK_PORTS',
    'NETWORK_CUTS',
    'OWN_LOG',
    'SERVICE_HOST',
    'PORT_3850_TCP',
  ];
  expect(misspeltVariables(Object.fromEntries(names.map((name) => [`FTL_${name}`, name])))).toEqual([]);
});
