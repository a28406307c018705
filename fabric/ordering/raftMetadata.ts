import type { orderer } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { parseGoDuration } from '#base/goDuration.ts';
import type { OrdererSection } from '#fabric/channel/ordererSection.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { CertificatePool, findChains, type TrustAnchors } from '#fabric/msp/certificateChain.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { CURRENT_RULES, hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { textOfError, rejected, rejecting } from './ordererError.ts';

type ConfigMetadata = orderer.etcdraft.ConfigMetadata;

/**
 * The etcdraft metadata of a configuration, validated as in Fabric (`etcdraft.VerifyConfigMetadata`): the options are valid, and the
 * ordering organisations' TLS CAs issued the consenters' TLS certificates. Expiry is ignored.
 * @throws OrdererError `config_rejected`
 */
export function checkedRaftMetadata(bundle: ChannelBundle, rules = CURRENT_RULES): ConfigMetadata {
  const section = bundle.orderer as OrdererSection;
  let metadata: ConfigMetadata | null;
  try {
    metadata = section.raftMetadata();
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw rejected(`failed to unmarshal etcdraft metadata configuration: ${cause.message}`, cause);
    }
    throw cause;
  }
  if (metadata === null) {
    throw rejected(`consensus type ${section.consensusType} is not etcdraft`);
  }
  checkOptions(metadata, rules);
  const consenters = metadata.getConsentersList();
  if (consenters.length === 0) {
    throw rejected('empty consenter set');
  }
  const anchors = tlsAnchors(bundle);
  for (const consenter of consenters) {
    const name = `consenter ${consenter.getHost()}:${consenter.getPort()} has invalid certificate`;
    checkTls(consenter.getClientTlsCert_asU8(), 'client', anchors, name);
    checkTls(consenter.getServerTlsCert_asU8(), 'server', anchors, name);
  }
  const seen = new Set<string>();
  for (const consenter of consenters) {
    const [server, client] = [consenter.getServerTlsCert_asB64(), consenter.getClientTlsCert_asB64()];
    if (seen.has(server) || seen.has(client)) {
      throw rejected(`duplicate consenter: ${consenter.getHost()}:${consenter.getPort()}`);
    }
    seen.add(server).add(client);
  }
  return metadata;
}

/** Checks the options of a configuration that an orderer is to start Raft with. @throws OrdererError `config_rejected` */
export function checkNewRaftChannel(bundle: ChannelBundle): void {
  if (bundle.orderer?.consensusType === 'etcdraft') {
    rejecting('failed to validate config metadata of ordering config', () => checkedRaftMetadata(bundle));
  }
}

/** Fabric refuses such a configuration since 3.1.6 and 2.5.17. Its orderers of any release crash when they start with it. */
export function hasNegativeTick({ orderer: section }: ChannelBundle): boolean {
  const text = catching(ProtoError, () => section?.raftMetadata()?.getOptions()?.getTickInterval(), undefined);
  return (parseGoDuration(text ?? '') ?? 0n) < 0n;
}

/** Whether a consenter's certificate has the same public key as `own`. False if the certificate cannot be read. */
export function hasPublicKeyOf(pem: Uint8Array, own: Certificate): boolean {
  return catching(CryptoError, () => sameBytes(Certificate.fromPem(pem).rawPublicKey, own.rawPublicKey), false);
}

function checkOptions(metadata: ConfigMetadata, rules: RuleSet): void {
  const options = metadata.getOptions();
  if (options === undefined) {
    throw rejected('nil Raft config metadata options');
  }
  const [heartbeat, election, inflight] = [
    options.getHeartbeatTick(),
    options.getElectionTick(),
    options.getMaxInflightBlocks(),
  ];
  if (heartbeat === 0 || election === 0 || inflight === 0) {
    throw rejected(
      `none of HeartbeatTick (${heartbeat}), ElectionTick (${election}) and MaxInflightBlocks (${inflight}) can be zero`,
    );
  }
  if (election <= heartbeat) {
    throw rejected(`ElectionTick (${election}) must be greater than HeartbeatTick (${heartbeat})`);
  }
  const tick = parseGoDuration(options.getTickInterval());
  if (tick === null) {
    throw rejected(`failed to parse TickInterval (${options.getTickInterval()}) to time duration`);
  }
  if (tick === 0n || (tick < 0n && hasChecksOf(rules, '3.1.6'))) {
    throw rejected(`TickInterval (${options.getTickInterval()}) must be positive`);
  }
}

function tlsAnchors({ orderer: section, mspManager }: ChannelBundle): TrustAnchors {
  const msps = (section?.organizations ?? []).flatMap(({ mspId }) => mspManager.msp(mspId) ?? []);
  return {
    roots: new CertificatePool(msps.flatMap(({ tlsRoots }) => tlsRoots)),
    intermediates: new CertificatePool(msps.flatMap(({ tlsIntermediates }) => tlsIntermediates)),
  };
}

function checkTls(pem: Uint8Array, kind: 'client' | 'server', anchors: TrustAnchors, name: string): void {
  let certificate: Certificate;
  try {
    certificate = Certificate.fromPem(pem);
  } catch (cause) {
    throw rejected(`${name}: parsing tls ${kind} cert: ${textOfError(cause)}`, cause);
  }
  const now = new Date();
  const { notBefore, notAfter } = certificate;
  // As in Fabric, a certificate that has expired or is not valid yet is accepted without checking its chain.
  if (now < notBefore || now > notAfter) {
    return;
  }
  const { chains, reason } = findChains(certificate, anchors, now);
  if (chains.length === 0) {
    const serial = BigInt(`0x${Buffer.from(certificate.serialNumber).toString('hex')}`);
    throw rejected(`${name}: verifying tls ${kind} cert with serial number ${serial}: x509: ${reason}`);
  }
}
