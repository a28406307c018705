import { posix } from 'node:path';
import { Readable } from 'node:stream';
import type { V1ConfigMap, V1Container, V1EnvVarSource, V1Pod, V1VolumeProjection } from '@kubernetes/client-node';
import { REMOVED } from '#base/redaction.ts';
import { environmentOf } from '../containers/environment.ts';
import type { Container, ContainerFile } from '../containers/platform.ts';
import { type ApiClient, nullIfStatus } from './apiClient.ts';

type Resource = 'configmaps' | 'secrets';

const FABRIC_VARIABLE = /^(?:CORE_PEER|ORDERER_GENERAL|FABRIC_CA|CHAINCODE)_/;
const FABRIC_IMAGE = /fabric-(?:peer|orderer|ca)|couchdb/;

/** The variables and files that containers take from ConfigMaps and Secrets. */
export class PodData {
  readonly #api: ApiClient;
  readonly #useSecrets: boolean;

  constructor(api: ApiClient, useSecrets: boolean) {
    this.#api = api;
    this.#useSecrets = useSecrets;
  }

  /** The Secrets of other applications in the namespace are never read. */
  async variables(pod: V1Pod, spec: V1Container): Promise<Pick<Container, 'variable' | 'environment'>> {
    const open = await this.#variables(pod, spec, false);
    const isFabric = FABRIC_IMAGE.test(spec.image ?? '') || open.keys().some((name) => FABRIC_VARIABLE.test(name));
    const all = this.#useSecrets && isFabric ? await this.#variables(pod, spec, true) : open;
    // A value that comes from a Secret, even in part, is never a recorded setting.
    const shown = (name: string, value = open.get(name)) =>
      value === undefined || value !== all.get(name) || value.includes('$(') ? REMOVED : value;
    const fromSecrets = (spec.env ?? []).flatMap(({ name, valueFrom }) => (valueFrom?.secretKeyRef ? name : []));
    const environment = environmentOf([...all.keys(), ...fromSecrets].map((name) => [name, shown(name)]));
    return { variable: (name) => all.get(name), environment };
  }

  async *files(pod: V1Pod, { volumeMounts = [] }: V1Container, path: string): AsyncGenerator<ContainerFile> {
    for (const { name, mountPath, subPath = '' } of volumeMounts) {
      if (below(path, mountPath) === null && below(mountPath, path) === null) {
        continue;
      }
      for (const { configMap, secret } of sourcesOf(pod, name)) {
        const source = configMap ?? secret;
        const data = await this.#read(configMap ? 'configmaps' : 'secrets', source?.name);
        for (const item of source?.items ?? data.keys().map((key) => ({ key, path: key }))) {
          const inMount = below(subPath, item.path);
          const relative = inMount === null ? null : below(path, posix.join(mountPath, inMount));
          const bytes = data.get(item.key);
          if (relative !== null && bytes !== undefined) {
            yield { path: relative, size: bytes.length, content: Readable.from([bytes]) };
          }
        }
      }
    }
  }

  async #variables(pod: V1Pod, { envFrom = [], env = [] }: V1Container, withSecrets: boolean) {
    const variables = new Map<string, string>();
    for (const { prefix = '', configMapRef, secretRef } of envFrom) {
      const data = await this.#read(
        configMapRef ? 'configmaps' : 'secrets',
        (configMapRef ?? secretRef)?.name,
        withSecrets,
      );
      data.forEach((value, key) => variables.set(prefix + key, value.toString()));
    }
    for (const { name, value = '', valueFrom } of env) {
      const resolved = valueFrom ? await this.#valueFrom(pod, valueFrom, withSecrets) : expand(value, variables);
      if (resolved === undefined) {
        variables.delete(name);
      } else {
        variables.set(name, resolved);
      }
    }
    return variables;
  }

  async #valueFrom(pod: V1Pod, { configMapKeyRef, secretKeyRef, fieldRef }: V1EnvVarSource, withSecrets: boolean) {
    const reference = configMapKeyRef ?? secretKeyRef;
    if (reference === undefined) {
      return fieldsOf(pod).get(fieldRef?.fieldPath ?? '');
    }
    const data = await this.#read(configMapKeyRef ? 'configmaps' : 'secrets', reference.name, withSecrets);
    return data.get(reference.key)?.toString();
  }

  /** Empty if it does not exist or may not be read. */
  async #read(resource: Resource, name?: string, withSecrets = this.#useSecrets): Promise<Map<string, Buffer>> {
    if (name === undefined || (resource === 'secrets' && !withSecrets)) {
      return new Map();
    }
    const path = `/${resource}/${encodeURIComponent(name)}`;
    const reading = this.#api.read<V1ConfigMap>({ verb: 'get', resource, path, isOptional: true });
    const { data, binaryData } = (await reading.catch(nullIfStatus(403, 404))) ?? {};
    return new Map([...decode(data, resource === 'secrets' ? 'base64' : 'utf8'), ...decode(binaryData, 'base64')]);
  }
}

const decode = (data: Record<string, string> | undefined, encoding: BufferEncoding) =>
  Object.entries(data ?? {}).map(([key, value]) => [key, Buffer.from(value, encoding)] as const);

/** Replaces `$(NAME)` as the kubelet does. */
const expand = (value: string, variables: ReadonlyMap<string, string>): string =>
  value.replaceAll(/\$\$|\$\(([\w.-]+)\)/g, (whole, name?: string) =>
    name === undefined ? '$' : (variables.get(name) ?? whole),
  );

const fieldsOf = ({ metadata, spec, status }: V1Pod) =>
  new Map<string, string | undefined>([
    ['metadata.name', metadata?.name],
    ['metadata.namespace', metadata?.namespace],
    ['spec.nodeName', spec?.nodeName],
    ['status.podIP', status?.podIP],
    ...Object.entries(metadata?.labels ?? {}).map(([key, value]) => [`metadata.labels['${key}']`, value] as const),
  ]);

/** Describes any kind of volume in the form of a projected volume. */
function sourcesOf(pod: V1Pod, volume: string): readonly V1VolumeProjection[] {
  const { configMap, secret, projected } = pod.spec?.volumes?.find(({ name }) => name === volume) ?? {};
  if (secret?.secretName !== undefined) {
    return [{ secret: { name: secret.secretName, ...(secret.items && { items: secret.items }) } }];
  }
  return configMap ? [{ configMap }] : (projected?.sources ?? []);
}

/** The path relative to the folder; null if it is outside. */
function below(folder: string, path: string): string | null {
  const relative = posix.relative(`/${folder}`, `/${path}`);
  return relative.split('/')[0] === '..' ? null : relative;
}
