/** A line by its logger (or all loggers), the start of its message, and further words in it. Like rules, without characters that JSON escapes. */
type Line = readonly [logger: string, starts: string, has?: string];

const ANY = '';

/** These lines often give the reason for a failure that another line reports. */
export const COUNTED_LINES: readonly Line[] = [
  ['grpc', '', 'addrConn.createTransport failed to connect'],
  ['discovery.acl', 'failed deserializing identity', 'MSP  is not defined on channel'],
  ['gossip.privdata', 'Do not know any peer in the channel'],
  ['gossip.privdata', 'Failed fetching private data from remote peers'],
];

/** Warnings and errors that give no event on purpose. The reference page lists them. Rules take precedence. */
export const IGNORED_LINES: readonly { readonly reason: string; readonly lines: readonly Line[] }[] = [
  {
    reason: 'A caller closed its stream, as clients do after each transaction.',
    lines: [
      [ANY, 'Error reading from ', 'context canceled'],
      [ANY, 'Error sending to '],
      [ANY, '[channel: ', '] Error sending to '],
      ['orderer.common.cluster', 'Stream read from ', 'context canceled'],
      [ANY, 'Encountered an error reading from deliver stream: ', 'context canceled'],
      ['gossip.comm', 'Got error, aborting: '],
    ],
  },
  {
    reason: 'The validation code of the transaction says the same.',
    lines: [
      ['vscc', 'VSCC error: '],
      ['vscc', 'Endorsement policy failure for transaction '],
      ['committer.txvalidator', 'Invalid transaction with index '],
      ['committer.txvalidator', 'GetInfoForValidate for txId '],
      ['committer.txvalidator', 'Unable to get chaincode data from ledger for txid '],
    ],
  },
  { reason: 'FTL only counts the line, as a possible clue.', lines: COUNTED_LINES },
  {
    reason: 'Another line about the same failure gives a record.',
    lines: [
      ['viperutil', 'Unable to open the config file'],
      ['aclmgmt', 'Ignored key-value pairs with non-string keys'],
      ['gateway', 'ProposalResponsePayloads do not match'],
      ['gateway.responsechecker', 'Compared to the initial endorser'],
      ['gossip.state', 'Got error while committing'],
      ['gossip.service', 'failed to distribute private collection'],
      ['gossip.gossip', 'Failed sending to ', ' error: timed out'],
      ['BlockReceiver', 'Encountered an error reading from deliver stream'],
      ['BlockReceiver', 'Orderer hung up without sending status'],
      ['BlockReceiver', 'Got error while attempting to receive blocks'],
      ['gossip.comm', 'Authentication failed: ', 'failed classifying identity'],
      ['gossip.gossip', 'Message ', " isn't valid"],
      ['gossip.gossip', 'No such channel '],
      ['gossip.gossip', 'Failed obtaining gossipChannel of '],
      ['gossip.gossip', 'Deep probe of '],
      ['gossip.discovery', 'Entering '],
      ['gossip.discovery', 'Exiting'],
      ['gossip.discovery', "Haven't heard from "],
      ['dockercontroller', 'Build Output:'],
      ['orderer.common.cluster', 'Handling of Submit() from '],
      ['orderer.common.cluster.step', 'Send of ', ' but failed due to '],
      ['common.deliver', 'Aborting deliver for request because the backing consensus'],
      ['BFTCensorshipMonitor', '[', '] block censorship timeout ('],
      [ANY, 'peer is a static leader, ignoring '],
    ],
  },
  {
    reason:
      'Healthy nodes log it: when they start or stop, join a channel, elect a leader, apply a configuration or renew a connection.',
    lines: [
      ['grpc', '', 'Adjusting keepalive ping interval'],
      ['grpc', '', 'too_many_pings'],
      ['gateway', 'Failed to close connection to '],
      ['gossip.comm', '', 'Could not acquire policy manager for channel'],
      ['gossip.comm', '', 'timed out waiting for connection message'],
      ['container', 'failed to stop chaincode', 'instance has not been started'],
      ['lifecycle', 'could not stop chaincode ', 'instance has not been started'],
      ['gossip.gossip', 'StateInfo message ', "PKIID wasn't found"],
      ['lifecycle', 'no metadata found on channel ', 'could not get channel config'],
      ['nodeCmd', 'peer.chaincodeListenAddress is not set'],
      [ANY, '`peer.authentication.timewindow` not set'],
      [ANY, 'Configuration key peer.gossip.pvtData.'],
      ['chaincode', 'chaincode.logging.', 'has invalid log level . defaulting'],
      [ANY, 'General.Genesis'],
      ['orderer.common.server', 'The cluster shares the client-facing listener'],
      [ANY, 'Config defines both orderer org specific endpoints and global endpoints'],
      [ANY, 'Normal message was validated against '],
      [ANY, 'Config message was validated against '],
      ['orderer.consensus.etcdraft', 'Reconfiguration transaction forwarded successfully'],
      ['orderer.consensus.etcdraft', 'could not read config metadata: %!s('],
      ['orderer.consensus.etcdraft', 'Snapshot is at block [', 'no sync needed'],
      ['orderer.consensus.etcdraft', 'Raft entries prior to '],
      ['orderer.consensus.etcdraft', '', ' cannot campaign at term '],
      ['orderer.consensus.smartbft.chain', 'Could not synchronize with remote ', 'already at target height'],
      ['orderer.consensus.smartbft.consensus', 'Node ', ' got viewChange message '],
      ['orderer.consensus.smartbft.consensus', 'Node ', 'ViewData signed by '],
      ['orderer.consensus.smartbft.consensus', '', ', expected view '],
      ['orderer.consensus.smartbft.consensus', 'Got request from ', ' but the leader is '],
      ['orderer.consensus.smartbft.consensus', 'Heartbeat timeout expired, but current leader'],
      ['orderer.consensus.smartbft.consensus', 'Error during remove of request '],
    ],
  },
];

const LINES = IGNORED_LINES.flatMap(({ lines }) => lines);

/** @param at the offset of the message in the raw line */
export function isIgnored(line: string, logger: string, at: number, lines: readonly Line[] = LINES): boolean {
  return lines.some(
    ([wanted, starts, has]) =>
      (wanted === ANY || wanted === logger) &&
      line.startsWith(starts, at) &&
      (has === undefined || line.includes(has, at)),
  );
}
