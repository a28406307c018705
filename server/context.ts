import type { Logger } from 'pino';
import type { Rounds } from '#base/round.ts';
import type { Access } from './access/access.ts';
import type { OpenId } from './access/openid/openId.ts';
import type { ServerLimits } from './http/limits.ts';
import type { ServerMetrics } from './http/metrics.ts';
import type { Warnings } from './http/warnings.ts';
import type { JournalContext } from './journal/journal.ts';
import type { LiveFeed } from './live/liveFeed.ts';
import type { LongReads } from './longReads/longReads.ts';
import type { MonitoringContext } from './monitoring/monitoring.ts';
import type { ServerOptions } from './options.ts';
import type { RulesContext } from './rules/ownRules.ts';

/** The context that all networks of a server share. */
export interface ServerContext {
  readonly logger: Logger;
  readonly metrics: ServerMetrics;
  readonly options: ServerOptions;
  readonly limits: ServerLimits;
  /** Null if the program that embeds the server authenticates its users itself. */
  readonly access: Access | null;
  /** Null if there is no OpenID Connect provider. */
  readonly openId: OpenId | null;
  readonly warnings: Warnings;
  readonly longReads: LongReads;
}

/** The context for the handlers of one network. It contains only data that the user of the request may see. */
export interface ApiContext extends ServerContext, JournalContext, MonitoringContext, RulesContext {
  readonly round?: Rounds | undefined;
  readonly feed: Pick<LiveFeed, 'join'>;
}
