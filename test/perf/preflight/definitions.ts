import { CHAINCODE, CHANNEL, COLLECTION } from '../faults/topology.ts';

/** The differences from the committed definition. */
export interface DefinitionCase {
  readonly name?: string;
  readonly version?: string;
  readonly sequence?: number;
  readonly flags?: readonly string[];
  readonly collections?: readonly object[];
  /** The organisations that have approved when `ftl preflight` runs. By default, all. */
  readonly approvers?: readonly string[];
}

export const TERMS = { ...COLLECTION, blockToLive: 0, memberOnlyRead: true, memberOnlyWrite: true };
export const COMMITTED: DefinitionCase = { sequence: 2, version: '1.0' };

export function definitionFlags(definition: DefinitionCase, collectionsFile: string): string[] {
  const { name = CHAINCODE, version = '1.1', sequence = 3, flags = [], collections } = definition;
  const file = collections?.length === 0 ? [] : ['--collections-config', collectionsFile];
  return ['-C', CHANNEL, '--name', name, '--version', version, '--sequence', String(sequence), ...file, ...flags];
}

const policy = (text: string): DefinitionCase => ({ flags: ['--signature-policy', text] });
const terms = (change: object): DefinitionCase => ({ collections: [{ ...TERMS, ...change }] });

export const DEFINITION_CASES: Record<string, DefinitionCase> = {
  definition_new_version: {},
  definition_one_approval: { approvers: ['Org1'] },
  definition_without_endorsers_approval: { approvers: ['Org1', 'Org3'] },
  definition_new_chaincode: {
    name: 'second',
    sequence: 1,
    approvers: [],
    ...policy("AND('Org1MSP.peer','Org3MSP.peer')"),
  },
  definition_sequence_skipped: { sequence: 4 },
  definition_sequence_repeated: { sequence: 2 },
  definition_invalid_version: { version: '1/1' },
  definition_system_name: { name: 'qscc', sequence: 1 },
  definition_init_required: { flags: ['--init-required'] },
  definition_unknown_plugin: { flags: ['-E', 'other'] },
  definition_policy_equivalent: policy("OutOf(2,'Org1MSP.member','Org2MSP.member','Org3MSP.member')"),
  definition_policy_of_all: { ...policy("AND('Org1MSP.peer','Org2MSP.peer','Org3MSP.peer')"), approvers: [] },
  definition_policy_of_fixed_endorsers: policy("AND('Org1MSP.peer','Org2MSP.peer')"),
  definition_policy_of_unknown_msp: policy("AND('Org1MSP.peer','Org2.peer')"),
  definition_policy_path_missing: { flags: ['--channel-config-policy', '/Channel/Application/Endorsers'] },
  collection_added: { collections: [TERMS, { ...TERMS, name: 'offers', blockToLive: 100 }] },
  collection_forgotten: { collections: [] },
  collection_lifetime_changed: terms({ blockToLive: 10 }),
  collection_of_unknown_msp: terms({ policy: "OR('Org1MSP.member','Org9MSP.member')" }),
  collection_policy_with_and: terms({ policy: "AND('Org1MSP.member','Org2MSP.member')" }),
  collection_counts_swapped: terms({ requiredPeerCount: 2, maxPeerCount: 1 }),
  collection_without_writer: terms({ policy: "OR('Org1MSP.member','Org3MSP.member')" }),
  collection_needs_too_many_peers: terms({ requiredPeerCount: 5, maxPeerCount: 5 }),
};
