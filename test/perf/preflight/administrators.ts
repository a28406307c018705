import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HOST } from '#localnet/ports.ts';
import type { GoTools } from '../../interop/goTools.ts';
import { PeerCommand } from '../../interop/peerCommand.ts';
import type { FaultNetwork } from '../faults/network.ts';
import { CHANNEL, ORGANIZATIONS, PEERS, peersOf, serviceOf } from '../faults/topology.ts';
import { type Tree, valueAt } from './configJson.ts';

export const ALL_SIGNERS = ['Orderer', ...ORGANIZATIONS];
/** Go's error message, or null if Go accepted the request. */
export type Refusal = string | null;

/** Makes, signs and sends changes. It uses only Go's commands, so that no mistake of FTL's can enter the truth. */
export class Administrators {
  readonly #go: GoTools;
  readonly #network: FaultNetwork;

  constructor(go: GoTools, network: FaultNetwork) {
    this.#go = go;
    this.#network = network;
  }

  /** The path of a working file. */
  file(name: string): string {
    return join(this.#network.context.folder.path, name);
  }

  async config(): Promise<Tree> {
    await this.#as('Orderer').run('channel', 'fetch', 'config', this.file('block.pb'), '-c', CHANNEL, ...this.#orderer);
    return valueAt(await this.#decode('Block', 'block'), 'data.data.0.payload.data.config') as Tree;
  }

  /** Writes `modified`, `update` and the unsigned `envelope`, each as `.pb` and as `.json`. */
  async prepare(original: Tree, modified: Tree): Promise<void> {
    await Promise.all([this.#encode('Config', 'original', original), this.#encode('Config', 'modified', modified)]);
    await this.#go.run('configtxlator', [
      'compute_update',
      `--channel_id=${CHANNEL}`,
      `--original=${this.file('original.pb')}`,
      `--updated=${this.file('modified.pb')}`,
      `--output=${this.file('update.pb')}`,
    ]);
    await this.#encode('Envelope', 'envelope', {
      payload: {
        header: { channel_header: { channel_id: CHANNEL, type: 2 } },
        data: { config_update: await this.#decode('ConfigUpdate', 'update') },
      },
    });
  }

  /** Adds signatures to the envelope. @param signers such as `Org1` for its administrator, or `Org1/User1` */
  async sign(signers: readonly string[]): Promise<void> {
    for (const signer of signers) {
      await this.#as(signer).run('channel', 'signconfigtx', '-f', this.file('envelope.pb'));
    }
    await this.#decode('Envelope', 'envelope');
  }

  /** Sends the envelope. The command adds its sender's signature, so the sender is not an administrator. */
  send(): Promise<Refusal> {
    return this.#attempt('Orderer/User1', ['channel', 'update', '-c', CHANNEL, '-f', this.file('envelope.pb')]);
  }

  async update(original: Tree, modified: Tree): Promise<Refusal> {
    await this.prepare(original, modified);
    await this.sign(ALL_SIGNERS);
    return this.send();
  }

  async approve(flags: readonly string[], organizations: readonly string[]): Promise<Refusal> {
    const approvals = organizations.map((name) => {
      const id = `--package-id=${this.#network.packageIds.get(serviceOf(name))}`;
      return this.#attempt(name, ['lifecycle', 'chaincode', 'approveformyorg', ...flags, id]);
    });
    return (await Promise.all(approvals)).find((refusal) => refusal !== null) ?? null;
  }

  commit(flags: readonly string[], endorsers: readonly string[]): Promise<Refusal> {
    const { connections, folder } = this.#network.context;
    const peers = endorsers
      .map((name) => connections.organization(name))
      .flatMap((one) => [
        `--peerAddresses=${HOST}:${one.peers[0]!.port}`,
        `--tlsRootCertFiles=${folder.organization(one).tlsCaCertificate}`,
      ]);
    return this.#attempt('Org1', ['lifecycle', 'chaincode', 'commit', ...flags, ...peers]);
  }

  async define(flags: readonly string[], approvers: readonly string[] = ORGANIZATIONS): Promise<Refusal> {
    return (await this.approve(flags, approvers)) ?? this.commit(flags, ORGANIZATIONS);
  }

  get #orderer(): string[] {
    const { connections, folder } = this.#network.context;
    const one = connections.organization('Orderer');
    return ['-o', `${HOST}:${one.orderers[0]!.port}`, '--tls', '--cafile', folder.organization(one).tlsCaCertificate];
  }

  async #attempt(signer: string, args: readonly string[]): Promise<Refusal> {
    const { status, stderr } = await this.#as(signer).attempt([...args, ...this.#orderer]);
    return status === 0 ? null : (/Error: (.*)/.exec(stderr)?.[1] ?? stderr);
  }

  #as(signer: string): PeerCommand {
    const [name = '', user = 'Admin'] = signer.split('/');
    const { connections, folder } = this.#network.context;
    const organization = connections.organization(name);
    return new PeerCommand(this.#go, {
      FABRIC_CFG_PATH: folder.node(peersOf(name)[0] ?? PEERS[0]!).folder,
      CORE_PEER_LOCALMSPID: organization.mspId,
      CORE_PEER_MSPCONFIGPATH: folder.organization(organization).user(user).msp,
    });
  }

  async #encode(type: string, name: string, content: Tree): Promise<void> {
    writeFileSync(this.file(`${name}.json`), JSON.stringify(content, null, 2));
    await this.#translate('proto_encode', type, `${name}.json`, `${name}.pb`);
  }

  async #decode(type: string, name: string): Promise<Tree> {
    await this.#translate('proto_decode', type, `${name}.pb`, `${name}.json`);
    return JSON.parse(readFileSync(this.file(`${name}.json`), 'utf8')) as Tree;
  }

  async #translate(command: string, type: string, input: string, output: string): Promise<void> {
    const files = ['--input', this.file(input), '--output', this.file(output)];
    await this.#go.run('configtxlator', [command, '--type', `common.${type}`, ...files]);
  }
}
