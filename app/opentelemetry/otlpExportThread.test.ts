import { join } from 'node:path';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { P1, P2, peer, record, txIdOf, validBlock } from '#store/conformance/exampleRecords.ts';
import { StoreError } from '#store/errors.ts';
import { openStore } from '#store/openStore.ts';
import { httpReceiver } from '#test/kit/opentelemetry/otlpReceiver.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { nameOptions } from '#trace/texts/optionNames.ts';
import { OtlpExportThread } from './otlpExportThread.ts';

it('logs errors and names options as the main thread does', async () => {
  nameOptions({ '--store': 'elasticsearch.url' });
  onTestFinished(() => nameOptions(undefined));
  await using stack = new AsyncDisposableStack();
  const receiver = stack.use(await httpReceiver());
  const url = `sqlite:${join(stack.use(temporaryFolder()).path, 'ftl.db')}`;
  const store = stack.adopt(await openStore(url), (one) => one.close());
  const { options } = loadOptions({ flags: { store: url, otlpExport: receiver.url }, environment: {} });
  const log: { readonly err?: unknown }[] = [];
  const logger = pino({}, { write: (line: string) => void log.push(JSON.parse(line)) });
  stack.adopt(await OtlpExportThread.start({ options, network: null }, logger), (thread) => thread.stop());

  receiver.respond(401);
  // The finding about a block that the peers have committed twice names the option `--store`.
  const again = { channel: 'mychannel', ms: 9000, block: { number: 1 }, commit_hash: 'ab'.repeat(32) };
  await store.append([
    ...validBlock(1, txIdOf('aa')),
    ...[P1, P2].map((node) => record({ ...again, point: 'gossip.commit', node, receiver: peer(node) })),
  ]);
  await store.refresh();
  await expect.poll(() => log.find(({ err }) => err)?.err).toMatchObject({ name: 'SpanExportError', code: 'failed' });
  receiver.respond(200);
  await expect.poll(() => JSON.stringify(receiver.spans)).toContain('Use a separate store');
  expect(JSON.stringify(receiver.spans)).toContain('(`elasticsearch.url`)');
});

it('rejects with the error of a store that it cannot open', async () => {
  await using receiver = await httpReceiver();
  using folder = temporaryFolder();
  const flags = { store: `sqlite:${folder.path}`, otlpExport: receiver.url };
  const { options } = loadOptions({ flags, environment: {} });
  await expect(OtlpExportThread.start({ options, network: null }, pino({ level: 'silent' }))).rejects.toBeInstanceOf(
    StoreError,
  );
});
