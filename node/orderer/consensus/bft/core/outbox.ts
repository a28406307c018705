import type { Message, SavedRecord } from './messages.ts';
import type { BftEvent, Outgoing, Ready, Request, Task } from './nodeTypes.ts';

/** Collects the next `Ready`. */
export class Outbox<R extends Request> {
  #save: SavedRecord[] = [];
  #supersedes = false;
  #messages: Outgoing[] = [];
  #forwards: { to: number; request: R }[] = [];
  #tasks: Task<R>[] = [];
  #events: BftEvent<R>[] = [];

  save(record: SavedRecord): void {
    this.#save.push(record);
  }

  /** Saves records that describe the whole state. */
  saveAll(records: readonly SavedRecord[]): void {
    this.#save.push(...records);
    this.#supersedes = true;
  }

  send(to: readonly number[], message: Message): void {
    if (to.length > 0) {
      this.#messages.push({ to, message });
    }
  }

  forward(to: number, request: R): void {
    this.#forwards.push({ to, request });
  }

  start(task: Task<R>): void {
    this.#tasks.push(task);
  }

  report(event: BftEvent<R>): void {
    this.#events.push(event);
  }

  take(): Ready<R> | null {
    if (
      this.#save.length + this.#messages.length + this.#forwards.length + this.#tasks.length + this.#events.length ===
      0
    ) {
      return null;
    }
    const ready = {
      save: this.#save,
      supersedes: this.#supersedes,
      messages: this.#messages,
      forwards: this.#forwards,
      tasks: this.#tasks,
      events: this.#events,
    };
    this.#save = [];
    this.#supersedes = false;
    this.#messages = [];
    this.#forwards = [];
    this.#tasks = [];
    this.#events = [];
    return ready;
  }
}
