import type { Container, Run } from '../containers/platform.ts';
import { containerOf, exitOf, type Inspection, runOf } from './inspection.ts';

export interface ContainerEvent {
  readonly id: string;
  readonly action: string;
  /** Milliseconds, by the engine's clock. */
  readonly at: number;
  readonly exitCode: number | null;
  readonly lackedMemory?: boolean;
}

/**
 * The containers of an engine. An inspection happens after the event that caused it: a restart policy may have started the next run, or
 * `--rm` removed the container. The event then supplies the start or the exit.
 */
export class ContainerStates {
  readonly #known = new Map<string, { readonly inspection: Inspection; readonly container: Container }>();

  get containers(): Container[] {
    return Array.from(this.#known.values(), ({ container }) => container);
  }

  get inspections(): Inspection[] {
    return Array.from(this.#known.values(), ({ inspection }) => inspection);
  }

  inspectionOf(id: string): Inspection | undefined {
    return this.#known.get(id)?.inspection;
  }

  /** @param inspection null if the container is gone */
  replace(id: string, inspection: Inspection | null): void {
    if (inspection === null) {
      this.#known.delete(id);
    } else {
      this.#set(inspection, runOf(inspection));
    }
  }

  apply({ id, action, at, exitCode, lackedMemory = false }: ContainerEvent, inspected: Inspection | null): void {
    const known = this.#known.get(id);
    const inspection = inspected ?? known?.inspection;
    if (inspection === undefined || action === 'destroy' || action === 'remove') {
      this.#known.delete(id);
      return;
    }
    let run = known?.container.run ?? null;
    if (run !== null && run.startedAt > at) {
      // Ignore an outdated event: the first list of containers already showed a later run.
      return;
    }
    const latest = inspected && runOf(inspected);
    const ofEvent = latest !== null && latest.startedAt <= at ? latest : null;
    if (action === 'start' && (ofEvent !== null || run?.exit !== null)) {
      run = { startedAt: ofEvent?.startedAt ?? at, exit: null };
    } else if (action === 'stopping' && run?.exit === null) {
      run = { stopRequestedAt: at, ...run };
    } else if (action === 'die') {
      run = ofEvent && ofEvent.startedAt === run?.startedAt ? { ...run, ...ofEvent } : (ofEvent ?? run);
      const exit = run?.exit;
      const isOom = lackedMemory || exit?.reason === 'out_of_memory';
      run &&= { ...run, exit: exitOf(exit?.at ?? at, exitCode ?? exit?.code ?? null, isOom) };
    }
    this.#set(inspection, run);
  }

  #set(inspection: Inspection, run: Run | null): void {
    const before = this.#known.get(inspection.Id)?.container;
    const isSameRun = before?.run?.startedAt === run?.startedAt;
    const previous = (isSameRun ? before?.previousRun : before?.run) ?? null;
    // A recorded exit is never changed, so that it is not counted twice.
    const current = isSameRun && before?.run?.exit ? before.run : run;
    this.#known.set(inspection.Id, {
      inspection,
      container: containerOf(inspection, current, previous?.exit ? previous : null),
    });
  }
}
