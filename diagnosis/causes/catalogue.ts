import type { Subject } from './entry.ts';
import { CALIPER } from './subjects/caliper.ts';
import { CHAINCODE } from './subjects/chaincode.ts';
import { CHANNELS } from './subjects/channels.ts';
import { CLIENTS } from './subjects/clients.ts';
import { CONNECTIONS } from './subjects/connections.ts';
import { CONTRACT_LIBRARIES } from './subjects/contractLibraries.ts';
import { COUCHDB } from './subjects/couchDb.ts';
import { DEFECTS } from './subjects/defects.ts';
import { DOCKER } from './subjects/docker.ts';
import { ENDORSEMENT } from './subjects/endorsement.ts';
import { EXPLORER } from './subjects/explorer.ts';
import { FABRIC_CA } from './subjects/fabricCa.ts';
import { IDENTITIES } from './subjects/identities.ts';
import { LEDGER } from './subjects/ledger.ts';
import { LIFECYCLE } from './subjects/lifecycle.ts';
import { OLD_RELEASES } from './subjects/oldReleases.ts';
import { OLDER_SDKS } from './subjects/olderSdks.ts';
import { ORDERING } from './subjects/ordering.ts';
import { KAFKA } from './subjects/kafka.ts';
import { KUBERNETES } from './subjects/kubernetes.ts';
import { OWN_ORDERER } from './subjects/ownOrderer.ts';
import { PRIVATE_DATA } from './subjects/privateData.ts';
import { ROLES } from './subjects/roles.ts';
import { STARTUP } from './subjects/startup.ts';
import { SHELL_AND_BUILDS } from './subjects/shellAndBuilds.ts';
import { TLS } from './subjects/tls.ts';
import { VALIDATION } from './subjects/validation.ts';

/** The catalogue of causes, by the headings of the reference page. */
export const SUBJECTS: Readonly<Record<string, Subject>> = {
  'Start of a node or command': STARTUP,
  Ledger: LEDGER,
  CouchDB: COUCHDB,
  'Building and running chaincode': CHAINCODE,
  'The chaincode libraries for Go, Node.js and Java': CONTRACT_LIBRARIES,
  'Chaincode lifecycle': LIFECYCLE,
  'Endorsement, gateway and discovery': ENDORSEMENT,
  'Ordering service': ORDERING,
  'FTL’s orderer': OWN_ORDERER,
  'Ordering on Kafka': KAFKA,
  'Channel configuration and osnadmin': CHANNELS,
  Validation: VALIDATION,
  'Private data and gossip': PRIVATE_DATA,
  'Committer and endorsers': ROLES,
  'Identities and access': IDENTITIES,
  'Fabric CA': FABRIC_CA,
  'The peer command and the SDKs': CLIENTS,
  'The older SDKs for Go, Node.js, Java and Python': OLDER_SDKS,
  Caliper: CALIPER,
  'Hyperledger Explorer': EXPLORER,
  'Fabric 1.4 to 2.1, and the old chaincode lifecycle': OLD_RELEASES,
  'Known defects of Fabric': DEFECTS,
  TLS: TLS,
  'Connections and limits': CONNECTIONS,
  'Docker and Compose': DOCKER,
  Kubernetes: KUBERNETES,
  'The shell and build tools': SHELL_AND_BUILDS,
};

export const CAUSE_ENTRIES = Object.values(SUBJECTS).flatMap((subject) => Object.entries(subject));

const PEER_SUBJECTS: readonly Subject[] = [LEDGER, COUCHDB, ROLES, DEFECTS, DOCKER, KUBERNETES];

/** Whether an entry is about the peer that returns the error, and not about the request. */
export const isAboutPeer = (id: string | undefined): boolean =>
  id !== undefined && PEER_SUBJECTS.some((subject) => id in subject);
