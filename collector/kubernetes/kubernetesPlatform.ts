import type { V1Container, V1Pod } from '@kubernetes/client-node';
import pLimit from 'p-limit';
import { joinHostPort } from '#base/address.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Container, ContainerFile, LogLine, LogRequest, Platform, Usage } from '../containers/platform.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { ApiClient, hasStatus } from './apiClient.ts';
import { ForwardedPort } from './forwardedPort.ts';
import { type ConfigLocation, locateConfig } from './kubeconfig.ts';
import { containerId, podContainer } from './podContainer.ts';
import { PodData } from './podData.ts';
import { pingLog, podLog, type Silence } from './podLog.ts';
import { PodUsage } from './podUsage.ts';
import { KUBERNETES_TEXTS } from './texts.ts';
import { watchPods } from './watchPods.ts';

const REQUESTS_AT_ONCE = 8;

export interface KubernetesOptions {
  /** If this is empty or absent, the namespace of the context or of FTL's own pod is used. */
  readonly namespace?: string | undefined;
  /** Whether workloads are named `NAME.NAMESPACE`, because the same names occur in other namespaces that are read. */
  readonly qualifiesNames?: boolean;
  readonly useSecrets?: boolean | undefined;
  readonly location?: ConfigLocation;
  readonly silence?: Silence;
}

/** Rejects with a `SourceProblem` if there is no usable kubeconfig. It sends no request yet. */
export function openKubernetes(options: KubernetesOptions): Promise<Platform> {
  return Promise.try(() => new KubernetesPlatform(options));
}

interface KnownContainer {
  readonly container: Container;
  readonly pod: V1Pod;
  readonly podName: string;
  readonly spec: V1Container;
  readonly ports: Map<number, ForwardedPort>;
}

class KubernetesPlatform implements Platform {
  readonly kind = 'kubernetes';
  readonly hasLogPerRun = true;
  readonly name: string;
  readonly forwardsPorts: boolean;
  readonly #api: ApiClient;
  readonly #data: PodData;
  readonly #usage: PodUsage;
  readonly #silence: Silence | undefined;
  readonly #suffix: string;
  #known = new Map<string, KnownContainer>();

  constructor(options: KubernetesOptions) {
    const { namespace, qualifiesNames = false, useSecrets = false, location = locateConfig(), silence } = options;
    this.#api = new ApiClient(location, namespace);
    this.#data = new PodData(this.#api, useSecrets);
    this.#usage = new PodUsage(this.#api);
    this.forwardsPorts = 'files' in location;
    this.#silence = silence;
    this.#suffix = qualifiesNames ? `.${this.#api.namespace}` : '';
    this.name = `${this.#api.namespace}, ${this.#api.server}`;
  }

  get problems(): readonly Text[] {
    return this.#api.refusals;
  }

  async *watch(signal: AbortSignal): AsyncGenerator<readonly Container[]> {
    const limit = pLimit(REQUESTS_AT_ONCE);
    for await (const pods of watchPods(this.#api, signal)) {
      const all = await Promise.all(
        pods.flatMap((pod) => (pod.spec?.containers ?? []).map((spec) => limit(() => this.#describe(pod, spec)))),
      );
      this.#keepOnly(all);
      yield all.map(({ container }) => container);
    }
  }

  async *logs({ id, run }: Container, request: LogRequest): AsyncGenerator<readonly LogLine[]> {
    // Look the container up by its ID, because a new pod may reuse the name of a deleted pod.
    const known = this.#known.get(id);
    if (known && run) {
      const log = { pod: known.podName, container: known.spec.name, hasExited: run.exit !== null };
      try {
        yield* podLog(this.#api, log, request, this.#silence);
      } catch (error) {
        // Ignore the missing log of a failed pod. An evicted pod may stay listed for months after the kubelet has removed its logs.
        if (known.pod.status?.phase !== 'Failed' || !hasStatus(error, 400, 404)) {
          throw error;
        }
      }
    }
  }

  /** The API server passes a request for a log on to the kubelet, which asks the container runtime. It needs no further permission. */
  async ping({ id }: Container, signal: AbortSignal): Promise<void> {
    const known = this.#known.get(id);
    if (known) {
      await pingLog(this.#api, { pod: known.podName, container: known.spec.name }, signal);
    }
  }

  tunnelOf({ id }: Container, port: number): ForwardedPort | undefined {
    return this.#known.get(id)?.ports.get(port);
  }

  async addressOf({ id, name }: Container, port: number): Promise<string> {
    const known = this.#known.get(id);
    const ip = known?.pod.status?.podIP;
    if (known === undefined || ip === undefined) {
      throw new SourceProblem(KUBERNETES_TEXTS.noAddress({ container: name }));
    }
    return this.forwardsPorts
      ? await getOrMake(known.ports, port, () => new ForwardedPort(this.#api, known.podName, port)).address()
      : joinHostPort(ip, port);
  }

  usage({ id }: Container): Promise<Usage | null> {
    const known = this.#known.get(id);
    return known ? this.#usage.of(known.podName, known.spec.name) : Promise.resolve(null);
  }

  async *files({ id }: Container, path: string): AsyncGenerator<ContainerFile> {
    const known = this.#known.get(id);
    if (known) {
      yield* this.#data.files(known.pod, known.spec, path);
    }
  }

  close(): Promise<void> {
    this.#keepOnly([]);
    this.#api.close();
    return Promise.resolve();
  }

  async #describe(pod: V1Pod, spec: V1Container): Promise<KnownContainer> {
    const before = this.#known.get(containerId(pod, spec));
    if (before?.pod === pod) {
      return before;
    }
    const state = podContainer(pod, spec, before?.container.run ?? null, this.#suffix);
    // Read the variables again only for a new run, because a process keeps the environment that it started with.
    const isSameRun = before !== undefined && before.container.run?.startedAt === state.run?.startedAt;
    const { variable, environment } = isSameRun ? before.container : await this.#data.variables(pod, spec);
    return {
      container: { ...state, variable, environment },
      pod,
      podName: pod.metadata?.name ?? '',
      spec,
      ports: before?.ports ?? new Map(),
    };
  }

  #keepOnly(all: readonly KnownContainer[]): void {
    const next = new Map(all.map((one) => [one.container.id, one]));
    for (const [id, { ports }] of this.#known) {
      if (!next.has(id)) {
        ports.forEach((port) => port.close());
      }
    }
    this.#known = next;
  }
}
