import type { ServerOptions } from '#server/options.ts';
import { tlsOptions } from './serverTls.ts';
import type { ServerSettings, StoreSettings } from '#app/config/options.ts';
import { readOpenid } from '#app/config/readOpenid.ts';
import { webBundle } from '#server/page/webBundle.ts';
import { accessOptions } from './accessOptions.ts';
import { certificateSignIn } from './certificateSignIn.ts';
import { lostLogLines } from '../log/logger.ts';
import { FTL_VERSION } from '../version.ts';

/** The options of the server that do not depend on a network. */
export function serverOptions(options: ServerSettings & StoreSettings): ServerOptions {
  const certificates = certificateSignIn(options);
  const { host, port, allowedHosts, trustedProxies, clientRequestRate, clientConcurrentRequests } = options;
  const webRoot = webBundle();
  return {
    host,
    port,
    allowAnonymousReaders: options.allowAnonymousReaders,
    allowedHosts,
    openid: readOpenid(options.openid, process.env),
    ...(options.publicUrl === '' ? {} : { publicUrl: options.publicUrl }),
    trustedProxies,
    limits: { clientRequestRate, clientConcurrentRequests },
    access: accessOptions(options),
    version: FTL_VERSION,
    lostLogLines,
    ...(webRoot === null ? {} : { webRoot }),
    ...tlsOptions(options),
    ...(certificates === null ? {} : { certificateSignIn: certificates }),
  };
}
