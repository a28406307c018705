import { ADDRESS_BLOCKED, HANDSHAKE_FAILED, NODE_DOWN } from '../commonAlternatives.ts';
import type { Alternative, Subject } from '../entry.ts';
import { RESOLVE_NAME } from '../programRemedies.ts';
import { APPLICATIONS, FABRIC_PROGRAMS } from '../programs.ts';

/** A failed look-up in one of the public domains that answer with a loopback or private address. */
const LOOPBACK_NAME =
  /(?:lookup|target|ENOTFOUND|EAI_AGAIN|Exception:|host|failed for) (?:dns:)?[\w.-]*\b(?:(?:127|10|172|192)(?:[.-]\d+){3}\.(?:nip|sslip)\.io|localho\.st|vcap\.me|lvh\.me|localtest\.me)\b/;

/** The pools of an orderer's streams since Fabric 3.1.6: their words in an error, their setting, and the streams that they hold. */
const ORDERER_POOLS: readonly Pool[] = [
  ['block requests', 'DeliverService', 'Deliver streams of peers and block listeners', '节点和区块监听器的 Deliver 流'],
  ['header requests', 'DeliverHeaderService', 'Deliver streams for block headers', '获取区块头的 Deliver 流'],
  ['replication requests', 'ClusterReplication', 'Deliver streams of other orderers', '其他排序节点的 Deliver 流'],
  ['preauth requests', 'DeliverPreAuth', 'Deliver streams that are not yet authorised', '尚未通过授权的 Deliver 流'],
  ['broadcast active streams', 'BroadcastService', 'Broadcast streams', 'Broadcast 流'],
  [
    'broadcast preauth streams',
    'BroadcastPreAuth',
    'Broadcast streams that have sent nothing yet',
    '尚未发送任何内容的 Broadcast 流',
  ],
];

type Pool = readonly [words: string, setting: string, english: string, chinese: string];

const poolIsFull = ([words, setting, english, chinese]: Pool): Alternative => ({
  shownBy: new RegExp(`many ${words}`),
  isOnlyIfShown: true,
  title: [`An orderer’s limit ${setting} is reached`, `已达到排序节点的上限 ${setting}`],
  cause: [
    `The orderer refused a stream because all {limit} slots of \`General.Limits.Concurrency.${setting}\` were in use. They are for ${english}.`,
    `排序节点拒绝了一个流，因为 \`General.Limits.Concurrency.${setting}\` 的 {limit} 个名额均已占用。这些名额用于${chinese}。`,
  ],
  test: [`The error says “too many ${words}”.`, `错误中包含“too many ${words}”。`],
  remedy: [
    `Close the streams that are not needed, or raise \`General.Limits.Concurrency.${setting}\` and restart the orderer.`,
    `请关闭不需要的流，或提高 \`General.Limits.Concurrency.${setting}\` 并重启排序节点。`,
  ],
});

