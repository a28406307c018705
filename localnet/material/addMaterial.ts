import { createPrivateKey } from 'node:crypto';
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { textOfError } from '#base/errorText.ts';
import { NetworkError } from '../networkError.ts';
import { writeEntries, writeMaterial } from './createMaterial.ts';
import type { Issued } from '#fabric/crypto/issueCertificates.ts';
import { type OrganizationPaths, organizationPaths } from './materialPaths.ts';
import { nodeMaterial, type OrganizationSpec } from './organizationMaterial.ts';
import { copyRevocations } from './revocations.ts';

/**
 * Adds the material of an organisation to a `crypto-config` folder. Complete material is kept, and the organisation's CAs issue the
 * certificates of nodes whose material is missing or incomplete.
 */
export function addMaterial(root: string, spec: OrganizationSpec, now: Date): void {
  const { kind, domain, nodes } = spec;
  const paths = organizationPaths(root, kind, domain);
  if (!existsSync(paths.folder)) {
    writeAtomically(root, { ...spec, nodes: [] }, now);
  }
  const authorities = { ca: readIssued(paths, 'ca', domain), tlsCa: readIssued(paths, 'tlsCa', domain) };
  for (const node of nodes) {
    const { folder } = paths.node(`${node.hostname}.${domain}`);
    // The key is written last. If it is missing, an interrupted command has left only a part of the material.
    if (!existsSync(paths.node(`${node.hostname}.${domain}`).tls.key)) {
      rmSync(folder, { recursive: true, force: true });
      writeEntries(nodeMaterial(root, { kind, domain, node }, authorities, now));
    }
    copyRevocations(paths, `${node.hostname}.${domain}`);
  }
}

function writeAtomically(root: string, spec: OrganizationSpec, now: Date): void {
  const partial = join(root, `${spec.domain}.partial`);
  rmSync(partial, { recursive: true, force: true });
  writeMaterial(partial, [spec], now);
  const { folder } = organizationPaths(root, spec.kind, spec.domain);
  makeFolder(dirname(folder));
  renameSync(organizationPaths(partial, spec.kind, spec.domain).folder, folder);
  rmSync(partial, { recursive: true });
}

/** Reads a CA of an organisation with its key. @throws NetworkError `not_found` */
export function readIssued(paths: OrganizationPaths, which: 'ca' | 'tlsCa', domain: string): Issued {
  const commonName = `${which.toLowerCase()}.${domain}`;
  const read = (name: string): string => {
    try {
      return readFileSync(join(paths[which], name), 'utf8');
    } catch (cause) {
      throw new NetworkError(
        'not_found',
        `the certificate and key of ${commonName} are needed to sign: ${textOfError(cause)}. Restore the file or create a new network. For identities of a Fabric CA, use \`ftl identity\``,
        { cause },
      );
    }
  };
  const pem = read(`${commonName}-cert.pem`);
  const keyPem = read('priv_sk');
  return {
    commonName,
    certificate: Certificate.fromPem(Buffer.from(pem)),
    certificatePem: pem,
    privateKey: createPrivateKey(keyPem),
    keyPem,
  };
}
