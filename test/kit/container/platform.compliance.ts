import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Container, Platform } from '#collector/containers/platform.ts';
import { openDocker } from '#collector/docker/dockerPlatform.ts';
import { until } from '../until.ts';
import { type EngineCommand, HOST_MOUNTS, importHostImage } from './hostImage.ts';

const IMAGE = 'localhost/shell';

interface Subject {
  readonly engine: EngineCommand;
  readonly folder: string;
  readonly environment: NodeJS.ProcessEnv;
}

/** The tests that the platform must pass with Docker and with Podman. Returns helpers for further tests. */
export function dockerPlatformCompliance(subject: () => Subject) {
  const abort = new AbortController();
  const { signal } = abort;
  const lists: (readonly Container[])[] = [];
  let platform: Platform;
  let watching: Promise<void>;

  const seen = (name: string) => lists.flat().filter((one) => one.name === name);
  const exits = (name: string) => [
    ...new Map(
      seen(name).flatMap(({ run }) => (run?.exit ? [[run.startedAt, `${run.exit.reason} ${run.exit.code}`]] : [])),
    ).values(),
  ];
  const follow = (container: Container, since: string | null) =>
    platform.logs(seen(container.name).at(-1)!, { since, signal });
  const linesOf = async (container: Container, since: string | null = null) =>
    (await Array.fromAsync(follow(container, since))).flat();
  async function start(name: string, script: string, ...options: readonly string[]): Promise<Container> {
    const { engine } = subject();
    await engine.run(
      'create',
      `--name=${name}`,
      '--network=host',
      ...HOST_MOUNTS,
      ...options,
      IMAGE,
      'bash',
      '-c',
      script,
    );
    await until(() => seen(name).length > 0);
    await engine.run('start', name);
    await until(() => seen(name).at(-1)!.run !== null);
    return seen(name).at(-1)!;
  }

  beforeAll(async () => {
    const { engine, folder, environment } = subject();
    await importHostImage(engine, folder, IMAGE);
    platform = await openDocker(environment);
    watching = (async () => {
      for await (const list of platform.watch(signal)) {
        lists.push(list);
      }
    })();
    await until(() => lists.length > 0);
  });
  afterAll(async () => {
    abort.abort();
    await watching;
    await platform.close();
  });

  it.each(['false', 'true'])('joins long lines and resumes at a line, with --tty=%s', async (tty) => {
    // Each character takes two bytes, because the json-file driver stores U+FFFD when it splits a character.
    const long = 'é'.repeat(22_500);
    const container = await start(`lines-${tty}`, `{ echo first; echo ${long}; echo; echo last; } >&2`, `--tty=${tty}`);
    await until(() => exits(container.name).length > 0);
    const lines = await linesOf(container);
    expect(lines.map((line) => line.text.replace(long, 'long'))).toEqual(['first', 'long', '', 'last']);
    expect(lines[0]!.time).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z$/);
    expect((await linesOf(container, lines[3]!.time)).at(-1)).toEqual(lines[3]);
  });

  it('reports each exit under a restart policy', async () => {
    await start('restarted', 'echo >>/tmp/runs; exit $(wc -l </tmp/runs)', '--restart=on-failure:2');
    await until(() => exits('restarted').includes('exited 3'));
    expect(exits('restarted')).toEqual(['exited 1', 'exited 2', 'exited 3']);
  });

  it('reports the exit of a container that removes itself', async () => {
    await start('removed', 'exit 7', '--rm');
    await until(() => !lists.at(-1)!.some(({ name }) => name === 'removed'));
    expect(exits('removed')).toEqual(['exited 7']);
  });

  it('reads the settings, files and usage of a container, and names a log driver that it cannot read', async () => {
    const mounted = join(subject().folder, 'mounted');
    mkdirSync(join(mounted, 'chains/trade'), { recursive: true });
    writeFileSync(join(mounted, 'chains/large'), Buffer.alloc(1 << 20));
    writeFileSync(join(mounted, 'chains/trade/block'), 'bytes');
    const container = await start(
      'idle',
      'exec sleep infinity',
      `--volume=${mounted}:/data`,
      '--env=PASSWORD=se=cret',
      '--log-driver=none',
    );
    const read = async (path: string) =>
      Object.fromEntries(
        await Array.fromAsync(
          platform.files(container, path),
          async (file) => [file.path, file.size > 5 ? 'skipped' : await text(file.content)] as const,
        ),
      );

    expect(container.command).toEqual(['bash', '-c', 'exec sleep infinity']);
    expect(container.variable('PASSWORD')).toBe('se=cret');
    expect(JSON.stringify(container)).not.toContain('se=cret');
    expect(await read('/data/chains')).toEqual({ large: 'skipped', 'trade/block': 'bytes' });
    expect(await read('/data/chains/trade/block')).toEqual({ '': 'bytes' });
    expect(await read('/data/none')).toEqual({});
    expect(await platform.stat!(container, '/data/chains/trade/block')).toMatchObject({ size: 5 });
    expect(await platform.stat!(container, '/data/none')).toBeNull();
    expect(await platform.localPath!(container, '/data/chains')).toBe(join(mounted, 'chains'));
    expect(await platform.localPath!(container, '/database')).toBeNull();
    expect(await platform.addressOf(container, 9443)).toBe('127.0.0.1:9443');
    expect((await platform.usage(container))?.memoryBytes).toBeGreaterThan(0);
    await expect(linesOf(container)).rejects.toThrow('The log driver none of idle cannot be read');

    await subject().engine.run('kill', 'idle');
    await until(() => exits('idle').length > 0);
    expect(exits('idle')).toEqual(['exited 137']);
  });

  return { start, exits, follow };
}
