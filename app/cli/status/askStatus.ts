import type { Options } from '#app/config/options.ts';
import type { AnswerOf } from '#server/http/signature.ts';
import { getStatus } from '#server/incidents/statusRoute.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { withApiOf } from '../api/withApi.ts';

export const askStatus = (options: Options, store: TraceStore): Promise<AnswerOf<typeof getStatus>> =>
  withApiOf(options, store, (ask) => ask(getStatus, {}));
