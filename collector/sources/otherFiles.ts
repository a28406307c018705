/** A file that is neither a node's log nor a block, with advice on what to use instead. */
export interface OtherFile {
  readonly what: string;
  readonly way?: string;
}

/** Returns the description and the advice. */
export function describeOther({ what, way }: OtherFile): string {
  return way === undefined ? what : `${what}. ${way}`;
}

const NO_LOG = 'Use the logs of the peers and orderers instead';

/** Other text files that users may have. The first match is used. */
const TEXTS: readonly (readonly [pattern: RegExp, what: string, way?: string])[] = [
  [/^\s*-----BEGIN (?:EC |RSA |ENCRYPTED )?PRIVATE KEY-----/, 'a private key', `${NO_LOG}, and keep the key secret`],
  [/^\s*-----BEGIN (?:CERTIFICATE|X509 CRL)-----/, 'a certificate', NO_LOG],
  [/^Certificate:\s+Data:/, 'a certificate as `openssl x509 -text` prints it', NO_LOG],
  [/^\s*<(?:!doctype html|html)/i, 'a web page', 'A download may have returned an error page'],
  [/^(?:Error: )?can't read the block: &\{/, 'the error message of `peer channel fetch`', 'Fetch the block again'],
  [/^\{__name__="/, 'the output of `promtool tsdb dump`', 'Use `promtool tsdb dump-openmetrics` instead'],
  [/^# EOF\s*$/, 'an empty dump of metrics', "Check promtool's folder and time range"],
  [
    /(?:^|\n)# (?:HELP|TYPE) \w+ |^\s*(?:[a-z]+_\w+(?:\{\w+=".*\})? [\d.e+-]+\r?(?:\n|$)){2}/,
    'metrics without timestamps',
    'Use `promtool tsdb dump-openmetrics`, or set the operations service with --operations',
  ],
  [/^\s*(?:[0-9a-f]{64}\s+)*[0-9a-f]{64}\s*$/, 'a list of transaction IDs', 'Run `ftl trace ID` to show a transaction'],
  [
    /^(["'])(?:json|logfmt)\1(?: |$)/m,
    'a log without messages, because the quotation marks became part of FABRIC_LOGGING_FORMAT',
    'Remove them from the setting and restart the node',
  ],
  // Configuration.
  [/^(?:export )?(?:CORE|ORDERER)_[A-Z_]+=/m, "settings of a peer's or an orderer's container", NO_LOG],
  [/^(?:OrdererOrgs|PeerOrgs):/m, 'a crypto-config.yaml, the input of `cryptogen`', NO_LOG],
  [/^(?:Profiles|Organizations): *(?:&\w+)?$/m, 'a configtx.yaml, the input of `configtxgen`', NO_LOG],
  [/"channel_group"\s*:/, 'a channel configuration without its block', 'Use the complete block'],
  [/"(?:read_set|write_set)"\s*:/, 'a configuration update', 'Use the blocks of the channel'],
  [/^\s*(?:"certificateAuthorities"|certificateAuthorities)\s*:/m, 'a connection profile', NO_LOG],
  [/"peers"\s*:\s*\{[^]*"(?:url|tlsCACerts)"\s*:/, 'a connection profile', NO_LOG],
  [/^peers:[^]*^\s+(?:url|tlsCACerts):/m, 'a connection profile', NO_LOG],
  [/^services:\s*$/m, 'a Docker Compose file', `${NO_LOG}: docker compose logs --no-color > fabric.log`],
  [/^apiVersion: [^]*^kind: /m, 'a Kubernetes manifest', `${NO_LOG}: kubectl logs POD > fabric.log`],
  [/^General:\s*$/m, "an orderer's orderer.yaml", NO_LOG],
  [/^(?:peer|chaincode):\s*$/m, "a peer's core.yaml", NO_LOG],
  [/^- *name: [^]*^ +(?:msp|kind|logs): /m, 'a nodes.yaml', 'Pass it with --nodes'],
  [/^\s*\{[^]*"(?:dependencies|scripts)"\s*:\s*\{/, 'a package.json', NO_LOG],
  // Logs of other programs.
  [
    /^.{0,120}\[(?:debug|info|notice|warning|error|critical|emergency)\] \d{4}-\d\d-\d\dT[\d:.]+Z \S+@\S+ </m,
    'a log of CouchDB',
    'It contains no transaction IDs. Use the log of its peer',
  ],
  [/\(kafka\.|\(org\.apache\.(?:kafka|zookeeper)\./, 'a log of Kafka or ZooKeeper', NO_LOG],
  [
    /^.{0,60}\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d \[(?:DEBUG|INFO|WARNING|ERROR|FATAL)\] /m,
    'a log of the Fabric CA',
    'It contains no transaction IDs. Use the logs of the peers and orderers',
  ],
  [
    /\[c-api:|\borg\.hyperledger\.fabric\.shim/,
    'the output of a chaincode',
    'Use the log of its peer, which contains the calls',
  ],
  [/^time="[^"]+" level=\w+ msg=/m, 'a log of Docker or another program written in Go', NO_LOG],
];

/** Other binary files, by their first bytes in hex. */
const BINARIES: readonly (readonly [head: string, what: string, way?: string])[] = [
  ['89504e47', 'an image', 'Save the text of the log instead'],
  ['ffd8ff', 'an image', 'Save the text of the log instead'],
  ['25504446', 'a PDF', 'Save the text of the log instead'],
  ['53514c69746520666f726d6174', 'an SQLite database', 'If it is an FTL store, pass it with --store sqlite:FILE'],
  ['7f454c46', 'a program'],
  ['4d5a', 'a program'],
];

/** Detects other types of files from their start; null if unknown. */
export function otherFile(head: Buffer, text: string): OtherFile | null {
  const start = head.subarray(0, 16).toString('hex');
  const binary = BINARIES.find(([magic]) => start.startsWith(magic));
  const found = binary ?? TEXTS.find(([pattern]) => pattern.test(text));
  if (found === undefined) {
    return isBinary(text) ? { what: 'binary data, neither text nor a block' } : null;
  }
  const [, what, way] = found;
  return { what, ...(way === undefined ? {} : { way }) };
}

/** Maximum share of control characters in a text. */
const ODD = 0.1;

/** Leading zeros do not indicate a binary file, because a log that was truncated while it was open starts with a hole. */
function isBinary(text: string): boolean {
  const rest = text.replace(/^\0+/, '');
  const odd = rest.match(/[^\P{Cc}\s]|\ufffd/gu)?.length ?? 0;
  return odd > rest.length * ODD;
}
