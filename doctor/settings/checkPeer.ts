import { isAbsolute } from 'node:path/posix';
import { isWildcard } from '#base/address.ts';
import { clientPairConflict, leaderConflict } from '#node/settings/conflicts.ts';
import { fieldsOf } from '#node/settings/values.ts';
import { listOf, scalarText } from '../files/readFile.ts';
import { errorIf } from '../findings.ts';
import type { NodeSetup } from '../nodes/nodeSetup.ts';
import { parseAddress } from '../tls/address.ts';
import { conflict, type Report } from './report.ts';

/** Keys for which Go's peer has no default of its own. The check of the node's files covers the paths. */
const REQUIRED = ['peer.address', 'peer.listenAddress', 'peer.localMspId'];
const ENABLED = /^\s*(?:true|t|1|enabled?|yes)\s*$/i;

export const isInDevelopmentMode = (node: NodeSetup): boolean =>
  node.text('chaincode.mode') === 'dev' || /--peer-chaincodedev(?!=false)/.test(node.source.service?.command ?? '');

export function checkPeer(node: NodeSetup, report: Report): void {
  const leaders = ['peer.gossip.useLeaderElection', 'peer.gossip.orgLeader'] as const;
  const message = leaderConflict(node.isOn(leaders[0]) === true, node.isOn(leaders[1]) === true);
  conflict(report, errorIf(leaders.every((key) => node.isProven(key))), leaders, message);
  if (node.isOn('peer.tls.enabled') === true) {
    const pair = ['peer.tls.clientCert.file', 'peer.tls.clientKey.file'] as const;
    conflict(report, 'error', pair, clientPairConflict(!node.lacks(pair[0]), !node.lacks(pair[1])));
  }
  checkAnnouncedPorts(node, report);
  if (isWildcard(parseAddress(node.text('peer.chaincodeAddress'))?.host || 'none') && !isInDevelopmentMode(node)) {
    const problem = `${node.origin('peer.chaincodeAddress').name} has a wildcard as its host, which chaincode cannot dial.`;
    report('error', 'bad_value', ['peer.chaincodeAddress'], problem, "Write the peer's host name.");
  }
  const database = 'ledger.state.stateDatabase';
  if (!['goleveldb', 'CouchDB', 'memory', null].includes(node.text(database))) {
    const problem = `${node.origin(database).name} names no known state database.`;
    report('warning', 'bad_value', [database], problem, 'Write goleveldb or CouchDB, in this case of letters.');
  }
  if (!node.isFtl) {
    checkRequired(node, report);
    checkClientAuthWithoutTls(node, report);
    checkSystemChaincodes(node, report);
  }
}

function checkAnnouncedPorts(node: NodeSetup, report: Report): void {
  const { listenAddress: listen, source } = node;
  for (const key of ['peer.address', 'peer.gossip.externalEndpoint']) {
    const address = node.given(key) === null ? null : parseAddress(node.text(key));
    if (address === null || listen === null || isWildcard(address.host)) {
      continue;
    }
    if (![listen.port, ...node.localPorts].includes(address.port)) {
      const { service } = source;
      const isDirect = service === null ? node.isLocal : [service.name, ...service.hostNames].includes(address.host);
      const problem = `${node.origin(key).name} has port ${address.port}, but the peer listens on port ${listen.port}.`;
      const fix = 'Use the same port, unless a proxy forwards it.';
      report(isDirect ? 'warning' : 'info', 'port_mismatch', [key, 'peer.listenAddress'], problem, fix);
    }
  }
}

/** A file of one's own replaces the sample file, with all its defaults. */
function checkRequired(node: NodeSetup, report: Report): void {
  const isMissing = (key: string) => node.lacks(key) && node.isProven(key);
  const builders = node.value('chaincode.externalBuilders');
  const hasBuilders = node.given('chaincode.externalBuilders') !== null || listOf(builders).length > 0;
  const ofFile = [
    ...(node.runs({ first: '2.5' }) ? ['peer.BCCSP'] : []),
    ...(node.runs({ first: '2.0' }) && !hasBuilders ? ['vm.endpoint'] : []),
  ];
  const missing = [...REQUIRED, ...(node.source.configFile === null ? [] : ofFile)].filter(isMissing);
  if (missing.length > 0) {
    const [fix, why] = missing.every((key) => node.source.variables.has(node.variableOf(key)))
      ? ['Remove the variable, or give it a value.', 'From Fabric 3 on, an empty variable clears its key.']
      : [
          'Start from the core.yaml of your Fabric release.',
          'Your core.yaml replaces the sample file and its defaults.',
        ];
    const names = missing.map((key) => (key === 'vm.endpoint' ? `${key} or chaincode.externalBuilders` : key));
    const problem = `Go's peer does not start without ${names.join(', ')}. ${why}`;
    report('error', 'bad_value', missing, problem, fix);
  }
  const key = node.lacks('ledger.snapshots.rootDir') ? 'peer.fileSystemPath' : 'ledger.snapshots.rootDir';
  const isRelative = key === 'peer.fileSystemPath' ? isMissing(key) : !isAbsolute(node.text(key) ?? '/');
  if (isRelative && node.runs({ first: '2.2' })) {
    const problem = `${node.origin(key).name} is not an absolute path, which Go's peer needs for its snapshots.`;
    report('error', 'bad_value', [key], problem, 'Write an absolute path.');
  }
}

/** The peer loads its certificate for the orderers whenever it requires client certificates, even if TLS is off. */
function checkClientAuthWithoutTls(node: NodeSetup, report: Report): void {
  const [required, tls] = ['peer.tls.clientAuthRequired', 'peer.tls.enabled'];
  const pair = [
    ['peer.tls.clientKey.file', 'peer.tls.key.file'],
    ['peer.tls.clientCert.file', 'peer.tls.cert.file'],
  ];
  const isAbsent = (keys: readonly string[]) => {
    const key = keys.find((one) => !node.lacks(one));
    return key === undefined || node.source.locate(node.text(key) ?? '${}') === 'absent';
  };
  if (node.isOn(required) === true && node.isOn(tls) === false && pair.some(isAbsent)) {
    const problem = `${node.origin(required).name} is true, so the peer needs its TLS certificate and key although TLS is off. It does not have them.`;
    const isProven = node.isProven('peer.tls.key.file') && !node.runs({ last: '1.4' });
    report(errorIf(isProven), 'conflict', [required, tls], problem, 'Turn both settings on, or both off.');
  }
}

/** Go's peer runs only the system chaincodes that its file lists. */
function checkSystemChaincodes(node: NodeSetup, report: Report): void {
  const key = 'chaincode.system';
  // A file that also lacks required keys has one cause, which is already reported.
  const isReported = node.lacks(key) && REQUIRED.some((one) => node.lacks(one));
  if (node.source.configFile === null || !node.isProven(key) || isReported) {
    return;
  }
  const system = fieldsOf(node.readings.at(-1)!.settings.get(key)?.value);
  const needed = node.runs({ first: '2.0' }) || system.has('_lifecycle') ? ['cscc', '_lifecycle'] : ['cscc'];
  const name = needed.find((one) => !ENABLED.test(scalarText(system.get(one)) ?? ''));
  if (name !== undefined) {
    const problem = `The system chaincode ${name} is not enabled, so the peer cannot ${name === 'cscc' ? 'join channels' : 'install or approve chaincode'}.`;
    report(errorIf(name === 'cscc'), 'conflict', [key], problem, `Set ${key}.${name} to enable.`);
  }
}
