import { streamNameOf, streamPathOf } from '../sources/rotation.ts';
import type { KeyValue } from './definitions.ts';

/** The log that a line belongs to. */
export interface LogOrigin {
  readonly id: string;
  /** Default name until the lines contain the node's name. */
  readonly name: string;
  /** The node's name, if the sender is configured to add it. */
  readonly node: string | undefined;
}

/** Attributes that tell logs apart, besides the file. */
const IDENTIFYING = [
  'host.name',
  'k8s.cluster.name',
  'k8s.namespace.name',
  'k8s.pod.name',
  'k8s.container.name',
  'container.name',
  'container.id',
  'service.name',
  'service.instance.id',
  'service.node.name',
];
/** A kubelet's file, with the pod's name and UID. */
const POD_FILE = /\/pods\/[^/_]+_([^/_]+)_[^/_]+\/[^/]+\/\d+\.log/;
const MAX_VALUE = 512;

export type TextAttributes = ReadonlyMap<string, string>;

export const textAttributes = (sent: readonly KeyValue[] | null | undefined): TextAttributes =>
  new Map(sent?.flatMap(({ key, value }) => (key && value?.stringValue ? [[key, value.stringValue] as const] : [])));

/** The filelog receiver puts the file into the record's attributes, and processors put the container into the resource's attributes. */
export function logOrigin(record: TextAttributes, resource: TextAttributes): LogOrigin {
  const get = (key: string) => (record.get(key) ?? resource.get(key))?.slice(0, MAX_VALUE);
  const [host, node, file] = [get('host.name'), get('service.node.name'), get('log.file.path') ?? get('log.file.name')];
  const pod = POD_FILE.exec(file ?? '')?.[1];
  // A pod's log path is unique. Other attributes are ignored, because k8sattributes may add them only in the middle of the log.
  const identifying = pod === undefined ? IDENTIFYING : [];
  const name =
    get('k8s.pod.name') ??
    pod ??
    get('container.name') ??
    (file && streamNameOf(file)) ??
    get('service.name') ??
    'otlp';
  return {
    id: JSON.stringify([...identifying.map(get), file && streamPathOf(file)]),
    name: node ?? (host === undefined ? name : `${name}@${host}`),
    node,
  };
}