export const CONNECTIONS: Subject = {
  concurrency_limit: {
    patterns: [/too many requests for \/gateway\.Gateway, exceeding concurrency limit \((?<limit>\d+)\)/],
    incident: 'limit_reached',
    example: 'too many requests for /gateway.Gateway, exceeding concurrency limit (500)',
    title: ['The gateway’s concurrency limit is reached', '已达到网关的并发上限'],
    cause: [
      'The peer refused the call because {limit} other gateway calls used all slots of `peer.limits.concurrency.gatewayService`. Each slow chaincode call, wait for a commit status and event stream occupies a slot.',
      '节点拒绝了该调用，因为另外 {limit} 个网关调用占满了 `peer.limits.concurrency.gatewayService` 的全部名额。缓慢的链码、等待提交状态的调用和事件流都会各占一个名额。',
    ],
    remedy: [
      'Retry the refused call later. Find out why the other calls are slow, send fewer at once, or raise `CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE`.',
      '请稍后重试被拒绝的调用。查明其他调用缓慢的原因、减少同时发送的调用，或提高 `CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE`。',
    ],
    possibleDefects: [
      {
        affected: ['2.4.1 - 2.4.8'],
        fixedIn: ['2.4.9'],
        words: [
          'calls keep their slots while the gateway waits for a connection to an unreachable node',
          '网关等待连接不可达的节点时，调用会一直占用名额',
        ],
      },
    ],
  },
  service_concurrency_limit: {
    patterns: [
      /too many (?:requests for (?<service>\/protos\.\w+)|[\w -]+ (?:requests|streams)), exceeding concurrency limit \((?<limit>\d+)\)/,
    ],
    incident: 'limit_reached',
    example: 'too many requests for /protos.Endorser, exceeding concurrency limit (2500)',
    title: ['A node’s concurrency limit is reached', '已达到节点的并发上限'],
    cause: [
      'The node refused the call because {limit} other calls of its kind were in progress.',
      '节点拒绝了该调用，因为另有 {limit} 个同类调用正在进行。',
    ],
    remedy: [
      'Send fewer calls at once and close unused streams, or raise the limit under `peer.limits.concurrency` or `General.Limits.Concurrency`.',
      '请减少同时发送的调用并关闭不用的流，或提高 `peer.limits.concurrency` 或 `General.Limits.Concurrency` 下的上限。',
    ],
    alternatives: [
      {
        shownBy: /requests for \/protos\./,
        isOnlyIfShown: true,
        title: ['A peer’s concurrency limit is reached', '已达到节点的并发上限'],
        cause: [
          'The peer refused the call because {limit} other calls of {service} were in progress.',
          '节点拒绝了该调用，因为另有 {limit} 个 {service} 调用正在进行。',
        ],
        test: ['The error names a service under `/protos`.', '错误中指明了 `/protos` 下的某个服务。'],
        remedy: [
          'Send fewer calls at once and close unused event streams, or raise `endorserService` or `deliverService` under `peer.limits.concurrency`.',
          '请减少同时发送的调用并关闭不用的事件流，或提高 `peer.limits.concurrency` 下的 `endorserService` 或 `deliverService`。',
        ],
      },
      ...ORDERER_POOLS.map(poolIsFull),
    ],
  },
  connection_refused: {
    patterns: [/connection refused/, /ECONNREFUSED/, /actively refused it/],
    // The name server refused the connection, not the node.
    unless: /lookup \S+ on \S+ (?:read|dial|write) udp /,
    rank: 'connection',
    programs: FABRIC_PROGRAMS,
    example: 'transport: Error while dialing: dial tcp 172.20.0.13:7050: connect: connection refused',
    title: ['The connection was refused', '连接被拒绝'],
    cause: [
      'Nothing accepted the connection. The node is not running, the address or port is wrong, or a firewall rejects it.',
      '没有任何程序接受该连接。节点未运行，地址或端口有误，或防火墙拒绝了连接。',
    ],
    details: [
      [/(?:dial tcp|ECONNREFUSED) (?<address>[\w.[\]:-]+:\d+)/, 'The address was {address}.', '地址为 {address}。'],
      [
        /(?:dial tcp|ECONNREFUSED) (?:127\.0\.0\.1|\[?::1\]?|localhost):/,
        'Inside a container, this address is the container itself.',
        '在容器内，此地址指容器自身。',
      ],
    ],
    remedy: [
      'Check that the node runs (`docker ps -a`, `kubectl get pods`). If it has exited, the last lines of its log show why. Compare the address with its listen address and published port.',
      '请检查节点是否在运行（`docker ps -a`、`kubectl get pods`）。若已退出，其日志的最后几行会说明原因。请将该地址与其监听地址和发布的端口进行比较。',
    ],
    alternatives: [NODE_DOWN, ADDRESS_BLOCKED],
  },
  gossip_dial_timeout: {
    patterns: [/Failed obtaining connection for (?<address>[^\s,]+), PKIid:\S* reason: context deadline exceeded/],
    rank: 'symptom',
    example: 'Failed obtaining connection for peer1.mill.example:7051, PKIid:5e0c reason: context deadline exceeded',
    title: ['A peer cannot connect to another peer', '节点无法连接另一个节点'],
    cause: [
      'Gossip could not connect to {address} in time. That peer is down, the address is wrong or blocked, or the TLS handshake failed.',
      'Gossip 未能及时连接到 {address}。该节点已停止、地址有误或被阻止，或 TLS 握手失败。',
    ],
    remedy: [
      'If that peer runs, look for “TLS handshake failed” in both logs. Each peer must trust the CAs of the other’s server and client TLS certificates. Also check `peer.gossip.externalEndpoint`.',
      '若该节点正在运行，请在双方日志中查找“TLS handshake failed”。每个节点都必须信任对方服务器和客户端 TLS 证书的 CA。另请检查 `peer.gossip.externalEndpoint`。',
    ],
    alternatives: [NODE_DOWN, ADDRESS_BLOCKED, HANDSHAKE_FAILED],
  },
  deadline_exceeded: {
    patterns: [
      /keepalive ping failed to receive ACK|timed out waiting for connection message/,
      /Keepalive failed\. The connection is likely gone|keepalive watchdog timeout/,
      /deadline (?:was )?exceeded|context timed out/,
      /read: connection timed out|read ETIMEDOUT/,
      /DEADLINE_?EXCEEDED/,
      /REQUEST.TIMEOUT/,
      /request timed out or been cancelled/,
      /SYSTEM.TIMEOUT/,
    ],
    rank: 'phrase',
    covers: /Deadline exceeded after|RST_STREAM/,
    programs: FABRIC_PROGRAMS,
    example: '4 DEADLINE_EXCEEDED: Deadline exceeded after 60.003s',
    title: ['A call got no answer in time', '调用未及时得到响应'],
    cause: [
      'The caller stopped waiting. The message does not say why the answer was late. A transaction that was submitted may still be committed.',
      '调用方已停止等待。该消息未说明响应迟到的原因。已提交排序的交易仍可能被写入账本。',
    ],
    details: [
      [
        /(?:failed to endorse transaction|collect enough transaction endorsements), see attached/,
        'Here, the gateway stopped waiting for an endorser (`peer.gateway.endorsementTimeout`), so nothing was submitted. The chaincode may be slow, or the endorser unreachable.',
        '此处是网关停止等待某个背书节点（`peer.gateway.endorsementTimeout`），因此交易未被提交排序。可能是链码较慢，或该背书节点不可达。',
      ],
      [
        /Endorse(?:Error|Exception)\b(?!.*see attached)/,
        'Here, the deadline for the endorsement passed, so this transaction was not submitted.',
        '此处是背书的截止时间已过，因此该交易未被提交排序。',
      ],
      [
        /Waiting for (?:LB pick|name resolution|new LB policy|connections to become ready)|waiting_for_connection/,
        'The caller was still waiting for a connection, so check the node’s address and TLS settings.',
        '调用方当时仍在等待连接，请检查节点的地址和 TLS 设置。',
      ],
      [
        /ClientCall started after/,
        'The deadline had passed before the call began. Compute a new deadline for each call.',
        '调用开始前截止时间就已过去。请为每次调用重新计算截止时间。',
      ],
    ],
    remedy: [
      'Look up the transaction by its ID before you send it as a new one, and check the log of the node that was called.',
      '将交易作为新交易发送之前，请先按其 ID 查询，并检查被调用节点的日志。',
    ],
    remedies: [
      [
        ['osnadmin', 'caClient', 'caServer'],
        'Check the address, and the log of the server that was called.',
        '请检查地址以及被调用服务器的日志。',
      ],
    ],
  },
  connection_timeout: {
    patterns: [
      /failed to create new connection: context deadline exceeded/,
      /Failed to connect before the deadline/,
      /dial tcp \S+ i\/o timeout/,
      /(?:connect|Connect(?:Timeout)?Exception): connection timed out/,
      /connect ETIMEDOUT/,
      /no route to host|E(?:HOST|NET)UNREACH|network is unreachable/,
      /(?:Deep probe of|Could not connect to Endpoint:) .+context deadline exceeded/,
      /timed out when dialing/,
    ],
    rank: 'connection',
    programs: FABRIC_PROGRAMS,
    example:
      'orderer client failed to connect to orderer.example.com:7050: failed to create new connection: context deadline exceeded',
    title: ['No connection could be established', '无法建立连接'],
    cause: [
      'No connection was established in time. The node is down or frozen, the address is wrong or blocked, or the TLS handshake failed: gRPC reports all of these alike.',
      '未能及时建立连接。节点已停止或卡住、地址有误或被阻止，或 TLS 握手失败：gRPC 对这些情况的报告相同。',
    ],
    details: [
      [
        /(?:grpcs?:\/\/|failed to connect to )(?:localhost|127\.0\.0\.1):/,
        'The address is `localhost`. Inside a container, this is the container itself.',
        '地址为 `localhost`。在容器内，它指容器自身。',
      ],
    ],
    remedy: [
      'If the node’s log has “TLS handshake failed” at that time, check the CA file, the host name and whether both sides use TLS. Otherwise test the address from the caller’s machine: `openssl s_client -connect HOST:PORT`.',
      '若节点日志在该时间有“TLS handshake failed”，请检查 CA 文件、主机名以及双方是否都使用 TLS。否则请在调用方的机器上测试该地址：`openssl s_client -connect HOST:PORT`。',
    ],
    alternatives: [
      NODE_DOWN,
      ADDRESS_BLOCKED,
      {
        ...HANDSHAKE_FAILED,
        ruledOutBy:
          /dial tcp \S+ i\/o timeout|connection timed out|ETIMEDOUT|no route to host|E(?:HOST|NET)UNREACH|network is unreachable/,
      },
      {
        ruledOutBy: /no route to host|E(?:HOST|NET)UNREACH|network is unreachable/,
        cause: ['The node is frozen or overloaded.', '节点已冻结或过载。'],
        test: [
          'Its process exists, but `/healthz` of its operations service does not answer either.',
          '其进程存在，但其运维服务的 `/healthz` 也没有响应。',
        ],
        remedy: [
          'Check its processor, memory and disk, and whether its container is paused.',
          '请检查其处理器、内存和磁盘，以及容器是否已暂停。',
        ],
      },
    ],
  },
  connection_dropped: {
    patterns: [
      // grpc-js, and the older package `grpc`
      /Connection dropped|Stream refused by server|ECONNRESET|write EPIPE|GOAWAY received/,
      /Socket closed|Transport closed|Stream removed|(?:Endpoint|TCP) (?:read|write) failed/,
      // grpc-java
      /Network closed for unknown reason|End of stream or IOException|UNKNOWN: channel closed|Exception: Connection reset/,
      /Connection closed after GOAWAY|NO_ERROR Received Goaway/,
      // grpc-go
      /transport is closing|the connection is draining|desc = connection closed|failed to write client preface/,
      /error reading from server: (?:unexpected )?EOF|closed the stream without sending trailers/,
      /connection reset by peer|connection was forcibly closed|write tcp \S+ write: broken pipe/,
      /hung up without sending status|(?<!DeadlineExceeded desc = stream terminated by )RST_STREAM/,
      // Fabric
      /(?:deliver stream|failed due to|isn't responsive|could not send(?: to orderer node)?):? EOF|isn't responsive: connection closed/,
      /^EOF$|participation\/v1\/channels\S* EOF/,
    ],
    rank: 'connection',
    programs: FABRIC_PROGRAMS,
    example: '14 UNAVAILABLE: Connection dropped',
    title: ['The connection was closed', '连接被关闭'],
    cause: [
      'The other side closed the connection. The node stopped or crashed, a proxy or load balancer ended the connection, or only one side uses TLS.',
      '对方关闭了连接。节点已停止或崩溃、代理或负载均衡器终止了连接，或只有一方使用 TLS。',
    ],
    remedy: [
      'Read the node’s log at that time. If it happens after idle periods, raise the proxy’s idle timeout or enable gRPC keepalive. Check the status of a submitted transaction before you send it again.',
      '请查看节点在该时间的日志。若发生在空闲之后，请提高代理的空闲超时或启用 gRPC keepalive。再次发送已提交的交易之前，请先检查其状态。',
    ],
  },
  call_cancelled: {
    patterns: [
      /the client connection is closing|(?:^| ms: )context canceled$|dial tcp \S+ operation was canceled/,
      /CANCELLED: (?:Call cancelled|Cancelled|client cancelled|Thread interrupted|io\.grpc\.Context was cancelled)/,
      /code = Canceled desc = context canceled/,
    ],
    rank: 'phrase',
    covers: /Cancelled by parent call/,
    example: '1 CANCELLED: Call cancelled',
    title: ['The call was cancelled', '调用已被取消'],
    cause: [
      'The call ended before the response arrived, because its deadline passed or one side closed it. In a node’s log this is normal when a client disconnects.',
      '调用在得到响应前结束：截止时间已过，或某一方关闭了它。客户端断开连接时，节点日志中出现此消息属正常现象。',
    ],
    remedy: [
      'If the application got this error, look up the transaction by its ID before you send it as a new one.',
      '若应用程序收到此错误，请在将交易作为新交易发送之前先按其 ID 查询。',
    ],
  },
  client_closed: {
    patterns: [/\bChannel (?:shutdown(?:Now)? invoked|has been shut down|closed before call started)/],
    rank: 'connection',
    isAmbiguous: false,
    programs: FABRIC_PROGRAMS,
    example: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Channel shutdownNow invoked',
    title: ['The application closed its own connection', '应用程序关闭了自己的连接'],
    cause: [
      'The application or its SDK closed the gRPC channel before or during the call. This says nothing about the node.',
      '应用程序或其 SDK 在调用之前或调用期间关闭了 gRPC 通道。这与节点的状况无关。',
    ],
    remedy: [
      'Share one connection, and close it only after all calls and listeners have ended. Check the status of a submitted transaction before you send it again.',
      '请共用一个连接，并在所有调用和监听器结束后再关闭它。再次发送已提交的交易之前，请先检查其状态。',
    ],
  },
  too_many_pings: {
    patterns: [/too_many_pings/, /excess pings/],
    isRoutine: true,
    example: 'Client received GoAway with error code ENHANCE_YOUR_CALM and debug data equal to ASCII "too_many_pings"',
    title: ['Keepalive pings are too frequent', 'keepalive 探测过于频繁'],
    cause: [
      'The server closed the connection because the client sent keepalive pings more often than it allows.',
      '服务器关闭了连接，因为客户端发送 keepalive 探测的频率超过了允许值。',
    ],
    remedy: [
      'Make the client’s interval (`grpc.keepalive_time_ms`, `peer.keepalive.client.interval`) at least the server’s `peer.keepalive.minInterval` or `General.Keepalive.ServerMinInterval`, by default 60 s.',
      '请使客户端的间隔（`grpc.keepalive_time_ms`、`peer.keepalive.client.interval`）不小于服务器的 `peer.keepalive.minInterval` 或 `General.Keepalive.ServerMinInterval`（默认 60 秒）。',
    ],
  },
  message_too_large: {
    patterns: [
      /(?:received|send|sent) message (?:after decompression )?larger than max/,
      /message (?:that decompresses to|with) a size larger than/,
      /(?:gRPC message|Frame size \d+) exceeds maximum/,
    ],
    example: '8 RESOURCE_EXHAUSTED: Received message larger than max (5242880 vs. 4194304)',
    title: ['A gRPC message is too large', 'gRPC 消息过大'],
    cause: [
      'A request, result or block exceeds a gRPC limit. Clients accept 4 MiB by default, and nodes 100 MiB.',
      '请求、结果或区块超过了 gRPC 的上限。客户端默认接受 4 MiB，节点默认接受 100 MiB。',
    ],
    remedy: [
      'Use pagination or smaller values, or raise the limit: `grpc.max_receive_message_length` in the client, `peer.maxRecvMsgSize` or `General.MaxRecvMsgSize` in nodes. If the error says “trying to send”, raise the sender’s limit: `grpc.max_send_message_length` in a client or chaincode, `peer.maxSendMsgSize` or `General.MaxSendMsgSize` in nodes.',
      '请使用分页或更小的值，或提高上限：客户端的 `grpc.max_receive_message_length`，节点的 `peer.maxRecvMsgSize` 或 `General.MaxRecvMsgSize`。若错误中含有“trying to send”，请提高发送方的上限：客户端或链码的 `grpc.max_send_message_length`，节点的 `peer.maxSendMsgSize` 或 `General.MaxSendMsgSize`。',
    ],
  },
  host_unknown: {
    patterns: [
      /lookup (?<host>[\w.-]+)(?: on \S+)?:? (?:no such host|server misbehaving|Temporary failure|Try again|(?:read|dial|write) udp \S+ (?:\w+: )?[\w/ ]+|i\/o timeout)/,
      /Name resolution failed for target (?:dns:)?(?<host>[\w.-]+)/,
      /(?:ENOTFOUND|EAI_AGAIN|UnknownHostException:|Unable to resolve host|DNS resolution failed for) (?<host>[\w.-]+)/,
    ],
    rank: 'connection',
    isAmbiguous: false,
    programs: FABRIC_PROGRAMS,
    example: 'dial tcp: lookup orderer.example.com on 127.0.0.11:53: no such host',
    title: ['A host name cannot be resolved', '无法解析主机名'],
    cause: [
      'The caller cannot resolve {host}. Docker and Kubernetes resolve a name only inside their network, and Docker only while the container runs.',
      '调用方无法解析 {host}。Docker 和 Kubernetes 只在其网络内部解析名称，且 Docker 只在容器运行时解析。',
    ],
    remedy: [
      'Check that the node runs and is in the caller’s network. From outside, use its published address with a TLS name override, an entry in `/etc/hosts`, or `asLocalhost: true` in the older SDKs.',
      '请检查节点是否在运行且与调用方处于同一网络。从外部访问时，请使用其发布的地址并覆盖 TLS 名称、在 `/etc/hosts` 中添加条目，或在旧版 SDK 中使用 `asLocalhost: true`。',
    ],
    remedies: RESOLVE_NAME,
    alternatives: [
      {
        shownBy: LOOPBACK_NAME,
        isOnlyIfShown: true,
        title: ['The resolver does not answer for a public name of this machine', '解析器不解析指向本机的公共名称'],
        cause: [
          '{host} is a name in public DNS that points to a local address, and the caller’s DNS server gave no answer for it. Many routers and resolvers drop such answers as a protection against DNS rebinding. The name also fails without access to the internet.',
          '{host} 是公共 DNS 中指向本地地址的名称，而调用方的 DNS 服务器没有给出结果。许多路由器和解析器为防范 DNS 重绑定会丢弃此类应答。无法访问互联网时，该名称同样无法解析。',
        ],
        test: [
          '`nslookup {host}` fails, and `nslookup {host} 1.1.1.1` succeeds.',
          '`nslookup {host}` 失败，而 `nslookup {host} 1.1.1.1` 成功。',
        ],
        remedy: [
          'Use another DNS server (`--dns` for a container), or exempt the domain from the resolver’s rebinding protection. Offline, add {host} to `/etc/hosts` (`--add-host` for a container).',
          '请改用其他 DNS 服务器（容器用 `--dns`），或在解析器的重绑定防护中放行该域名。离线时，请将 {host} 加入 `/etc/hosts`（容器用 `--add-host`）。',
        ],
      },
      NODE_DOWN,
      {
        cause: [
          'The caller is outside the network in which the name exists, or the name is misspelt.',
          '调用方不在该名称所属的网络中，或名称拼写有误。',
        ],
        test: [
          'The node runs, but `getent hosts {host}` prints nothing on the caller’s machine or in its container.',
          '节点在运行，但在调用方的机器或容器中 `getent hosts {host}` 没有输出。',
        ],
        remedy: [
          'Correct the name, or put the caller into the node’s network. From outside, use its published address with a TLS name override, an entry in `/etc/hosts`, or `asLocalhost: true` in the older SDKs.',
          '请更正名称，或将调用方加入节点所在的网络。从外部访问时，请使用已发布的地址并覆盖 TLS 名称、在 `/etc/hosts` 中添加条目，或在旧版 SDK 中设置 `asLocalhost: true`。',
        ],
        remedies: RESOLVE_NAME,
      },
      {
        ruledOutBy: /no such host|ENOTFOUND/,
        cause: ['The DNS server does not answer.', 'DNS 服务器没有响应。'],
        test: ['`getent hosts` fails for other names too.', '`getent hosts` 对其他名称也失败。'],
        remedy: [
          'Check the server in the caller’s `/etc/resolv.conf`.',
          '请检查调用方 `/etc/resolv.conf` 中的服务器。',
        ],
      },
    ],
  },
  host_not_resolved: {
    patterns: [/UNAVAILABLE: (?:DNS resolution failed|Name resolution failure)(?! for)/],
    rank: 'connection',
    isAmbiguous: false,
    programs: FABRIC_PROGRAMS,
    example: '14 UNAVAILABLE: DNS resolution failed',
    title: ['The name of a node cannot be resolved', '无法解析节点的名称'],
    cause: [
      'The caller cannot resolve the name of a node. The message does not say which. The name may come from service discovery.',
      '调用方无法解析某个节点的名称。该消息未说明是哪个名称，它可能来自服务发现。',
    ],
    remedy: [
      'Test the names of the peers and orderers with `getent hosts` on the caller’s machine or in its container.',
      '请在调用方的机器或容器中用 `getent hosts` 测试各节点和排序节点的名称。',
    ],
    remedies: RESOLVE_NAME,
  },
  not_connected: {
    patterns: [
      /No connection established|Last error: Failed to connect/,
      /failed to connect to all addresses/,
      /UNAVAILABLE: io exception/,
      /name resolver error: produced zero addresses/,
      /(?:endorser|orderer|admin|deliver) client failed to connect to/,
      /\(2\) CONNECTION_FAILED|(?:connection|channel) is in (?:state )?TRANSIENT_FAILURE/,
      /all SubConns are in TransientFailure|the connection is unavailable|there is no address available/,
      /Could not reach peer grpc broker/,
      /UNAVAILABLE\b.{0,20}Connect Failed/,
    ],
    rank: 'symptom',
    programs: FABRIC_PROGRAMS,
    covers: /Last error: Failed to connect|latest connection error: <nil>/,
    example: '14 UNAVAILABLE: No connection established',
    title: ['The client could not connect', '客户端无法连接'],
    cause: [
      'The node is down, the address is wrong, or the TLS handshake failed. The message does not say which.',
      '节点已停止、地址有误，或 TLS 握手失败。此文本未说明具体原因。',
    ],
    remedy: [
      'Look for “TLS handshake failed” in the node’s log. `GRPC_TRACE=all GRPC_VERBOSITY=DEBUG` makes a Node.js client print the reason, and `FABRIC_LOGGING_SPEC=grpc=debug` does the same for the `peer` command.',
      '请在节点日志中查找“TLS handshake failed”。`GRPC_TRACE=all GRPC_VERBOSITY=DEBUG` 可让 Node.js 客户端输出原因，`FABRIC_LOGGING_SPEC=grpc=debug` 则适用于 `peer` 命令。',
    ],
    remedies: [
      [
        ['peerCommand'],
        'Look for “TLS handshake failed” in the node’s log. `FABRIC_LOGGING_SPEC=grpc=debug` makes the command print the reason.',
        '请在节点日志中查找“TLS handshake failed”。`FABRIC_LOGGING_SPEC=grpc=debug` 可让该命令输出原因。',
      ],
      [
        APPLICATIONS,
        'Check the node’s address and TLS CA certificate in the application, and look for “TLS handshake failed” in the node’s log.',
        '请检查应用程序中节点的地址和 TLS CA 证书，并在节点日志中查找“TLS handshake failed”。',
      ],
    ],
    alternatives: [NODE_DOWN, ADDRESS_BLOCKED, HANDSHAKE_FAILED],
  },
  proxy_answered: {
    patterns: [
      /unexpected HTTP status code received from server/,
      /(?:Received|[A-Z]:) HTTP status code \d+/,
      /unexpected content-type text\/|Trying to connect an http1\.x server/,
      /upstream connect error/,
      /frame too large/,
    ],
    rank: 'connection',
    programs: FABRIC_PROGRAMS,
    example:
      'unexpected HTTP status code received from server: 502 (Bad Gateway); transport: received unexpected content-type "text/html"',
    title: ['Something other than a Fabric node answered', '响应方不是 Fabric 节点'],
    cause: [
      'A proxy or an HTTP server answered instead of the node’s gRPC service.',
      '响应的是代理或 HTTP 服务器，而不是节点的 gRPC 服务。',
    ],
    remedy: [
      'Check the port and the proxy’s route, and let it pass TLS through. Add the node to `NO_PROXY` if `HTTPS_PROXY` is set.',
      '请检查端口和代理的路由，并让其透传 TLS。若设置了 `HTTPS_PROXY`，请将节点加入 `NO_PROXY`。',
    ],
  },
};
