import type { V1Container, V1ContainerState } from '@kubernetes/client-node';
import { until } from '../until.ts';
import { ControlPlane } from './controlPlane.ts';
import type { PodShape } from './podShapes.ts';
import { RunLog, StandInKubelet } from './standInKubelet.ts';

const NODE = 'stand-in';
const RBAC = 'rbac.authorization.k8s.io';

/** A real API server, and nodes with mock kubelets. */
export class Cluster extends ControlPlane {
  readonly kubelet = new StandInKubelet(this.tls);
  /** By the name of the node. */
  readonly kubelets = new Map([[NODE, this.kubelet]]);
  #namespaces = 0;

  override async start(): Promise<void> {
    await super.start();
    await this.addNode(NODE, this.kubelet);
  }

  async addNode(name: string, kubelet = new StandInKubelet(this.tls)): Promise<StandInKubelet> {
    this.kubelets.set(name, kubelet);
    await this.send('POST', '/api/v1/nodes', {
      metadata: { name },
      status: {
        addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
        daemonEndpoints: { kubeletEndpoint: { Port: await kubelet.listen() } },
      },
    });
    return kubelet;
  }

  async namespace(): Promise<Namespace> {
    const name = `fabric${++this.#namespaces}`;
    await this.send('POST', '/api/v1/namespaces', { metadata: { name } });
    return new Namespace(this, name);
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    this.kubelets.forEach((kubelet) => kubelet[Symbol.dispose]());
  }
}

export class Namespace {
  readonly cluster: Cluster;
  readonly name: string;
  readonly path: string;

  constructor(cluster: Cluster, name: string) {
    this.cluster = cluster;
    this.name = name;
    this.path = `/api/v1/namespaces/${name}`;
  }

  async create(...objects: readonly object[]): Promise<void> {
    for (const object of objects) {
      const { apiVersion = 'v1', kind } = object as { apiVersion?: string; kind: string };
      const resource = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
      const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/${this.name}/${resource}`;
      await this.cluster.send('POST', `${path}?fieldValidation=Strict`, object);
    }
  }

  /** Creates the service account `ftl` with these rights, and returns its token. */
  async account(rules: readonly { resources: string[]; verbs: string[] }[]): Promise<string> {
    const common = { apiVersion: `${RBAC}/v1`, metadata: { name: 'ftl' } };
    await this.create(
      { ...common, apiVersion: 'v1', kind: 'ServiceAccount' },
      { ...common, kind: 'Role', rules: rules.map((rule) => ({ apiGroups: [''], ...rule })) },
      {
        ...common,
        kind: 'RoleBinding',
        roleRef: { apiGroup: RBAC, kind: 'Role', name: 'ftl' },
        subjects: [{ kind: 'ServiceAccount', name: 'ftl' }],
      },
    );
    return this.token();
  }

  /** Returns a token of the service account `ftl`, once its Role is in force. */
  async token(): Promise<string> {
    await until(() => this.allows('list', 'pods'));
    const path = `${this.path}/serviceaccounts/ftl/token`;
    return (await this.cluster.send<{ status: { token: string } }>('POST', path, { spec: {} })).status.token;
  }

  async allows(verb: string, what: string, namespace = this.name): Promise<boolean> {
    const [resource, subresource] = what.split('/');
    const spec = {
      user: `system:serviceaccount:${this.name}:ftl`,
      resourceAttributes: { namespace, verb, resource, subresource },
    };
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
    return (await this.cluster.send<{ status: { allowed: boolean } }>('POST', path, { spec })).status.allowed;
  }

  async run({ metadata, spec, objects }: PodShape, nodeName = NODE): Promise<Pod> {
    await this.create(...objects, { kind: 'Pod', metadata, spec: { ...spec, nodeName } });
    const pod = new Pod(this, metadata.name, spec.containers, this.cluster.kubelets.get(nodeName)!);
    await pod.start();
    return pod;
  }
}

/** Reports the status of a pod's first container as a kubelet would. The other containers keep running. */
export class Pod {
  readonly #cluster: Cluster;
  readonly #kubelet: StandInKubelet;
  readonly #key: string;
  readonly #path: string;
  readonly #containers: readonly V1Container[];
  readonly #runs: RunLog[] = [];
  readonly #createdAt = new Date();
  #startedAt = new Date(0);
  #lastState: V1ContainerState = {};

  constructor(namespace: Namespace, name: string, containers: readonly V1Container[], kubelet: StandInKubelet) {
    this.#kubelet = kubelet;
    this.#cluster = namespace.cluster;
    this.#key = `${namespace.name}/${name}`;
    this.#path = `${namespace.path}/pods/${name}`;
    this.#containers = containers;
    for (const [index, container] of containers.entries()) {
      this.#kubelet.logs.set(`${this.#key}/${container.name}`, index === 0 ? this.#runs : [new RunLog()]);
    }
  }

  get log(): RunLog {
    return this.#runs.at(-1)!;
  }

  listen(port: number, localPort: number): void {
    this.#kubelet.ports.set(`${this.#key}:${port}`, localPort);
  }

  start(): Promise<void> {
    this.#runs.push(new RunLog());
    // A status has one-second precision, and no kubelet starts a container twice within a second.
    this.#startedAt = new Date(Math.max(Date.now(), this.#startedAt.getTime() + 1000));
    return this.#report({ running: { startedAt: this.#startedAt } });
  }

  crash(exitCode: number, reason: string): Promise<void> {
    this.log.end();
    this.#lastState = { terminated: { exitCode, reason, startedAt: this.#startedAt, finishedAt: new Date() } };
    return this.#report({ waiting: { reason: 'CrashLoopBackOff' } });
  }

  evict(message: string): Promise<void> {
    this.log.end();
    this.#kubelet.logs.delete(`${this.#key}/${this.#containers[0]!.name}`);
    return this.#report(
      { terminated: { exitCode: 137, reason: 'ContainerStatusUnknown' } },
      { phase: 'Failed', reason: 'Evicted', message },
    );
  }

  /** The first step of a rollout, a scale-down or a drain. */
  async terminate(): Promise<void> {
    await this.#cluster.send('DELETE', `${this.#path}?gracePeriodSeconds=30`);
  }

  async delete(): Promise<void> {
    this.log.end();
    await this.#cluster.send('DELETE', `${this.#path}?gracePeriodSeconds=0`);
  }

  async #report(state: V1ContainerState, more: object = {}): Promise<void> {
    const first = { state, lastState: this.#lastState, restartCount: this.#runs.length - 1 };
    const other = { state: { running: { startedAt: this.#createdAt } } };
    const containerStatuses = this.#containers.map(({ name, image }, index) => ({
      name,
      image,
      ...(index === 0 ? first : other),
    }));
    await this.#cluster.send('PATCH', `${this.#path}/status`, {
      status: { phase: 'Running', podIP: '127.0.0.1', containerStatuses, ...more },
    });
  }
}
