import type { Logger } from 'pino';
import { textOfError } from '#base/errorText.ts';
import type { Text } from '#trace/texts/text.ts';
import type { CollectorMetrics } from '../metrics.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { TEXTS } from './texts.ts';

export const problemOf = (error: unknown): Text =>
  error instanceof SourceProblem ? error.text : TEXTS.failed({ reason: { quote: textOfError(error) } });

/** The current failure of something that is retried. Users see it in the inventory. */
export class Failure {
  text: Text | undefined;
  /** Failures since the last success. */
  count = 0;
  readonly #modules: { readonly metrics: CollectorMetrics; readonly logger: Logger };

  constructor(modules: { readonly metrics: CollectorMetrics; readonly logger: Logger }) {
    this.#modules = modules;
  }

  note(error: unknown): void {
    this.text = problemOf(error);
    this.count++;
    this.#modules.metrics.sourceErrors.inc();
    // Log only the error's text, because errors of HTTP clients contain whole requests and responses.
    this.#modules.logger.debug({ reason: textOfError(error) }, 'failed to read from containers, retrying');
  }

  clear(): void {
    this.text = undefined;
    this.count = 0;
  }
}
