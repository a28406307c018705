import type { Subject } from '../entry.ts';

export const ROLES: Subject = {
  committer_not_trusted: {
    patterns: [
      /the signature matches no certificate in ftl\.committer\.certificates/,
      /the certificate of the committer \S+ (?:has expired|is revoked)/,
    ],
    incident: 'misconfiguration',
    example:
      'refused block 12 of the committer peer0.org1.example.com:7051: the signature matches no certificate in ftl.committer.certificates',
    title: ['An endorser does not accept its committer’s signature', '背书节点不接受其提交节点的签名'],
    cause: [
      'The peer at `ftl.committer.address` signs with a certificate that the endorser’s settings do not list, or that has expired or is revoked.',
      '`ftl.committer.address` 处的节点所用的签名证书未列在背书节点的设置中，或者已过期或被吊销。',
    ],
    remedy: [
      'Check the address. Add the committer’s current certificate to `ftl.committer.certificates`, and restart the endorser.',
      '请检查该地址。将提交节点当前的证书加入 `ftl.committer.certificates`，然后重启背书节点。',
    ],
  },
  committer_not_serving: {
    patterns: [/cannot follow the committer (?<address>\S+): (?!the signature|the certificate)/],
    incident: 'misconfiguration',
    example: 'cannot follow the committer peer0.org1.example.com:7051: the committer has not joined the channel',
    title: ['A committer does not serve its endorser', '提交节点未向其背书节点提供服务'],
    cause: [
      'The peer at {address} answers, but refuses the endorser’s request.',
      '{address} 处的节点有响应，但拒绝了背书节点的请求。',
    ],
    remedy: [
      'Check that it has `ftl.role: committer`, belongs to the same organisation, and has joined and runs the channel.',
      '请确认该节点设置了 `ftl.role: committer`，属于同一组织，并且已加入且正在运行该通道。',
    ],
  },
  committer_silent: {
    patterns: [/the committer (?<address>\S+) has not answered for/, /no answer from the committer (?<address>\S+): /],
    example: "channel 'trade': the committer peer0.org1.example.com:7051 has not answered for 5 s",
    title: ['An endorser cannot reach its committer', '背书节点无法访问其提交节点'],
    cause: [
      'The committer {address} did not report its height. The endorser cannot know whether its state is current, so it refuses proposals.',
      '提交节点 {address} 未告知其高度。背书节点无法确定自己的状态是否最新，因此拒绝提案。',
    ],
    remedy: [
      'Check that the committer runs and can be reached. The endorser resumes by itself.',
      '请确认提交节点正在运行且可以访问。背书节点会自行恢复。',
    ],
  },
  endorser_behind: {
    patterns: [/this endorser is behind its committer (?<address>\S+): height/],
    incident: 'peer_behind',
    example: "channel 'trade': this endorser is behind its committer peer0.org1.example.com:7051: height 40 of 125",
    title: ['An endorser is behind its committer', '背书节点落后于其提交节点'],
    cause: [
      'The endorser lacks blocks that the committer {address} has, and refuses proposals until it has them.',
      '背书节点缺少提交节点 {address} 已有的区块，在获得这些区块之前会拒绝提案。',
    ],
    remedy: [
      'If its height grows, wait. Otherwise read the lines of the logger `ftl.committer` in its log.',
      '若其高度在增长，请等待。否则请查看其日志中 `ftl.committer` 的行。',
    ],
  },
  proposal_to_committer: {
    patterns: [/this peer is a committer and runs no chaincode/],
    example: "channel 'trade': this peer is a committer and runs no chaincode",
    title: ['A client sent a proposal to a committer', '客户端向提交节点发送了提案'],
    cause: ['A peer with `ftl.role: committer` does not endorse.', '设置了 `ftl.role: committer` 的节点不进行背书。'],
    remedy: [
      'Name an endorser in the client’s settings, or use the gateway or discovery.',
      '请在客户端设置中指定背书节点，或使用网关或服务发现。',
    ],
  },
};
