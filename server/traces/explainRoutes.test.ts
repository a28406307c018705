import { expect, test } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { CHANNEL, endorsed } from '#test/kit/server/sampleRecords.ts';
import { Explanation } from './explainRoutes.ts';

const KNOWN = 'e7'.repeat(32);
const PACKAGE = 'ac'.repeat(32);

test('explains an error in both languages, with the transaction that it names', async () => {
  const server = await testServer({}, endorsed(KNOWN, CHANNEL, '30'));
  const ask = (text: string) => server.get(`/api/v1/explain?${new URLSearchParams({ text }).toString()}`);
  const error = `failed to execute transaction ${KNOWN}: could not launch chaincode a_1:${PACKAGE}: container exited with 2`;
  expect(await expectAnswer(await ask(error), Explanation)).toMatchObject({
    causes: [
      {
        id: 'chaincode_container_exited',
        cause: expect.stringContaining('exited with status 2'),
        translations: { 'zh-CN': { cause: expect.stringContaining('以状态 2 退出') } },
      },
    ],
    txIds: [KNOWN],
    traces: [{ txId: KNOWN }],
  });
  expect(await expectAnswer(await ask('all is well'), Explanation)).toEqual({
    causes: [],
    further: [],
    programs: [],
    unexplained: null,
    context: null,
    settings: [],
    nearest: [],
    txIds: [],
    traces: [],
  });
  const unlabelled = await expectAnswer(await ask(`${KNOWN} in /var/lib/docker/overlay2/${PACKAGE}`), Explanation);
  expect(unlabelled).toMatchObject({ txIds: [KNOWN], traces: [{ txId: KNOWN }] });
  await expectProblem(await ask('a'.repeat(6001)), 400, 'invalid_request');
  await server.stop();
});
