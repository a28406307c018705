import { StoreError, storeTroubleText } from '#store/errors.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { PageAlert } from '../alerts/ruleAlerts.ts';

const TEXTS = defineTexts('storeAlert', {
  summary: ['FTL cannot watch the network: {reason}', 'FTL 无法监视网络：{reason}'],
  fails: ['its store cannot be written or read', '无法写入或读取其存储'],
  description: [
    'FTL sees no new incidents, and no end of open ones, until its store works again. {remedy}',
    '在存储恢复之前，FTL 无法发现新的故障，也无法得知现有故障是否结束。{remedy}',
  ],
  freeSpace: ['Free space on FTL’s disk, or enlarge it.', '请释放 FTL 所在磁盘的空间，或扩容。'],
  readLog: ['Check FTL’s log for the error of the store.', '请在 FTL 的日志中查看存储的错误。'],
});

/** Other errors than a full disk may pass by themselves. */
const LASTING_MS = 30_000;

export const STORE_RECOVERED = {
  summary: 'FTL can watch the network again',
  summary_zh: 'FTL 已恢复监视网络',
  description: 'The store works again.',
  description_zh: '存储已恢复正常。',
};

export interface StoreFailure {
  readonly error: unknown;
  readonly since: number;
}

/** Has the name and the runbook of the rule for Prometheus. Null if it is not due yet. */
export function alertOfStore({ error, since }: StoreFailure, now: number): PageAlert | null {
  const isFull = error instanceof StoreError && error.code === 'disk_full';
  if (!isFull && now - since < LASTING_MS) {
    return null;
  }
  const summary = render(TEXTS.summary({ reason: storeTroubleText(error) ?? TEXTS.fails() }));
  const description = render(TEXTS.description({ remedy: isFull ? TEXTS.freeSpace() : TEXTS.readLog() }));
  return {
    labels: { alertname: 'FtlStoreFails', severity: 'critical' },
    annotations: {
      summary: summary.en,
      summary_zh: summary.zh,
      description: description.en,
      description_zh: description.zh,
    },
    startsAt: since,
    path: '/runbooks/FtlStoreFails',
  };
}
