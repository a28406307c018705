/** The address of a store: the nodes of its cluster and the prefix of its indices. */
export interface ElasticsearchAddress {
  /** `http://host:9200`, one or more; empty if `cloudId` is set. */
  readonly nodes: readonly string[];
  readonly cloudId: string | null;
  readonly prefix: string;
}

const DEFAULT_PREFIX = 'ftl';
/** Allowed index prefixes: lower case, no wildcard, no comma, and short enough that no index name exceeds 255 bytes. */
const PREFIX = /^[a-z0-9][a-z0-9._-]{0,99}$/;
const HOW =
  'write elasticsearch:http://HOST:9200, elasticsearch:https://HOST:9200/PREFIX (more nodes after commas) or elasticsearch:cloud:CLOUD_ID/PREFIX';

/**
 * Parses `elasticsearch:` followed by `http://host:9200` or `https://…`, with further nodes separated by commas, or by `cloud:` and a cloud
 * ID. An optional `/prefix` follows, which defaults to `ftl`. Credentials are not part of the URL, because URLs are shown in logs, on pages
 * and in process lists.
 * @param errorOf makes the error that is thrown for an unusable URL
 */
export function parseAddress(url: string, errorOf: (message: string) => Error): ElasticsearchAddress {
  const unusable = (what: string): Error => errorOf(`${what}: ${HOW}.`);
  const rest = url.replace(/^elasticsearch:/i, '');
  // Do not use the URL parser here, because it reads a password such as `12/x` as a port and a path.
  if (/^(?!cloud:).*@/i.test(rest)) {
    throw errorOf(
      'The store URL holds credentials, and URLs are shown in logs and lists of processes: set FTL_ELASTICSEARCH_USER and FTL_ELASTICSEARCH_PASSWORD, or FTL_ELASTICSEARCH_API_KEY.',
    );
  }
  if (/^cloud:/i.test(rest)) {
    const [cloudId = '', prefix, ...more] = rest.slice('cloud:'.length).split('/');
    if (!/^[^:]*:[A-Za-z0-9+=]+$/.test(cloudId) || more.length > 0) {
      throw unusable(`"${url}" holds no cloud ID`);
    }
    return { nodes: [], cloudId, prefix: prefixOf(prefix, unusable) };
  }
  const nodes: string[] = [];
  let prefix: string | undefined;
  for (const text of rest.split(',')) {
    // Later nodes may omit the scheme, which then is that of the first node.
    const whole =
      /^[a-z]+:\/\//i.test(text) || nodes.length === 0 ? text : `${new URL(nodes[0] ?? '').protocol}//${text}`;
    const node = parse(whole);
    if (node === null) {
      throw unusable('The store URL names no node');
    }
    if (node.search !== '' || node.hash !== '') {
      throw unusable('The store URL has more than nodes and a prefix');
    }
    const path = node.pathname.replaceAll(/^\/|\/$/g, '');
    if (path !== '') {
      prefix = path;
    }
    nodes.push(node.origin);
  }
  return { nodes, cloudId: null, prefix: prefixOf(prefix, unusable) };
}

/** Returns the URL for this address. It contains no secrets. */
export function formatAddress({ nodes, cloudId, prefix }: ElasticsearchAddress): string {
  return `elasticsearch:${cloudId === null ? nodes.join(',') : `cloud:${cloudId}`}/${prefix}`;
}

function parse(text: string): URL | null {
  const url = URL.canParse(text) ? new URL(text) : null;
  return url !== null && (url.protocol === 'http:' || url.protocol === 'https:') ? url : null;
}

function prefixOf(text: string | undefined, unusable: (what: string) => Error): string {
  const prefix = text === undefined || text === '' ? DEFAULT_PREFIX : text;
  if (PREFIX.test(prefix)) {
    return prefix;
  }
  throw unusable(
    `"${prefix}" cannot begin the names of indices: lower-case letters, digits, ".", "_" and "-", at most 100, the first a letter or digit`,
  );
}
