import { defineTexts } from '#trace/texts/templates.ts';

export const PROFILE_TEXTS = defineTexts('connectionProfile', {
  missing: [
    '{path} does not exist. Correct the path, or start the network. FTL reads the file as soon as it appears.',
    '{path} 不存在：请更正路径或启动网络，它一出现 FTL 就会读取。',
  ],
  notMounted: [
    '{path} does not exist on this machine. Give --wallet the folder that contains `peerOrganizations`.',
    '本机上不存在 {path}：请为 --wallet 指定包含 `peerOrganizations` 的目录。',
  ],
  severalNetworks: [
    '{path} has the networks {names}, and FTL reads only {first}. Choose a network with --profile {path}#NAME.',
    '{path} 含有网络 {names}，FTL 只读取 {first}：请用 --profile {path}#NAME 选择。',
  ],
  unknownNetwork: [
    '{path} has no `profile` for the network {name}. Add it, or choose one of {names}.',
    '{path} 中没有网络 {name} 的 `profile`：请添加，或从 {names} 中选择。',
  ],
  noTlsIdentity: [
    'The profile’s `clientTlsIdentity` is {label}. Give --wallet the wallet that contains it.',
    '连接配置文件的 `clientTlsIdentity` 为 {label}：请为 --wallet 指定包含它的钱包。',
  ],
  unreadable: [
    'Cannot read {path} ({reason}). Specify a file that FTL’s user may read.',
    '无法读取 {path}（{reason}）：请指定运行 FTL 的用户有权读取的文件。',
  ],
  malformed: [
    '{path} is neither JSON nor YAML. Correct line {line}.',
    '{path} 既不是 JSON 也不是 YAML：请更正第 {line} 行。',
  ],
  noPeers: [
    '{path} lists no peers. Give --profile a connection profile with `peers`, or Explorer’s config.json.',
    '{path} 中没有节点：请为 --profile 指定含有 `peers` 的连接配置文件，或 Explorer 的 config.json。',
  ],
  badUrl: [
    'The `url` of {peer} is not valid. Write it as grpcs://HOST:PORT, or grpc://HOST:PORT without TLS.',
    '{peer} 的 `url` 无效：请写成 grpcs://HOST:PORT，不使用 TLS 时写成 grpc://HOST:PORT。',
  ],
  badPattern: [
    'The `pattern` of entry {position} in `entityMatchers.peer` is not valid. Write a regular expression in Go’s syntax.',
    '`entityMatchers.peer` 第 {position} 项的 `pattern` 无效：请使用 Go 语法的正则表达式。',
  ],
  pastedWallet: [
    '--wallet takes a path. Save the identity in a file, and give the path of that file.',
    '--wallet 需要的是路径：请把身份保存到文件中，再指定该文件。',
  ],
  noTlsRoots: [
    '{peer} has no TLS CA certificate. Set `pem` or `path` in its `tlsCACerts`.',
    '{peer} 没有 TLS CA 证书：请在其 `tlsCACerts` 中设置 `pem` 或 `path`。',
  ],
  notAPath: [
    'A `path` in {path} is not the name of a file. Put certificates and keys under `pem`.',
    '{path} 中有一个 `path` 不是文件名：请把证书和私钥放在 `pem` 下。',
  ],
  noMsp: [
    'The organisation of {peer} is not known. List the peer under `organizations`, with an `mspid`.',
    '无法确定 {peer} 所属的组织：请在 `organizations` 下列出该节点，并设置 `mspid`。',
  ],
  emptyWallet: [
    '{path} contains no identity. Give --wallet a wallet of an SDK, an exported identity, or a user’s MSP folder.',
    '{path} 中没有身份：请为 --wallet 指定 SDK 钱包、导出的身份或用户的 MSP 目录。',
  ],
  noIdentity: [
    'There is no client identity of {msp}. Give --wallet a wallet or MSP folder with one.',
    '没有 {msp} 的客户端身份：请为 --wallet 指定含有此类身份的钱包或 MSP 目录。',
  ],
  unknownLabel: [
    'There is no identity {label}. Set --identity to one of {labels}.',
    '没有名为 {label} 的身份：请将 --identity 设为 {labels} 之一。',
  ],
  noKey: [
    'The identity {label} has no readable private key that matches its certificate. Choose an identity whose key is neither encrypted nor in an HSM.',
    '身份 {label} 没有与其证书匹配的可读私钥：请选择私钥未加密且不在 HSM 中的身份。',
  ],
  expired: [
    'The certificate of {label} expired on {date}. Enrol it again.',
    '{label} 的证书已于 {date} 过期：请重新登记。',
  ],
});
