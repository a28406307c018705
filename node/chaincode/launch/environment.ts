import { Access, deniedBy } from './access.ts';
import type { ProcessUser } from './childSession.ts';

/** Variables that every program needs to run (`DefaultPropagateEnvironment` in core/container/externalbuilder). */
const ALWAYS = ['LD_LIBRARY_PATH', 'LIBPATH', 'PATH', 'TMPDIR'];
/** Variables that build tools need to fetch a chaincode's dependencies. */
const BUILDING = [
  'HTTP_PROXY',
  'HTTPS_PROXY',
  'NO_PROXY',
  'http_proxy',
  'https_proxy',
  'no_proxy',
  'NODE_EXTRA_CA_CERTS',
  'GOPROXY',
  'GOFLAGS',
  'GONOPROXY',
  'GONOSUMDB',
  'GOPRIVATE',
  'GOSUMDB',
  'GOTOOLCHAIN',
  'JAVA_HOME',
  'JAVA_TOOL_OPTIONS',
  'MAVEN_OPTS',
  'GRADLE_OPTS',
];

export type Environment = Readonly<Record<string, string | undefined>>;

/** The variables that chaincode inherits from the peer. Chaincode is not the peer's own code, so it must not learn the peer's secrets. */
export function runEnvironment(peer: Environment, names: readonly string[] = []): Record<string, string> {
  return pick(peer, [...ALWAYS, ...names]);
}

/** Returns the named variables that are set. */
export function pick(peer: Environment, names: readonly string[]): Record<string, string> {
  const kept: Record<string, string> = {};
  for (const name of names) {
    const value = peer[name];
    if (value !== undefined) {
      kept[name] = value;
    }
  }
  return kept;
}

/** Settings that npm passes to its child processes, but that concern only its own command and folders. */
const OF_PARENT =
  /^npm_config_(?:call|dry_run|global|(?:global_|local_)?prefix|include_workspace_root|init_module|location|node_gyp|npm_version|package|package_lock(?:_only)?|user_agent|workspaces?)$/i;
const SECRET = /^npm_config_.*(?:auth|token|password)/i;

/** Files of build tools, with the access that their user needs. */
const FILES: ReadonlyMap<string, Access> = new Map([
  ['gocache', Access.All],
  ['gomodcache', Access.All],
  ['gradle_user_home', Access.All],
  ['maven_user_home', Access.All],
  ['npm_config_cache', Access.All],
  ['npm_config_userconfig', Access.Read],
  ['npm_config_globalconfig', Access.Read],
]);

/** The extra variables that a build inherits: its tools' package settings, and their files if the build's user can access them. */
export async function buildEnvironment(peer: Environment, user: ProcessUser | null): Promise<Record<string, string>> {
  const names = [...BUILDING];
  for (const [name, value] of Object.entries(peer)) {
    const access = FILES.get(name.toLowerCase());
    if (access !== undefined) {
      if ((await deniedBy(value ?? '', user, access)) === null) {
        names.push(name);
      }
    } else if (/^npm_config_/i.test(name) && !OF_PARENT.test(name) && !SECRET.test(name)) {
      names.push(name);
    }
  }
  return runEnvironment(peer, names);
}
