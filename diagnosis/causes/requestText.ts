/**
 * Messages that quote a part of a request, such as a chaincode name, a channel, an MSP ID or a key. A client can put any text there,
 * including text that seems to end the name. It cannot remove the node's own words around the quotation, so those words decide which causes
 * are possible.
 */
const QUOTING: readonly (readonly [words: RegExp, ...causes: string[]])[] = [
  [/No metadata was found for chaincode |could not find chaincode with name /, 'chaincode_not_defined'],
  [/(?:^|[:,] )chaincode \S+ not found|namespace .{1,4096} is not defined/, 'chaincode_not_defined'],
  [/and try again: chaincode (?!definition for )/, 'chaincode_not_defined', 'definition_changed'],
  [/make sure the chaincode (?![\w.+-]+ has been successfully )/, 'chaincode_not_defined'],
  [/\[(?:discovery\.|cc)lifecycle\] Chaincode |Requested Metadata for non-existent channel /, 'peer_lacks_channel'],
  [
    /Failed constructing descriptor for chaincode /,
    'chaincode_not_defined',
    'no_peer_combination',
    'endorsers_unavailable',
  ],
  [/no peers available to evaluate chaincode |failed to find any endorsing peers for org/, 'endorsers_unavailable'],
  [/could not get last config for channel |(?:Invalid chain|Unknown channel) ID, /, 'peer_lacks_channel'],
  [/(?:^|[:,] )channel .{1,4096} not found|failed to find ledger for channel/, 'peer_lacks_channel'],
  [/got query for channel (?!\S+ from \S+ but it isn't eligible)| but it doesn't exist/, 'discovery_denied'],
  [
    /\] Could not get message processor for |^\[channel: (?![\w.-]*\] )/,
    'orderer_lacks_channel',
    'orderer_not_consenter',
  ],
  [/\bMSP .{1,4096} is (?:not defined on channel|unknown)|expected MSP ID \S+, received /, 'msp_unknown'],
  [/incorrectly computed txid|invalid txid\. got/, 'transaction_id_wrong'],
  [/Unmapped (?:channelless )?policy for |Requested function .{1,4096} not found/, 'acl_denied'],
  [/Failed to (?:get (?:transaction with id|block (?:hash|for txID))|parse block number) /, 'not_in_ledger'],
  [/invalid (?:chaincode name|chaincode version|collection name|label) /, 'definition_name_invalid', 'package_invalid'],
  [/ not defined in the collection config|collection \S+\/.{1,4096} could not be found/, 'collection_unknown'],
  [/invalid key \[| is not valid for the CouchDB state database/, 'couchdb_reserved_name'],
  [/duplicate namespace |Dropping transaction for non-existent channel |Another request pending for this CC/],
  [/The query \[/, 'couchdb_no_index'],
];

export const CAUSES_OF_REQUESTS: readonly string[] = QUOTING.flatMap(([, ...causes]) => causes);

/** The IDs of the causes that a message may have; null if it does not quote a request. */
export function causesOfRequest(text: string): readonly string[] | null {
  const found = QUOTING.filter(([words]) => words.test(text));
  return found.length === 0 ? null : found.flatMap(([, ...causes]) => causes);
}
