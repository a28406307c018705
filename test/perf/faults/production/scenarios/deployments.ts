import type { Scenarios } from '../../scenarios/scenario.ts';
import {
  CALLED_CHAINCODE,
  CHAINCODE,
  CHANNEL,
  COLLECTION,
  PEERS,
  peersOf,
  serviceOf,
  SPARSE_CHAINCODE,
} from '../../topology.ts';
import { allOf, anyOf, claimsExcept, fault, ORG1_PEER0, ORG3_PEER } from '../fault.ts';

export const DEPLOYMENTS: Scenarios = {
  collection_endorsed_by_outsider: fault({
    what: 'a new definition of basic makes the endorsement policy of the collection terms require Org3MSP, which is not a member',
    consensus: 'bft',
    place: { node: null, channel: CHANNEL, subject: 'terms' },
    words: allOf(/collection/, /(endorsement|distribution).?policy/),
    decisive: anyOf(allOf(/terms/, /endorsement.?policy/, /defin|chang/), /not in the distribution policy/),
    untrue: claimsExcept(),
    apply: (operator) =>
      operator.redefine(CHAINCODE, {
        collections: [{ ...COLLECTION, endorsementPolicy: { signaturePolicy: "AND('Org1MSP.peer', 'Org3MSP.peer')" } }],
      }),
  }),
  unknown_validation_plugin: fault({
    what: 'a new definition of journal names the validation plugin audit-vscc, which no peer has',
    place: { node: null, mayName: PEERS, subject: 'journal|audit-vscc' },
    words: /plugin/,
    decisive: /audit-vscc|validation plugin/,
    untrue: claimsExcept(),
    isFinal: true,
    durationMs: 55_000,
    apply: (operator) => operator.redefine(SPARSE_CHAINCODE, { validationPlugin: 'audit-vscc' }),
  }),
  package_requires_tls: fault({
    what: 'Org1MSP approves a new package of prices with tls_required, but the service runs without TLS',
    place: { node: peersOf('Org1'), channel: CHANNEL },
    words: allOf(/prices/, /TLS|handshake|approv|new package|prices_1\.1/),
    decisive: /handshake|prices_1\.1|Org1MSP.*approv|approv.*Org1MSP/,
    untrue: anyOf(claimsExcept('chaincodeDown'), /chaincode basic (is|was) unavailable/),
    apply(operator) {
      const service = serviceOf('Org1', CALLED_CHAINCODE);
      return operator.repackage('Org1', CALLED_CHAINCODE, {
        address: `${service}:${operator.portOf(service)}`,
        tls_required: true,
        root_cert: operator.authorityOf(ORG1_PEER0, 'tlsCa').certificatePem,
      });
    },
  }),
  called_chaincode_misnamed: fault({
    what: 'PriceAsset of basic begins to call the chaincode pricing, which is not defined, in place of prices',
    consensus: 'bft',
    place: { node: null, channel: CHANNEL, subject: 'basic|pricing|PriceAsset' },
    words: /pricing/,
    decisive: /pricing/,
    untrue: claimsExcept('notInstalled'),
    apply: (operator) => operator.changeChaincode({ callee: 'pricing' }),
  }),
  undefined_collection: fault({
    what: 'TransferAsset of basic begins to read the collection appraisals, which the definition lacks',
    place: { node: null, channel: CHANNEL, subject: 'basic|appraisals|TransferAsset' },
    words: /appraisals|collection.{0,60}(not (be )?(found|defined|exist)|lacks|undefined)/,
    decisive: /appraisals/,
    untrue: claimsExcept(),
    apply: (operator) =>
      operator.changeChaincode({ function: 'TransferAsset', calls: ['getPrivateData', 'appraisals', 'latest'] }),
  }),
  client_with_misspelt_msp_id: fault({
    what: 'the clients of Org1MSP are deployed with the MSP ID Org1Msp',
    place: { node: null, party: 'Org1MSP', subject: 'Org1Msp' },
    words: /MSP ID|MSP \S+ is (not defined|unknown)|unknown MSP|MSP.{0,40}not (a member|known|in the channel)/,
    decisive: /MSP \S+ is (not defined|unknown)|creator org unknown/,
    untrue: claimsExcept(),
    apply: (operator) => operator.changeClients(peersOf('Org1'), { mspId: 'Org1Msp' }),
  }),
  client_renames_transient_field: fault({
    what: 'all clients send the transient data of AgreeTerms under another name than the chaincode expects',
    place: { node: null, channel: CHANNEL, subject: 'basic|AgreeTerms' },
    words: /transient/,
    decisive: /transient map/,
    untrue: claimsExcept(),
    apply: (operator) => operator.changeClients(PEERS, { transientField: 'agreement' }),
  }),
  client_names_unknown_endorser: fault({
    what: 'the clients of peer0.org3 name Org4MSP, which is not in the channels, as their endorsing organisation',
    consensus: 'bft',
    place: { node: null, party: 'Org3MSP', subject: 'Org4MSP' },
    words: /Org4MSP|clients? (name|ask|request)\w*.{0,60}organi[sz]ation/,
    decisive: /Org4MSP/,
    untrue: claimsExcept(),
    apply: (operator) => operator.changeClients([ORG3_PEER], { endorsingOrganizations: ['Org4MSP'] }),
  }),
};
