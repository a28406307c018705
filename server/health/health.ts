import type { Logger } from 'pino';
import type { z } from 'zod';
import { formatMillis } from '#base/duration.ts';
import { orTimeout } from '#base/race.ts';
import { StoreError, storeTroubleText } from '#store/errors.ts';
import type { UserStore } from '#store/traceStore.ts';
import { waitingOfPresent } from '#trace/lag.ts';
import { isLimited, type WholeReader } from '#trace/reader.ts';
import { english, translationsOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Frozen } from '#base/frozen.ts';
import type { ServerLimits } from '../http/limits.ts';
import type { RequestContext } from '../http/operation.ts';
import type { SettingNotice, Warning } from '../http/warnings.ts';
import type { Health } from './schemas.ts';

const TEXTS = defineTexts('health', {
  writesFail: ['writes fail; see the server log', '写入失败；请查看服务器日志'],
  readsFail: ['reads fail; see the server log', '读取失败；请查看服务器日志'],
  noResponse: ['no response within {limit}', '在 {limit} 内没有响应'],
  backlog: ['{backlog} traces are waiting for a refresh of their summaries', '{backlog} 条追踪正在等待更新摘要'],
});

const WRITES_FAIL = TEXTS.writesFail();
const READS_FAIL = TEXTS.readsFail();
/** The part of the time limit after which an estimate may replace the count. The estimate needs the rest. */
const COUNT_SHARE = 1 / 3;

export interface HealthOptions {
  /** Returns the error of a collector in the same process if it cannot write to the store, otherwise null. */
  readonly storeFailure?: () => unknown;
  /** Returns problems of the network that leave it healthy, such as a failing export. */
  readonly networkWarnings?: () => readonly Warning[];
  /** Returns the notices about the settings of all networks. */
  readonly settingNotices?: () => readonly SettingNotice[];
}

export interface HealthContext extends RequestContext {
  readonly logger: Logger;
  readonly limits: ServerLimits;
  readonly options: HealthOptions;
}

/** Healthy if the store responds, accepts writes and has few traces waiting for a refresh. */
export async function checkHealth({
  store,
  limits,
  logger,
  options: { storeFailure = () => null, networkWarnings = () => [] },
}: HealthContext): Promise<Frozen<z.output<typeof Health>>> {
  const time = new Date().toISOString();
  const warnings = networkWarnings();
  const failed = (reason: Text, backlog: number | null) =>
    ({
      status: 'Service Unavailable',
      time,
      backlog,
      failed_checks: [
        { component: 'store', reason: english(reason), translations: translationsOf(reason) },
        ...warnings,
      ],
    }) as const;
  try {
    const answer = await orTimeout(countBacklog(store, limits), limits.healthMs, () => null);
    if (answer === null) {
      const limit = formatMillis(limits.healthMs);
      return failed(TEXTS.noResponse({ limit }), null);
    }
    const { backlog } = answer;
    if (backlog !== null && backlog > limits.backlog) {
      const text = TEXTS.backlog({ backlog });
      return failed(text, backlog);
    }
    const failure = storeFailure();
    if (failure !== null) {
      return failed(storeTroubleText(failure) ?? WRITES_FAIL, backlog);
    }
    return { status: 'OK', time, backlog, ...(warnings.length > 0 && { failed_checks: warnings }) };
  } catch (error) {
    // The error may contain file names of this machine, so only the log gets it.
    logger.error({ err: error }, 'health check failed');
    return failed(storeTroubleText(error) ?? READS_FAIL, null);
  }
}

/** The number of traces that wait for a refresh; null if the store can be read but cannot count them at the moment. */
async function countBacklog(store: UserStore, limits: ServerLimits): Promise<{ readonly backlog: number | null }> {
  try {
    if (!isLimited(store)) {
      return { backlog: await countUnlessSlow(store, limits) };
    }
  } catch (error) {
    if (!(error instanceof StoreError && (error.code === 'busy' || error.code === 'read_only'))) {
      throw error;
    }
  }
  await store.revision();
  return { backlog: null };
}

/** Counting may queue behind long searches. Returns null in that case, unless an estimate shows that the backlog may exceed the limit. */
async function countUnlessSlow(store: Pick<WholeReader, 'backlog'>, limits: ServerLimits): Promise<number | null> {
  const counted = store.backlog().then(waitingOfPresent);
  const estimated = async () =>
    (await store.backlog({ isRough: true })).transactions > limits.backlog ? counted : null;
  return orTimeout(counted, COUNT_SHARE * limits.healthMs, estimated);
}
