import { z } from 'zod';
import { identityId, type PartialIdentity } from '#trace/record/identity.ts';
import { ECS_VERSION, RECORD_VERSION, type StoredRecord } from '#trace/record/record.ts';
import { CollectorError } from './errors.ts';
import { contentId } from './pipeline/recordId.ts';
import { listFaults } from './listFaults.ts';

/** A configured node. Only needed if its log does not contain its name. */
export const NodeEntry = z.strictObject({
  /** Common name of the node's enrolment certificate. */
  name: z.string().min(1),
  msp: z.string().min(1),
  kind: z.enum(['peer', 'orderer']),
  /** Addresses (`host:port`) at which other nodes reach it. */
  addresses: z.array(z.string().regex(/^(\[[^\]]+\]|[^\s:]+):\d{1,5}$/, 'must be host:port')).default([]),
  /** The node's log files: paths, folders or globs. */
  logs: z.array(z.string().min(1)).default([]),
});
export type NodeEntry = z.infer<typeof NodeEntry>;

const NodesFile = z.array(NodeEntry);

/**
 * Validates the content of `nodes.yaml`: a list of `{name, msp, kind, addresses, logs}`.
 * @throws CollectorError `bad_nodes_file` with all errors and their location
 */
export function parseNodes(content: unknown): NodeEntry[] {
  const parsed = NodesFile.safeParse(content ?? []);
  if (!parsed.success) {
    throw new CollectorError('bad_nodes_file', `nodes file: ${listFaults(parsed.error, 'the file')}`);
  }
  const seen = new Set<string>();
  for (const node of parsed.data) {
    const id = identityId(node.msp, node.name);
    if (seen.has(id)) {
      throw new CollectorError('bad_nodes_file', `nodes file: duplicate entry for ${id}`);
    }
    seen.add(id);
  }
  return parsed.data;
}

/** Returns the identity of the node. */
export function selfOf(node: NodeEntry): PartialIdentity {
  const address = node.addresses[0];
  return {
    id: identityId(node.msp, node.name),
    kind: node.kind,
    msp: node.msp,
    name: node.name,
    ...(address === undefined ? {} : { address }),
  };
}

/** Returns `node.identity` records for the entries, one per address. Their IDs only depend on the content. */
export function nodeRecords(nodes: readonly NodeEntry[], now: number): StoredRecord[] {
  const at = `${new Date(now).toISOString().slice(0, -1)}000Z`;
  return nodes.flatMap((node) => {
    const senders =
      node.addresses.length === 0 ? [selfOf(node)] : node.addresses.map((address) => ({ ...selfOf(node), address }));
    return senders.map((sender) => identityRecord(sender, at));
  });
}

export function identityRecord(sender: PartialIdentity, at: string): StoredRecord {
  return {
    id: contentId('nodes', JSON.stringify([sender.kind, sender.msp, sender.name, sender.address ?? ''])),
    record: {
      '@timestamp': at,
      'ecs.version': ECS_VERSION,
      message: `${sender.id ?? sender.name ?? ''} as configured`,
      ftl: { version: RECORD_VERSION, point: 'node.identity', sender },
    },
  };
}
