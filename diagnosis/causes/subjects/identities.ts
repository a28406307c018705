import { KNOWN_FAULTS } from '#trace/releases/knownFaults.ts';
import { CHANNEL_NOT_JOINED, EXPIRED_OR_REVOKED, MSP_ID_WRONG, OTHER_CA, ROLE_MISSING } from '../commonAlternatives.ts';
import type { Subject } from '../entry.ts';
import { CHECK_IDENTITY, USE_CURRENT_IDENTITY } from '../programRemedies.ts';
import { FABRIC_PROGRAMS } from '../programs.ts';

export const IDENTITIES: Subject = {
  certificate_revoked: {
    patterns: [
      /certification chain: The certificate has been revoked/,
      /\(MSP \S+: the certificate has been revoked\)/,
    ],
    incident: 'certificate_revoked',
    example: 'could not validate identity against certification chain: The certificate has been revoked',
    title: ['A revoked certificate is in use', '正在使用已吊销的证书'],
    cause: ['The signer’s certificate is on its organisation’s revocation list.', '签名者的证书在其组织的吊销列表中。'],
    details: [[/certificate subject=CN=(?<subject>[^,\s]+)/, 'It belongs to {subject}.', '该证书属于 {subject}。']],
    remedy: [
      'If the identity should still have access, enrol it again to get a new certificate. Otherwise find out who still uses the revoked certificate.',
      '若该身份仍应有访问权限，请为其登记新证书。否则请查明谁仍在使用已吊销的证书。',
    ],
  },
  certificate_not_yet_valid: {
    patterns: [/current time (?<now>\S+) is before (?<start>[\dTZ:+-]+)/],
    incident: 'clock_skew',
    programs: FABRIC_PROGRAMS,
    example:
      'x509: certificate has expired or is not yet valid: current time 2026-03-01T08:00:00Z is before 2026-03-01T09:00:00Z',
    title: ['A certificate is not valid yet', '证书尚未生效'],
    cause: [
      'The certificate is valid from {start}, and the clock of the machine that checked it showed {now}. That clock or the CA’s is wrong, or a TLS handshake time shift moved the check into the past.',
      '证书自 {start} 起有效，而检查它的机器的时钟为 {now}。该机器或 CA 的时钟有误，或 TLS 握手时间偏移使检查时间提前。',
    ],
    remedy: [
      'If `--tlsHandshakeTimeShift` or an orderer’s `TLSHandshakeTimeShift` is set, remove it: it is only for expired certificates. Otherwise synchronise both clocks with NTP (`timedatectl`). If the CA’s clock was wrong, issue the certificate again.',
      '若设置了 `--tlsHandshakeTimeShift` 或排序节点的 `TLSHandshakeTimeShift`，请将其移除：它仅用于已过期的证书。否则请用 NTP 同步两者的时钟（`timedatectl`）。若是 CA 的时钟有误，请重新签发证书。',
    ],
  },
  certificate_expired: {
    patterns: [
      /x509: certificate has expired/,
      /The (?:enrollment|server TLS|client TLS) certificate has expired/,
      /Last error: (?:Error: )?certificate has expired/,
      /(?:signing|client|deliver|gossipping peer) identity (?:has )?expired/,
      /tls: expired certificate/,
      /CERT_HAS_EXPIRED|CertificateExpiredException/,
    ],
    incident: 'certificate_expired',
    programs: FABRIC_PROGRAMS,
    example:
      'x509: certificate has expired or is not yet valid: current time 2026-03-01T08:00:00Z is after 2026-02-01T00:00:00Z',
    title: ['A certificate has expired', '证书已过期'],
    cause: [
      'A certificate is outside its validity period, according to the clock of the machine that checked it.',
      '按检查方机器的时钟，某个证书已不在有效期内。',
    ],
    details: [
      [/ is after (?<end>\d[\dTZ:+-]+)/, 'It expired at {end}.', '它已于 {end} 过期。'],
      [/identity expired (?<age>\d[\dhms.]+) ago/, 'It had expired {age} earlier.', '它在 {age} 之前已过期。'],
      [
        /The enrollment certificate has expired|signing identity (?:has )?expired/,
        'It is the enrolment certificate of the program that wrote the message (`signcerts` in its MSP folder).',
        '这是写出该消息的程序的登记证书（其 MSP 目录中的 `signcerts`）。',
      ],
      [
        /The server TLS certificate has expired/,
        'It is the node’s own server TLS certificate.',
        '这是节点自己的服务器 TLS 证书。',
      ],
      [
        /The client TLS certificate has expired/,
        'It is the node’s own client TLS certificate.',
        '这是节点自己的客户端 TLS 证书。',
      ],
      [
        /(?:Client TLS|authentication) handshake failed.*?x509: certificate has expired/,
        'It is the server TLS certificate of the node that was called, or that of its CA.',
        '这是被调用节点的服务器 TLS 证书，或其 CA 的证书。',
      ],
      [
        /Server TLS handshake failed.*?x509: certificate has expired|x509: certificate has expired.*?\(called from /,
        'It is the caller’s client TLS certificate, or that of its CA.',
        '这是调用者的客户端 TLS 证书，或其 CA 的证书。',
      ],
      [
        /remote error: tls: expired certificate/,
        'It is the TLS certificate of the program that wrote the message.',
        '这是写出该消息的程序的 TLS 证书。',
      ],
      [
        /(?:client|deliver|gossipping peer) identity (?:has )?expired|access denied.*?x509: certificate has expired/,
        'It is the caller’s enrolment certificate.',
        '这是调用者的登记证书。',
      ],
    ],
    remedy: [
      'Find the certificate with `openssl x509 -noout -dates -in FILE`, renew it and restart the program that uses it. For an orderer’s TLS certificate, keep the key (`fabric-ca-client reenroll --csr.keyrequest.reusekey`). With a new key, the channel configuration must be updated too, and the orderers need `TLSHandshakeTimeShift` until then. Fabric CA re-enrols with an expired enrolment certificate only if `ca.reenrollIgnoreCertExpiry` is true (1.5.1 and newer). Otherwise enrol again with the secret.',
      '请用 `openssl x509 -noout -dates -in FILE` 找到该证书，续期后重启使用它的程序。续期排序节点的 TLS 证书时请保留私钥（`fabric-ca-client reenroll --csr.keyrequest.reusekey`）；若使用新私钥，还必须更新通道配置，在此之前排序节点需要设置 `TLSHandshakeTimeShift`。只有在 `ca.reenrollIgnoreCertExpiry` 为 true 时（1.5.1 及更高版本），Fabric CA 才允许使用已过期的登记证书重新登记；否则请使用密码再次登记。',
    ],
    possibleDefects: [
      {
        when: /CA Certificate is not valid/,
        ...KNOWN_FAULTS.expired_tls_authority,
      },
      { when: /gossip/, ...KNOWN_FAULTS.renewed_too_late },
    ],
  },
  creator_refused: {
    patterns: [/access denied: channel \[[^\]]*\] creator org \[(?<msp>[^\]]*)\]/],
    rank: 'general',
    isAmbiguous: true,
    example: 'error validating proposal: access denied: channel [trade] creator org [Org1MSP]',
    title: ['The peer did not accept the caller’s identity', '节点未接受调用者的身份'],
    cause: [
      'The peer did not accept the caller as a member of {msp}. The certificate is revoked, expired, from another CA or without a role, or the signature was made with a different key. The peer does not tell the caller which.',
      '节点未将调用者认可为 {msp} 的成员。证书已被吊销、已过期、来自其他 CA 或没有角色，或者签名来自其他私钥。节点不会告知调用者具体原因。',
    ],
    remedy: [
      'The peer’s log gives the reason in the line “access denied”. If the network was created again, enrol the identity again and replace the application’s wallet.',
      '节点日志中的“access denied”一行给出了原因。若网络已被重新创建，请重新登记该身份并替换应用程序的钱包。',
    ],
    alternatives: [
      OTHER_CA,
      EXPIRED_OR_REVOKED,
      {
        cause: ['The certificate has no role, although the MSP uses node OUs.', 'MSP 使用了节点 OU，但证书没有角色。'],
        test: [
          '`openssl x509 -noout -subject -in CERT` shows none of the `OU` values in the MSP’s `config.yaml`.',
          '`openssl x509 -noout -subject -in CERT` 未显示 MSP 的 `config.yaml` 中的任何 `OU` 值。',
        ],
        remedy: [
          'Register the identity with `--id.type client` or `admin`, and enrol it again.',
          '请用 `--id.type client` 或 `admin` 注册该身份，并重新登记。',
        ],
      },
      {
        cause: ['The signature is invalid.', '签名无效。'],
        test: [
          'The peer’s line “access denied” says that the signature is not valid.',
          '节点日志中的“access denied”一行指出签名无效。',
        ],
        remedy: [
          'Sign with the key that belongs to the certificate. Explain the peer’s line for other reasons.',
          '请使用证书对应的私钥签名。其他原因请通过解释节点的该行日志来查明。',
        ],
      },
    ],
    remedies: USE_CURRENT_IDENTITY,
  },
  client_clock_wrong: {
    patterns: [/request unauthorized due to incorrect timestamp/, /is more than \S+ apart from current server time/],
    incident: 'clock_skew',
    example:
      'envelope timestamp 2026-03-01 08:00:00 +0000 UTC is more than 15m0s apart from current server time 2026-03-01 09:00:00 +0000 UTC',
    title: ['A request’s time is outside the node’s time window', '请求的时间超出节点允许的时间窗口'],
    cause: [
      'The request’s timestamp differs from the node’s clock by more than the node allows, by default 15 minutes.',
      '请求的时间戳与节点时钟的差距超过允许值（默认 15 分钟）。',
    ],
    remedy: [
      'Synchronise both clocks with NTP. The limit is `peer.authentication.timewindow` or `General.Authentication.TimeWindow`.',
      '请用 NTP 同步两者的时钟。上限为 `peer.authentication.timewindow` 或 `General.Authentication.TimeWindow`。',
    ],
  },
  false_expiry_warning: {
    patterns: [/expires in less than -2562047h/],
    isRoutine: true,
    example:
      'Certificate of orderer2 from orderer2:7050 for channel grain expires in less than -2562047h47m16.854775808s',
    title: ['A false warning about a certificate', '关于证书的误报'],
    cause: [
      'This is a bug in Fabric: the orderer calculated with an expiry time that was never set. The message does not mean that a certificate expires.',
      '这是 Fabric 的缺陷：排序节点使用了从未设置的过期时间进行计算。该消息并不表示有证书即将过期。',
    ],
    remedy: [
      'Ignore it. `openssl x509 -noout -dates -in FILE` shows the real dates.',
      '请忽略它。`openssl x509 -noout -dates -in FILE` 可显示真实日期。',
    ],
  },
  certificate_expires: {
    patterns: [/certificate (?:expires within|will expire within one week)/, /Certificate of .*? expires in less than/],
    isRoutine: true,
    example: 'The server TLS certificate will expire within one week',
    title: ['A certificate expires soon', '证书即将过期'],
    cause: ['Once the certificate has expired, other nodes refuse it.', '证书过期后，其他节点将拒绝它。'],
    remedy: [
      'Renew it now. Keep the key of an orderer’s TLS certificate (`fabric-ca-client reenroll --csr.keyrequest.reusekey`), so that the channel configuration need not change.',
      '请立即续期。续期排序节点的 TLS 证书时请保留私钥（`fabric-ca-client reenroll --csr.keyrequest.reusekey`），这样无需更改通道配置。',
    ],
  },
  identity_unknown_authority: {
    patterns: [/certificate signed by unknown authority/],
    context: /supplied identity is not valid|could not obtain certification chain|MSP of type|local msp/,
    programs: FABRIC_PROGRAMS,
    example: 'the supplied identity is not valid: x509: certificate signed by unknown authority',
    title: ['An identity was not issued by its MSP’s CA', '身份不是由其 MSP 的 CA 签发的'],
    cause: [
      'The certificate was not issued by a CA of the MSP that it claims. The MSP ID is wrong, or the certificates were generated again while a wallet, a ledger or a genesis block still has the old ones.',
      '该证书不是由其声称的 MSP 的 CA 签发的。MSP ID 有误，或证书已重新生成而钱包、账本或创世区块中仍是旧证书。',
    ],
    remedy: [
      'Check with `openssl verify -CAfile cacerts/CA.pem CERT.pem`, and enrol the identity at the right CA. A test network with new certificates needs new volumes and wallets.',
      '请用 `openssl verify -CAfile cacerts/CA.pem CERT.pem` 检查，并在正确的 CA 登记该身份。使用新证书的测试网络需要新的卷和钱包。',
    ],
    alternatives: [
      MSP_ID_WRONG,
      OTHER_CA,
      {
        cause: [
          'The certificates were generated again, and the channel still has the old ones.',
          '证书已重新生成，而通道中仍是旧证书。',
        ],
        test: [
          'The file in `cacerts` differs from the MSP’s `root_certs` in the channel configuration.',
          '`cacerts` 中的文件与通道配置中该 MSP 的 `root_certs` 不同。',
        ],
        remedy: [
          'Restore the earlier certificates. A test network with new certificates needs a new genesis block, new volumes and new wallets.',
          '请恢复先前的证书。使用新证书的测试网络需要新的创世区块、卷和钱包。',
        ],
      },
    ],
  },
  creator_malformed: {
    patterns: [/creator org unknown, creator is malformed/],
    rank: 'general',
    isAmbiguous: true,
    example: 'error validating proposal: access denied: channel [trade] creator org unknown, creator is malformed',
    title: ['The peer does not recognise the caller’s identity', '节点无法识别调用者的身份'],
    cause: [
      'The peer could not match the caller to an MSP. The MSP ID is wrong, the certificate is from another CA, for example from an earlier network, or the peer has not joined the channel.',
      '节点无法将调用者对应到某个 MSP。MSP ID 有误、证书来自其他 CA（例如早期网络的 CA），或节点未加入该通道。',
    ],
    details: [
      [
        /channel \[\] creator/,
        'The call has no channel, so the caller must belong to the peer’s own organisation.',
        '该调用不属于任何通道，因此调用者必须属于节点自己的组织。',
      ],
    ],
    remedy: [
      'Check that MSP ID, certificate and peer belong together (`CORE_PEER_LOCALMSPID`, `CORE_PEER_MSPCONFIGPATH`, `CORE_PEER_ADDRESS`). The peer’s log gives the reason in the line “access denied”.',
      '请检查 MSP ID、证书和节点是否相互对应（`CORE_PEER_LOCALMSPID`、`CORE_PEER_MSPCONFIGPATH`、`CORE_PEER_ADDRESS`）。节点日志中的“access denied”一行给出了原因。',
    ],
    remedies: CHECK_IDENTITY,
    alternatives: [
      MSP_ID_WRONG,
      OTHER_CA,
      { ...CHANNEL_NOT_JOINED, ruledOutBy: /channel \[\]/ },
      {
        ruledOutBy: /channel \[[^\]]/,
        cause: [
          'The call goes to a peer of another organisation. For a call without a channel, a peer accepts only its own organisation.',
          '调用发往了其他组织的节点。对于不属于通道的调用，节点只接受本组织。',
        ],
        test: [
          'The called peer’s `peer.localMspId` is not the caller’s MSP ID.',
          '被调用节点的 `peer.localMspId` 不是调用方的 MSP ID。',
        ],
        remedy: [
          'Use the administrator of the peer’s organisation, or call your own peer.',
          '请使用该节点所属组织的管理员，或调用自己的节点。',
        ],
      },
    ],
  },
  identity_not_pem: {
    patterns: [/could not decode the PEM structure/],
    example: 'access denied error="could not decode the PEM structure"',
    title: ['The caller’s certificate is not in PEM format', '调用者的证书不是 PEM 格式'],
    cause: [
      'The identity in the request does not contain a PEM certificate. The application probably passed a path, DER or Base64, or text with damaged line breaks.',
      '请求中的身份不包含 PEM 证书。应用程序很可能传入了路径、DER、Base64，或换行已损坏的文本。',
    ],
    remedy: [
      'Pass the content of the certificate file as the identity’s credentials. It begins with `-----BEGIN CERTIFICATE-----`.',
      '请将证书文件的内容作为身份凭据传入。其开头为 `-----BEGIN CERTIFICATE-----`。',
    ],
  },
  msp_unknown: {
    patterns: [
      /MSP (?<msp>\S+) is (?:not defined on channel|unknown)/,
      /expected MSP ID \S+, received (?<msp>[\w.-]+)/,
    ],
    example: 'failed deserializing identity: MSP Org3MSP is not defined on channel',
    title: ['The MSP ID is not the expected one', 'MSP ID 与预期不符'],
    cause: [
      'The identity claims the MSP {msp}, which the channel or the node does not have. MSP IDs are case-sensitive.',
      '该身份声称属于 MSP {msp}，但通道或节点没有这个 MSP。MSP ID 区分大小写。',
    ],
    details: [
      [
        /expected MSP ID (?<own>[\w.-]+), received/,
        'Only members of {own} may make this call. The caller and the called peer must belong to the same organisation.',
        '只有 {own} 的成员可以进行此调用。调用方与被调用的节点必须属于同一组织。',
      ],
    ],
    remedy: [
      'Use the organisation’s `ID` from `configtx.yaml`, not its name. A new organisation must be added to the channel first.',
      '请使用 `configtx.yaml` 中该组织的 `ID`，而不是其名称。新组织必须先加入通道。',
    ],
  },
  role_missing: {
    patterns: [
      /identity does not have an OU that resolves to/,
      /identity must (?:be|have) a client.*?not a combination of them/,
      /identity certificate does not contain an Organizational Unit/,
      /certifiersIdentifier does not match/,
    ],
    example:
      "could not validate identity's OUs: the identity does not have an OU that resolves to client, peer, orderer, or admin role",
    title: ['The certificate has no valid role', '证书没有有效的角色'],
    cause: [
      'The MSP uses node OUs, so a certificate needs exactly one of the OUs `client`, `peer`, `admin` and `orderer`, from the CA that `config.yaml` names.',
      '该 MSP 使用节点 OU，因此证书必须恰好具有 `client`、`peer`、`admin`、`orderer` 中的一个 OU，且来自 `config.yaml` 指定的 CA。',
    ],
    remedy: [
      'Register the identity with the right `--id.type` and enrol it again. `openssl x509 -noout -subject` shows the OUs.',
      '请使用正确的 `--id.type` 注册该身份并重新登记。`openssl x509 -noout -subject` 可显示 OU。',
    ],
  },
  admin_required: {
    patterns: [
      /identity is not an admin/,
      /does not contain OU \[ADMIN\]/,
      /local MSP principal during channelless check policy with policy \[Admins\]/,
    ],
    example:
      "access denied for [JoinChain][trade]: [Failed verifying that proposal's creator satisfies local MSP principal during channelless check policy with policy [Admins]: [The identity is not an admin under this MSP [Org1MSP]]]",
    title: ['The caller is not an administrator', '调用者不是管理员'],
    cause: [
      'Joining channels and installing chaincode need an administrator of the peer’s own organisation, and the caller is not one.',
      '加入通道和安装链码需要节点所属组织的管理员，而调用者不是。',
    ],
    remedy: [
      'Set `CORE_PEER_MSPCONFIGPATH` to the MSP folder of that organisation’s administrator, not the peer’s. Its certificate needs the OU `admin`.',
      '请将 `CORE_PEER_MSPCONFIGPATH` 设为该组织管理员（而非节点）的 MSP 目录。其证书需要 OU `admin`。',
    ],
    remedies: CHECK_IDENTITY,
  },
  signature_invalid: {
    patterns: [
      /creator's signature over the proposal is not valid/,
      /The signature is invalid/,
      /Invalid S\. Must be smaller than half the order/,
    ],
    example: "access denied: creator's signature over the proposal is not valid",
    title: ['The signature is invalid', '签名无效'],
    cause: [
      'The private key does not belong to the certificate, or the signer does not produce what Fabric expects: ECDSA in DER with a low S, over the SHA-256 hash.',
      '私钥与证书不匹配，或签名方式不符合 Fabric 的要求：对 SHA-256 哈希做 ECDSA 签名，DER 编码且 S 取低值。',
    ],
    remedy: [
      'Compare `openssl x509 -noout -pubkey -in CERT` with `openssl pkey -pubout -in KEY`. After several enrolments, `keystore` holds several keys.',
      '请比较 `openssl x509 -noout -pubkey -in CERT` 与 `openssl pkey -pubout -in KEY`。多次登记后，`keystore` 中会有多个私钥。',
    ],
    alternatives: [
      {
        cause: ['The private key does not belong to the certificate.', '私钥与证书不匹配。'],
        test: [
          '`openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` print different keys.',
          '`openssl x509 -noout -pubkey -in CERT` 与 `openssl pkey -pubout -in KEY` 输出的公钥不同。',
        ],
        remedy: [
          'Sign with the certificate’s key. After several enrolments, `keystore` holds several keys.',
          '请使用证书对应的私钥签名。多次登记后，`keystore` 中会有多个私钥。',
        ],
      },
      {
        shownBy: /[Ii]nvalid S\. Must be smaller than half the order/,
        title: ['The signature has a high S', '签名的 S 值过高'],
        cause: [
          'The signer produced an ECDSA signature whose S is above half the curve’s order. Fabric accepts only a low S.',
          '签名方生成的 ECDSA 签名的 S 大于曲线阶的一半。Fabric 只接受低 S 值。',
        ],
        test: [
          'About half of the signatures fail, and the node logs “Invalid S”.',
          '约一半的签名失败，且节点日志中有“Invalid S”。',
        ],
        remedy: [
          'Normalise each signature: if S is above half the order, replace it with the order minus S.',
          '请规范化每个签名：若 S 大于阶的一半，则将其替换为阶减去 S。',
        ],
      },
      {
        shownBy: /[Ff]ailed unma(?:r)?shalling signature/,
        cause: ['The signature is not encoded in DER.', '签名不是 DER 编码。'],
        test: [
          '`openssl asn1parse -inform DER -in SIGNATURE` fails. A raw P-256 signature has exactly 64 bytes.',
          '`openssl asn1parse -inform DER -in SIGNATURE` 失败。原始的 P-256 签名恰好为 64 字节。',
        ],
        remedy: ['Encode R and S as a DER sequence of two integers.', '请将 R 和 S 编码为包含两个整数的 DER 序列。'],
      },
      {
        cause: [
          'The signer signed other bytes than it sent, or hashed them twice.',
          '签名方所签的字节与所发送的不同，或对其做了两次哈希。',
        ],
        test: [
          'The keys match, but `openssl dgst -sha256 -verify PUBLIC_KEY -signature SIGNATURE MESSAGE` fails.',
          '密钥匹配，但 `openssl dgst -sha256 -verify PUBLIC_KEY -signature SIGNATURE MESSAGE` 失败。',
        ],
        remedy: [
          'Sign the SHA-256 hash of exactly the bytes that are sent. Check whether the signing library hashes its input itself.',
          '请对实际发送的字节的 SHA-256 哈希签名，并检查签名库是否会自行对输入做哈希。',
        ],
      },
    ],
  },
  readers_policy_failed: {
    patterns: [
      /requires \d+ of the Readers sub-policies to be satisfied/,
      /(?:bad status |can't read the block: &\{|got status: &\{|deliver completed with status \(|got: status:)FORBIDDEN/,
      /Got error &\{FORBIDDEN/,
    ],
    rank: 'general',
    isAmbiguous: true,
    example: "Error: can't read the block: &{FORBIDDEN}",
    title: ['The caller may not read the channel', '调用者无权读取该通道'],
    cause: [
      'The caller does not satisfy the channel’s `Readers` policy. Its organisation is not in the channel, its MSP ID is wrong, or its certificate is expired, revoked, from another CA or without the needed role.',
      '调用者不满足通道的 `Readers` 策略。其组织不在通道中、MSP ID 有误，或其证书已过期、被吊销、来自其他 CA 或缺少所需角色。',
    ],
    details: [
      [
        /bad status FORBIDDEN from orderer/,
        'Here the caller is this peer, so it gets no blocks from that orderer.',
        '此处的调用者是本节点，因此它无法从该排序节点获得区块。',
      ],
      [
        /Client authorization revoked/,
        'Fabric writes “authorization revoked” for every such refusal, even if nothing was revoked.',
        'Fabric 对每次此类拒绝都会写“authorization revoked”，即使没有任何证书被吊销。',
      ],
    ],
    remedy: [
      'The log of the node that refused the call gives the reason. If the caller is a peer, its organisation’s `Readers` policy must include the role `peer`.',
      '拒绝请求的节点的日志会说明具体原因。若调用者是节点，其组织的 `Readers` 策略必须包含 `peer` 角色。',
    ],
    alternatives: [
      {
        cause: ['The caller’s organisation is not in the channel.', '调用方的组织不在通道中。'],
        test: [
          'The result of `peer channel fetch config`, fetched by a member, lacks its MSP.',
          '由成员执行 `peer channel fetch config` 得到的配置中没有其 MSP。',
        ],
        remedy: ['Add the organisation with a configuration update.', '请通过配置更新添加该组织。'],
      },
      MSP_ID_WRONG,
      OTHER_CA,
      EXPIRED_OR_REVOKED,
      ROLE_MISSING,
    ],
  },
  acl_denied: {
    patterns: [/failed ACL check/, /access denied for \[/, /failed evaluating policy on signed data/],
    rank: 'symptom',
    covers: /did not satisfy policy|implicit policy evaluation failed|Unmapped policy/,
    example: 'Failed to authorize invocation due to failed ACL check: signature set did not satisfy policy',
    title: ['The caller does not satisfy an access policy', '调用者不满足访问策略'],
    cause: [
      'The caller’s identity does not satisfy the policy that the ACL sets for this operation.',
      '调用者的身份不满足 ACL 为此操作设定的策略。',
    ],
    remedy: [
      'The message and the peer’s log name the policy. Compare it with the caller’s MSP ID and role.',
      '消息和节点日志给出了策略名称。请将其与调用者的 MSP ID 和角色进行比较。',
    ],
  },
};
