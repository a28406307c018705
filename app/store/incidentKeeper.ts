import type { Logger } from 'pino';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { incidentReaderOf } from '#diagnosis/incidents/reading/incidentReader.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { dropLinesBefore, pinIncidents } from '#store/lines/expiry.ts';
import { withLinesFile } from '#store/lines/linesFile.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { answerDerivationRequests } from './derivationSocket.ts';
import { answerForCommand } from './storedReport.ts';

/** The interval is long, because nobody waits for these incidents, and once a minute would cost several percent of CPU. */
export const KEEP_EVERY_MS = 10 * 60_000;

/** Stores incidents even if nobody asks for them, before retention or read limits remove their evidence. Logs failed checks. */
export class IncidentKeeper {
  readonly #store: TraceStore;
  readonly #logger: Logger;
  readonly #linesPath: string | null;
  #timer: NodeJS.Timeout | undefined;
  #closeSocket: (() => void) | undefined;

  constructor(store: TraceStore, logger: Logger, linesPath: string | null = null) {
    this.#linesPath = linesPath;
    this.#store = store;
    this.#logger = logger;
    const logged = new Set<string>();
    incidentReaderOf(store).onFailedCheck = (check, err) => {
      if (!logged.has(check)) {
        logged.add(check);
        logger.error({ check, err }, 'check failed, so the diagnosis is incomplete. Please report this bug in FTL');
      }
    };
  }

  /** @param socket commands ask here for the incidents to be stored at once */
  start(socket: string | null): void {
    this.#timer = setInterval(() => void this.keep(), KEEP_EVERY_MS).unref();
    if (socket !== null) {
      const derive = () => incidentReaderOf(this.#store).readLatest().then(answerForCommand);
      this.#closeSocket = answerDerivationRequests(socket, derive, this.#logger);
    }
  }

  /**
   * Never rejects, so that retention still frees the disk.
   * @param expiredBefore log lines before this time are deleted, except those of incidents
   */
  async keep(expiredBefore?: string): Promise<void> {
    let incidents: readonly Incident[] | undefined;
    try {
      ({ incidents } = await readIncidents(this.#store));
    } catch (error) {
      // The debug level is enough, because the health check and the collector report store failures.
      this.#logger.debug({ err: error }, 'failed to derive incidents, retrying later');
    }
    if (this.#linesPath === null) {
      return;
    }
    try {
      withLinesFile(this.#linesPath, 'write', (db) => {
        if (incidents !== undefined) {
          pinIncidents(db, incidents);
        }
        if (expiredBefore !== undefined) {
          dropLinesBefore(db, Date.parse(expiredBefore));
        }
      });
    } catch (error) {
      this.#logger.warn({ err: error }, 'failed to apply retention to log lines, retrying later');
    }
  }

  /** A pending derivation ends when the store is closed. */
  stop(): void {
    clearInterval(this.#timer);
    this.#closeSocket?.();
  }
}
