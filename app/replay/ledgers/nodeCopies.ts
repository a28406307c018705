import { textOfError } from '#base/errorText.ts';
import { copiedLedger } from '#collector/containers/blocks/ledgerAccess.ts';
import { containerKind } from '#collector/containers/containerKind.ts';
import type { Container, Platform } from '#collector/containers/platform.ts';
import { recogniseNodes } from '#collector/containers/recogniseNodes.ts';
import { BlockConnection } from '#collector/deliver/blockConnection.ts';
import { deliveredLedger } from '#collector/deliver/deliveredLedger.ts';
import { alternativesOf, type DeliverTarget } from '#collector/deliver/targets.ts';
import { FileLedger, ledgersAmong } from '#collector/history/fileLedger.ts';
import { LedgerReader } from '#collector/history/ledger.ts';
import { ledgerBlocks } from '#collector/blocks/ledgerFile.ts';
import { listFiles } from '#collector/sources/listFiles.ts';
import { reportingDamage } from './fileCopies.ts';
import { type LedgerCopy, LedgerError, type LedgerRequest } from './ledgerCopy.ts';

const DELIVERED_BYTES = 2 * 2 ** 20;
/** Containers are read in larger pieces, because the engine resends a 64 MiB file from its start for each piece. */
const COPIED_BYTES = 16 * 2 ** 20;
/** A timeout for opening, because a frozen node accepts the connection and must not hold up the others. */
const OPEN_MS = 20_000;

/** The copies behind the Deliver services of nodes. */
export function deliveredCopies(
  targets: readonly DeliverTarget[],
  request: LedgerRequest,
  resources: AsyncDisposableStack,
): Promise<LedgerCopy[]> {
  return fromEach(targets.flatMap(alternativesOf), request, async function* (target) {
    const late = new AbortController();
    const signal = AbortSignal.any([request.signal, late.signal]);
    const timer = setTimeout(
      () => late.abort(new Error(`${target.address} did not answer within ${OPEN_MS / 1000} s`)),
      OPEN_MS,
    );
    resources.defer(() => clearTimeout(timer));
    const connection = resources.use(new BlockConnection(target));
    const expected = request.channel === undefined ? (target.expectedChannels ?? []) : [request.channel];
    // Fall back to the expected channels, because the identity may read blocks without the right to list channels.
    const listed = () => connection.channels(signal).catch(expected.length > 0 ? () => expected : null);
    const channels = target.channels ?? (await listed());
    const isAsked = (channel: string) => channel === request.channel || !channels.includes(request.channel ?? '');
    yield* await fromEach(channels.filter(isAsked), request, async function* (channel) {
      const about = { name: target.address, channel, first: 0, newest: await connection.newest(channel, signal) };
      const [oldest] = await new LedgerReader(deliveredLedger(connection, about), signal).read(0, about.newest, 0);
      const ledger = deliveredLedger(connection, { ...about, first: oldest?.number ?? about.newest });
      yield { ledger, pieceBytes: DELIVERED_BYTES };
    });
  });
}

/** The copies in the files of peers' containers. Stopped peers count only if none runs, because they may belong to an earlier network. */
export async function containerCopies(platform: Platform, request: LedgerRequest): Promise<LedgerCopy[]> {
  const peers: { readonly container: Container; readonly folder: string }[] = [];
  const watching = new AbortController();
  for await (const containers of platform.watch(AbortSignal.any([request.signal, watching.signal]))) {
    for (const container of containers) {
      const kind = containerKind(container);
      const nodes = kind === 'peer' || kind === 'microfab' ? await recogniseNodes(platform, container, kind) : [];
      peers.push(...nodes.flatMap(({ ledger }) => (ledger === undefined ? [] : { container, folder: ledger.folder })));
    }
    watching.abort();
    break;
  }
  if (peers.length === 0) {
    throw new LedgerError('no_blocks', `${platform.name} has no peer container.`);
  }
  const running = peers.filter(({ container }) => container.run?.exit === null);
  return fromEach(running.length > 0 ? running : peers, request, async function* ({ container, folder }) {
    const local = (await platform.localPath?.(container, folder)) ?? null;
    const paths = local === null ? [] : await listFiles([local], { recursive: true });
    // This lists the files itself, because the listing of `copiedLedger` ends early in a large ledger and would miss channels.
    for await (const { path } of local === null ? platform.files(container, folder) : []) {
      request.signal.throwIfAborted();
      paths.push(path);
    }
    const copied = copiedLedger(platform, container, folder);
    const read = local === null ? (path: string, from: number) => copied.blocks(path, from) : ledgerBlocks;
    const named = { ...request, warn: (text: string) => request.warn(`${container.name}: ${text}`) };
    for (const files of ledgersAmong(paths).values()) {
      const ledger = await FileLedger.open(container.name, files, reportingDamage(read, named, files.at(-1)));
      yield* ledger === null ? [] : [{ ledger, ...(local === null && { pieceBytes: COPIED_BYTES }) }];
    }
  });
}

/** A source that fails causes only a warning if another source has blocks. */
async function fromEach<Place>(
  places: readonly Place[],
  { signal, warn }: LedgerRequest,
  open: (place: Place) => AsyncIterable<LedgerCopy>,
): Promise<LedgerCopy[]> {
  const results = await Promise.allSettled(places.map((place) => Array.fromAsync(open(place))));
  signal.throwIfAborted();
  const copies = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const failures = results.flatMap((result) => (result.status === 'rejected' ? textOfError(result.reason) : []));
  if (copies.length === 0 && failures.length > 0) {
    throw new LedgerError('unreadable', [...new Set(failures)].join('\n'));
  }
  failures.forEach((text) => warn(text));
  return copies;
}
