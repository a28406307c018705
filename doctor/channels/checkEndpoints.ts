import { isLoopback, joinHostPort } from '#base/address.ts';
import { ordererEndpointsOf } from '#diagnosis/configuration/ordererEndpoints.ts';
import { isBefore } from '#trace/releases/release.ts';
import type { Findings, Severity } from '../findings.ts';
import { type Address, parseAddress } from '../tls/address.ts';
import { type Server, serversAt } from '../tls/server.ts';
import { hasName, nameMissing } from '../tls/trust.ts';
import { type Channel, howToChange } from './channel.ts';
import { holdersOf } from './checkConsenters.ts';

/** Compares the addresses that a channel tells peers to dial with the nodes. @param severity of a proven flaw */
export function checkEndpoints(
  channel: Channel,
  servers: readonly Server[],
  severity: Severity,
  findings: Findings,
): void {
  const { file, title } = channel;
  const { peer: peers = [], orderer: orderers = [] } = Object.groupBy(servers, ({ kind }) => kind);
  const isRedirected = peers.some(({ node }) => Boolean(node?.value('peer.deliveryclient.addressOverrides')));
  const level = isRedirected ? 'warning' : severity;
  const checkName = (address: Address, found: readonly Server[], name: string, own: Severity): void => {
    const tls = found[0]?.tls ?? null;
    if (tls === null || found.some((one) => one.tls === null || hasName(one.tls.certificates[0]!, address.host))) {
      return;
    }
    // The shared rules report the name of a consenter that others dial.
    const isConsenter = channel.consenters.some(
      (one) => one.host === address.host && holdersOf(one, found)[0]?.cluster?.server?.file === tls.file,
    );
    if (!isConsenter || channel.consenters.length === 1) {
      const [certificate, { node }] = [tls.certificates[0]!, found[0]!];
      // Releases before 2.3 may be built with a Go that still accepts the common name.
      const mayPass =
        node === null || (isBefore(node.source.release, '2.3') && certificate.subject.commonName === address.host);
      findings.add(mayPass ? 'warning' : own, nameMissing(tls.file, certificate, address.host, { name, file }));
    }
  };
  for (const { mspId, endpoints } of channel.organizations.filter(({ kind }) => kind === 'peer')) {
    for (const address of endpoints) {
      checkName(address, serversAt(peers, address), `an anchor peer of ${mspId}`, severity);
    }
  }
  const endpoints = ordererEndpointsOf(channel.config).flatMap((text) => parseAddress(text) ?? []);
  if (endpoints.length === 0 && channel.consensusType !== null && !channel.config.system_channel) {
    const fix = `List OrdererEndpoints in the ordering organisation, and ${howToChange(channel)}.`;
    findings.add(severity, {
      code: 'endpoint',
      file,
      problem: `Peers get no blocks, because ${title} has no orderer endpoints.`,
      fix,
    });
  }
  for (const address of endpoints) {
    checkName(address, serversAt(orderers, address), `an orderer endpoint of ${title}`, level);
  }
  // An endpoint without a known orderer proves something only if the files describe all orderers.
  const configured = orderers.filter(({ node }) => node !== null && node.ports.length > 0);
  if (configured.length < Math.max(1, channel.consenters.length)) {
    return;
  }
  const isCertified = ({ host }: Address) =>
    configured.some(({ tls }) => tls === null || hasName(tls.certificates[0]!, host));
  const isDirect = ({ host }: Address) =>
    configured.some(({ node, names }) => (node?.source.service === null ? isLoopback(host) : names.includes(host)));
  const dead = endpoints.filter((one) => serversAt(orderers, one).length === 0 && (isDirect(one) || !isCertified(one)));
  for (const address of dead) {
    findings.add(dead.length === endpoints.length ? level : 'warning', {
      code: 'endpoint',
      file,
      problem: `The orderer endpoint ${joinHostPort(address.host, address.port)} of ${title} ${isDirect(address) ? 'has a port that no given orderer listens on' : "has a name that no given orderer's TLS certificate has"}.`,
      fix: `Correct the orderer's address, or ${howToChange(channel)}.`,
      related: configured.slice(0, 5).map(({ node }) => node!.origin('General.ListenPort').file),
    });
  }
}
