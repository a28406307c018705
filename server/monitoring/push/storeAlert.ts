import { StoreError, storeTroubleText } from '#store/errors.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { alertOf, annotationsOf, STORE_ALERT_NAME } from '../alerts/alerts.ts';
import type { Condition } from './alertState.ts';
import type { Evaluation } from './evaluation.ts';

const TEXTS = defineTexts('storeAlert', {
  summary: ['FTL cannot watch the network: {reason}', 'FTL 无法监视网络：{reason}'],
  fails: ['its store cannot be written or read', '无法写入或读取其存储'],
  description: [
    'Until its store works again, FTL cannot detect new incidents or the end of open incidents. {remedy}',
    '在存储恢复之前，FTL 无法发现新的故障，也无法得知现有故障是否结束。{remedy}',
  ],
  freeSpace: ['Free space on FTL’s disk, or enlarge it.', '请释放 FTL 所在磁盘的空间，或扩容。'],
  readLog: ['Check FTL’s log for the store’s error.', '请在 FTL 的日志中查看存储的错误。'],
});

/** How long the store must fail before the alert fires. A full disk fires at once, because it does not recover by itself. */
const LASTING_MS = 30_000;

export const STORE_RECOVERED = {
  summary: 'FTL can watch the network again',
  summary_zh: 'FTL 已恢复监视网络',
  description: 'The store works again.',
  description_zh: '存储已恢复正常。',
};

/** Returns the alert about a failing store, if it fires. It has the name and the runbook of the Prometheus rule. */
export function storeConditions(failure: Evaluation['storeFailure'], now: number): Condition[] {
  const isFull = failure?.error instanceof StoreError && failure.error.code === 'disk_full';
  if (failure === null || (!isFull && now - failure.since < LASTING_MS)) {
    return [];
  }
  const { error, since } = failure;
  const annotations = annotationsOf({
    summary: TEXTS.summary({ reason: storeTroubleText(error) ?? TEXTS.fails() }),
    description: TEXTS.description({ remedy: isFull ? TEXTS.freeSpace() : TEXTS.readLog() }),
  });
  return [{ alert: alertOf({ alertname: STORE_ALERT_NAME, severity: 'critical' }, annotations, since) }];
}
