import type { MonitoringSettings } from '#app/config/options.ts';
import { operationsTargets, readOperationsTls } from '#app/config/readOperations.ts';
import type { ProposalCount } from '#diagnosis/verdict/evidence.ts';
import { type MonitoringError, NO_TROUBLE, type Trouble, troubleOf } from '#server/monitoring/monitoringError.ts';
import { firstContact, targetOfFound } from '#server/monitoring/nodes/firstContact.ts';
import { NodeClient } from '#server/monitoring/nodes/nodeClient.ts';
import { type NodeTarget, nodeTargets, uniqueTargets } from '#server/monitoring/nodes/nodeTarget.ts';
import { proposalsIn } from '#server/monitoring/scraping/scrapedProposals.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import { messageOf } from '#trace/texts/render.ts';

const TIMEOUT_MS = 4000;

export interface Contact {
  readonly target: NodeTarget;
  readonly hasResponded: boolean;
  readonly metrics: Trouble;
  /** Absent without metrics. */
  readonly proposals?: readonly ProposalCount[];
}

/** Queries the listed and the discovered operations services once. @throws ConfigError */
export function contactNodes(options: MonitoringSettings, found: readonly FoundNode[]): Promise<Contact[]> {
  const client = new NodeClient({ tls: readOperationsTls(options) ?? {}, timeoutMs: TIMEOUT_MS });
  const listed = operationsTargets(options.operations, nodeTargets)();
  const contact = async (target: NodeTarget): Promise<Contact> => {
    const lack = await firstContact(target, client);
    if (lack !== null) {
      return { target, hasResponded: false, metrics: troubleOf(messageOf(lack)) };
    }
    return client.metrics(target).then(
      (text) => ({ target, hasResponded: true, metrics: NO_TROUBLE, proposals: proposalsIn(text) }),
      (error: unknown) => ({ target, hasResponded: true, metrics: troubleOf(error as MonitoringError) }),
    );
  };
  return Promise.all(uniqueTargets([...listed, ...found.flatMap((node) => targetOfFound(node) ?? [])]).map(contact));
}
