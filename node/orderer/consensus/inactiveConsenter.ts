import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { Consenter, ConsenterStatus } from './consenter.ts';

/** For a channel whose blocks this orderer has, but that it does not (or no longer) order. The blocks stay available. */
export class InactiveConsenter implements Consenter {
  readonly unavailable: string;
  readonly status: ConsenterStatus;

  /** @param reason reason that clients receive. With the status `failed`, it is also the failure */
  constructor(reason: string, status: ConsenterStatus) {
    this.unavailable = reason;
    this.status = status;
  }

  get failure(): string | null {
    return this.status.status === 'failed' ? this.unavailable : null;
  }

  order(): Promise<void> {
    return this.waitReady();
  }

  configure(): Promise<void> {
    return this.waitReady();
  }

  waitReady(): Promise<void> {
    return Promise.reject(new OrdererError('unavailable', this.unavailable));
  }

  validateTransition(): void {}

  start(): void {}

  handOver(): Promise<void> {
    return Promise.resolve();
  }

  halt(): Promise<void> {
    return Promise.resolve();
  }
}
