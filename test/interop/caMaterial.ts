import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { OrganizationLayout } from '#localnet/layout.ts';
import type { MemberPaths } from '#localnet/material/materialPaths.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { nodeUnitsYaml } from '#fabric/msp/nodeUnitsYaml.ts';
import { type CaServer, REGISTRAR } from './caServer.ts';

/** Gives each certificate subject three OUs in one relative distinguished name. */
const AFFILIATION = 'org1.department1';

/** An identity, and the client that registers and enrols it. */
export interface CaMember {
  /** The host of a node, or the name of a user. */
  readonly name: string;
  readonly type: 'peer' | 'orderer' | 'admin' | 'client';
  readonly by: 'ftl' | 'go';
  readonly tls?: boolean;
  readonly attribute?: string;
}

/** One CA of a server, with the folder of its registrar. */
export interface Ca {
  readonly server: CaServer;
  readonly name: string;
  readonly registrar: string;
}

/** Runs a command of `ftl identity` that must succeed, and returns what it printed. */
export async function ftlIdentity({ server, name }: Ca, args: readonly string[], input?: string): Promise<string> {
  const { status, stdout, stderr } = await server.ftl([...args, '--ca-name', name], input);
  if (status !== 0 || stderr.includes('refuse')) {
    throw new Error(`ftl identity ${args.join(' ')} ended with ${status}: ${stderr}`);
  }
  return stdout;
}

/** Replaces an organisation's crypto material in place with material from a CA. The first member must have a TLS certificate. */
export async function enrollOrganization(
  folder: NetworkFolder,
  organization: OrganizationLayout,
  ca: Ca,
  members: readonly CaMember[],
): Promise<void> {
  const paths = folder.organization(organization);
  const pathsOf = ({ name, type }: CaMember): MemberPaths =>
    ['peer', 'orderer'].includes(type) ? paths.node(name) : paths.user(name);
  rmSync(paths.folder, { recursive: true });
  // Go's client registers with this folder too.
  await ftlIdentity(ca, ['enroll', REGISTRAR.name, '--msp', ca.registrar, '--replace'], REGISTRAR.secret);
  for (const member of members) {
    await (member.by === 'ftl' ? withFtl : withGo)(ca, member, pathsOf(member));
  }
  const { msp, tls } = pathsOf(members[0] as CaMember);
  const parts = [
    ...['cacerts', 'intermediatecerts', 'config.yaml'].map((name) => [msp, name] as const),
    ...['tlscacerts', 'tlsintermediatecerts'].map((name) => [dirname(tls.ca), name] as const),
  ];
  for (const [from, name] of parts.filter((part) => existsSync(join(...part)))) {
    cpSync(join(from, name), join(paths.msp, name), { recursive: true });
  }
  cpSync(tls.ca, paths.tlsCaCertificate);
}

async function withFtl(ca: Ca, { name, type, tls, attribute }: CaMember, paths: MemberPaths): Promise<void> {
  const attributes = attribute === undefined ? [] : ['--attribute', attribute];
  const secret = await ftlIdentity(ca, [
    'register',
    name,
    '--type',
    type,
    '--affiliation',
    AFFILIATION,
    ...attributes,
    '--msp',
    ca.registrar,
  ]);
  await ftlIdentity(ca, ['enroll', name, '--msp', paths.msp], secret);
  if (tls === true) {
    const profile = ['--profile', 'tls', '--host', name, '--host', '127.0.0.1'];
    await ftlIdentity(ca, ['enroll', name, '--msp', dirname(paths.tls.ca), ...profile], secret);
  }
}

/** Enrols a member with Go's client, following Fabric's deployment guide. It also re-enrols, which leaves two keys. */
async function withGo(ca: Ca, { name, type, tls, attribute }: CaMember, paths: MemberPaths): Promise<void> {
  const user = { name, secret: 'secret' };
  const go = (args: readonly string[], as?: typeof user) => ca.server.go([...args, '--caname', ca.name], as);
  const attributes = attribute === undefined ? [] : ['--id.attrs', `${attribute}:ecert`];
  await go([
    'register',
    '--id.name',
    name,
    '--id.secret',
    user.secret,
    '--id.type',
    type,
    '--id.affiliation',
    AFFILIATION,
    ...attributes,
    '-M',
    ca.registrar,
  ]);
  await go(['enroll', '-M', paths.msp], user);
  await go(['reenroll', '-M', paths.msp]);
  const issuer = filesIn(paths.msp, 'intermediatecerts', 'cacerts')[0] as string;
  writeFileSync(join(paths.msp, 'config.yaml'), nodeUnitsYaml(issuer));
  if (tls === true) {
    const own = dirname(paths.tls.ca);
    mkdirSync(own, { recursive: true });
    await go(['enroll', '-M', own, '--enrollment.profile', 'tls', '--csr.hosts', `${name},127.0.0.1`], user);
    const joined = (...folders: readonly string[]): string =>
      filesIn(own, ...folders)
        .map((file) => readFileSync(join(own, file), 'utf8'))
        .join('');
    writeFileSync(paths.tls.certificate, joined('signcerts'));
    writeFileSync(paths.tls.key, joined('keystore'));
    writeFileSync(paths.tls.ca, joined('tlscacerts', 'tlsintermediatecerts'));
  }
}

function filesIn(root: string, ...folders: readonly string[]): readonly string[] {
  return folders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder)).map((file) => `${folder}/${file}`));
}
