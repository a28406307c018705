import type { Alert } from '../../shared/api/types.ts';

/** Whether the overview shows an alert. Alerts of incidents would repeat the verdict. */
export const isLoud = (alert: Alert): boolean => !alert.silenced && !('incident' in alert);
