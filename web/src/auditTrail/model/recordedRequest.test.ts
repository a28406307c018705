import { expect, test } from 'vitest';
import { ROUTES } from '../../shared/api/routes.ts';
import { ACTIVITIES } from '../activityTexts.ts';
import { recordedRequest } from './recordedRequest.ts';

const read = (subject: string, detail: string | null = null) => recordedRequest({ action: 'change', subject, detail });

test('has words for every route that the audit trail can record, and no others', () => {
  const requests = Object.values(ROUTES)
    .filter(({ path }) => path.startsWith('/api/v1/') && !path.endsWith('/openapi.json'))
    .map((route) => `${'method' in route ? route.method : 'GET'} ${route.path.replaceAll(/\{\w+\}/g, 'x')}`);
  const found = [...requests, 'POST /mcp', 'GET /metrics'].map((one) => [one, read(one)?.activity] as const);
  expect(found.filter(([, activity]) => activity === 'other')).toEqual([]);
  expect(Object.keys(ACTIVITIES).filter((name) => !found.some(([, activity]) => activity === name))).toEqual(['other']);
});

test.each([
  [
    'PUT /networks/trade/api/v1/nodes/Org1MSP/peer%200/logspec',
    'status 409, {"spec":"debug"}',
    { activity: 'putNodesLogspec', topics: { node: ['Org1MSP/peer 0'] }, network: 'trade', hasFailed: true },
  ],
  [
    'GET /api/v1/keys/history.csv',
    '{"chaincode":"basic","key":"car"}',
    { activity: 'getKeysHistory', topics: { chaincode: ['basic'] }, key: 'car' },
  ],
  [
    'GET /api/v1/tables/columns',
    '{"of":"records","name":"(omitted)","key":"(omitted)"}',
    { activity: 'getTablesColumns' },
  ],
  ['ftl silence end', '{"id":"7be4"}', { activity: 'postSilencesEnds', topics: { silence: ['7be4'] } }],
  ['GET /api/v1/traces/%E0', 'status 200, {"cut', { activity: 'getTraces', topics: { transaction: ['%E0'] } }],
  ['POST /api/v1/rules/unknown', null, { activity: 'other' }],
])('describes the entry of 0.5.0 about %s', (subject, detail, expected) => {
  expect(read(subject, detail)).toEqual({ topics: {}, network: null, key: null, hasFailed: false, ...expected });
});

test('reads how many refusals an entry stands for', () => {
  const subject = 'POST /api/v1/silences/ends';
  const refusals = (detail: string) => recordedRequest({ action: 'refused', subject, detail })?.refusals;
  expect([refusals('14 more requests, this one last'), refusals('status 403')]).toEqual([14, undefined]);
});

test('takes no account or person for a request', () => {
  expect(recordedRequest({ action: 'sign_in_failed', subject: 'GET /api/v1/traces', detail: null })).toBeNull();
});
