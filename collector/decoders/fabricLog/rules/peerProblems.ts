import { reportRefusal } from '../refusalBursts.ts';
import { type LoggerRules, ofPeer, type Rule } from '../rule.ts';
import { isStop } from './orderingProblems.ts';
import { approvalRules } from './approvals.ts';
import { eventMessage, eventRule } from './eventRule.ts';
import { exitRule } from './panic.ts';

const startFailed = exitRule('start_failed', { starts: '' });

/** Rules for problems of a peer with commits, endorsements or chaincode. */
export const peerProblemRules: Readonly<Record<string, LoggerRules>> = {
  main: {
    rules: ['Cannot run peer because ', 'Fatal error when initializing '].map((starts) => ({
      starts,
      apply: (entry, state) => {
        // Set the kind here and not for the whole logger, because other programs also have a logger of this name.
        state.learnKind('peer');
        return startFailed.apply(entry, state);
      },
    })),
  },
  couchdb: ofPeer([
    eventRule({ starts: 'Attempt ', has: ' returned error: ', event: 'state_database_unreachable' }),
    eventRule({ starts: 'Attempt ', has: ' returned Couch DB Error', event: 'state_database_error' }),
    eventRule({ starts: 'The query [', has: ' index', event: 'query_without_index' }),
    eventRule({ starts: 'Unable to connect to CouchDB', event: 'state_database_unreachable' }),
  ]),
  kvledger: ofPeer([
    eventRule({ starts: 'Blocking the commit till snapshot generation completes', event: 'paused' }),
    eventRule({ starts: 'Unblocking the commit', event: 'paused', ended: true }),
  ]),
  'gossip.state': ofPeer([
    eventRule({ starts: 'Failed executing VSCC due to ', event: 'channel_stopped' }),
    eventRule({ starts: 'Block [', has: "] received from gossip wasn't added to payload buffer", event: 'behind' }),
    eventRule({
      starts: '[',
      has: '] Current block height (',
      event: 'behind',
      about: /^\[(?<channel>[^\]]+)\]/,
    }),
    eventRule({ starts: "Wasn't able to get blocks in range ", event: 'behind' }),
    eventRule({ starts: 'Error verifying block with sequence number ', event: 'block_refused' }),
  ]),
  'gossip.channel': ofPeer([
    eventRule({ starts: 'Received fabricated block from ', event: 'block_refused' }),
    eventRule({ starts: 'Failed verifying block', event: 'block_refused' }),
  ]),
  'gossip.service': ofPeer([
    eventRule({
      starts: 'Tried joining channel ',
      event: 'configuration',
      about: /^Tried joining channel (?<channel>\S+)/,
    }),
  ]),
  peer: {
    kind: 'peer',
    rules: ['Failed to load ledger ', 'Failed to load chain '].map((starts) =>
      eventRule({ starts, event: 'channel_stopped', about: /^Failed to load \w+ (?<channel>[^\s(]+)\(/ }),
    ),
  },
  nodeCmd: ofPeer([
    exitRule('stopped', { starts: 'Received signal: ', wanted: isStop }),
    {
      starts: 'Too many requests for ',
      apply: (entry, state) => reportRefusal(entry, state, eventMessage(entry)),
    },
    eventRule({ starts: 'Ledger rebuild: Entering loop ', event: 'paused' }),
    eventRule({ starts: 'Ledger rebuild: Complete', event: 'paused', ended: true }),
  ]),
  chaincode: ofPeer([unavailable('failed to start ')]),
  lifecycle: ofPeer([
    unavailable('could not launch chaincode '),
    unavailable('could not build chaincode '),
    ...approvalRules,
  ]),
  'chaincode.accesscontrol': ofPeer([
    unavailable('TLS is active but chaincode '),
    unavailable('Chaincode ', ' with given certificate hash '),
  ]),
  dockercontroller: ofPeer([
    unavailable('Error building image: '),
    unavailable('create container failed: '),
    unavailable('start-could not start container: '),
    unavailable('Container ', ' has closed its IO channel'),
  ]),
};

/** These lines contain the package or container, but not the chaincode. */
function unavailable(starts: string, has?: string): Rule {
  return eventRule({ starts, ...(has !== undefined && { has }), event: 'chaincode_unavailable' });
}
