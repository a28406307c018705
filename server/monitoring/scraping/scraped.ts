import type { MonitoringErrorCode } from '../monitoringError.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import type { SampleHistory } from './sampleHistory.ts';

/** A scraped node with its samples. */
export interface Scraped {
  readonly target: NodeTarget;
  readonly history: SampleHistory;
  /** Why scraping fails; null if the last scrape succeeded. */
  readonly failure: {
    /** Milliseconds since 1970. */
    readonly since: number;
    readonly code: MonitoringErrorCode;
    /** Set if FTL itself was too busy to read the response, so that the failure is not the node's. */
    readonly isStarved?: true;
    readonly message: string;
    /** The message in other languages, by language tag. */
    readonly translations?: { readonly 'zh-CN': string };
  } | null;
}
