import type { Options } from '#app/config/options.ts';
import type { StatusJson } from '#server/incidents/describeVerdict.ts';
import { openStoreToRead } from '#app/store/configuredStore.ts';
import { terminalText } from '#base/terminalText.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import type { Check } from '../terminal/check.ts';
import { askStatus } from './askStatus.ts';

/** Time limit for reading the sources, so that the installation checks do not wait for logs of several gigabytes. */
const READ_MS = 30_000;

/** The verdict that is printed before the checks, and the data that it is based on. Without a verdict, `source` gives the reason. */
export interface DoctorStatus {
  readonly status: StatusJson | null;
  readonly source: string;
  /** The checks of the nodes that the sources discovered. */
  readonly found?: readonly Check[];
  readonly probes?: readonly ProbedNode[] | undefined;
}

/** The verdict about the running network. */
export async function surveyedStatus(options: Options): Promise<DoctorStatus> {
  const [{ withMemoryStore }, { surveyNetwork, TOO_LARGE }, { surveyChecks }] = await Promise.all([
    import('../imports/withFiles.ts'),
    import('../sources/surveyNetwork.ts'),
    import('../sources/surveyChecks.ts'),
  ]);
  const unread = { status: null, source: 'No verdict about the network: no log or block could be read' };
  try {
    const { status, ...survey } = await withMemoryStore((store) => surveyNetwork(options, store));
    const source = status === null ? `No verdict about the network: ${TOO_LARGE}` : 'Verdict from the running network';
    return {
      ...(status?.about === 'nothing_read' ? unread : { status, source }),
      found: surveyChecks(survey),
      probes: survey.probes?.nodes,
    };
  } catch (error) {
    return { ...unread, found: [{ verdict: 'bad', text: terminalText((error as Error).message) }] };
  }
}

/**
 * The verdict about the store, or about the logs and blocks while the store is empty. The checks report what cannot be read.
 * @param preferFiles the user has named files, but no store
 */
export async function doctorStatus(options: Options, preferFiles: boolean): Promise<DoctorStatus> {
  const paths = [...options.logs.filter((pattern) => pattern !== '-'), ...options.blocks];
  const stored = preferFiles ? null : await statusOfStore(options).catch(() => null);
  if (stored !== null && (stored.about !== 'nothing_read' || paths.length === 0)) {
    return { status: stored, source: `Verdict from the store ${options.store}` };
  }
  const none = 'No verdict about the network: there is no readable store, log or block';
  if (paths.length === 0) {
    return { status: null, source: none };
  }
  const { withFiles } = await import('../imports/withFiles.ts');
  const signal = AbortSignal.timeout(READ_MS);
  const status = await withFiles(options, { paths, quiet: false, signal }, (store) => askStatus(options, store)).catch(
    () => null,
  );
  if (signal.aborted) {
    return { status: null, source: 'No verdict about the network: the files are large. Run ftl status FILES' };
  }
  return { status, source: status === null ? none : 'Verdict from the logs and blocks' };
}

async function statusOfStore(options: Options): Promise<StatusJson> {
  const store = await openStoreToRead(options);
  try {
    return await askStatus(options, store);
  } finally {
    await store.close();
  }
}
