import { connectionErrorText } from '#base/errorText.ts';
import { PartitionError, type PartitionErrorCode } from '../partition.ts';

/** The properties that errors of Node and of the client library may have. */
interface Detail extends Error {
  readonly code?: unknown;
  /** Set by OpenSSL. */
  readonly reason?: string;
  /** The name of an error of Kafka's protocol. */
  readonly apiId?: string;
  readonly serverErrorMessage?: string | null;
}

const NO_TOPIC = ['no_topic', 'the topic does not exist, or was deleted'] as const;
const TOO_LARGE = [
  'too_large',
  "the message is larger than the topic's max.message.bytes. Raise that setting",
] as const;
const FEW_REPLICAS = [
  'unreachable',
  "fewer replicas are in sync than the topic's min.insync.replicas. Start the brokers that are down",
] as const;
const DENIED = [
  'refused',
  'an ACL denies the request. The orderer needs Read, Write, DescribeConfigs and, for a new channel, Create on the topic',
] as const;

/** Protocol errors that need more than a retry, or a clearer message. */
const KNOWN: Readonly<Record<string, readonly [PartitionErrorCode, string]>> = {
  UNKNOWN_TOPIC_OR_PARTITION: NO_TOPIC,
  UNKNOWN_TOPIC_ID: NO_TOPIC,
  INCONSISTENT_TOPIC_ID: NO_TOPIC,
  MESSAGE_TOO_LARGE: TOO_LARGE,
  RECORD_LIST_TOO_LARGE: ['too_large', "the message is larger than the topic's segment.bytes. Raise that setting"],
  OFFSET_OUT_OF_RANGE: ['out_of_range', 'the topic does not have the offset'],
  NOT_ENOUGH_REPLICAS: FEW_REPLICAS,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: FEW_REPLICAS,
  TOPIC_AUTHORIZATION_FAILED: DENIED,
  CLUSTER_AUTHORIZATION_FAILED: DENIED,
  SASL_AUTHENTICATION_FAILED: [
    'refused',
    'SASL authentication failed. Check Kafka.SASLPlain.User, Password and Mechanism',
  ],
  UNSUPPORTED_SASL_MECHANISM: ['refused', 'it does not offer the SASL mechanism. Check Kafka.SASLPlain.Mechanism'],
  ILLEGAL_SASL_STATE: ['refused', 'this listener does not use SASL. Check Kafka.SASLPlain.Enabled'],
  INVALID_REPLICATION_FACTOR: [
    'refused',
    'too few brokers run to create the topic. Start them, or lower Kafka.Topic.ReplicationFactor',
  ],
  POLICY_VIOLATION: ['refused', 'a policy of the cluster forbids the topic. Ask its administrator to create it'],
  INVALID_RECORD: ['unsafe_topic', "the topic refuses the orderer's records. Check that it is not compacted"],
};

const TLS_CODE = /^ERR_(?:SSL|TLS)_|CERT|SIGNATURE|ISSUER/;

/** The error and all that it wraps, outermost first. */
function unwrapped(error: unknown): readonly Detail[] {
  if (!(error instanceof Error)) {
    return [];
  }
  const inner: unknown[] = error instanceof AggregateError ? error.errors : [];
  return [error, ...[...inner, error.cause].flatMap(unwrapped)];
}

/** The name of the error of Kafka's protocol that a broker responded with; null if there was no such response. */
export function protocolError(error: unknown): string | null {
  return unwrapped(error).findLast(({ apiId }) => apiId !== undefined)?.apiId ?? null;
}

/** Translates an error of the client library. Only the cause contains the broker's response, and no part contains a request. */
export function brokerFailure(error: unknown, broker: string, topic: string): PartitionError {
  const own = unwrapped(error).find((one) => one instanceof PartitionError);
  if (own !== undefined) {
    return own;
  }
  const [code, reason] = classify(error);
  return new PartitionError(code, `Kafka broker ${broker}, topic ${topic}: ${reason}`, { cause: error });
}

function classify(error: unknown): readonly [PartitionErrorCode, string] {
  const details = unwrapped(error);
  const response = details.findLast(({ apiId }) => apiId !== undefined);
  if (response !== undefined) {
    const { apiId = '', serverErrorMessage, message } = response;
    return KNOWN[apiId] ?? ['unreachable', `${apiId}: ${serverErrorMessage || message}`];
  }
  const tls = details.findLast(({ code }) => typeof code === 'string' && TLS_CODE.test(code));
  if (tls !== undefined) {
    const reason = tls.reason ?? tls.message;
    return ['refused', `TLS failed: ${reason}. Check Kafka.TLS.RootCAs, Certificate and PrivateKey`];
  }
  const innermost = details.at(-1);
  const text = connectionErrorText(innermost ?? error).replace(/\.$/, '');
  if (innermost?.code === 'PLT_KFK_AUTHENTICATION') {
    return ['refused', `SASL authentication failed: ${text}`];
  }
  if (text === 'Broker requires TLS') {
    return ['refused', 'it requires TLS. Set Kafka.TLS.Enabled'];
  }
  // A closed connection is all that a client sees if the listener uses another security protocol.
  if (text === 'Connection closed' || innermost?.code === 'ECONNRESET' || innermost?.code === 'EPIPE') {
    return [
      'unreachable',
      'it closed the connection. If it is running, check that Kafka.TLS and Kafka.SASLPlain match its listener',
    ];
  }
  return ['unreachable', `${text}. Check that the broker is running, and that the orderer can reach it`];
}
