import type { Logger } from 'pino';
import type { UserStore } from '#store/traceStore.ts';
import { checkHealth, type HealthOptions } from '../health/health.ts';
import type { Demonstration } from '../demonstration/demonstration.ts';
import { readStatus } from '../incidents/describeVerdict.ts';
import type { Journal } from '../journal/journal.ts';
import { activeAlerts } from '../monitoring/alerts/activeAlerts.ts';
import { describeAlert } from '../monitoring/alerts/describeAlert.ts';
import type { MonitoringView } from '../monitoring/monitoring.ts';
import type { ServerLimits } from '../http/limits.ts';
import type { OwnRules } from '../rules/ownRules.ts';
import type { Notice } from './eventNames.ts';
import type { Look } from './poll.ts';

interface Looked {
  readonly store: UserStore;
  readonly journal: Journal;
  readonly rules: Pick<OwnRules, 'alerts'>;
  readonly logger: Logger;
  readonly monitoring: MonitoringView;
  readonly options: HealthOptions & { readonly demonstration?: Demonstration };
  readonly limits: ServerLimits;
}

/** These time fields are ignored when responses are compared, because they advance even if nothing has changed. */
const TIMES: ReadonlySet<string> = new Set(['at', 'checkedAt', 'lastSeenAt', 'lastRecordAt']);
const withoutTimes = (key: string, value: unknown): unknown => (TIMES.has(key) ? undefined : value);

/** Returns, for each notice, a function that reads the API's current response. */
export function looksAt(modules: Looked): Readonly<Record<Notice, Look>> {
  const { store, monitoring } = modules;
  return {
    async nodes() {
      const [known, states, { nodes, minuteAgo }, changes] = await Promise.all([
        store.nodes(),
        monitoring.states.all(),
        monitoring.heights(),
        monitoring.logSpecs.changes(),
      ]);
      return JSON.stringify([known, states, [...nodes], [...minuteAgo], [...changes]], withoutTimes);
    },
    async alerts() {
      const ofRules = await modules.rules.alerts();
      const { alerts, trouble } = await activeAlerts(modules);
      return JSON.stringify([alerts.map(describeAlert), trouble, ofRules, monitoring.push?.states()]);
    },
    /** Reports a change at every poll, because new data points keep arriving as long as there is a node to scrape. */
    async metrics() {
      const isRead = monitoring.source.kind === 'prometheus' || monitoring.targets().length > 0;
      return isRead ? String(Date.now()) : '';
    },
    async statistics() {
      return String(await store.revision());
    },
    async incidents() {
      return JSON.stringify(await readStatus(modules), withoutTimes);
    },
    async health() {
      const { status, failed_checks: failed } = await checkHealth(modules);
      return JSON.stringify([status, failed, modules.options.settingNotices?.()]);
    },
  };
}
