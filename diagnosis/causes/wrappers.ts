import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

/** Words that a program puts before an error that it passes on. They prove where the error happened, but not why. */
export interface Wrapper {
  /** Ends where the wrapped error begins. Repetitions are bounded, because messages are untrusted. */
  readonly words: RegExp;
  /** Absent if the words say nothing about the place. */
  readonly where?: () => Text;
  /** The wrapped error is the response of one peer. Other peers may have responded differently. */
  readonly isResponse?: true;
}

const WHERE = defineTexts('wrapper', {
  endorsement: [
    'The call failed at a peer, before anything was submitted for ordering.',
    '调用在节点上失败，尚未提交任何内容进行排序。',
  ],
  response: [
    'A peer responded with this error. The text may come from the peer, the chaincode or a library of the chaincode.',
    '某个节点返回了此错误。该文本可能来自节点、链码或链码所用的库。',
  ],
  chaincode: [
    'The chaincode ran and returned this error. The text may come from its source, from a library that it uses, or from something that it called.',
    '链码已运行并返回了此错误。该文本可能来自其源代码、它所用的库或它调用的对象。',
  ],
  simulation: [
    'The peer failed while it simulated the transaction, and logs the error too.',
    '节点在模拟交易时失败，并且也会记录该错误。',
  ],
  ledgerCall: [
    'The peer returned this error to the chaincode, which had called the ledger or another chaincode.',
    '链码调用账本或其他链码时，节点向它返回了此错误。',
  ],
  proposal: ['The peer refused the proposal before any chaincode ran.', '节点在运行任何链码之前拒绝了该提案。'],
  lifecycle: ['The peer’s chaincode lifecycle returned this error.', '节点的链码生命周期返回了此错误。'],
  launch: ['The peer failed while it started the chaincode.', '节点在启动链码时失败。'],
  build: [
    'The peer failed while it built the chaincode. “Build Output” in its log has all that the builder printed.',
    '节点在构建链码时失败。其日志中的“Build Output”包含构建器的全部输出。',
  ],
  packaging: ['The `peer` command failed while it packaged the chaincode.', '`peer` 命令在打包链码时失败。'],
  index: [
    'The peer failed while it processed a CouchDB index of the chaincode.',
    '节点在处理链码的 CouchDB 索引时失败。',
  ],
  discovery: ['Service discovery failed.', '服务发现失败。'],
  channelConfig: ['The SDK failed while it queried a peer.', 'SDK 在查询节点时失败。'],
  broadcast: [
    'The request failed on its way to an orderer, or at the orderer.',
    '请求在发往排序节点的途中或在排序节点上失败。',
  ],
  delivery: ['The peer failed while it pulled blocks from an orderer.', '节点在从排序节点拉取区块时失败。'],
  caller: [
    'The node lost the connection to a caller, which may not have received the response.',
    '节点与调用方的连接已断开，调用方可能没有收到响应。',
  ],
  configUpdate: ['The orderer refused an update of the channel configuration.', '排序节点拒绝了通道配置更新。'],
  consenter: ['An orderer failed while it called another orderer.', '排序节点在调用另一个排序节点时失败。'],
  start: [
    'The node or command failed while it loaded its configuration or its MSP.',
    '节点或命令在加载其配置或 MSP 时失败。',
  ],
  ledger: ['The node failed while it opened a ledger or wrote a block.', '节点在打开账本或写入区块时失败。'],
  connection: [
    'The caller failed while it connected to a node or a chaincode service.',
    '调用方在连接节点或链码服务时失败。',
  ],
  ca: ['The client failed while it called Fabric CA.', '客户端在调用 Fabric CA 时失败。'],
  docker: ['The container engine returned this error.', '容器引擎返回了此错误。'],
});

