import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import { readText } from '#base/readText.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** Files of a kubeconfig, or the service account of FTL's own pod, whose files are below `root`. */
export type ConfigLocation = { readonly files: readonly string[] } | { readonly root: string };

/** Looks where kubectl does. The client's own search would end at a server on localhost:8080. */
export function locateConfig(
  environment: NodeJS.ProcessEnv = process.env,
  home = homedir(),
  exists: (path: string) => boolean = existsSync,
): ConfigLocation {
  const named = (environment['KUBECONFIG'] ?? '').split(delimiter).filter((path) => path !== '');
  const paths = named.length > 0 ? named : [join(home, '.kube', 'config')];
  const files = paths.filter((path) => exists(path));
  if (files.length > 0) {
    return { files };
  }
  if (named.length > 0 || environment['KUBERNETES_SERVICE_HOST'] === undefined) {
    throw new SourceProblem(KUBERNETES_TEXTS.noKubeconfig({ paths: { list: paths } }));
  }
  if (!exists(TOKEN)) {
    throw new SourceProblem(KUBERNETES_TEXTS.noServiceAccount());
  }
  return { root: '' };
}

const text = z.union([z.string(), z.number().transform(String)]);
/** The files that kubectl writes have null or an empty string for what is not set. */
const optional = <Value>(value: z.ZodType<Value>) =>
  z.preprocess((given) => (given === null || given === '' ? undefined : given), value.optional());
const setting = optional(text);
/** kubectl reads YAML 1.1, which also has `yes` and `no`. */
const flag = optional(z.union([z.boolean(), z.stringbool()]));

/** The entries are checked when they are selected, so that a broken entry does not affect the other contexts. */
const entries = optional(z.array(z.looseObject({ name: setting })));
const FILE = optional(z.object({ 'current-context': setting, clusters: entries, users: entries, contexts: entries }));

/** The fields of the kubeconfig (v1) reference. Paths are relative to the folder of the file that has the entry. */
function entrySchemas(folder: string) {
  const path = optional(text.transform((given) => resolve(folder, given)));
  return {
    context: z.object({ cluster: text, user: setting, namespace: setting }),
    cluster: z.object({
      server: text,
      'tls-server-name': setting,
      'insecure-skip-tls-verify': flag,
      'certificate-authority': path,
      'certificate-authority-data': setting,
      'proxy-url': setting,
      'disable-compression': flag,
      extensions: optional(z.array(z.object({ name: text, extension: z.unknown().optional() }))),
    }),
    user: z.object({
      'client-certificate': path,
      'client-certificate-data': setting,
      'client-key': path,
      'client-key-data': setting,
      token: setting,
      tokenFile: path,
      /** Only the JavaScript client knows this spelling. */
      'token-file': path,
      username: setting,
      password: setting,
      as: setting,
      'as-uid': setting,
      'as-groups': optional(z.array(text)),
      'as-user-extra': optional(z.record(z.string(), z.array(text))),
      'auth-provider': z.unknown().optional(),
      exec: optional(
        z.object({
          apiVersion: setting,
          // A bare name is looked up in PATH.
          command: text.transform((given) => (/[\\/]/.test(given) ? resolve(folder, given) : given)),
          args: optional(z.array(text)),
          env: optional(z.array(z.object({ name: text, value: setting }))),
          installHint: setting,
          provideClusterInfo: flag,
          interactiveMode: setting,
        }),
      ),
    }),
  };
}

type Schemas = ReturnType<typeof entrySchemas>;
export type ClusterEntry = z.infer<Schemas['cluster']>;
export type UserEntry = z.infer<Schemas['user']>;

/** A context with the entries that it names. */
export interface KubeContext {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
}

/** Merges the files as kubectl does: the first file that has a name wins. The official client drops several fields when it reads them. */
export function readContext(paths: readonly string[], chosen?: string): KubeContext {
  const files = paths.map((path) => ({ path, ...checked(FILE, parseFile(path), path, '') }));
  function find<Entry>(kind: keyof Schemas, name: string | undefined, schemaOf: (all: Schemas) => z.ZodType<Entry>) {
    for (const file of files) {
      const entry = file[`${kind}s`]?.find((one) => one.name === name);
      if (entry !== undefined) {
        return checked(schemaOf(entrySchemas(dirname(file.path))), entry[kind] ?? {}, file.path, `${kind} ${name}: `);
      }
    }
    return undefined;
  }
  const name = chosen ?? files.map((file) => file['current-context']).find(Boolean);
  const context = name === undefined ? undefined : find('context', name, (all) => all.context);
  const cluster = context && find('cluster', context.cluster, (all) => all.cluster);
  if (name === undefined || context === undefined || cluster === undefined) {
    throw new SourceProblem(KUBERNETES_TEXTS.noContext());
  }
  const user = find('user', context.user, (all) => all.user) ?? {};
  return { name, namespace: context.namespace, cluster, user };
}

function parseFile(path: string): unknown {
  try {
    // Remove a trailing `---`, with which templates often start a further, empty YAML document.
    return parse(readText(path).replace(/\n---\s*$/, '\n'), { merge: true, uniqueKeys: false, logLevel: 'error' });
  } catch {
    // Leave out the parser's message, because it quotes lines of the file, which may hold a token.
    throw new SourceProblem(KUBERNETES_TEXTS.badKubeconfig({ path }));
  }
}

function checked<Value>(schema: z.ZodType<Value>, value: unknown, path: string, entry: string): Value {
  const result = schema.safeParse(value);
  if (result.success) {
    return result.data;
  }
  const field = result.error.issues[0]!.path.join('.');
  throw new SourceProblem(
    entry + field === ''
      ? KUBERNETES_TEXTS.badKubeconfig({ path })
      : KUBERNETES_TEXTS.badField({ path, field: { quote: entry + field } }),
  );
}
