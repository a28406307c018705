import { expect, it } from 'vitest';
import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { answerCsv } from './answerCsv.ts';
import { queryTables } from './routes.ts';
import { QuestionAnswer } from './schemas.ts';

it('tells unknown cells from empty and imitated ones, and ends with the warnings', () => {
  const answer = {
    ...QuestionAnswer.parse(queryTables.answer.example),
    rows: [{ cells: ['', null], partial: [1] }, { cells: ['(unknown)', '-1'] }, { cells: ['=1+1', '2'], partial: [1] }],
    count: 4,
    cannotTell: 2,
  };
  expect([...answerCsv(answer, NO_CERTIFICATES)].map((line) => line.trim())).toEqual([
    'Owner,assets,"Unknown cells","Partial totals"',
    ',(unknown),assets,assets',
    '(unknown),-1,,',
    "'=1+1,2,,assets",
    '"These are the first 3 of 4 rows.",,,',
    expect.stringContaining('cannot tell for 2 rows'),
    expect.stringContaining('A partial total'),
  ]);
});

it('has the figures of the records and of the versions if they differ, each with its warnings', () => {
  const answer = QuestionAnswer.parse(queryTables.answer.example);
  const other = { ...answer, of: 'versions' as const, rows: [{ cells: ['Zoe', '5'] }], cannotTell: 1 };
  expect([...answerCsv({ ...answer, other }, NO_CERTIFICATES)].map((line) => line.trim())).toEqual([
    'Counting,Owner,assets,"Unknown cells","Partial totals"',
    '"each existing record once",Zoe,3,,',
    '"every version",Zoe,5,,',
    expect.stringContaining('Do not add them up'),
    expect.stringContaining('Counting every version: FTL cannot tell for 1 row'),
  ]);
});

it('exports more rows than a page has, and gives an assistant the same rows by pages', async () => {
  const writes = Object.fromEntries(Array.from({ length: 120 }, (_, n) => [`car${n}`, { price: n === 0 ? 'n/a' : n }]));
  const server = await testServer(
    { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) },
    ledgerWithContents([{ writes }]),
  );
  try {
    await using client = await mcpOverHttp(`${server.url}/mcp`);
    const from = (await callTool(client, 'list_tables')).data.items[0]!['table'] as object;
    expect((await callTool(client, 'describe_table', from)).data.items).toContainEqual({
      name: 'price',
      type: 'number',
      origin: 'field',
      examples: expect.arrayContaining(['n/a', '1']),
    });
    const question = {
      from,
      where: [{ column: 'price', is: 'above', value: 0 }],
      show: ['price'],
      sort: { column: 'price' },
    };
    const response = await server.get(`/api/v1/query.csv?question=${encodeURIComponent(JSON.stringify(question))}`);
    const warnings = ['cannot tell for 1 row', 'could not be compared'].map((part) => expect.stringContaining(part));
    const [, ...lines] = (await response.text()).trim().split('\r\n');
    expect(lines).toEqual([...Array.from({ length: 119 }, (_, n) => `${n + 1},`), ...warnings]);
    expect((await callTool(client, 'query_tables', { question, limit: 1, offset: 117 })).data).toMatchObject({
      rows: [{ cells: ['118'] }],
      nextOffset: 118,
      warnings,
    });
  } finally {
    await server.stop();
  }
});
