import { join } from 'node:path';

/** The type of an organisation in cryptogen. */
export type OrganizationKind = 'peer' | 'orderer';

/** The paths of an organisation's crypto material, in the layout of cryptogen. */
export interface OrganizationPaths {
  readonly folder: string;
  /** The organisation's MSP folder for the channel configuration. It contains no private keys. */
  readonly msp: string;
  readonly ca: string;
  readonly tlsCa: string;
  /** The TLS CA certificate in PEM. */
  readonly tlsCaCertificate: string;
  /** @param host full name, such as `peer0.org1.example.com` */
  node(host: string): MemberPaths;
  /** @param name such as `Admin` or `User1` */
  user(name: string): MemberPaths;
}

export interface MemberPaths {
  readonly folder: string;
  readonly msp: string;
  readonly tls: {
    readonly certificate: string;
    readonly key: string;
    readonly ca: string;
  };
}

export function organizationPaths(root: string, kind: OrganizationKind, domain: string): OrganizationPaths {
  const folder = join(root, `${kind}Organizations`, domain);
  return {
    folder,
    msp: join(folder, 'msp'),
    ca: join(folder, 'ca'),
    tlsCa: join(folder, 'tlsca'),
    tlsCaCertificate: join(folder, 'tlsca', `tlsca.${domain}-cert.pem`),
    node: (host) => memberPaths(join(folder, `${kind}s`, host), 'server'),
    user: (name) => memberPaths(join(folder, 'users', `${name}@${domain}`), 'client'),
  };
}

export function memberPaths(path: string, side: 'server' | 'client'): MemberPaths {
  return {
    folder: path,
    msp: join(path, 'msp'),
    tls: {
      certificate: join(path, 'tls', `${side}.crt`),
      key: join(path, 'tls', `${side}.key`),
      ca: join(path, 'tls', 'ca.crt'),
    },
  };
}
