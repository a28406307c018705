import type { JsonObject, Kind, Shape } from './jsonToProto.ts';

/**
 * The messages of a block in the JSON of `configtxlator`, with their field numbers in Fabric's protobufs. Nested bytes are decoded to JSON
 * there.
 */

const identity: Shape = () => ({ mspid: [1, 'text'], id_bytes: [2, 'bytes'] });
const signatureHeader: Shape = () => ({ creator: [1, { opaque: identity }], nonce: [2, 'bytes'] });
const chaincodeId: Shape = () => ({ path: [1, 'text'], name: [2, 'text'], version: [3, 'text'] });

// ---- transactions

const version: Shape = () => ({ block_num: [1, 'number'], tx_num: [2, 'number'] });
const read: Shape = () => ({ key: [1, 'text'], version: [2, { message: version }] });
const merkleHashes: Shape = () => ({
  max_degree: [1, 'number'],
  max_level: [2, 'number'],
  max_level_hashes: [3, { list: 'bytes' }],
});
const rangeQuery: Shape = () => ({
  start_key: [1, 'text'],
  end_key: [2, 'text'],
  itr_exhausted: [3, 'flag'],
  raw_reads: [4, { message: () => ({ kv_reads: [1, { list: { message: read } }] }) }],
  reads_merkle_hashes: [5, { message: merkleHashes }],
});
const metadataWrite: Shape = () => ({
  key: [1, 'text'],
  entries: [2, { list: { message: () => ({ name: [1, 'text'], value: [2, 'bytes'] }) } }],
});
const keyValueSet: Shape = () => ({
  reads: [1, { list: { message: read } }],
  range_queries_info: [2, { list: { message: rangeQuery } }],
  writes: [3, { list: { message: () => ({ key: [1, 'text'], is_delete: [2, 'flag'], value: [3, 'bytes'] }) } }],
  metadata_writes: [4, { list: { message: metadataWrite } }],
});
const collectionSet: Shape = () => ({
  collection_name: [1, 'text'],
  hashed_rwset: [2, 'bytes'],
  pvt_rwset_hash: [3, 'bytes'],
});
const namespaceSet: Shape = () => ({
  namespace: [1, 'text'],
  rwset: [2, { opaque: keyValueSet }],
  collection_hashed_rwset: [3, { list: { message: collectionSet } }],
});
const readWriteSet: Shape = () => ({
  data_model: [1, { names: ['KV'] }],
  ns_rwset: [2, { list: { message: namespaceSet } }],
});
const event: Shape = () => ({
  chaincode_id: [1, 'text'],
  tx_id: [2, 'text'],
  event_name: [3, 'text'],
  payload: [4, 'bytes'],
});
const chaincodeAction: Shape = () => ({
  results: [1, { opaque: readWriteSet }],
  events: [2, { opaque: event }],
  response: [3, { message: () => ({ status: [1, 'number'], message: [2, 'text'], payload: [3, 'bytes'] }) }],
  chaincode_id: [4, { message: chaincodeId }],
});
const endorsedAction: Shape = () => ({
  proposal_response_payload: [
    1,
    { opaque: () => ({ proposal_hash: [1, 'bytes'], extension: [2, { opaque: chaincodeAction }] }) },
  ],
  endorsements: [2, { list: { message: () => ({ endorser: [1, { opaque: identity }], signature: [2, 'bytes'] }) } }],
});
const chaincodeSpec: Shape = () => ({
  type: [1, { names: ['UNDEFINED', 'GOLANG', 'NODE', 'CAR', 'JAVA'] }],
  chaincode_id: [2, { message: chaincodeId }],
  input: [
    3,
    { message: () => ({ args: [1, { list: 'bytes' }], decorations: [2, { map: 'bytes' }], is_init: [3, 'flag'] }) },
  ],
  timeout: [4, 'number'],
});
const proposalPayload: Shape = () => ({
  input: [1, { opaque: () => ({ chaincode_spec: [1, { message: chaincodeSpec }] }) }],
  TransientMap: [2, { map: 'bytes' }],
});
const transactionAction: Shape = () => ({
  header: [1, { opaque: signatureHeader }],
  payload: [
    2,
    {
      opaque: () => ({
        chaincode_proposal_payload: [1, { opaque: proposalPayload }],
        action: [2, { message: endorsedAction }],
      }),
    },
  ],
});
const transaction: Shape = () => ({ actions: [1, { list: { message: transactionAction } }] });

