import type { Alternative } from './entry.ts';
import { USE_CURRENT_IDENTITY } from './programRemedies.ts';

// These causes are behind the messages of several entries of the catalogue.

export const NODE_DOWN: Alternative = {
  kind: 'node_down',
  cause: ['The node is not running.', '节点未运行。'],
  test: [
    '`docker ps -a` or `kubectl get pods` shows that it has exited or keeps restarting.',
    '`docker ps -a` 或 `kubectl get pods` 显示它已退出或不断重启。',
  ],
  remedy: [
    'Read the last lines of its log, remove the reason, and start it.',
    '请查看其日志的最后几行，排除原因后再启动它。',
  ],
};

export const ADDRESS_BLOCKED: Alternative = {
  cause: ['The address is wrong, or a firewall blocks it.', '地址有误，或被防火墙阻止。'],
  test: [
    'The node runs, but `nc -vz HOST PORT` fails on the caller’s machine or in its container.',
    '节点在运行，但在调用方的机器或容器中 `nc -vz HOST PORT` 失败。',
  ],
  remedy: [
    'Use the node’s listen address and published port, and open that port. In a container, `localhost` is the container itself.',
    '请使用节点的监听地址和已发布的端口，并开放该端口。在容器中，`localhost` 指容器自身。',
  ],
  remedies: [
    [
      ['explorer'],
      'Correct the address in Explorer’s profile. In a container, Explorer needs the nodes’ names instead of `localhost`, their Docker network, and `DISCOVERY_AS_LOCALHOST=false`.',
      '请更正 Explorer 配置文件中的地址。在容器中，Explorer 需要使用节点名称而不是 `localhost`、加入节点的 Docker 网络，并设置 `DISCOVERY_AS_LOCALHOST=false`。',
    ],
    [
      ['caliper'],
      'Correct the address in the connection profile. In a container, Caliper reaches `localhost` of the host only with `network_mode: host`.',
      '请更正连接配置文件中的地址。在容器中，Caliper 只有使用 `network_mode: host` 才能访问主机的 `localhost`。',
    ],
  ],
};

export const HANDSHAKE_FAILED: Alternative = {
  cause: ['The TLS handshake failed.', 'TLS 握手失败。'],
  test: ['The node logs “TLS handshake failed” at that time.', '节点在该时间记录了“TLS handshake failed”。'],
  remedy: [
    'Give the caller the node’s TLS CA certificate, call a host name that the node’s certificate has, and use TLS on both sides.',
    '请为调用方提供节点的 TLS CA 证书，使用节点证书中包含的主机名，并在两端都启用 TLS。',
  ],
};

export const MSP_ID_WRONG: Alternative = {
  cause: ['The caller gives the wrong MSP ID.', '调用方给出的 MSP ID 有误。'],
  test: [
    'The MSP ID in the caller’s settings differs from the organisation’s `ID` in `configtx.yaml`. Case matters.',
    '调用方设置中的 MSP ID 与 `configtx.yaml` 中组织的 `ID` 不同。区分大小写。',
  ],
  remedy: ['Use the ID of the organisation that issued the certificate.', '请使用签发该证书的组织的 ID。'],
  remedies: [
    [
      ['peerCommand'],
      'Set `CORE_PEER_LOCALMSPID` to the ID of the organisation that issued the certificate.',
      '请将 `CORE_PEER_LOCALMSPID` 设为签发该证书的组织的 ID。',
    ],
  ],
};

export const OTHER_CA: Alternative = {
  cause: [
    'The certificate is from another CA, for example from an earlier network.',
    '证书来自其他 CA，例如来自先前的网络。',
  ],
  test: [
    '`openssl verify -CAfile CA.pem CERT.pem` fails with the MSP’s root certificate from the channel configuration. Add intermediate certificates with `-untrusted`.',
    '使用通道配置中该 MSP 的根证书时，`openssl verify -CAfile CA.pem CERT.pem` 失败。中间证书请用 `-untrusted` 添加。',
  ],
  remedy: [
    'Enrol the identity at the CA that the channel lists, and replace it in the wallet.',
    '请在通道所列的 CA 登记该身份，并替换钱包中的身份。',
  ],
  remedies: USE_CURRENT_IDENTITY,
};

