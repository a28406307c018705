import { afterAll, beforeAll, expect, it } from 'vitest';
import { declaredLongReads } from '#server/http/longRead.ts';
import type { Principal } from '#server/http/principal.ts';
import { ALL, limited, OF_OTHER_ORGANISATION, UNLIMITED } from '../kit/markers/markedAccounts.ts';
import { type Answer, placesOf } from '../kit/markers/markedAnswers.ts';
import { isLast, isRead, markedCalls, SWEPT, sweepTools } from '../kit/markers/markedCalls.ts';
import { markedNetwork } from '../kit/markers/markedNetwork.ts';
import { servedMarkers } from '../kit/markers/servedMarkers.ts';
import type { Call } from '../kit/server/everyCall.ts';
import { TOOL_NAMES } from '../kit/server/mcpClient.ts';
import { REACH_WORKERS, readsInWorkers } from '../kit/server/workerReads.ts';

/** Makes the calls of the marker sweep as users make them: to the bundled `ftl serve`, with sign-in, while its worker threads run. */

const NETWORK = markedNetwork();
/** A worker applies an account's limits by itself. */
const LIMITED = limited(['Org1MSP'], NETWORK.openChannels);
/** Only `ftl start` runs a demonstration. */
const ABSENT = ['getDemonstration', 'breakDemonstration', 'repairDemonstration'];
/** A file starts the workers if they have stopped, so that the next read goes to them too, however short it is. */
const WAKE_WORKERS = { operation: 'exportPurges', method: 'GET', path: '/api/v1/purges.csv' };
/** The first sweep takes about three minutes beside other tests. */
const SWEEP_TIMEOUT_MS = 1_200_000;

let server: Awaited<ReturnType<typeof servedMarkers>>;
let calls: Call[];
let unlimited: Answer[];

async function sweep(principal: Principal, isWanted: (call: Call) => boolean): Promise<Answer[]> {
  const answers: Answer[] = [];
  for (const call of calls.filter(isWanted)) {
    if (call.operation !== answers.at(-1)?.call.operation) {
      await server.ask(UNLIMITED, WAKE_WORKERS);
    }
    answers.push(await server.ask(principal, call));
  }
  return answers;
}

const failuresOf = (answers: readonly Answer[]) =>
  answers
    .filter(({ status }) => status >= 500)
    .map(({ call, text }) => `${call.path} ${text.slice(text.indexOf('\n\n'))}`);

const logged = () => server.ftl.logged().split('\n').slice(0, -1);

beforeAll(async () => {
  server = await servedMarkers(NETWORK, [UNLIMITED, LIMITED]);
  calls = await markedCalls(server);
  unlimited = [
    ...(await sweep(UNLIMITED, (call) => !isRead(call) && !isLast(call))),
    ...(await sweep(UNLIMITED, isRead)),
  ];
}, SWEEP_TIMEOUT_MS);
afterAll(() => server[Symbol.asyncDispose]());

it('fails no call, and shows every marker but no secret to an unlimited account', () => {
  expect(failuresOf(unlimited)).toEqual([]);
  const seen = new Set(Object.keys(placesOf(unlimited, [...ALL, 'secret'])).map((place) => place.split(' ')[1]));
  expect(seen).toEqual(new Set(ALL));
});

it('has answered every long read in a worker', async () => {
  await expect.poll(() => readsInWorkers(logged())).toEqual(new Set(declaredLongReads().keys()));
});

it('answers every tool of /mcp', async () => {
  const answers = await sweepTools(server, UNLIMITED);
  expect(failuresOf(answers)).toEqual([]);
  expect(new Set(answers.filter(({ status }) => status === 200).map(({ call }) => call.operation))).toEqual(
    new Set(TOOL_NAMES),
  );
});

it('shows a limited account its own data in the long reads, and no hidden marker', async () => {
  const answers = await sweep(LIMITED, ({ operation }) => REACH_WORKERS.has(operation));
  expect(failuresOf(answers)).toEqual([]);
  expect(placesOf(answers, [...OF_OTHER_ORGANISATION, 'channel', 'chaincode', 'channelLog', 'secret'])).toEqual({});
  expect(placesOf(answers, ['org1Value'])).toHaveProperty(['listTransfers org1Value']);
});

it('succeeds with every operation', async () => {
  const answers = [...unlimited, ...(await sweep(UNLIMITED, isLast))];
  const succeeded = new Set(answers.filter(({ status }) => status < 300).map(({ call }) => call.operation));
  expect(SWEPT.map(({ id }) => id).filter((id) => !succeeded.has(id))).toEqual(ABSENT);
});

it('logs no warning or error, and stops in order', async () => {
  const { status } = await server.ftl.end();
  expect(logged().filter((line) => !/"level":[123]0/.test(line))).toEqual([]);
  expect(status).toBe(0);
});
