import type { PlannedProcess } from '#localnet/nodeProcesses.ts';
import { accepts } from '#localnet/ports.ts';
import { killProcess, logTail, runningProcess, signalProcess, startProcess, stopProcess } from '#localnet/processes.ts';
import { GRACE_MS } from '#localnet/startNodes.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { OrphanGuard } from '../../kit/processes/orphanGuard.ts';
import { sharePriority } from './production/hosts.ts';

const READY_MS = 120_000;

/** The processes of a network, by name. None outlives the recorder. */
export class Processes implements AsyncDisposable {
  readonly #plans = new Map<string, PlannedProcess>();
  readonly #folder: string;

  /** @param folder the folder to remove if the recorder dies */
  constructor(folder: string) {
    this.#folder = folder;
  }

  add(plan: PlannedProcess): void {
    this.#plans.set(plan.name, plan);
  }

  pid(name: string): Promise<number | null> {
    return runningProcess(this.plan(name).pid);
  }

  /** Starts the named processes that are not running, and waits until they listen. */
  async start(...names: readonly string[]): Promise<void> {
    await Promise.all(names.map((name) => this.#start(this.plan(name))));
  }

  startAll(): Promise<void> {
    return this.start(...this.#plans.keys());
  }

  async stop(name: string): Promise<void> {
    await stopProcess(this.plan(name).pid, GRACE_MS);
  }

  async kill(...names: readonly string[]): Promise<void> {
    await Promise.all(names.map((name) => killProcess(this.plan(name).pid)));
  }

  async signal(name: string, signal: NodeJS.Signals): Promise<void> {
    await signalProcess(this.plan(name).pid, signal);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill(...this.#plans.keys());
  }

  async #start(plan: PlannedProcess): Promise<void> {
    if ((await runningProcess(plan.pid)) !== null) {
      return;
    }
    const { pid, ended } = await startProcess(plan);
    sharePriority(pid);
    const guard = new OrphanGuard(pid, this.#folder);
    void ended.then(() => guard.kill());
    // The last port is that of the operations service. On a port with TLS, the node would log a failed handshake.
    await waitUntil(() => accepts(plan.ports.at(-1) as number), {
      what: plan.name,
      timeoutMs: READY_MS,
      signal: AbortSignal.timeout(2 * READY_MS),
      ended,
      explain: () => logTail(plan.log),
    });
  }

  plan(name: string): PlannedProcess {
    return this.#plans.get(name) as PlannedProcess;
  }
}