export const EXPIRED_OR_REVOKED: Alternative = {
  cause: ['The certificate has expired or is revoked.', '证书已过期或已被吊销。'],
  test: [
    '`openssl x509 -noout -enddate -in CERT` shows a past date, or the node logs “The certificate has been revoked”.',
    '`openssl x509 -noout -enddate -in CERT` 显示的日期已过，或节点日志中有“The certificate has been revoked”。',
  ],
  remedy: ['Get a new certificate from the organisation’s CA.', '请从组织的 CA 获取新证书。'],
};

export const ROLE_MISSING: Alternative = {
  cause: ['The caller lacks the role that the policy requires.', '调用方缺少策略要求的角色。'],
  test: [
    'The `OU` in `openssl x509 -noout -subject -in CERT` is not a role that the organisation’s policy names.',
    '`openssl x509 -noout -subject -in CERT` 中的 `OU` 不是该组织策略所列的角色。',
  ],
  remedy: [
    'Use an identity with that role, or add the role to the policy in the channel configuration.',
    '请使用具有该角色的身份，或在通道配置中将该角色加入策略。',
  ],
};

export const CHANNEL_NOT_JOINED: Alternative = {
  kind: 'channel_not_joined',
  cause: ['The peer has not joined the channel, or the channel’s name is wrong.', '节点未加入该通道，或通道名称有误。'],
  test: ['`peer channel list` does not show the channel.', '`peer channel list` 未显示该通道。'],
  remedy: [
    'Correct the name, or run `peer channel fetch 0` and `peer channel join`.',
    '请更正名称，或运行 `peer channel fetch 0` 和 `peer channel join`。',
  ],
};

export const PEERS_UNKNOWN: Alternative = {
  kind: 'peers_unknown',
  cause: ['The peer does not know the peers of other organisations.', '节点不知道其他组织的节点。'],
  test: [
    '`discover peers --channel CHANNEL` lacks a whole organisation whose peers run.',
    '`discover peers --channel CHANNEL` 的结果中缺少某个节点正在运行的组织。',
  ],
  remedy: [
    'Add `AnchorPeers` to the channel configuration, and set `CORE_PEER_GOSSIP_EXTERNALENDPOINT` on each peer.',
    '请在通道配置中添加 `AnchorPeers`，并在每个节点上设置 `CORE_PEER_GOSSIP_EXTERNALENDPOINT`。',
  ],
};

export const PEER_DOWN: Alternative = {
  cause: ['A required peer is down or cut off.', '所需的节点已停止或连接中断。'],
  test: [
    '`discover peers --channel CHANNEL` lacks that peer, and `peer channel getinfo` at its address fails.',
    '`discover peers --channel CHANNEL` 的结果中没有该节点，且对其地址执行 `peer channel getinfo` 失败。',
  ],
  remedy: [
    'Start the peer, or restore the connection to it. If it runs, look for warnings of gossip in the gateway’s log.',
    '请启动该节点，或恢复与它的连接。若它在运行，请查看网关日志中 gossip 的警告。',
  ],
};

export const CHAINCODE_MISSING: Alternative = {
  kind: 'chaincode_missing',
  cause: ['A required peer lacks the chaincode.', '所需的节点没有该链码。'],
  test: [
    '`discover peers --channel CHANNEL` lists the peer without the chaincode.',
    '`discover peers --channel CHANNEL` 列出了该节点，但没有该链码。',
  ],
  remedy: [
    'Install the package on that peer, and approve its package ID for the peer’s organisation.',
    '请在该节点上安装链码包，并为其组织批准该链码包 ID。',
  ],
};

export const CHAINCODE_NAME_WRONG: Alternative = {
  kind: 'chaincode_unknown',
  cause: ['The call names the wrong chaincode or channel.', '调用指定的链码或通道有误。'],
  test: [
    '`peer lifecycle chaincode querycommitted -C CHANNEL` lists the chaincode under another name, or in another channel.',
    '`peer lifecycle chaincode querycommitted -C CHANNEL` 以其他名称或在其他通道中列出了该链码。',
  ],
  remedy: ['Use the name of the definition, not the package’s label.', '请使用链码定义中的名称，而不是链码包的标签。'],
};

export const SLOW_QUERY: Alternative = {
  cause: ['The state database is slow, or the call reads too much.', '状态数据库较慢，或调用读取的数据过多。'],
  test: [
    'Only calls with large queries fail, or `couchdb_processing_time` in the peer’s metrics has risen.',
    '只有包含大型查询的调用失败，或节点指标中的 `couchdb_processing_time` 升高。',
  ],
  remedy: ['Use indexes and pagination, and check CouchDB’s load.', '请使用索引和分页，并检查 CouchDB 的负载。'],
};
