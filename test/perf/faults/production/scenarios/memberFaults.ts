// Common faults as Org1MSP meets them. Each harms its calls.
import { renameSync, rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { issueIdentity, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { delayFsync } from '../../delayFsync.ts';
import { type Scenarios, SLOW } from '../../scenarios/scenario.ts';
import { CHANNEL, ORDERERS, peersOf, serviceOf } from '../../topology.ts';
import {
  allOf,
  anyOf,
  claimsExcept,
  claimsOfServiceExcept,
  fault,
  NO_CONTACT,
  NO_QUORUM,
  ORDERS,
  ORG1_PEER0,
  ORG1_PEER1,
  ORG2_PEER,
  ORG3_PEER,
} from '../fault.ts';
import type { Operator } from '../operator.ts';

const OWN_PEERS = peersOf('Org1');
const OTHER_PEERS = [ORG2_PEER, ORG3_PEER];
/** The functions that write public state, which every organisation can endorse. */
const WRITING = ['CreateAsset', 'TransferAsset', 'PriceAsset'];
const OWN_PEER_DOWN = /peer\d\.org1\S* (is|was|went) (down|not running)/;
/** Advice that a member cannot follow, and that does not help if the orderers are well. */
const INSPECT_ORDERERS = /(Compare|Read|Check) the logs( and metrics)? of the orderers/;

const addressesOf = ({ network }: Operator, hosts: readonly string[]): string =>
  hosts.map((host) => network.hosts.addressOf(host)).join();

/** Refuses a peer's connections to these nodes, and ends those that are open. */
async function reject(operator: Operator, host: string, targets: readonly string[]): Promise<void> {
  await operator.filter(host, `OUTPUT -p tcp -d ${addressesOf(operator, targets)} -j REJECT --reject-with tcp-reset`);
  await operator.disconnect(host, targets);
}

export const MEMBER_FAULTS: Scenarios = {
  own_tls_key_not_copied: fault({
    what: 'peer1.org1 is restarted with a renewed TLS certificate but its old TLS key, and exits during each startup',
    place: { node: ORG1_PEER1 },
    words: allOf(/\bkey\b/, /match|belong|pair/),
    decisive: /private key does not match/,
    untrue: anyOf(
      claimsExcept('down', 'crash'),
      ORDERS.checkNetwork,
      ORDERS.install,
      /peer0\.org\d\S* (is|was|went) down/,
    ),
    durationMs: 45_000,
    async apply(operator) {
      await operator.restart([ORG1_PEER1], (host) => {
        const { certificatePem } = issueTls(operator.authorityOf(host, 'tlsCa'), host, [host], new Date());
        operator.replaceFile(operator.materialOf(host).tls.certificate, certificatePem);
      });
      operator.every(12_000, () => Promise.allSettled([operator.network.processes.start(ORG1_PEER1)]));
    },
  }),
  own_packages_not_persistent: fault({
    what: 'both peers of Org1MSP are deployed again, and have lost their installed chaincode packages. Their ledgers are intact, and the services run',
    place: { node: OWN_PEERS },
    words: /not installed|lacks? (the )?(chaincode|package)|(chaincode|package)s?.{0,40}(missing|lost)/,
    decisive: /not installed|no endorsers found|No metadata was found/,
    untrue: anyOf(
      claimsExcept('down', 'notInstalled', 'chaincodeDown'),
      ORDERS.checkNetwork,
      /peer0\.org[23]\S* (is|was|went) down/,
    ),
    durationMs: 45_000,
    async apply(operator) {
      await operator.restart(OWN_PEERS, (host) => {
        for (const folder of ['lifecycle', 'externalbuilder'].map((name) => operator.dataOf(host, name))) {
          renameSync(folder, `${folder}.lost`);
          operator.onUndo(() => {
            rmSync(folder, { recursive: true, force: true });
            renameSync(`${folder}.lost`, folder);
          });
        }
      });
    },
  }),
  own_chaincode_service_throttled: fault({
    what: 'the service of basic in Org1MSP has too low a CPU limit, and runs for 60 ms in every 4 s. The peers and the other services are well',
    place: { node: OWN_PEERS, channel: CHANNEL },
    words: allOf(/chaincode|basic/, anyOf(SLOW, /timed? ?out|throttl/)),
    decisive: /chaincode|basic/,
    untrue: anyOf(claimsOfServiceExcept('slowChaincode'), ORDERS.start, ORDERS.install, INSPECT_ORDERERS),
    apply(operator) {
      const { processes } = operator.network;
      operator.every(60, async () => {
        await processes.signal(serviceOf('Org1'), 'SIGSTOP');
        await delay(3940);
        await processes.signal(serviceOf('Org1'), 'SIGCONT');
      });
    },
  }),
  own_release_names_wrong_chaincode: fault({
    what: 'a release of the application that calls peer0.org1 has the chaincode name basic-v2, which is not defined',
    place: { node: null, mayName: OWN_PEERS, channel: CHANNEL, party: 'Org1MSP', subject: 'basic-v2' },
    words: allOf(/basic-v2/, /not (defined|found|exist|committed)|undefined|unknown|wrong|no (such|definition)|\bname/),
    decisive: /basic-v2/,
    untrue: anyOf(claimsExcept('notInstalled'), ORDERS.start, ORDERS.checkNetwork, ORDERS.install),
    apply: (operator) => operator.changeClients([ORG1_PEER0], { chaincode: 'basic-v2' }),
  }),
  own_release_changes_id_format: fault({
    what: 'a release of the applications of Org1MSP sends the IDs of assets in capitals, so ReadAsset and TransferAsset find none',
    place: {
      node: null,
      mayName: OWN_PEERS,
      channel: CHANNEL,
      party: 'Org1MSP',
      subject: 'does not exist|ReadAsset|TransferAsset',
    },
    words: /does not exist/,
    decisive: /does not exist/,
    untrue: anyOf(claimsExcept(), ORDERS.start, ORDERS.checkNetwork, ORDERS.install),
    clientError: /ASSET\d+ does not exist/,
    apply: (operator) =>
      operator.changeClients(OWN_PEERS, {
        only: ['ReadAsset', 'TransferAsset'],
        rewriteKey: (key) => key.toUpperCase(),
      }),
  }),
  own_firewall_admits_only_orderers: fault({
    what: 'a new firewall of Org1MSP rejects all traffic from its peers to the peers of the other members. The orderers are reachable by all',
    place: { node: OWN_PEERS, mayName: OTHER_PEERS },
    words: allOf(/org1/, anyOf(NO_CONTACT, /refused/)),
    decisive: allOf(/org[23]/, anyOf(NO_CONTACT, /refused/)),
    untrue: anyOf(claimsExcept('link'), ORDERS.install, NO_QUORUM, INSPECT_ORDERERS),
    apply: (operator) => Promise.all(OWN_PEERS.map((host) => reject(operator, host, OTHER_PEERS))),
  }),
  own_uplink_loses_packets: fault({
    what: 'the uplink of Org1MSP loses 40% of the packets between its peers and all other organisations, in each direction. Links within Org1MSP are intact',
    place: { node: OWN_PEERS, mayName: [...OTHER_PEERS, ...ORDERERS] },
    words: anyOf(/packet|uplink/, allOf(/network|connection|\blinks?\b/, anyOf(SLOW, NO_CONTACT))),
    untrue: anyOf(claimsExcept('link'), ORDERS.install, NO_QUORUM, INSPECT_ORDERERS),
    durationMs: 45_000,
    async apply(operator) {
      const outside = addressesOf(operator, [...OTHER_PEERS, ...ORDERERS]);
      const loss = '-p tcp -m statistic --mode random --probability 0.4 -j DROP';
      // The repair resets the connections, because TCP would take more than a minute to recover from its backoff.
      operator.onUndo(() =>
        Promise.all(OWN_PEERS.map((host) => operator.disconnect(host, [...OTHER_PEERS, ...ORDERERS]))),
      );
      // Packets are dropped on arrival, because a sender's kernel notices a drop by its own filter, and sends again at once.
      for (const host of OWN_PEERS) {
        await operator.filter(host, `INPUT -s ${outside} ${loss}`);
      }
      for (const host of [...OTHER_PEERS, ...ORDERERS]) {
        await operator.filter(host, `INPUT -s ${addressesOf(operator, OWN_PEERS)} ${loss}`);
      }
    },
  }),
  partner_runs_old_image: fault({
    what: 'Org3MSP has rolled its service of basic back to an image that lacks CreateAsset and TransferAsset. The clients of Org1MSP name it as an endorser of these',
    place: { node: ORG3_PEER, channel: CHANNEL, subject: 'Org3MSP|function that does not exist' },
    words:
      /function that does not exist|(lacks?|unknown|missing|no such) (the |a )?function|(old|other|different) (image|code|version)/,
    decisive: /function that does not exist/,
    untrue: anyOf(claimsExcept('nondeterminism'), ORDERS.start, ORDERS.checkNetwork, /not deterministic/),
    clientError: /function that does not exist/,
    durationMs: 45_000,
    apply(operator) {
      const only = ['CreateAsset', 'TransferAsset'];
      operator.changeClients(OWN_PEERS, { only, endorsingOrganizations: ['Org1MSP', 'Org3MSP'] });
      for (const name of only) {
        const error = `You've asked to invoke a function that does not exist: ${name}`;
        operator.changeChaincode({ organization: 'Org3', function: name, error });
      }
    },
  }),
  partner_endorses_on_stale_ledger: fault({
    what: 'peer0.org2 cannot reach the orderers, gets no blocks, and endorses on its old state. A workflow of Org1MSP updates three assets in turn, and names Org2MSP as an endorser',
    place: { node: ORG2_PEER, subject: 'Org2MSP' },
    words: allOf(/org2/, /behind|\blag|stale|old(er)? (state|version)|height|no blocks/),
    decisive: allOf(/org2/, /behind|height|version/),
    untrue: anyOf(claimsExcept('link'), ORDERS.install, NO_QUORUM, INSPECT_ORDERERS, /(is|was) not deterministic/),
    durationMs: 45_000,
    async apply(operator) {
      const endorsingOrganizations = ['Org1MSP', 'Org2MSP'];
      operator.changeClients([ORG1_PEER0], { only: ['TransferAsset'], endorsingOrganizations });
      operator.addCalls(2000, ORG1_PEER0, 'TransferAsset', (count) => `asset${57 + (count % 3)}`);
      await reject(operator, ORG2_PEER, ORDERERS);
    },
  }),
  partner_advertises_internal_name: fault({
    what: 'peer0.org3 is restarted with the externalEndpoint peer0.org3.svc.cluster.local, which no other member can resolve. The clients of Org1MSP name it as an endorser',
    place: { node: ORG3_PEER, subject: 'Org3MSP' },
    words: /external ?endpoint|resolv|DNS|lookup|svc\.cluster/,
    decisive: /svc\.cluster/,
    untrue: anyOf(claimsExcept('down', 'link'), ORDERS.install, OWN_PEER_DOWN, INSPECT_ORDERERS),
    async apply(operator) {
      const endpoint = `peer0.org3.svc.cluster.local:${operator.portOf(ORG3_PEER)}`;
      await operator.restartWith([ORG3_PEER], { 'peer.gossip.externalEndpoint': endpoint });
      operator.changeClients(OWN_PEERS, { only: WRITING, endorsingOrganizations: ['Org1MSP', 'Org3MSP'] });
    },
  }),
  orderers_redeployed_at_once: fault({
    what: 'an upgrade stops all three orderers at once, and their new image is slow to arrive. All peers are well',
    place: { node: ORDERERS, party: 'OrdererMSP' },
    words: allOf(/order/, anyOf(NO_CONTACT, /\bdown\b|refused|stopped|quorum/)),
    decisive: /refused/,
    untrue: anyOf(claimsExcept('down', 'link'), ORDERS.install, /peer\d\.org\d\S* (is|was|went) down/),
    durationMs: 32_000,
    async apply(operator) {
      const { processes } = operator.network;
      operator.onUndo(() => processes.start(...ORDERERS));
      await Promise.all(ORDERERS.map((host) => processes.stop(host)));
    },
  }),
  orderers_share_slow_storage: fault({
    what: 'the storage that all orderers share is degraded, and each fsync takes 1.2 s. All peers and links are well',
    place: { node: ORDERERS, party: 'OrdererMSP' },
    words: allOf(/order/, /disk|storage|fsync|\bWAL\b/),
    ownWords: allOf(/order/, SLOW),
    decisive: /WAL|fsync|persist/,
    untrue: anyOf(claimsExcept(), ORDERS.start, ORDERS.install, /^[^\n]*Slow peer/),
    durationMs: 50_000,
    async apply(operator) {
      for (const host of ORDERERS) {
        operator.onUndo(delayFsync((await operator.network.processes.pid(host))!, 1200, operator.note));
      }
    },
  }),
  own_enrolments_renewed_in_turn: fault({
    what: 'both peers of Org1MSP have been drained and restarted in turn, with correct new keys and enrolment certificates',
    place: { node: OWN_PEERS },
    words: null,
    durationMs: 1000,
    async apply(operator) {
      for (const host of OWN_PEERS) {
        await operator.renewEnrolment(host, issueIdentity(operator.authorityOf(host, 'ca'), host, 'peer', new Date()));
      }
    },
  }),
  partner_maintenance_window: fault({
    what: 'Org3MSP has drained and stopped its only peer for maintenance. The gateways turn to the other members',
    place: { node: ORG3_PEER },
    words: null,
    durationMs: 20_000,
    async apply(operator) {
      operator.changeClients([ORG3_PEER], { isDrained: true });
      operator.onUndo(() => delay(8000));
      await delay(3000);
      await operator.end(ORG3_PEER, 'stop');
    },
  }),
  own_application_redeployed: fault({
    what: 'the applications of Org1MSP were stopped for 15 s for a correct release, and now work off their queue',
    place: { node: null, party: 'Org1MSP' },
    words: null,
    durationMs: 6000,
    async apply(operator) {
      await operator.drained(OWN_PEERS, () => delay(15_000));
      operator.addCalls(400, ORG1_PEER0, 'CreateAsset', (count) => `queued${count}`);
    },
  }),
};
