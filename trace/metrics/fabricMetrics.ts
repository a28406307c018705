/** Patterns for whole metric names. They are strings, because Prometheus evaluates them too. */
const OF_FABRIC =
  '(blockcutter|broadcast|chaincode|cluster_comm|consensus|couchdb_processing|deliver|dockercontroller|endorser|gossip|grpc_(comm|server_unary|server_stream)|ledger|participation)_.+';
export const KEPT_METRICS = `${OF_FABRIC}|etcd_disk_wal_fsync_.+|logging_entries_written|go_goroutines|process_(cpu_seconds_total|open_fds|resident_memory_bytes)`;
/** Means need no buckets. Positions, roles and IDs have no usual value, and a stream's duration is the client's choice. */
export const DROPPED_METRICS =
  '.+_(bucket|created|height|number|sequence|decisions|id|leader|phase|view|capacity|relation)|grpc_server_stream_request_duration_.+';

const FABRIC = new RegExp(`^${OF_FABRIC}`);
const KEPT = new RegExp(`^(?!(${DROPPED_METRICS})$)(${KEPT_METRICS})$`);

/** The metrics that FTL stores for the diagnosis. */
export const DIAGNOSED_METRICS = { has: (name: string): boolean => KEPT.test(name) };

/** False for the metrics that every Go program has. */
export const isFabricMetric = (name: string): boolean => FABRIC.test(name);

/** Dumps and queries do not give a metric's type, so the name must tell it. */
export const isCounter = (name: string): boolean =>
  /_(?:total|received|sent|written|completed|failures|timeouts|opened|closed|changes|proposals|all|request|step|reconfig|size_batch|(?:processed|dropped|overflow|transaction)_count)$/.test(
    name,
  );
