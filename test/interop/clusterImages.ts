import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { CHECKOUT } from '../kit/container/hostImage.ts';
import type { RealCluster } from '../kit/kubernetes/realCluster.ts';
import { writeBuilder } from './goPeerConfig.ts';
import type { GoTools } from './goTools.ts';

export const BUILDER = '/opt/hyperledger/ccaas_builder';
const PATH = 'PATH=/usr/local/bin:/bin';

/** Builds substitutes for Fabric's images, which would need a registry: the programs of FABRIC_BIN on busybox. */
export async function importFabricImages(cluster: RealCluster, tools: GoTools): Promise<void> {
  const root = baseWith(cluster, {
    peer: tools.path('peer'),
    orderer: tools.path('orderer'),
    osnadmin: tools.path('osnadmin'),
  });
  writeBuilder(join(root, BUILDER));
  for (const name of ['peer', 'orderer', 'tools']) {
    await cluster.importImage(`docker.io/hyperledger/fabric-${name}:${tools.release}`, root, { Env: [PATH] });
  }
  rmSync(root, { recursive: true });
}

/** Builds the image `fabric-ftl:TAG` from `dist/`, like `deploy/Dockerfile` but on busybox. It includes the sample chaincode. */
export async function importFtlImage(cluster: RealCluster, tag: string): Promise<void> {
  const root = baseWith(cluster, { node: process.execPath });
  cpSync(join(CHECKOUT, 'dist'), join(root, 'app'), { recursive: true });
  const { packages } = JSON.parse(readFileSync(join(CHECKOUT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { dev?: true; optional?: true; devOptional?: true }>;
  };
  const needed = Object.entries(packages)
    .filter(([path, one]) => path.lastIndexOf('node_modules/') === 0 && !(one.dev ?? one.optional ?? one.devOptional))
    .map(([path]) => path);
  execFileSync('cp', ['--archive', '--parents', ...needed, join(root, 'app')], { cwd: CHECKOUT });
  await cluster.importImage(`docker.io/library/fabric-ftl:${tag}`, root, {
    Env: [PATH, 'NODE_ENV=production', 'FTL_HOST=0.0.0.0', 'FTL_SIGN_IN=required'],
    WorkingDir: '/data',
    User: '1000:1000',
    Entrypoint: ['node', '/app/bin/ftl.js'],
  });
  rmSync(root, { recursive: true });
}

/** A root folder with busybox, and these programs with their libraries. */
function baseWith(cluster: RealCluster, programs: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(cluster.work, 'image-'));
  const copy = (from: string, to: string) => {
    mkdirSync(dirname(join(root, to)), { recursive: true });
    copyFileSync(from, join(root, to));
  };
  const busybox = join(cluster.folder, 'debian/bin/busybox');
  copy(busybox, 'bin/busybox');
  for (const applet of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).match(/^(?!busybox$).+/gm) ?? []) {
    symlinkSync('busybox', join(root, 'bin', applet));
  }
  for (const [name, program] of Object.entries(programs)) {
    copy(program, `usr/local/bin/${name}`);
    // `ldd` fails for a statically linked program.
    const libraries = execFileSync('sh', ['-c', 'ldd "$0" 2>/dev/null || true', program], { encoding: 'utf8' });
    for (const library of libraries.match(/\/\S+/g) ?? []) {
      copy(library, library);
    }
  }
  for (const folder of ['etc', 'tmp']) {
    mkdirSync(join(root, folder));
  }
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/:/bin/sh\nnode:x:1000:1000::/tmp:/bin/sh\n');
  chmodSync(join(root, 'tmp'), 0o1777);
  chmodSync(root, 0o755);
  return root;
}
