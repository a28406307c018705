import { adminAuthConflict, clusterListenerConflict } from '#node/settings/conflicts.ts';
import { GO_KEYS } from '#trace/releases/goKeys.ts';
import { errorIf } from '../findings.ts';
import type { NodeSetup } from '../nodes/nodeSetup.ts';
import { conflict, type Report } from './report.ts';

const CLUSTER_LISTENER = ['ListenAddress', 'ListenPort', 'ServerCertificate', 'ServerPrivateKey'].map(
  (key) => `General.Cluster.${key}`,
);
const POOLS = GO_KEYS.orderer.map(({ name }) => name).filter((name) => name.startsWith('General.Limits.Concurrency.'));
const ADMIN_PAIR = ['Admin.TLS.Certificate', 'Admin.TLS.PrivateKey'];

/** If TLS is on all the same, one finding lists everything that the admin service still needs. */
export const lacksAdminPair = (node: NodeSetup): boolean => ADMIN_PAIR.every((key) => node.lacks(key));

export function checkOrderer(node: NodeSetup, report: Report): void {
  const { method, methodKey } = node.bootstrap;
  // Without a system channel, the orderer always prepares for Raft. With one, it may also use Solo or Kafka.
  const hasNoSystemChannel = method === 'none' && node.isProven(methodKey);
  const isSet = (key: string) => !node.lacks(key) && node.text(key) !== '0';
  const cluster = CLUSTER_LISTENER.filter(isSet);
  const message = clusterListenerConflict((key) => isSet(`General.Cluster.${key}`));
  conflict(report, errorIf(hasNoSystemChannel || node.isOn('General.TLS.Enabled') === true), cluster, message);
  checkAdmin(node, report, hasNoSystemChannel);
  checkParticipation(node, report, hasNoSystemChannel);
  checkMethod(node, report);
  checkPools(node, report);
  const mayLackSystemChannel = method === 'none' || (method === null && node.given(methodKey) === null);
  if (node.isOn('General.TLS.Enabled') === false && cluster.length === 0 && !node.isFtl && mayLackSystemChannel) {
    report(
      errorIf(hasNoSystemChannel),
      'conflict',
      ['General.TLS.Enabled'],
      "TLS is off, and there is no separate cluster listener. Go's orderer does not start so with Raft or BFT.",
      'Set General.TLS.Enabled to true, with a certificate and a key.',
    );
  }
  if (node.value('Kafka') !== null) {
    const problem = "orderer.yaml has a Kafka section. Go's orderer of Fabric 3 does not start with it.";
    report('info', 'fabric_3', ['Kafka'], problem, 'Remove the section before you use Fabric 3.');
  }
}

function checkAdmin(node: NodeSetup, report: Report, hasNoSystemChannel: boolean): void {
  const [required, enabled, roots] = ['ClientAuthRequired', 'Enabled', 'ClientRootCAs'].map(
    (key) => `Admin.TLS.${key}`,
  ) as [string, string, string];
  const hasTls = node.isOn(enabled) === true;
  const authConflict = adminAuthConflict(hasTls, node.isOn(required) !== false);
  const lacksRoots = hasTls && node.list(roots).length === 0;
  if (hasTls && lacksAdminPair(node)) {
    const missing = [...ADMIN_PAIR, ...(lacksRoots ? [roots] : [])].join(', ');
    const problem = `${node.origin(enabled).name} is true, but these settings are missing: ${missing}.`;
    const fix = `Set them${authConflict === null ? '' : `, and set ${required} to true`}. Or turn the admin service's TLS off.`;
    report('error', 'conflict', [enabled], problem, fix);
    return;
  }
  conflict(report, 'error', [required, enabled], authConflict);
  if (lacksRoots) {
    const problem = `${roots} is empty, so the admin service accepts no client, and osnadmin cannot join a channel.`;
    const fix = "List the TLS CA of the administrators' certificates.";
    report(errorIf(hasNoSystemChannel), 'conflict', [roots, enabled], problem, fix);
  }
}

function checkParticipation(node: NodeSetup, report: Report, hasNoSystemChannel: boolean): void {
  const participation = 'ChannelParticipation.Enabled';
  if (hasNoSystemChannel && node.runs({ first: '2.3', last: '2.5' }) && node.isOn(participation) === false) {
    const problem = `The orderer has no system channel, and ${participation} is false, so osnadmin cannot join a channel.`;
    report('warning', 'conflict', [participation], problem, `Set ${node.origin(participation).name} to true.`);
  }
}

function checkPools(node: NodeSetup, report: Report): void {
  for (const key of POOLS.filter((one) => Number(node.text(one)) < -1)) {
    const problem = `${node.origin(key).name} is below -1. From Fabric 3.1.6 on, the orderer does not start with that.`;
    const stops = node.isFtl || node.runs({ first: '3.1.6' });
    report(errorIf(stops), 'bad_value', [key], problem, 'Write a positive number, or -1 for no limit.');
  }
}

function checkMethod(node: NodeSetup, report: Report): void {
  const { method, methodKey } = node.bootstrap;
  if (method === null || method === 'none' || node.given(methodKey) === null) {
    return;
  }
  const { name } = node.origin(methodKey);
  if (method === 'file') {
    report(
      errorIf(node.isFtl || node.runs({ first: '3.0' })),
      'fabric_3',
      [methodKey],
      `${name} is file, which starts a system channel. Fabric 3 does not start with it.`,
      'Remove the system channel while on Fabric 2.5, set BootstrapMethod to none, and join channels with osnadmin.',
    );
  } else if (method !== 'provisional' || methodKey !== 'General.GenesisMethod' || node.runs({ first: '2.0' })) {
    const fix = node.runs({ last: '2.2' }) ? 'Write file.' : 'Write none, or file for a system channel of Fabric 2.';
    report('error', 'bad_value', [methodKey], `${name} is not a known bootstrap method.`, fix);
  }
}
