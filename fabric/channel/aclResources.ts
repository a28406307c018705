const READERS = '/Channel/Application/Readers';
const WRITERS = '/Channel/Application/Writers';

/**
 * Default policies of a channel's resources, which apply unless its configuration sets others (Fabric,
 * `core/aclmgmt/defaultaclprovider.go`). `lscc/Deploy` and `lscc/Upgrade` have none, because the proposal's own check covers them.
 */
export const CHANNEL_DEFAULTS: Readonly<Record<string, string>> = {
  '_lifecycle/CommitChaincodeDefinition': WRITERS,
  '_lifecycle/QueryChaincodeDefinition': WRITERS,
  '_lifecycle/QueryChaincodeDefinitions': WRITERS,
  '_lifecycle/CheckCommitReadiness': WRITERS,
  'lscc/ChaincodeExists': READERS,
  'lscc/GetDeploymentSpec': READERS,
  'lscc/GetChaincodeData': READERS,
  'lscc/GetInstantiatedChaincodes': READERS,
  'lscc/GetCollectionsConfig': READERS,
  'qscc/GetChainInfo': READERS,
  'qscc/GetBlockByNumber': READERS,
  'qscc/GetBlockByHash': READERS,
  'qscc/GetTransactionByID': READERS,
  'qscc/GetBlockByTxID': READERS,
  'cscc/GetConfigBlock': READERS,
  'cscc/GetChannelConfig': READERS,
  'peer/Propose': WRITERS,
  'peer/ChaincodeToChaincode': WRITERS,
  'event/Block': READERS,
  'event/FilteredBlock': READERS,
  'gateway/CommitStatus': READERS,
  'gateway/ChaincodeEvents': READERS,
  'gateway/Submit': WRITERS,
};

/**
 * Resources that a peer's own organisation controls, whatever a channel's configuration says, with the required role of the local MSP.
 */
const LOCAL_DEFAULTS: Readonly<Record<string, 'Admins' | 'Members'>> = {
  '_lifecycle/InstallChaincode': 'Admins',
  '_lifecycle/QueryInstalledChaincode': 'Admins',
  '_lifecycle/GetInstalledChaincodePackage': 'Admins',
  '_lifecycle/QueryInstalledChaincodes': 'Admins',
  '_lifecycle/ApproveChaincodeDefinitionForMyOrg': 'Admins',
  '_lifecycle/QueryApprovedChaincodeDefinition': 'Admins',
  '_lifecycle/QueryApprovedChaincodeDefinitions': 'Admins',
  'snapshot/submitrequest': 'Admins',
  'snapshot/cancelrequest': 'Admins',
  'snapshot/listpending': 'Admins',
  'lscc/Install': 'Admins',
  'lscc/GetInstalledChaincodes': 'Admins',
  'cscc/JoinChain': 'Admins',
  'cscc/JoinChainBySnapshot': 'Admins',
  'cscc/JoinBySnapshotStatus': 'Admins',
  'cscc/GetChannels': 'Members',
};

/** Role that the local MSP requires for a resource; null if the channel decides. */
export function localPolicyFor(resource: string): 'Admins' | 'Members' | null {
  return Object.hasOwn(LOCAL_DEFAULTS, resource) ? (LOCAL_DEFAULTS[resource] as 'Admins' | 'Members') : null;
}

/** The policies that control access to a channel's resources. */
export class AccessControlList {
  /** Resource to absolute path of a policy, from the configuration. */
  readonly configured: ReadonlyMap<string, string>;

  /** @param entries resource to policy. A policy name without a path belongs to the application; an entry without a policy is ignored. */
  constructor(entries: Iterable<readonly [string, string]>) {
    const configured = new Map<string, string>();
    for (const [resource, policy] of entries) {
      if (policy !== '') {
        configured.set(resource, policy.startsWith('/') ? policy : `/Channel/Application/${policy}`);
      }
    }
    this.configured = configured;
  }

  /** Path of the policy for a resource of the channel. Null if there is none; access is then always denied. */
  policyFor(resource: string): string | null {
    const configured = this.configured.get(resource);
    if (configured !== undefined) {
      return configured;
    }
    return Object.hasOwn(CHANNEL_DEFAULTS, resource) ? (CHANNEL_DEFAULTS[resource] as string) : null;
  }
}