// ---- configurations

const principals: Readonly<Record<string, Shape>> = {
  ROLE: () => ({
    msp_identifier: [1, 'text'],
    role: [2, { names: ['MEMBER', 'ADMIN', 'CLIENT', 'PEER', 'ORDERER'] }],
  }),
  ORGANIZATION_UNIT: () => ({
    msp_identifier: [1, 'text'],
    organizational_unit_identifier: [2, 'text'],
    certifiers_identifier: [3, 'bytes'],
  }),
  IDENTITY: identity,
};
const principal: Shape = () => ({
  principal_classification: [1, { names: ['ROLE', 'ORGANIZATION_UNIT', 'IDENTITY', 'ANONYMITY', 'COMBINED'] }],
  principal: [2, { chosen: (of) => principals[String(of['principal_classification'])] ?? null }],
});
const signatureRule: Shape = () => ({
  signed_by: [1, 'choice'],
  n_out_of: [2, { message: () => ({ n: [1, 'number'], rules: [2, { list: { message: signatureRule } }] }) }],
});
const signaturePolicy: Shape = () => ({
  version: [1, 'number'],
  rule: [2, { message: signatureRule }],
  identities: [3, { list: { message: principal } }],
});
const implicitPolicy: Shape = () => ({ sub_policy: [1, 'text'], rule: [2, { names: ['ANY', 'ALL', 'MAJORITY'] }] });
const policy: Shape = () => ({
  type: [1, 'number'],
  value: [2, { chosen: (of) => (of['type'] === 1 ? signaturePolicy : of['type'] === 3 ? implicitPolicy : null) }],
});

const unit: Shape = () => ({ certificate: [1, 'bytes'], organizational_unit_identifier: [2, 'text'] });
const memberships: Shape = () => ({
  name: [1, 'text'],
  root_certs: [2, { list: 'bytes' }],
  intermediate_certs: [3, { list: 'bytes' }],
  admins: [4, { list: 'bytes' }],
  revocation_list: [5, { list: 'bytes' }],
  organizational_unit_identifiers: [7, { list: { message: unit } }],
  crypto_config: [
    8,
    { message: () => ({ signature_hash_family: [1, 'text'], identity_identifier_hash_function: [2, 'text'] }) },
  ],
  tls_root_certs: [9, { list: 'bytes' }],
  tls_intermediate_certs: [10, { list: 'bytes' }],
  fabric_node_ous: [
    11,
    {
      message: () => ({
        enable: [1, 'flag'],
        client_ou_identifier: [2, { message: unit }],
        peer_ou_identifier: [3, { message: unit }],
        admin_ou_identifier: [4, { message: unit }],
        orderer_ou_identifier: [5, { message: unit }],
      }),
    },
  ],
});
const raftConsenter: Shape = () => ({
  host: [1, 'text'],
  port: [2, 'number'],
  client_tls_cert: [3, 'bytes'],
  server_tls_cert: [4, 'bytes'],
});
const raftOptions: Shape = () => ({
  tick_interval: [1, 'text'],
  election_tick: [2, 'number'],
  heartbeat_tick: [3, 'number'],
  max_inflight_blocks: [4, 'number'],
  snapshot_interval_size: [5, 'number'],
});
const raft: Shape = () => ({
  consenters: [1, { list: { message: raftConsenter } }],
  options: [2, { message: raftOptions }],
});
const bftConsenter: Shape = () => ({
  id: [1, 'number'],
  host: [2, 'text'],
  port: [3, 'number'],
  msp_id: [4, 'text'],
  identity: [5, 'bytes'],
  client_tls_cert: [6, 'bytes'],
  server_tls_cert: [7, 'bytes'],
});
const addresses: Shape = () => ({ addresses: [1, { list: 'text' }] });
const named: Shape = () => ({ name: [1, 'text'] });

