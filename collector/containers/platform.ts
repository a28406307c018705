import type { Text } from '#trace/texts/text.ts';
import type { Environment } from './environment.ts';

/** A container as Docker or Kubernetes describes it. */
export interface Container {
  /** Changes when the container or its pod is created again. */
  readonly id: string;
  /** The name that the platform's own commands show: `NAME` or `POD/CONTAINER`. */
  readonly name: string;
  /** A name that stays when the container is created again: its name in Docker, its owner and name in Kubernetes. */
  readonly workload: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** Returns an environment variable. This is a function, so that passwords in the environment cannot end up in a log or store. */
  readonly variable: (name: string) => string | undefined;
  /** The settings among the variables. */
  readonly environment: Environment;
  /** The Kubernetes node that runs the container. */
  readonly machine?: string;
  readonly restarts: number;
  /** Only Docker pauses containers. */
  readonly isPaused?: boolean;
  readonly memoryLimitBytes: number | null;
  /** The container's current or latest process; null if it has never started. */
  readonly run: Run | null;
  /** The process before that, if the platform remembers it. */
  readonly previousRun: Run | null;
}

/** One process of a container. Times are milliseconds since 1970. */
export interface Run {
  readonly startedAt: number;
  /** When the platform was asked to stop the container, for example by a rollout, a drain or `docker stop`. */
  readonly stopRequestedAt?: number;
  /** Null while it runs. */
  readonly exit: {
    readonly at: number;
    readonly code: number | null;
    readonly reason: 'exited' | 'out_of_memory' | 'evicted';
    readonly message?: string;
  } | null;
}

export interface LogLine {
  /** When the platform received the line: RFC 3339 in UTC with nine decimals, so that string order equals time order. */
  readonly time: string;
  /** The whole line, without its line break. */
  readonly text: string;
}

export interface LogRequest {
  /** The `time` of the line to start at, or null for the oldest line. That line is returned again, and earlier lines may be too. */
  readonly since: string | null;
  /** The log of `previousRun`. */
  readonly previous?: true;
  readonly signal: AbortSignal;
}

/** A value is absent if the platform does not report it. Counters start with each run. */
export interface Usage {
  readonly at: number;
  readonly cpuSeconds?: number;
  readonly cpuCores?: number;
  readonly cpuPeriods?: number;
  readonly throttledPeriods?: number;
  readonly memoryBytes?: number;
  readonly diskUsedBytes?: number;
  readonly diskCapacityBytes?: number;
}

export interface ContainerFile {
  /** Relative to the path that was asked for; empty for that file itself. */
  readonly path: string;
  readonly size: number;
  readonly content: AsyncIterable<Buffer>;
}

/** Read-only access to Docker or Kubernetes. Its methods reject with a `SourceProblem`, and their caller retries. */
export interface Platform {
  readonly kind: 'docker' | 'kubernetes';
  /** The engine's address, or the cluster and namespace. It contains no secret. */
  readonly name: string;
  /** Whether each run has a log of its own. */
  readonly hasLogPerRun: boolean;
  /** Whether container addresses are forwarded through the platform's API, so that they fail when the API does. */
  readonly forwardsPorts?: boolean;
  /** Limitations of the platform, such as a missing right, each with its remedy. */
  readonly problems?: readonly Text[];
  /** Yields the list of all containers, at first and after each change or exit. It ends when the connection ends. */
  watch(signal: AbortSignal): AsyncIterable<readonly Container[]>;
  /** Follows a log. It ends with the process or the connection, and may end at a rotation. */
  logs(container: Container, request: LogRequest): AsyncIterable<readonly LogLine[]>;
  /** Resolves if the engine or the kubelet of the container responds, regardless of the container's state. */
  ping(container: Container, signal: AbortSignal): Promise<void>;
  /** `HOST:PORT` at which FTL reaches a port of the container. */
  addressOf(container: Container, port: number): Promise<string>;
  /** If the address from `addressOf` is a forwarded port, returns `POD:PORT` and why the last connection failed. */
  tunnelOf?(
    container: Container,
    port: number,
  ): { readonly to: string; readonly problem: Text | undefined } | undefined;
  usage(container: Container): Promise<Usage | null>;
  /** Returns the local path of a mounted path, or null if FTL cannot read it on its own machine. */
  localPath?(container: Container, path: string): Promise<string | null>;
  /** Null if the path does not exist. */
  stat?(container: Container, path: string): Promise<{ readonly size: number; readonly changedAt: number } | null>;
  /** A file, or all files below a folder; none if the path does not exist. Kubernetes serves only ConfigMaps and allowed Secrets. */
  files(container: Container, path: string): AsyncIterable<ContainerFile>;
  close(): Promise<void>;
}
