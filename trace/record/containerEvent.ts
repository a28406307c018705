import { z } from 'zod';

export const CONTAINER_EXITS = ['exited', 'out_of_memory', 'evicted'] as const;
/** Events about a scarce resource. They have a `stage`: `began`, `lasts` or `ended`. */
export const PRESSURES = ['cpu_throttled', 'memory_pressure', 'disk_pressure'] as const;
export type Pressure = (typeof PRESSURES)[number];

/** An event that Docker or Kubernetes reports for a container. It does not show that the node works. */
export const ContainerEvent = z.looseObject({
  /**
   * `stopping`: the platform was told to stop the container. `unobserved`: the platform does not deliver its log. `unobserved` and `paused`
   * have the `stage` `began` or `ended`.
   */
  event: z.enum(['started', 'stopping', ...CONTAINER_EXITS, ...PRESSURES, 'paused', 'unobserved']),
  /** Identity ID of the node that the container runs, or of the peer that it serves. */
  node: z.string(),
  role: z.enum(['peer', 'orderer', 'couchdb', 'chaincode']),
  /** The workload's name, which stays the same when the container is recreated. */
  workload: z.string(),
  image: z.string().optional(),
  exit_code: z.int().optional(),
  /** The container's memory limit, or for `disk_pressure` the capacity of its disk. */
  limit_bytes: z.number().optional(),
  /** For a pressure event: the share of the limit in use, or of the CPU periods that were throttled. */
  share: z.number().optional(),
});
export type ContainerEvent = z.infer<typeof ContainerEvent>;

export const runsNode = ({ role }: { readonly role: string }): boolean => role === 'peer' || role === 'orderer';
