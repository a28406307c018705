import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { csvHeading } from '#trace/traceCsv.ts';
import { VALIDATION_CODES } from '#trace/validationCodes.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { CHANNEL, OTHER_CHANNEL, PEERS } from '#test/kit/server/sampleRecords.ts';
import { NAME_NOTICES } from './nameNotices.ts';
import { TraceList } from '../traces/schemas.ts';

let server: TestServer;
beforeAll(async () => {
  server = await testServer();
});
afterAll(() => server.stop());

/** Returns the error message about the one invalid parameter. */
async function refused(path: string, parameter: string): Promise<string> {
  const problem = await expectProblem(await server.get(`/api/v1/${path}`), 400, 'invalid_request');
  expect(problem.issues?.map((issue) => issue.path)).toEqual([parameter]);
  const [issue] = problem.issues ?? [];
  expect(problem.detail).toContain(issue?.message);
  return issue?.message ?? '';
}

describe('a name that no record contains', () => {
  it.each([
    ['traces?startedBy=Org2', 'startedBy', 'Did you mean Org2MSP?'],
    ['traces?endorsedBy=Org1MSP,Org9MSP', 'endorsedBy', 'no record contains the organisation Org9MSP'],
    ['traces?not.startedBy=Org7MSP', 'not.startedBy', 'Known: '],
    ['traces?chaincode=nothing', 'chaincode', 'no transaction is known to call the chaincode nothing. Known: basic'],
    ['traces?function=createAssets', 'function', 'Did you mean CreateAsset?'],
    ['traces?channel=mychanel', 'channel', `Did you mean ${CHANNEL}? Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['blocks?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['leaders?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['statistics?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['traces?participant=Org9MSP/peer0.org9.example.com', 'participant', 'Organisations: Org1MSP, Org2MSP'],
    ['traces?participant=peer9', 'participant', `Org1MSP/${PEERS[0]}, Org2MSP/${PEERS[1]}`],
    ['traces?participant=Org1MSP', 'participant', `(Org1MSP/${PEERS[0]}), or search for the text Org1MSP/`],
    ['ledgers?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['peer-speeds?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
    ['open-findings?channel=nochannel', 'channel', `Known: ${CHANNEL}, ${OTHER_CHANNEL}`],
  ])('lists the known names in a notice, or in an error with strict=true: %s', async (path, parameter, text) => {
    const message = await refused(`${path}&strict=true`, parameter);
    expect(message).toContain(text);
    const { notices } = await expectAnswer(await server.get(`/api/v1/${path}`), z.looseObject(NAME_NOTICES));
    expect(notices).toEqual([
      { path: parameter, message, translations: { 'zh-CN': expect.stringMatching(/\p{sc=Han}/u) } },
    ]);
  });

  it('matches nothing for an unknown name, and still applies the other values of the parameter', async () => {
    const [none, some, known] = await Promise.all(
      ['nothing', 'nothing,basic', 'basic&strict=true'].map(async (value) =>
        expectAnswer(await server.get(`/api/v1/traces?count=true&chaincode=${value}`), TraceList),
      ),
    );
    expect(none).toMatchObject({ items: [], next: null, total: { count: 0 } });
    expect(some).toEqual({ ...known, notices: none?.notices });
    expect(known).not.toHaveProperty('notices');
  });

  it.each([
    ['traces.csv', csvHeading()],
    ['traces.ndjson', ''],
  ])('returns an empty %s for an unknown name, with the notice in a header', async (file, content) => {
    const response = await server.get(`/api/v1/${file}?chaincode=${encodeURIComponent('链%\r\n')}`);
    expect([response.status, String(Buffer.from(await response.bytes()))]).toEqual([200, content]);
    expect(decodeURIComponent(response.headers.get('FTL-Notice') ?? '')).toMatch(
      /^chaincode: .* 链%\r\n\. Known: basic/,
    );
    expect(await refused(`${file}?chaincode=nothing&strict=true`, 'chaincode')).toContain('Known: basic');
  });

  it('opens a live stream with the notice in a header', async () => {
    const response = await server.get('/api/v1/live?channel=later');
    await response.body?.cancel();
    expect([response.status, response.headers.get('FTL-Notice')]).toEqual([200, expect.stringContaining(CHANNEL)]);
    expect(await refused('live?channel=later&strict=true', 'channel')).toContain(CHANNEL);
  });
});

describe('validation of filter values', () => {
  it('rejects an unknown validation code, and lists the valid ones', async () => {
    const message = await refused('traces?code=valid', 'code');
    expect(message).toContain('Did you mean VALID?');
    for (const code of [...VALIDATION_CODES, 'NONE']) {
      expect(message).toContain(code);
    }
    expect(await refused('traces?code=mvcc-read-conflict', 'code')).toContain('Did you mean MVCC_READ_CONFLICT?');
  });

  it.each([
    ['traces?chanel=a', 'chanel', 'Did you mean channel?'],
    ['traces?colour=a', 'colour', 'Known: from, to, channel'],
    ['traces?finding=mvcc_conflicts', 'finding', 'Did you mean mvcc_conflict?'],
    ['traces?state=committed', 'state', 'Known: in_progress, valid, invalid, rejected, lost, query, unknown, canary'],
    ['traces?state=valid,inprogress', 'state', 'Did you mean in_progress?'],
    ['traces?state=valid&state=done', 'state', '“done” is unknown'],
    ['traces?minSeverity=fatal', 'minSeverity', 'Known: info, warning, error, critical'],
    ['traces?not.code=invalid', 'not.code', '“invalid” is unknown'],
    ['traces?not.color=red', 'not.color', 'not.code'],
    ['traces?code=VALID,', 'code', 'must not be empty'],
    ['traces?hasProblem=yes', 'hasProblem', 'Known: true, false'],
    ['traces?sort=age', 'sort', 'Known: startedAt, durationUs, block'],
  ])('rejects %s with a hint', async (path, parameter, text) => {
    expect(await refused(path, parameter)).toContain(text);
  });

  it.each([
    'code=NIL_ENVELOPE',
    'code=CODE_77',
    `channel=${OTHER_CHANNEL}&code=MVCC_READ_CONFLICT`,
    `participant=${PEERS[0]}&from=2027-01-01T00:00:00Z`,
    'participant=User1@org1.example.com&from=2027-01-01T00:00:00Z',
    'channel=-',
  ])('returns an empty list for a valid filter without matches: ?%s', async (query) => {
    const { items } = await expectAnswer(await server.get(`/api/v1/traces?${query}`), TraceList);
    expect(items).toEqual([]);
  });

  it('accepts any channel and participant while the store is empty', async () => {
    const empty = await testServer({}, []);
    const asked = await empty.get(`/api/v1/traces?channel=${CHANNEL}&participant=${PEERS[0]}`);
    expect((await expectAnswer(asked, TraceList)).items).toEqual([]);
    await empty.stop();
  });

  it.each([
    ['participant=peer0.org1', `participant=${PEERS[0]}`],
    ['participant=PEER0.ORG1.EXAMPLE.COM', `participant=${PEERS[0]}`],
    ['participant=user1@org1', 'participant=User1@org1.example.com'],
    ['not.participant=peer0.org1', `not.participant=${PEERS[0]}`],
    ['text=basic.CreateAsset', 'chaincode=basic&function=CreateAsset'],
  ])('accepts a name in the form that the web UI displays: ?%s', async (written, exact) => {
    const answers = await Promise.all([written, exact].map((query) => server.get(`/api/v1/traces?${query}`)));
    const [found, expected] = await Promise.all(answers.map((answer) => expectAnswer(answer, TraceList)));
    expect(found).toEqual(expected);
    expect(found?.items.length).toBeGreaterThan(written.startsWith('not.') ? -1 : 0);
    const csv = await Promise.all([written, exact].map((query) => server.get(`/api/v1/traces.csv?${query}`)));
    expect(await csv[0]?.text()).toBe(await csv[1]?.text());
  });

  it('finds the transactions of an organisation with the suggested text search Org1MSP/', async () => {
    const { items } = await expectAnswer(await server.get('/api/v1/traces?text=Org1MSP/'), TraceList);
    expect(items.length).toBeGreaterThan(0);
  });
});
