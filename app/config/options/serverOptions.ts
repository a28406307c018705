import { isIP } from 'node:net';
import { z } from 'zod';
import { splitWords } from '#base/settings/typedList.ts';
import { Duration, fileOption, HttpUrl, option, Retention, Strings } from './optionSpec.ts';
import { CertificateEntry, OpenIdEntry } from './signInEntries.ts';

const PORTS = 'a number from 0 to 65535';
const Port = z.coerce.number(PORTS).int(PORTS).min(0, PORTS).max(65_535, PORTS);
const COUNTS = 'an integer from 0 to 1000000';
const Count = z.coerce.number(COUNTS).int(COUNTS).min(0, COUNTS).max(1_000_000, COUNTS);

/** `10.1.2.3`, `10.0.0.0/8`, `fd00::/8`. */
function isProxyAddress(text: string): boolean {
  const [address = '', prefix, ...more] = text.split('/');
  const version = isIP(address);
  const longest = version === 4 ? 32 : 128;
  return (
    version !== 0 && more.length === 0 && (prefix === undefined || (/^\d{1,3}$/.test(prefix) && +prefix <= longest))
  );
}

/** The page and the API of all networks, and who may use them. */
export const SERVER_OPTIONS = {
  host: option({
    type: z.string().min(1),
    fallback: '127.0.0.1',
    placeholder: '<address>',
    meaning: 'Address to listen on. An address that other machines can reach needs sign-in or `allowAnonymousReaders`.',
  }),
  allowAnonymousReaders: option({
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning: 'Let everybody who can reach `host` read all data without signing in, until an account exists.',
  }),
  port: option({
    type: Port,
    fallback: 3850,
    placeholder: '<number>',
    meaning: 'Port to listen on. 0 selects a free port.',
  }),
  tlsCertificate: fileOption(
    'Certificate of the page and the API (PEM, with intermediates), for HTTPS. Changed files are used without a restart.',
  ),
  tlsKey: fileOption('Private key (PEM) of `tlsCertificate`.'),
  hsts: option({
    type: Duration,
    fallback: '365d',
    placeholder: '<duration>',
    meaning:
      'How long browsers use only HTTPS for the host name of the page, on all ports (`Strict-Transport-Security`). `0d` clears the setting in browsers. Requires `tlsCertificate`.',
  }),
  allowedHosts: option({
    type: Strings,
    fallback: [] as string[],
    placeholder: '<name...>',
    list: splitWords,
    meaning:
      'Additional host names of the page, for example behind a reverse proxy. Other names are refused to prevent DNS rebinding.',
  }),
  trustedProxies: option({
    type: z.array(z.string().refine(isProxyAddress, 'must be an IP address, or a range such as 10.0.0.0/8')),
    fallback: [] as string[],
    placeholder: '<address...>',
    list: splitWords,
    meaning:
      'Reverse proxies in front of FTL, as IP addresses or ranges. FTL trusts their `X-Forwarded-For` and `X-Forwarded-Proto` headers. By default, it trusts no proxy.',
  }),
  clientRequestRate: option({
    type: Count,
    fallback: 2000,
    placeholder: '<number>',
    meaning: 'Maximum requests per second for each remote client. Excess requests get status 429. 0: no limit.',
  }),
  clientConcurrentRequests: option({
    type: Count,
    fallback: 100,
    placeholder: '<number>',
    meaning: 'Maximum concurrent API requests for each remote client. Excess requests get status 429. 0: no limit.',
  }),
  signIn: option({
    type: z.enum(['auto', 'required']),
    fallback: 'auto',
    placeholder: '<when>',
    meaning: 'When sign-in is required: `auto` (as soon as an account exists) or `required` (from the first start).',
  }),
  forgetSignIn: option({
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning:
      'Start without sign-in although this store required it before. Needed only once, and only if no account or other sign-in method exists.',
  }),
  openid: option({
    type: z.union([z.string(), z.array(z.unknown())]),
    entry: OpenIdEntry,
    fallback: '',
    placeholder: '<file>',
    meaning:
      'OpenID Connect providers with which people can sign in: a YAML file with a list of `{name, title, issuer, clientId, clientSecretFile, rights}`. In the configuration file, the list can be inline.',
  }),
  certificateSignIn: option({
    type: z.union([z.string(), z.array(z.unknown())]),
    entry: CertificateEntry,
    fallback: '',
    placeholder: '<file>',
    meaning:
      'Organisations whose members can sign in with their certificates: a YAML file with a list of `{mspId, msp, role}`. In the configuration file, the list can be inline. Requires `tlsCertificate`.',
  }),
  publicUrl: option({
    type: z.union([z.literal(''), HttpUrl]),
    fallback: '',
    placeholder: '<url>',
    meaning:
      'Public URL of the page, such as `https://ftl.example.com` or `https://example.com/ftl`, used for OpenID redirects and links in exported spans. Empty: taken from the browser’s request. Needed only behind a proxy that changes the `Host` header or serves FTL under a path prefix.',
  }),
  accounts: fileOption('File with accounts, tokens and the audit trail. Empty: `accounts.db` beside the store.'),
  accountsIn: option({
    type: z
      .string()
      .regex(
        /^(auto|file|elasticsearch(:.+)?)$/,
        'must be auto, file, elasticsearch, or the URL of a store in Elasticsearch',
      ),
    fallback: 'auto',
    placeholder: '<place>',
    meaning:
      'Where accounts, sessions, tokens and the audit trail are kept: `file`, or `elasticsearch`, where servers share them and to which FTL moves an existing file. `auto`: in Elasticsearch if the store is there, unless only a file has them. The URL of a store means its accounts.',
  }),
  metricsTokenFile: fileOption('File with a token for /metrics, which Prometheus sends while sign-in is required.'),
  auditTrailRetention: option({
    type: Retention,
    fallback: '',
    placeholder: '<duration>',
    meaning: 'Delete entries of the audit trail that are older than this, such as `365d`. Empty: keep all.',
  }),
} as const;
