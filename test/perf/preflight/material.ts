import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { issueRevocationList } from '#fabric/crypto/certificateBuilder.ts';
import { issueAuthority, type Issued, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import type { NetworkConnections } from '#localnet/connections.ts';
import { readIssued } from '#localnet/material/addMaterial.ts';
import { HOST } from '#localnet/ports.ts';
import { groupOf, mspOf, type Tree, valueAt } from './configJson.ts';

/** The current values, certificates and revocation lists from which the cases make their edits. */
export class Material {
  /** A CA that the channel does not know. */
  readonly foreignCa = issueAuthority('ca.org4.example.com', 'org4.example.com', new Date());
  readonly foreignRoot = btoa(this.foreignCa.certificatePem);
  /** A port of this process that closes each connection. */
  readonly deadPort: number;
  readonly #config: Tree;
  readonly #connections: NetworkConnections;

  constructor(config: Tree, connections: NetworkConnections, deadPort: number) {
    this.#config = config;
    this.#connections = connections;
    this.deadPort = deadPort;
  }

  /** The edit that changes a list. */
  list<T>(path: string, change: (items: T[]) => T[]): Tree {
    return { [path]: change(valueAt(this.#config, path) as T[]) };
  }

  append(path: string, item: unknown): Tree {
    return this.list(path, (items) => [...items, item]);
  }

  /** @param member such as `User1` or `peer0` @param issuer the organisation whose CA signs the list */
  revoke(name: string, member: string, issuer = name): Tree {
    const organization = this.#connections.organization(name);
    const paths = this.#connections.folder.organization(organization);
    const { folder, msp } = /^[A-Z]/.test(member) ? paths.user(member) : paths.node(`${member}.${organization.domain}`);
    const { serialNumber } = new X509Certificate(readFileSync(join(msp, 'signcerts', `${basename(folder)}-cert.pem`)));
    return this.revokeSerial(name, serialNumber, issuer);
  }

  revokeSerial(name: string, serial: string, issuer = name): Tree {
    const list = issueRevocationList(this.#ca(issuer, 'ca'), [Buffer.from(serial, 'hex')], { thisUpdate: new Date() });
    return this.append(`${mspOf(name)}.revocation_list`, btoa(encodePem('X509 CRL', list)));
  }

  /** A consenter that does not run. */
  consenter(ca = this.#ca('Orderer', 'tlsCa'), issuedAt = new Date()): Tree {
    const certificate = btoa(issueTls(ca, 'orderer4.example.com', [HOST], issuedAt).certificatePem);
    return { host: HOST, port: this.deadPort, client_tls_cert: certificate, server_tls_cert: certificate };
  }

  /** The edit that sets an organisation with the foreign CA, and without peers. */
  foreignOrganization(name: string): Tree {
    const text = JSON.stringify(valueAt(this.#config, groupOf('Org3')), (key, value: unknown) =>
      key === 'AnchorPeers' ? undefined : value,
    );
    const renamed = text.replaceAll('Org3MSP', `${name}MSP`).replaceAll(/LS0tLS1CRUdJT[^"]+/g, this.foreignRoot);
    return { [groupOf(name)]: JSON.parse(renamed) };
  }

  #ca(name: string, which: 'ca' | 'tlsCa'): Issued {
    const organization = this.#connections.organization(name);
    return readIssued(this.#connections.folder.organization(organization), which, organization.domain);
  }
}