export const WRAPPERS: readonly Wrapper[] = [
  { words: /rpc error: code = \w{1,30} desc =|Caused by: (?:[\w.$]{1,200}(?:Exception|Error):)?/ },
  { words: /error sending:|proposal failed \(err:|(?<!\w)\d{1,2} [A-Z_]{7,20}:/ },
  {
    words:
      /failed to (?:endorse|evaluate) transaction[:,]|failed to collect enough transaction endorsements[:,]|evaluate call to endorser returned error:|No valid responses from any peers\. Errors:|endorsement failure during (?:invoke|query)[.:]/,
    where: WHERE.endorsement,
  },
  { words: /see attached details for more info\b|\bmessage"?: ?(?=["'])/ },
  {
    words: /(?:Endorsement has failed|No valid (?:endorsements found|proposal responses received))[:.]/,
    where: WHERE.endorsement,
  },
  {
    words:
      /status"?[:=] ?500,? ?"?message"?[:=]|Chaincode status Code: \(500\) UNKNOWN\. Description:|error code 500, msg|failed with status: 500 -|bad proposal response 500:|\berror 500,/,
    where: WHERE.response,
    isResponse: true,
  },
  { words: /chaincode response \d{3},/, where: WHERE.response, isResponse: true },
  { words: /transaction returned with failure:/, where: WHERE.chaincode, isResponse: true },
  { words: /error in simulation:|failed to execute transaction \w{1,64}:/, where: WHERE.simulation },
  { words: /\b[A-Z_]{3,40} failed: transaction ID: \w{1,64}:/, where: WHERE.ledgerCall },
  { words: /error validating proposal:/, where: WHERE.proposal },
  { words: /failed to invoke backing implementation of '?\w{1,60}'?:/, where: WHERE.lifecycle },
  {
    words: /could not launch chaincode \S{1,300}:(?= )|chaincode registration failed:|error starting container:/,
    where: WHERE.launch,
  },
  {
    words:
      /could not build chaincode:|error building (?:chaincode|image):|docker (?:image )?build failed:|Error returned from build: \d{1,3}/,
    where: WHERE.build,
  },
  {
    words:
      /failed to (?:normalize chaincode path|calculate dependencies|determine module root):|'?go list'? failed with:/,
    where: WHERE.packaging,
  },
  { words: /error creating index from file \S{1,300} for (?:chaincode|channel) \S{1,300}:(?= )/, where: WHERE.index },
  { words: /failed constructing descriptor for chaincode [^,]{1,300},:/, where: WHERE.discovery },
  {
    words: /Failed to (?:discover (?:network resources|local peers)|retrieve discovery results) ?:{1,2}/,
    where: WHERE.discovery,
  },
  {
    words: /(?:queryChaincode|QueryBlockConfig) failed:|could not get chConfig cache reference:/,
    where: WHERE.channelConfig,
  },
  { words: /no orderers could successfully process transaction:?/, where: WHERE.broadcast },
  {
    words: /Error sending transaction to orderer.{0,300}?err(?:or)?=|could not send(?: to orderer node)?:/,
    where: WHERE.broadcast,
  },
  { words: /Encountered an error reading from deliver stream:/, where: WHERE.delivery },
  {
    words: /(?:Handle -> |\[channel: [\w.-]{1,250}\] )Error (?:sending to|reading from) \S{1,100}:\d{1,5}:/,
    where: WHERE.caller,
  },
  { words: /Send of ConsensusRequest .{1,600}? but failed due to/, where: WHERE.consenter },
  { words: /failed to place transaction \w{1,64} on Orderer\. Cause:/, where: WHERE.broadcast },
  {
    words: /got unexpected status: \w{1,30} --|received unsuccessful response from orderer: status=\w{1,30}, info=/,
    where: WHERE.broadcast,
  },
  {
    words:
      /error applying config update to existing channel \S{1,300}:(?= )|error authorizing update:|error validating (?:Read|Delta)Set:/,
    where: WHERE.configUpdate,
  },
  { words: /Failed to send StepRequest to \d{1,20}, because:|Failed sending to \d{1,20}:/, where: WHERE.consenter },
  { words: /(?:Failed pulling the last config block|failed to pull block from cluster):/, where: WHERE.consenter },
  {
    words:
      /Cannot run peer because|Fatal error when initializing \w{1,20} config ?:|failed to parse config:|Failed to (?:setup local msp with|get local msp) config:/,
    where: WHERE.start,
  },
  { words: /Cannot commit block to the ledger due to|error during commit to txmgr:/, where: WHERE.ledger },
  { words: /cannot append a pulled block:/, where: WHERE.ledger },
  {
    words:
      /(?:endorser|orderer|admin|deliver) client failed to connect to \S{1,300}:(?= )|No connection established\. Last error:(?! null)/,
    where: WHERE.connection,
  },
  { words: /error creating grpc connection to \S{1,300}:(?= )/, where: WHERE.connection },
  { words: /failed to create new connection:|connection error: desc =/, where: WHERE.connection },
  { words: /Calling \w{1,30} endpoint failed with error|POST failure of request:(?! POST)/, where: WHERE.ca },
  { words: /Error response from daemon:|API error \(\d{3}\):/, where: WHERE.docker },
];

/** The gateway puts the same words before the errors of the peer and of the chaincode. Only the rest of the message tells them apart. */
export const placeOf = ({ where }: Wrapper, isFromChaincode: boolean): Wrapper['where'] =>
  where === WHERE.response && isFromChaincode ? WHERE.chaincode : where;

/** Says where an error happened, each place once. That a peer responded adds nothing to a more precise place inside the response. */
export function placeTexts(places: readonly NonNullable<Wrapper['where']>[]): Text[] {
  const distinct = places.filter((where, n) => places.lastIndexOf(where) === n);
  return distinct.filter((where, n) => where !== WHERE.response || n === distinct.length - 1).map((where) => where());
}

/** The place of a connection's error. Null if the wrapper adds nothing to such an error. */
export const callOf = ({ where, isResponse }: Wrapper): Text | null =>
  where === undefined || where === WHERE.connection || isResponse ? null : where();
