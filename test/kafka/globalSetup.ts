import type { TestProject } from 'vitest/node';
import { KafkaBroker, type SecuredListeners } from '../kit/kafka/kafkaBroker.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** `host:port` of the broker that the whole run shares. Each test takes channel names of its own, because they name the topics. */
    readonly kafkaBroker: string;
    /** Null if KAFKA_BROKER names the broker. */
    readonly kafkaSecured: SecuredListeners | null;
  }
}

/** Provides one broker for the whole run: the one at KAFKA_BROKER, or else a newly started broker. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const address = process.env['KAFKA_BROKER'] ?? '';
  const broker = address === '' ? await KafkaBroker.start({ secured: true, sessionMs: 60_000 }) : null;
  project.provide('kafkaBroker', broker?.address ?? address);
  project.provide('kafkaSecured', broker?.secured ?? null);
  return async () => broker?.stop();
}
