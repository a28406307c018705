/** Words that stand in everything which some account must not see. */
export const MARKERS = {
  /** In the name of each channel but `OPEN_CHANNEL`. */
  channel: 'markedchannel',
  /** The chaincode of these channels. */
  chaincode: 'markedchaincode',
  /** In what any node logs about one of these channels. */
  channelLog: 'markedline',
  /** In what the peers of Org2 log. */
  nodeLog: 'markedlog',
  /** Of the transactions that Org2 started. */
  client: 'markedclient',
  function: 'markedfunction',
  key: 'markedkey',
  error: 'markederror',
  query: 'markedquery',
  span: 'markedspan',
  value: 'markedvalue',
  /** What the transactions of Org1 wrote. */
  org1Value: 'markedwritten',
} as const;
export type Marker = keyof typeof MARKERS;

/** Words in the names of an organisation that is on no open channel. */
export const STRANGER_MARKERS = {
  /** In its MSP ID. */
  organization: 'markedorg',
  /** In the names of its peers. */
  peer: 'markedpeer',
  /** In their addresses. */
  address: 'markedhost',
} as const;

export const OPEN_CHANNEL = 'open';
