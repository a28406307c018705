import { CodedError } from '#base/codedError.ts';
import { english, translationsOf } from '#trace/texts/render.ts';
import { explainStarvation } from '#trace/texts/starvationTexts.ts';
import type { Text } from '#trace/texts/text.ts';

export type MonitoringErrorCode =
  | 'unreachable'
  | 'timeout'
  | 'too_large'
  | 'unauthorized'
  | 'refused'
  | 'bad_answer'
  | 'not_kept'
  | 'stopping';

/** Why values are missing or outdated. */
export interface Trouble {
  readonly problem: string | null;
  /** The problem in other languages, by language tag. */
  readonly problemTranslations?: { readonly 'zh-CN': string };
}

export const NO_TROUBLE: Trouble = { problem: null };

export const troubleOf = ({ message, translations }: Pick<MonitoringError, 'message' | 'translations'>): Trouble => ({
  problem: message,
  ...(translations && { problemTranslations: translations }),
});

/** The node did not respond at all. */
export const NO_ANSWER: ReadonlySet<MonitoringErrorCode> = new Set(['unreachable', 'timeout']);

/** A failed request to a node, to Prometheus or to Alertmanager. The message names the server and the cause, and contains no secrets. */
export class MonitoringError extends CodedError<MonitoringErrorCode> {
  override readonly name = 'MonitoringError';
  /** The message as a translatable text. Absent if the message comes from the node itself. */
  readonly text?: Text;
  /** The message in other languages, by language tag. Absent if the message comes from the node itself. */
  readonly translations?: { readonly 'zh-CN': string };

  constructor(code: MonitoringErrorCode, message: string | Text, options?: ErrorOptions) {
    super(code, typeof message === 'string' ? message : english(message), options);
    if (typeof message !== 'string') {
      this.text = message;
      this.translations = translationsOf(message);
    }
  }
}

/** A request to a node timed out while FTL itself could not run, so it says nothing about the node. */
export class StarvedError extends MonitoringError {
  constructor(node: string, options?: ErrorOptions) {
    super('timeout', explainStarvation(node), options);
  }
}
