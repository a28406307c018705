import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, globSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { build } from 'rolldown';
import { parse, stringify } from 'yaml';
import type { DockerEngine } from '../container/dockerEngine.ts';
import { copyLibraries, importPrograms } from '../container/hostImage.ts';
import { importNodeBaseImage } from '../container/nodeBaseImage.ts';
import { jvmOptions, QUICK_SETTINGS } from '../elasticsearch/elasticsearch.ts';
import { ELASTICSEARCH_VERSION, elasticsearchHome } from '../elasticsearch/elasticsearchDistribution.ts';
import { PROMETHEUS_3, SYSTEM_PROMETHEUS } from '../monitoring/prometheusReleases.ts';
import { findJdk, OLDEST_JAVA, QUICK_JAVA } from '../processes/javaPrograms.ts';
import { requireProgram } from '../setup/needs.ts';
import { inCheckout } from '../setup/vectorPath.ts';

export const LOGSTASH_HOME = process.env['LOGSTASH_HOME'] ?? '';
const STAND_INS = join(import.meta.dirname, 'standIns');
const UNUSED_IN_JDK = /^(?:jmods|legal|man|src\.zip|ct\.sym|classes_.*\.jsa)$/;
const NOBODY = '65534:65534';

/** What an image has besides BusyBox and the files that its recipe has written. */
interface Image {
  readonly programs?: readonly string[];
  /** `UID:GID`, as in the official image. */
  readonly user: string;
  /** Folders that belong to the user. A new volume inherits that owner. */
  readonly owned: readonly string[];
  readonly workingFolder: string;
  readonly entrypoint: readonly string[];
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

type Recipe = (root: string) => Image | Promise<Image>;

/** For each service, an image with the paths, user, entry point and health check's programs of the official image. */
const RECIPES: Readonly<Record<string, Recipe>> = {
  elasticsearch,
  ...(LOGSTASH_HOME !== '' && { logstash }),
  prometheus: (root) => ({
    ...program(root, 'prometheus', (PROMETHEUS_3.needs.skip ? SYSTEM_PROMETHEUS : PROMETHEUS_3).program('prometheus')),
    command: ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'],
  }),
  alertmanager: (root) => {
    // Debian's build reads its templates from files.
    cpSync('/usr/share/prometheus/alertmanager', join(root, 'usr/share/prometheus/alertmanager'), { recursive: true });
    return {
      ...program(root, 'alertmanager', requireProgram('prometheus-alertmanager', 'alertmanager')),
      command: ['--config.file=/etc/alertmanager/alertmanager.yml', '--storage.path=/alertmanager'],
    };
  },
  filebeat: (root) => standIn(root, 'filebeat', '1000:1000', '/usr/share/filebeat/data'),
  grafana: (root) => standIn(root, 'grafana', '472:0', '/var/lib/grafana'),
};

/**
 * Makes the images that the Compose file and FTL's Dockerfile would pull, under their official names. Kibana is left out.
 * @param registry the URL of the npm registry for builds
 */
export async function importLocalImages(engine: DockerEngine, registry: string): Promise<void> {
  const { services } = parse(readFileSync(inCheckout('elk/docker-compose.yml'), 'utf8'), {
    merge: true,
    maxAliasCount: -1,
  }) as {
    services: Record<string, { image: string }>;
  };
  for (const [service, recipe] of Object.entries(RECIPES).filter(([name]) => name in services)) {
    const root = engine.path('image');
    const {
      programs = [],
      user,
      owned,
      workingFolder,
      entrypoint,
      command = [],
      environment = {},
    } = await recipe(root);
    write(root, '/etc/passwd', `root:x:0:0::/root:/bin/sh\n${service}:x:${user}::${workingFolder}:/bin/sh\n`);
    for (const folder of owned) {
      mkdirSync(join(root, folder), { recursive: true });
      execFileSync('chown', ['-R', user, join(root, folder)]);
    }
    const changes = [
      `USER ${user}`,
      `WORKDIR ${workingFolder}`,
      `ENTRYPOINT ${JSON.stringify(entrypoint)}`,
      `CMD ${JSON.stringify(command)}`,
      ...Object.entries(environment).map(([name, value]) => `ENV ${name}="${value}"`),
    ];
    await importPrograms(engine, services[service]!.image, { root, programs, changes });
  }
  const base = /^ARG NODE_IMAGE=(.+)$/m.exec(readFileSync(inCheckout('deploy/Dockerfile'), 'utf8'))![1]!;
  const npmrc = `registry=${registry}\nupdate-notifier=false\naudit=false\n`;
  await importNodeBaseImage(engine, base, engine.folder, { scripts: { '/root/.npmrc': npmrc } });
}

/** The real minimal distribution, with the plugin `MissingModules`. */
async function elasticsearch(root: string): Promise<Image> {
  const home = '/usr/share/elasticsearch';
  const jdk = copyJdk(root, `${home}/jdk`);
  const distribution = await elasticsearchHome(jdk);
  cpSync(distribution, join(root, home), { recursive: true });
  // Without these libraries, Elasticsearch loads no native code, and so cannot compress an index with Zstandard.
  for (const library of globSync(
    join(distribution, `lib/platform/linux-${process.arch.replace('arm', 'aarch')}/*.so`),
  )) {
    copyLibraries(library, root);
  }
  // With this type, Elasticsearch takes settings from environment variables.
  appendFileSync(join(root, home, 'bin/elasticsearch-env'), '\nES_DISTRIBUTION_TYPE=docker\n');
  write(root, `${home}/config/jvm.options`, await jvmOptions(distribution));
  write(root, `${home}/config/elasticsearch.yml`, stringify({ 'network.host': '0.0.0.0', ...QUICK_SETTINGS }));

  const plugin = `${home}/plugins/missing-modules`;
  const classes = join(root, 'tmp');
  const source = join(STAND_INS, 'MissingModules.java');
  execFileSync(join(jdk, 'bin/javac'), ['-proc:none', '-cp', `${distribution}/lib/*`, '-d', classes, source]);
  write(
    root,
    `${plugin}/plugin-descriptor.properties`,
    `name=missing-modules\ndescription=For tests\nversion=1\nclassname=ftl.MissingModules\njava.version=${OLDEST_JAVA}\nelasticsearch.version=${ELASTICSEARCH_VERSION}\n`,
  );
  execFileSync(join(jdk, 'bin/jar'), ['--create', '--file', join(root, plugin, 'plugin.jar'), '-C', classes, 'ftl']);

  write(
    root,
    '/bin/entrypoint',
    `#!/bin/bash
set -e
echo "$ELASTIC_PASSWORD" | bin/elasticsearch-keystore add --stdin --force bootstrap.password
exec bin/elasticsearch
`,
  );
  return {
    ...javaService(home),
    user: '1000:0',
    owned: ['config', 'data', 'logs'].map((name) => `${home}/${name}`),
    entrypoint: ['/bin/entrypoint'],
    environment: { CLI_JAVA_OPTS: QUICK_JAVA.join(' ') },
  };
}

function logstash(root: string): Image {
  const home = '/usr/share/logstash';
  const isOwnJdk = (path: string) => path === join(LOGSTASH_HOME, 'jdk');
  cpSync(LOGSTASH_HOME, join(root, home), { recursive: true, dereference: true, filter: (path) => !isOwnJdk(path) });
  copyJdk(root, `${home}/jdk`);
  appendFileSync(join(root, home, 'config/jvm.options'), ['', ...QUICK_JAVA, ''].join('\n'));
  return {
    ...javaService(home),
    user: '1000:1000',
    owned: ['config', 'data', 'logs'].map((name) => `${home}/${name}`),
    entrypoint: [`${home}/bin/logstash`],
  };
}

function javaService(home: string): Pick<Image, 'programs' | 'workingFolder'> {
  return { programs: [requireProgram('bash'), requireProgram('curl')], workingFolder: home };
}

/** Copies this machine's JDK to `target`, and returns its folder on this machine. */
function copyJdk(root: string, target: string): string {
  const found = findJdk();
  if (found === null) {
    throw new Error(`There is no JDK ${OLDEST_JAVA} or newer. Install it, or run .ci/install`);
  }
  const jdk = realpathSync(found);
  cpSync(jdk, join(root, target), {
    recursive: true,
    dereference: true,
    filter: (path) => !UNUSED_IN_JDK.test(basename(path)),
  });
  copyLibraries(join(jdk, 'lib/server/libjvm.so'), root);
  // The scripts of both Java programs begin with `#!/usr/bin/env bash` or `#!/bin/bash`.
  write(root, '/usr/bin/env', '#!/bin/sh\nexec /bin/env "$@"\n');
  return jdk;
}

/** A real program of the Prometheus project, which keeps its data in the folder of its name. */
function program(root: string, name: string, path: string): Image {
  cpSync(path, join(root, 'bin', name), { dereference: true });
  copyLibraries(path, root);
  return { user: NOBODY, owned: [`/${name}`], workingFolder: `/${name}`, entrypoint: [`/bin/${name}`] };
}

async function standIn(root: string, name: string, user: string, data: string): Promise<Image> {
  const home = `/usr/share/${name}`;
  const output = { file: join(root, home, 'main.mjs') };
  await build({ input: join(STAND_INS, `${name}.ts`), platform: 'node', output });
  write(root, `/bin/${name}`, `#!/bin/sh\nexec ${basename(process.execPath)} ${home}/main.mjs "$@"\n`);
  return { programs: [process.execPath], user, owned: [data], workingFolder: home, entrypoint: [`/bin/${name}`] };
}

function write(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}
