import { defineTexts } from '#trace/texts/templates.ts';

export const DELIVER_TEXTS = defineTexts('deliverSource', {
  unresolved: [
    'The host name {host} does not resolve on this machine. Add it to the hosts file (with 127.0.0.1 if its port is published on this machine), or run FTL inside the nodes’ network.',
    '本机无法解析主机名 {host}：请将其加入 hosts 文件（若其端口发布在本机，则指向 127.0.0.1），或在节点所在的网络内运行 FTL。',
  ],
  unreachable: [
    'Cannot connect to {address} ({reason}). Check that the node is running, that its port is published, and whether it uses TLS.',
    '无法连接 {address}（{reason}）：请检查节点是否在运行、端口是否已发布，以及是否使用 TLS。',
  ],
  noTunnel: [
    'Cannot connect to {address} through a forwarded port ({reason}). Check that `kubectl port-forward` to that pod works, and that its node is running.',
    '无法通过端口转发连接 {address}（{reason}）：请检查到该 Pod 的 `kubectl port-forward` 是否可用，以及其中的节点是否在运行。',
  ],
  tls: [
    'The TLS handshake with {address} failed ({reason}). Use the current TLS CA certificate and host name of the node, and a client certificate if it requires one.',
    '与 {address} 的 TLS 握手失败（{reason}）：请使用该节点当前的 TLS CA 证书和主机名；如节点要求，还需提供客户端证书。',
  ],
  noAccess: [
    '{address} denies {identity} access to the blocks of {channel}. Choose an identity that may read the channel with --wallet and --identity.',
    '{address} 拒绝 {identity} 读取 {channel} 的区块：请用 --wallet 和 --identity 选择对该通道有读权限的身份。',
  ],
  noChannel: [
    '{address} does not have the first block of {channel}. Join it to the channel, or, if it joined from a snapshot, list it in --deliver with `from`.',
    '{address} 没有 {channel} 的第一个区块：请将其加入该通道；若它通过快照加入，请在 --deliver 中列出它并设置 `from`。',
  ],
  channelsRefused: [
    '{address} refuses to list its channels for {identity}. Give --wallet an identity of the peer’s organisation, enrolled since the network was last created.',
    '{address} 不向 {identity} 提供其通道列表：请用 --wallet 提供该节点所属组织的身份，且该身份须在网络最近一次创建之后登记。',
  ],
  listChannels: [
    '{address} refuses to list its channels for {identity}. Set `channels`, or list a peer with an identity of its own organisation.',
    '{address} 不向 {identity} 提供其通道列表：请设置 `channels`，或列出一个节点并使用其所属组织的身份。',
  ],
  noChannelYet: [
    '{address} has no channel yet. FTL will read each channel that it joins.',
    '{address} 尚未加入任何通道。加入后 FTL 会自动读取。',
  ],
  discovered: [
    'Known through discovery, at {address}. Its operator can ship its log to --beats.',
    '通过服务发现得知，地址为 {address}。其运维方可将日志发送到 --beats。',
  ],
});
