import { resolve } from 'node:path';
import type { z } from 'zod';
import type { OpenIdProvider } from '#base/settings/openIdProvider.ts';
import { ConfigError } from './loadOptions.ts';
import { durationMs } from '#base/settings/durations.ts';
import { OpenIdEntry } from './options/signInEntries.ts';
import { folderOf, placeOf, readEntries } from './readEntries.ts';
import { readText } from '#base/readText.ts';

/** Anybody can create a tenant and choose its claims, so rules must hold for one tenant. */
const MANY_TENANTS =
  /^https:\/\/login\.(microsoftonline\.(com|us)|partner\.microsoftonline\.cn|chinacloudapi\.cn|windows\.net)\/(common|organizations)(\/|$)/i;

/**
 * Reads the OpenID Connect providers: a list in the configuration file, or the path of a file with the list.
 * @throws ConfigError which names the file, the provider and the key
 */
export function readOpenid(
  option: string | readonly unknown[],
  environment: Readonly<Record<string, string | undefined>>,
): OpenIdProvider[] {
  if (option.length === 0) {
    return [];
  }
  const list = { key: 'openid', value: option } as const;
  const where = placeOf(list);
  const providers = readEntries(list, OpenIdEntry, 'a list of providers');
  const names = providers.map(({ name }) => name);
  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  if (repeated !== undefined) {
    throw new ConfigError(`${where}: the name \`${repeated}\` appears twice.`);
  }
  const shared = providers.find(({ issuer }) => MANY_TENANTS.test(issuer));
  if (shared !== undefined) {
    throw new ConfigError(
      `${where}: ${shared.name}: issuer: this address of Microsoft Entra ID stands for all tenants. Replace \`common\` or \`organizations\` with your tenant's ID, and list a provider for each tenant.`,
    );
  }
  const folder = folderOf(list);
  return providers.map(({ session, endProviderSession, ...one }) => ({
    name: one.name,
    issuer: one.issuer,
    clientId: one.clientId,
    clientAuthentication: one.clientAuthentication,
    scopes: one.scopes,
    title: one.title ?? one.name,
    nameClaim: one.nameClaim ?? null,
    clientSecret: secretOf(one, { where: `${where}: ${one.name}`, folder, environment }),
    rights: one.rights.map(
      ({ claim = null, value = null, organizations = null, channels = null, networks = null, ...rule }) => ({
        ...rule,
        claim,
        value,
        organizations,
        channels,
        // As in `ftl user add --networks`, `-` is the unnamed network.
        networks: Array.isArray(networks) ? networks.map((name) => (name === '-' ? null : name)) : networks,
      }),
    ),
    assumesVerified: one.assumeVerified,
    sessionMs: durationMs(session),
    endsProviderSession: endProviderSession,
    returnsAfterSignOut: one.returnAfterSignOut,
  }));
}

interface Source {
  readonly where: string;
  readonly folder: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

function secretOf(
  { clientSecretFile, clientSecretEnvironment }: Partial<z.output<typeof OpenIdEntry>>,
  { where, folder, environment }: Source,
): string | null {
  if (clientSecretEnvironment !== undefined) {
    const secret = environment[clientSecretEnvironment] ?? '';
    if (secret === '') {
      throw new ConfigError(`${where}: the environment variable ${clientSecretEnvironment} is not set.`);
    }
    return secret;
  }
  if (clientSecretFile === undefined) {
    return null;
  }
  let secret: string;
  try {
    secret = readText(resolve(folder, clientSecretFile)).trim();
  } catch (cause) {
    throw new ConfigError(`${where}: clientSecretFile: cannot read the file: ${(cause as Error).message}`, { cause });
  }
  if (secret === '') {
    throw new ConfigError(`${where}: clientSecretFile: ${clientSecretFile} is empty.`);
  }
  return secret;
}
