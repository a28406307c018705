/** Patterns for whole metric names. They are strings, because Prometheus evaluates them too. */
const OF_FABRIC =
  '(blockcutter|broadcast|chaincode|cluster_comm|consensus|couchdb_processing|deliver|dockercontroller|endorser|gossip|grpc_(comm|server_unary|server_stream)|ledger|participation)_.+';
const KEPT_METRICS = `${OF_FABRIC}|etcd_disk_wal_fsync_.+|logging_entries_written|go_goroutines|process_(cpu_seconds_total|open_fds|resident_memory_bytes)`;
/** Means need no buckets. Positions, roles and IDs have no usual value, and a stream's duration is the client's choice. */
export const DROPPED_METRICS =
  '.+_(bucket|created|height|number|sequence|decisions|id|leader|phase|view|capacity|relation)|grpc_server_stream_request_duration_.+';

/** The metrics of a program's runtime, of Prometheus and its rules, and FTL's own. Only those in `KEPT_METRICS` are stored. */
const OF_OTHERS = '(go|process|promhttp|nodejs|etcd|logging|scrape|ftl)_.+|up|ALERTS.*|fabric_version|.*:.*';

const FABRIC = new RegExp(`^${OF_FABRIC}`);
const KEPT = new RegExp(`^(?!(${DROPPED_METRICS})$)(${KEPT_METRICS})$`);

const UNKNOWN = new RegExp(`^(?!(${DROPPED_METRICS}|${KEPT_METRICS}|${OF_OTHERS})$)`);

/** A metric outside Fabric's families, such as one of a later release or of a plugin. A node's scrape stores a limited number of these. */
export const isUnknownMetric = (name: string): boolean => UNKNOWN.test(name);

/** The metrics that FTL stores for the diagnosis. */
export const DIAGNOSED_METRICS = { has: (name: string): boolean => KEPT.test(name) };

/** False for the metrics that every Go program has. */
export const isFabricMetric = (name: string): boolean => FABRIC.test(name);

/** The words with which programs name a counter of what they refused or threw away. */
const REFUSED =
  /_(?:reject(?:ed|ions|s)|refus(?:ed|als)|denied|denials|drop(?:ped|s)|discard(?:ed|s)|evict(?:ed|ions)|throttled|overflows?|acl_failures)(?:_|$)/;
/** The gRPC codes with which a node turns a caller away. */
const REFUSING_CODE = /"(?:grpc_)?code":"(?:ResourceExhausted|PermissionDenied|Unauthenticated)"|"status":"FORBIDDEN"/;
const COUNTER =
  /_(?:total|received|sent|written|completed|failures|timeouts|opened|closed|changes|proposals|all|request|step|reconfig|size_batch|overcommit|(?:processed|transaction)_count)$/;

/** Prometheus' label for a metric's type. FTL stores it only if the name alone would suggest another type. */
export const TYPE_LABEL = '__type__';

/** Dumps and queries do not give a metric's type, so the name must tell it. */
export const isCounter = (name: string, type?: string): boolean =>
  type === 'counter' || (type !== 'gauge' && (COUNTER.test(name) || REFUSED.test(name)));

/** Whether a stored series counts refusals, by general rules for names. @param key its name, a space, and its labels as JSON */
export function countsRefusals(key: string): boolean {
  const name = key.slice(0, key.indexOf(' '));
  const isCounted = key.includes(TYPE_LABEL) ? key.includes(`"${TYPE_LABEL}":"counter"`) : isCounter(name);
  return isCounted && !name.endsWith('_sum') && (REFUSED.test(name) || REFUSING_CODE.test(key));
}
