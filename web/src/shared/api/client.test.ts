import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { enterNetwork } from '../fleet/networkAddress.ts';
import { addressOf, ask, nodeIdOf, nodePath, tracePath } from './client.ts';
import { firstTrace, isoRange, nodeParams, strictFor, traceRef } from './inputs.ts';
import { useApi, useApiMutation } from './useApi.ts';

test.each(['Org1MSP/peer0.org1.example.com', 'peer0', 'A MSP/p/0?#é'])('gives the node %s its own page', (id) => {
  const [, nodes, msp = '', name = ''] = nodePath(id).split('/');
  expect(nodes).toBe('nodes');
  expect(nodeIdOf(decodeURIComponent(msp), decodeURIComponent(name))).toBe(id);
});

test('builds the API URLs for a node and a time', () => {
  expect(addressOf('getNodeMetrics', { ...nodeParams('Org1MSP/p'), ...isoRange({ from: 0, to: 1000 }) })).toBe(
    '/api/v1/nodes/Org1MSP/p/metrics?from=1970-01-01T00%3A00%3A00.000Z&to=1970-01-01T00%3A00%3A01.000Z',
  );
  expect(addressOf('getNodeHealth', nodeParams('p'))).toBe('/api/v1/nodes/-/p/health');
  expect(addressOf('listAlerts', { node: 'Org1MSP/p', ...strictFor('Org1MSP/p') })).toBe(
    '/api/v1/alerts?node=Org1MSP%2Fp&strict=true',
  );
});

test('gives a transaction without a channel its own page and API URL', () => {
  expect(tracePath('', 'ab')).toBe('/trace/-/ab');
  expect(tracePath('mychannel', 'ab')).toBe('/trace/mychannel/ab');
  expect(addressOf('getTrace', traceRef('ab', ''))).toBe('/api/v1/traces/ab?channel=-');
  expect(addressOf('getTrace', traceRef('ab'))).toBe('/api/v1/traces/ab');
  expect(addressOf('listRecords', traceRef('ab', ''))).toBe('/api/v1/traces/ab/records?channel=-');
});

test('encodes the parameters of the path, repeats lists, and omits the body and missing values', () => {
  expect(addressOf('getBlock', { channel: 'a/b?', number: 0 })).toBe('/api/v1/blocks/a%2Fb%3F/0');
  expect(addressOf('searchTraces', { key: ['a,b', 'c'], state: [], cursor: null, to: undefined, count: false })).toBe(
    '/api/v1/traces?key=a%2Cb&key=c&count=false',
  );
  expect(addressOf('setPassword', { name: 'ann', body: { password: 'secret' } })).toBe('/api/v1/accounts/ann/password');
  expect(addressOf('searchTraces', firstTrace('asc', {}))).toBe(
    '/api/v1/traces?from=1970-01-01T00%3A00%3A00.000Z&sort=startedAt&order=asc&limit=1',
  );
});

test('asks the shown network, except for operations of the whole server', () => {
  vi.stubGlobal('window', { history: { replaceState: () => {} } });
  onTestFinished(() => {
    enterNetwork('', '/');
    vi.unstubAllGlobals();
  });
  enterNetwork('/networks/trade', '/');
  expect(addressOf('getStatus', {})).toBe('/networks/trade/api/v1/status');
  expect(addressOf('healthz', {})).toBe('/networks/trade/healthz');
  expect(addressOf('getSession', {})).toBe('/api/v1/session');
  expect(addressOf('version', {})).toBe('/version');
});

// The type check runs the following tests. Their functions are never called.

test('the types refuse a name that an input does not have', () => {
  const misspelt = { channel: 'trade', limits: 1 };
  const signed = { by: 'ann', notes: 'done' };
  expectTypeOf(function useMisspeltNames() {
    // @ts-expect-error The name is in a variable.
    void ask('listIncidents', misspelt);
    // @ts-expect-error The name is in a spread.
    addressOf('listIncidents', { ...misspelt, open: true });
    // @ts-expect-error The name is in a body.
    void ask('endSilence', { body: { id: 'a', ...signed } });
    // @ts-expect-error The name is in the input of a query.
    useApi([], 'listIncidents', misspelt);
    // @ts-expect-error The name is in an input that a function makes.
    useApi([], 'listIncidents', () => misspelt);
    // @ts-expect-error The name is in the body of a mutation.
    useApiMutation('endSilence', {}).mutate({ body: { id: 'a', ...signed } });
    void ask('endSilence', { body: { id: 'a', by: 'ann' } });
  }).toBeFunction();
});

test('the types refuse a field that an answer does not have', () => {
  expectTypeOf(async () => {
    const answer = await ask('version', {});
    expectTypeOf(answer.version).toBeString();
    // @ts-expect-error The field is `version`.
    return answer.release;
  }).toBeFunction();
});