/** Configuration values by name, in any group. */
const VALUES: Readonly<Record<string, Shape>> = {
  ACLs: () => ({ acls: [1, { map: { message: () => ({ policy_ref: [1, 'text'] }) } }] }),
  AnchorPeers: () => ({
    anchor_peers: [1, { list: { message: () => ({ host: [1, 'text'], port: [2, 'number'] }) } }],
  }),
  BatchSize: () => ({
    max_message_count: [1, 'number'],
    absolute_max_bytes: [2, 'number'],
    preferred_max_bytes: [3, 'number'],
  }),
  BatchTimeout: () => ({ timeout: [1, 'text'] }),
  BlockDataHashingStructure: () => ({ width: [1, 'number'] }),
  Capabilities: () => ({ capabilities: [1, { map: { message: () => ({}) } }] }),
  ChannelCreationPolicy: policy,
  ChannelRestrictions: () => ({ max_count: [1, 'number'] }),
  ConsensusType: () => ({
    type: [1, 'text'],
    metadata: [2, { chosen: (of) => (of['type'] === 'etcdraft' || of['type'] === 'kafka' ? raft : null) }],
    state: [3, { names: ['STATE_NORMAL', 'STATE_MAINTENANCE'] }],
  }),
  Consortium: named,
  Endpoints: addresses,
  HashingAlgorithm: named,
  KafkaBrokers: () => ({ brokers: [1, { list: 'text' }] }),
  MSP: () => ({
    type: [1, 'number'],
    config: [2, { chosen: (of) => (of['type'] === 0 ? memberships : null) }],
  }),
  OrdererAddresses: addresses,
  Orderers: () => ({ consenter_mapping: [1, { list: { message: bftConsenter } }] }),
};

const valueOf = (name: string): Kind => ({
  message: () => ({
    version: [1, 'number'],
    value: [2, { opaque: VALUES[name] ?? (() => ({})) }],
    mod_policy: [3, 'text'],
  }),
});
const group: Shape = () => ({
  version: [1, 'number'],
  groups: [2, { map: { message: group } }],
  values: [3, { map: valueOf }],
  policies: [
    4,
    { map: { message: () => ({ version: [1, 'number'], policy: [2, { message: policy }], mod_policy: [3, 'text'] }) } },
  ],
  mod_policy: [5, 'text'],
});
const configUpdate: Shape = () => ({
  config_update: [
    1,
    {
      opaque: () => ({
        channel_id: [1, 'text'],
        read_set: [2, { message: group }],
        write_set: [3, { message: group }],
        isolated_data: [5, { map: 'bytes' }],
      }),
    },
  ],
  signatures: [
    2,
    { list: { message: () => ({ signature_header: [1, { opaque: signatureHeader }], signature: [2, 'bytes'] }) } },
  ],
});
const configuration: Shape = () => ({
  config: [1, { message: () => ({ sequence: [1, 'number'], channel_group: [2, { message: group }] }) }],
  last_update: [2, { message: envelope }],
});

// ---- envelopes

const [CONFIG, CONFIG_UPDATE, ENDORSER_TRANSACTION, ORDERER_TRANSACTION] = [1, 2, 3, 4];
const CONTENTS: ReadonlyMap<unknown, Shape> = new Map([
  [CONFIG, configuration],
  [CONFIG_UPDATE, configUpdate],
  [ENDORSER_TRANSACTION, transaction],
  // A system channel uses this transaction type to create a channel.
  [ORDERER_TRANSACTION, () => envelope()],
]);

const channelHeader: Shape = () => ({
  type: [1, 'number'],
  version: [2, 'number'],
  timestamp: [3, 'time'],
  channel_id: [4, 'text'],
  tx_id: [5, 'text'],
  epoch: [6, 'number'],
  extension: [
    7,
    {
      chosen: (of) =>
        of['type'] === ENDORSER_TRANSACTION ? () => ({ chaincode_id: [2, { message: chaincodeId }] }) : null,
    },
  ],
  tls_cert_hash: [8, 'bytes'],
});
const payload: Shape = () => ({
  header: [
    1,
    {
      message: () => ({
        channel_header: [1, { opaque: channelHeader }],
        signature_header: [2, { opaque: signatureHeader }],
      }),
    },
  ],
  data: [2, { chosen: (of) => CONTENTS.get(typeIn(of)) ?? null }],
});

/** A `common.Envelope`. */
export const envelope: Shape = () => ({ payload: [1, { opaque: payload }], signature: [2, 'bytes'] });

/** `header.channel_header.type` of a payload. */
function typeIn(of: JsonObject): unknown {
  const header = of['header'] as { channel_header?: { type?: unknown } } | undefined;
  return header?.channel_header?.type;
}
