import { environmentOf } from '../containers/environment.ts';
import type { Container, Run } from '../containers/platform.ts';

type Ports = Readonly<Record<string, readonly { readonly HostIp: string; readonly HostPort: string }[] | null>> | null;

/** The fields of `GET /containers/ID/json` that FTL reads. */
export interface Inspection {
  readonly Id: string;
  readonly Name: string;
  readonly Path: string;
  readonly Args: readonly string[] | null;
  readonly RestartCount: number;
  readonly State: Readonly<{
    Status: string;
    StartedAt: string;
    FinishedAt: string;
    ExitCode: number;
    OOMKilled: boolean;
  }>;
  readonly Config: Readonly<{
    Image: string;
    Tty: boolean;
    Env: string[] | null;
    Labels: Record<string, string> | null;
  }>;
  readonly HostConfig: Readonly<{
    Memory: number;
    AutoRemove: boolean;
    NetworkMode: string;
    PortBindings?: Ports;
    LogConfig?: { Type: string; Config?: Readonly<Record<string, string>> | null };
  }>;
  readonly Mounts: readonly Readonly<{ Type: string; Source: string; Destination: string; RW: boolean }>[] | null;
  readonly NetworkSettings: {
    readonly Ports?: Ports;
    readonly Networks?: Readonly<Record<string, Record<'IPAddress' | 'Gateway' | 'MacAddress', string>>> | null;
  };
}

/** The exit code after SIGKILL. */
export const KILLED = 137;

/** An exit is out of memory only with SIGKILL's exit code, because the engine also sets its flag if only a child process was killed. */
export const exitOf = (at: number, code: number | null, lackedMemory: boolean): NonNullable<Run['exit']> => ({
  at,
  code,
  reason: lackedMemory && code === KILLED ? 'out_of_memory' : 'exited',
});

export function runOf({ State: state }: Inspection): Run | null {
  // Docker reports an unset time as a date in the year 1, which parses to a negative number.
  const [startedAt, finishedAt] = [Date.parse(state.StartedAt), Date.parse(state.FinishedAt)];
  if (!(startedAt > 0)) {
    return null;
  }
  const isRunning = ['running', 'paused', 'stopping'].includes(state.Status);
  return {
    startedAt,
    exit: isRunning ? null : exitOf(Math.max(startedAt, finishedAt), state.ExitCode, state.OOMKilled),
  };
}

export function containerOf(inspection: Inspection, run: Run | null, previousRun: Run | null): Container {
  const { Config: config, HostConfig: host } = inspection;
  const name = inspection.Name.replace(/^\//, '');
  return {
    id: inspection.Id,
    name,
    workload: name,
    image: config.Image,
    command: [inspection.Path, ...(inspection.Args ?? [])],
    labels: config.Labels ?? {},
    variable: (key) => config.Env?.findLast((entry) => entry.startsWith(`${key}=`))?.slice(key.length + 1),
    environment: environmentOf(
      (config.Env ?? []).map((entry) => [entry.split('=', 1)[0]!, entry.replace(/^[^=]*=?/, '')]),
    ),
    isPaused: inspection.State.Status === 'paused',
    restarts: inspection.RestartCount,
    memoryLimitBytes: host.Memory > 0 ? host.Memory : null,
    run,
    previousRun,
  };
}
