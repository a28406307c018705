import { z } from 'zod';
import { incidentPath } from '#trace/pagePaths.ts';
import type { Alert, Labels } from '../alerts/alerts.ts';
import { Annotations, StringMap } from './alertState.ts';

/** An alert as an outbox saves it and a receiver gets it. `startsAt` is in milliseconds since 1970, and `link` is empty if unknown. */
export const Firing = z.object({ labels: StringMap, annotations: Annotations, startsAt: z.number(), link: z.string() });
export type Firing = z.infer<typeof Firing>;

/** Where an alert comes from. */
export interface Origin {
  /** Value of the label `network`; null for the unnamed network. */
  readonly network: string | null;
  /** Address of the network's page; empty if unknown. */
  readonly pageUrl: string;
}

/** Adds the network and the links. */
export function firingOf(alert: Alert, origin: Origin): Firing {
  const runbook = linkTo(runbookPath(alert), origin);
  return {
    labels: withNetwork(alert.labels, origin),
    annotations: { ...alert.annotations, ...(runbook !== '' && { runbook_url: runbook }) },
    startsAt: Date.parse(alert.since!),
    link: linkTo(pathOf(alert), origin),
  };
}

export const withNetwork = (labels: Labels, { network }: Origin): Labels =>
  network === null ? labels : { ...labels, network };

export const linkTo = (path: string, { pageUrl }: Origin): string => (pageUrl === '' ? '' : pageUrl + path);

const runbookPath = ({ name }: Alert): string => `/runbooks/${name}`;

function pathOf(alert: Alert): string {
  const { type, id } = alert.cause;
  switch (type) {
    case 'incident':
      return incidentPath(alert.incident ?? id);
    case 'custom_rule':
      return `/rules?rule=${id}`;
    case 'store':
      return runbookPath(alert);
    default:
      return '/alerts';
  }
}
