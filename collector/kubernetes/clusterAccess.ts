import { existsSync, readFileSync } from 'node:fs';
import type { OutgoingHttpHeaders } from 'node:http';
import type { RequestOptions } from 'node:https';
import { type Cluster, KubeConfig, type User } from '@kubernetes/client-node';
import { textOfError } from '#base/errorText.ts';
import { parseHttpAddress, proxyVariable } from '#base/proxyVariable.ts';
import { readText } from '#base/readText.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { CredentialPlugin } from './credentialPlugin.ts';
import { type ClusterEntry, type ConfigLocation, type KubeContext, readContext, type UserEntry } from './kubeconfig.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

export function loadConfig(location: ConfigLocation, context?: string, environment = process.env): KubeConfig {
  if ('files' in location) {
    return new ClusterAccess(readContext(location.files, context), environment);
  }
  const config = new KubeConfig();
  config.loadFromCluster(location.root);
  return config;
}

/** Reaches the cluster of a kubeconfig's context as kubectl does. TLS, proxies and auth providers are the official client's. */
export class ClusterAccess extends KubeConfig {
  readonly plugin: CredentialPlugin | undefined;
  readonly #cluster: Cluster;
  readonly #user: UserEntry;
  readonly #impersonation: OutgoingHttpHeaders;
  #client: { readonly key: string; readonly config: KubeConfig } | undefined;

  constructor({ name, namespace, cluster, user }: KubeContext, environment: NodeJS.ProcessEnv) {
    super();
    const server = urlOf('server', cluster.server);
    const proxy = cluster['proxy-url']
      ? { name: 'proxy-url', value: cluster['proxy-url'] }
      : proxyVariable(server, environment);
    const isPlain = server.protocol === 'http:';
    const isInsecure = cluster['insecure-skip-tls-verify'] === true;
    this.#cluster = {
      name,
      server: server.origin + server.pathname.replace(/\/$/, ''),
      // The official client refuses plain HTTP unless this flag is set.
      skipTLSVerify: isInsecure || isPlain,
      ...defined({
        caData: isPlain
          ? undefined
          : (cluster['certificate-authority-data'] ?? base64Of(cluster['certificate-authority'])),
        tlsServerName: cluster['tls-server-name'],
        proxyUrl: proxy && urlOf(proxy.name, proxy.value).href,
      }),
    };
    // Credentials are not sent in clear text, for example to `kubectl proxy`, unless the entry is marked as insecure.
    this.#user = isPlain && !isInsecure ? {} : user;
    this.#impersonation = impersonationHeaders(user);
    const { exec, token, tokenFile, username } = this.#user;
    const fixed = token ?? tokenFile ?? username ?? user['client-certificate'] ?? user['client-certificate-data'];
    if (exec !== undefined && fixed === undefined) {
      this.plugin = CredentialPlugin.of(
        exec,
        exec.provideClusterInfo ? clusterInfo(cluster, this.#cluster) : undefined,
      );
    }
    const contexts = [{ name, cluster: name, user: name, namespace }];
    this.loadFromOptions({ clusters: [this.#cluster], users: [], contexts, currentContext: name });
  }

  /** Also called by the client's `PortForward`. */
  override async applyToHTTPSOptions(options: RequestOptions): Promise<void> {
    const user = await this.#credentials();
    // Create a new client when the credentials change, because the client's agent keeps the first certificate that it was given.
    const key = JSON.stringify([user.certData, user.token]);
    if (this.#client?.key !== key) {
      this.#client = { key, config: new KubeConfig() };
      this.#client.config.loadFromClusterAndUser(this.#cluster, user);
    }
    options.headers = Object.assign({}, options.headers, this.#impersonation);
    await this.#client.config.applyToHTTPSOptions(options);
  }

  /** Files are read for each request, because their tokens and certificates are rotated. */
  async #credentials(): Promise<User> {
    const user = this.#user;
    const given = await this.plugin?.credentials();
    const named = user.tokenFile ?? user['token-file'];
    // As in kubectl, an inline token is used if the token file does not exist.
    const tokenFile = user.token === undefined || existsSync(named ?? '') ? named : undefined;
    return {
      name: this.currentContext,
      authProvider: user['auth-provider'],
      ...defined({
        token: given?.token ?? (tokenFile === undefined ? user.token : readNamed(tokenFile, readText).trim()),
        certData:
          encoded(given?.clientCertificateData) ??
          user['client-certificate-data'] ??
          base64Of(user['client-certificate']),
        keyData: encoded(given?.clientKeyData) ?? user['client-key-data'] ?? base64Of(user['client-key']),
        username: user.username,
        password: user.password,
      }),
    };
  }
}

const defined = <Key extends string>(fields: Record<Key, string | undefined>) =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<Record<Key, string>>;

function urlOf(setting: string, value: string): URL {
  const url = parseHttpAddress(value);
  if (url === null) {
    throw new SourceProblem(KUBERNETES_TEXTS.badAddress({ setting }));
  }
  return url;
}

function readNamed(path: string, read: (path: string) => string): string {
  try {
    return read(path);
  } catch (error) {
    throw new SourceProblem(KUBERNETES_TEXTS.unreadableFile({ reason: { quote: textOfError(error) } }));
  }
}

const encoded = (pem: string | null | undefined) => (pem ? Buffer.from(pem).toString('base64') : undefined);
const base64Of = (path: string | undefined) => path && readNamed(path, (file) => readFileSync(file, 'base64'));

function impersonationHeaders(user: UserEntry): OutgoingHttpHeaders {
  const fields = [
    ['User', [user.as]],
    ['Uid', [user['as-uid']]],
    ['Group', user['as-groups'] ?? []],
    ...Object.entries(user['as-user-extra'] ?? {}).map(
      ([key, values]) => [`Extra-${encodeURIComponent(key)}`, values] as const,
    ),
  ] as const;
  return Object.fromEntries(
    (user.as === undefined ? [] : fields).map(([name, values]) => [
      `Impersonate-${name}`,
      // Pass the UTF-8 bytes as Latin-1, because Node sends each header character as one byte and the server reads UTF-8.
      values.flatMap((value) => (value === undefined ? [] : Buffer.from(value).toString('latin1'))),
    ]),
  );
}

/** The cluster information that a credential plugin gets with `provideClusterInfo`. */
function clusterInfo({ extensions, ...entry }: ClusterEntry, { caData }: Cluster): object {
  const config = extensions?.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension;
  return { ...entry, 'certificate-authority': undefined, 'certificate-authority-data': caData, config };
}
