import { hostOf } from '#base/address.ts';
import { quorumOf } from '#base/quorums.ts';
import { recovering } from '#base/tryOr.ts';
import { ordererEndpointsOf } from '#diagnosis/configuration/ordererEndpoints.ts';
import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { viewOf } from '#fabric/channel/viewOf.ts';
import { isValidFor } from '#fabric/crypto/hostNames.ts';
import { BFT, validateBftUpdate } from '#fabric/ordering/bftConfig.ts';
import type { ConsenterView } from '#fabric/protos/configView.ts';
import { nameOf } from '#trace/findings/wording.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import { isAtLeast, parseRelease } from '#trace/releases/release.ts';
import type { Rules } from './evidence.ts';
import { breaks, type Change, finding, notJudged, type PreflightFinding } from './finding.ts';
import { TEXTS } from './texts.ts';

/** Connects to an address, and returns the answer of the last step. */
export type Probe = (address: string, tlsRoots: string) => Promise<ProbeAnswer | undefined>;

const configOf = ({ history }: Rules) => history.configs.at(-1)!.value;
const consentersOf = (rules: Rules) => (configOf(rules).consenters ?? []).map(({ address }) => address);
const anchorsOf = (rules: Rules) => configOf(rules).organizations.flatMap((one) => one.anchor_peers ?? []);
const portOf = (address: string) => address.split(':').at(-1);
const endpointsOf = (rules: Rules) => ordererEndpointsOf(configOf(rules));

/** The addresses of the consenters that have an open outage. */
export async function downConsenters({ store, before }: Change): Promise<string[]> {
  const { incidents } = withoutNotices(await shownIncidents(store));
  const open = incidents.filter(
    ({ to, kind }) => to === null && /^node_(?:down|frozen|unreachable|not_starting)$/.test(kind),
  );
  const names = new Set(open.flatMap(({ nodes }) => nodes.map(nameOf)));
  return (configOf(before).consenters ?? []).flatMap(({ name = '', address }) => (names.has(name) ? address : []));
}

/** Counts the consenters that continue without a restart: they keep their port and keys, and their certificate names their host. */
export function* quorumHarm(change: Change, down: readonly string[]): Generator<PreflightFinding> {
  const [old, addresses] = [viewOf(change.before.bundle).consenters, consentersOf(change.before)];
  const running = old.filter((_, at) => !down.includes(addresses[at]!));
  const readinessOf = ({ bundle }: Rules) => {
    const { consenters, consensusType } = viewOf(bundle);
    const count = consenters.length;
    const continues = ({ host, port, serverTls }: ConsenterView, was: ConsenterView) =>
      serverTls &&
      was.serverTls?.x509.publicKey.equals(serverTls.x509.publicKey) &&
      (count === 1 || (port === was.port && (host === was.host || isValidFor(serverTls, host))));
    const ready = consenters.filter((one) => running.some((was) => continues(one, was))).length;
    return { ready, count, needed: quorumOf(count, consensusType === BFT) };
  };
  const [before, after] = [readinessOf(change.before), readinessOf(change.after)];
  if (before.ready >= before.needed && after.ready < after.needed) {
    yield finding('error', 'quorum_lost', TEXTS.quorum(after));
  } else if (before.ready !== after.ready || before.count !== after.count) {
    yield notJudged(TEXTS.assumedAlive());
  }
}

/** Judges new addresses. Only the loss of all orderer endpoints is harm, because peers and gateways try each of them. */
export async function* endpointHarm({ before, after }: Change, probe?: Probe): AsyncGenerator<PreflightFinding> {
  const [old, all] = [before, after].map(
    (rules) => new Set([endpointsOf, consentersOf, anchorsOf].flatMap((of) => of(rules))),
  );
  const { consenters, organizations } = viewOf(after.bundle);
  const roots = organizations.flatMap(({ tlsCertificates }) => tlsCertificates.map(({ x509 }) => x509.toString()));
  const isNamed = (address: string) =>
    consenters.some(({ serverTls }) => serverTls && isValidFor(serverTls, hostOf(address).replaceAll(/[[\]]/g, '')));
  const ports = new Set([...endpointsOf(before), ...consentersOf(after)].map(portOf));
  const working = new Set(endpointsOf(after));
  for (const address of new Set([...all!.difference(old!), ...working.difference(new Set(endpointsOf(before)))])) {
    const { outcome, error, reason = '' } = (await probe?.(address, roots.join(''))) ?? {};
    // If the certificates name no current endpoint either, orderers may show other certificates to their clients.
    const isUnnamed = !isNamed(address) && endpointsOf(before).some(isNamed);
    const doubt = isUnnamed ? TEXTS.unnamed : ports.has(portOf(address)) ? null : TEXTS.unknownPort;
    const flaws = [
      ...(doubt && outcome !== 'ok' && working.has(address) ? [doubt({ address })] : []),
      ...(outcome === 'failed' ? [TEXTS.unreachable({ address, reason: error ?? reason })] : []),
    ];
    if (flaws.length > 0) {
      working.delete(address);
      yield finding('warning', 'endpoint_doubtful', ...flaws);
    }
    if (outcome !== 'ok' && outcome !== 'failed') {
      yield notJudged(probe ? TEXTS.unreachable({ address, reason: error ?? reason }) : TEXTS.untried({ address }));
    }
  }
  if (working.size === 0 && endpointsOf(before).length > 0) {
    yield finding('error', 'no_endpoint', TEXTS.noEndpoint());
  } else if (!probe && working.size > 0 && working.isDisjointFrom(old!)) {
    yield finding('warning', 'no_endpoint', TEXTS.noEndpoint());
  }
}

/** Why nodes cannot run a configuration that Go's orderers accept. */
function obstacleOf({ bundle }: Rules): string | void {
  const check = () => {
    bundle.applicationCapabilities.requireSupported();
    return bundle.orderer!.consensusType === BFT ? validateBftUpdate(bundle) : undefined;
  };
  return recovering(Error, check, ({ message }) => message);
}

/** The release that a capability is named after: `V1_4_2` gives `1.4.2`. Undefined for other names. */
export const releaseOfCapability = (name: string): string | undefined =>
  /^V(\d+(?:_\d+){1,2})/i.exec(name)?.[1]!.replaceAll('_', '.');

/** Judges new capabilities by the releases that the nodes logged. */
export function* capabilityHarm(change: Change): Generator<PreflightFinding> {
  const { before, after, peers, orderers, releaseOf } = change;
  if (breaks(change, (rules) => !obstacleOf(rules))) {
    yield finding('error', 'cannot_run', TEXTS.cannotRun({ reason: obstacleOf(after)! }));
  }
  for (const [section, nodes] of Object.entries({ application: peers, orderer: orderers })) {
    const [old, names] = [before, after].map(({ bundle }) =>
      bundle.capabilities.names.union(bundle[section as 'orderer']?.capabilities.names ?? new Set<string>()),
    );
    for (const name of names!.difference(old!)) {
      const releases = nodes.map(({ id = '' }) => ({
        name,
        who: { node: id },
        release: releaseOf(id) ?? '',
      }));
      const known = releases.filter(({ release }) => parseRelease(release) !== null);
      const lacking = known.filter(({ release }) => !isAtLeast(release, releaseOfCapability(name) ?? ''));
      const severity = nodes === orderers && lacking.length === nodes.length ? 'critical' : 'error';
      yield* lacking.map((values) => finding(severity, 'capability', TEXTS.oldRelease(values)));
      yield* known.length < nodes.length ? [notJudged(TEXTS.noRelease({ name }))] : [];
    }
  }
}
