import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import { isBft } from './bftLayout.ts';
import {
  type ChaincodeLayout,
  type ChannelLayout,
  endorsingPeers,
  type Layout,
  type OrganizationLayout,
} from './layout.ts';
import type { NetworkFolder } from './networkFolder.ts';
import { HOST } from './ports.ts';
import { sampleOf } from './samples.ts';

/** Tape replaces `uuid` and `randomNumber1_1000` for each transaction. */
const SAMPLE_ARGS = ['CreateAsset', 'uuid', 'tape', 'randomNumber1_1000'];
const BFT_NOTE =
  '# Choose the BFT leader, which `ftl network status` marks. A follower forwards a transaction only after requestForwardTimeout.\n';

/**
 * Returns the configuration of the load generator Tape for a chaincode, endorsed by the first peer of each organisation. Paths are relative
 * to the network folder, because Tape resolves them from the working directory.
 * @param chaincode for chaincodes other than the sample, users must add the arguments
 */
export function tapeConfig(
  folder: NetworkFolder,
  { organizations }: Layout,
  channel: ChannelLayout,
  chaincode: ChaincodeLayout,
): string {
  const members = organizations.filter(({ name }) => channel.organizations.includes(name));
  const [orderer, ...others] = organizations.flatMap((one) => nodesOf(folder, one, one.orderers));
  const peers = members.flatMap((one) => nodesOf(folder, one, endorsingPeers(one)).slice(0, 1));
  const [client] = members;
  const text = stringify(
    {
      endorsers: peers,
      committers: peers,
      commitThreshold: peers.length,
      orderer,
      policyFile: relative(folder.path, folder.tape(channel.name).policy),
      channel: channel.name,
      chaincode: chaincode.name,
      args: sampleOf(chaincode) === 'assets' ? SAMPLE_ARGS : [],
      ...(client === undefined ? {} : clientEntries(folder, client)),
      num_of_conn: 4,
      client_per_conn: 10,
    },
    { aliasDuplicateObjects: false },
  );
  const alternatives = others.map((other) => `# orderer: ${JSON.stringify(other)}\n`).join('');
  const bftNote = isBft(channel) ? BFT_NOTE : '';
  return others.length === 0 ? text : `${text}${bftNote}# Tape sends to one orderer. The others are:\n${alternatives}`;
}

/** Returns the endorsement policy for Tape in Rego. It requires all organisations. */
export function tapePolicy({ organizations }: ChannelLayout): string {
  const rules = organizations.map((name) => `  input[_] == ${JSON.stringify(name)}\n`);
  return `package tape\n\ndefault allow = false\n\nallow {\n${rules.join('')}}\n`;
}

function clientEntries(folder: NetworkFolder, organization: OrganizationLayout): object {
  const { msp } = folder.organization(organization).user('User1');
  return {
    mspid: organization.mspId,
    private_key: relative(folder.path, join(msp, 'keystore', 'priv_sk')),
    sign_cert: relative(folder.path, join(msp, 'signcerts', `User1@${organization.domain}-cert.pem`)),
  };
}

function nodesOf(
  folder: NetworkFolder,
  organization: OrganizationLayout,
  nodes: readonly { readonly host: string; readonly port: number }[],
): object[] {
  return nodes.map(({ host, port }) => ({
    addr: `${HOST}:${port}`,
    ssl_target_name_override: host,
    org: organization.name,
    tls_ca_cert: relative(folder.path, folder.organization(organization).tlsCaCertificate),
  }));
}
