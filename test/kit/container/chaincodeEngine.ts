import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPackageRegistry } from '../processes/packageRegistry.ts';
import { importNodeBaseImage } from './nodeBaseImage.ts';
import { Podman } from './podman.ts';

const script = (text: string): string => `#!/bin/sh\nset -e\n${text}\n`;

/**
 * The scripts that the peer calls in Fabric's images, by path. The Node scripts work, but use this checkout's library versions instead of
 * the locked ones. The Java and Go scripts have no compiler, and only print their input.
 */
const scriptsWith = (registry: string) => ({
  '/chaincode/input/.keep': '',
  '/chaincode/output/.keep': '',
  '/chaincode/build.sh': script(`cd /chaincode/output
cp -R ../input/src/. .
node -e 'const { devDependencies, ...rest } = require("./package.json"); fs.writeFileSync("package.json", JSON.stringify(rest))'
exec npm install --no-package-lock --no-audit --no-fund --no-update-notifier --registry ${registry}`),
  '/chaincode/start.sh': script('cd /usr/local/src\nnpm start --no-update-notifier -- "$@"'),
  '/root/chaincode-java/build.sh': script(
    `cp /chaincode/input/src/*.jar /chaincode/output 2>/dev/null || { echo 'nothing to build' >&2; exit 1; }`,
  ),
  '/root/chaincode-java/start': script('echo java /root/chaincode-java/chaincode/*.jar "$@"'),
  '/usr/local/bin/go': script(`printf '#!/bin/sh\\necho "%s;" "$@"\\n' "go $* in $PWD" >/chaincode/output/chaincode
chmod +x /chaincode/output/chaincode`),
});

/** A private Podman that serves Docker's API, with one image as a substitute for all of Fabric's images. */
export interface ChaincodeEngine extends AsyncDisposable {
  readonly podman: Podman;
  /** Keys of `core.yaml`. `$(DOCKER_NS)` is in the images' names. */
  readonly settings: Readonly<Record<string, string>>;
  /** `host:port` of a registry without images. */
  readonly registry: string;
  /** The paths that the registry was asked for. */
  readonly pulls: readonly string[];
  /** The names of all containers. */
  containers(): Promise<readonly string[]>;
  /** Stops the API's service and starts it again. Containers keep running. */
  restart(): Promise<void>;
}

export async function startChaincodeEngine(): Promise<ChaincodeEngine> {
  await using stack = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), 'ftl-engine-'));
  stack.defer(() => rmSync(folder, { recursive: true, force: true }));
  const packages = stack.adopt(await startPackageRegistry(), (one) => one.close());
  const pulls: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    pulls.push(url);
    response.writeHead(url === '/v2/' ? 200 : 404, { 'Content-Type': 'application/json', Connection: 'close' });
    response.end('{"errors":[{"code":"MANIFEST_UNKNOWN","message":"manifest unknown"}]}');
  });
  await once(stack.use(server).listen(0, '127.0.0.1'), 'listening');
  const registry = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const podman = new Podman(folder, registry);
  stack.defer(async () => {
    await podman.attempt('rm', '--all', '--force', '--time=0');
    await podman.attempt('rmi', '--all', '--force');
  });
  await importNodeBaseImage(podman, `${registry}/hyperledger/env:3.1`, folder, {
    programs: ['/bin/cp', '/bin/chmod'],
    scripts: scriptsWith(packages.url),
    workingFolder: '/root/chaincode-java',
  });
  const socket = join(folder, 'api.sock');
  let service = await podman.serve(socket);
  stack.defer(() => service[Symbol.asyncDispose]());
  const image = `${registry}/$(DOCKER_NS)/env:$(TWO_DIGIT_VERSION)`;
  const keys = ['builder', 'golang.runtime', 'java.runtime', 'node.runtime'];
  const owned = stack.move();
  return {
    podman,
    registry,
    pulls,
    settings: {
      'vm.endpoint': `unix://${socket}`,
      ...Object.fromEntries(keys.map((key) => [`chaincode.${key}`, image])),
    },
    containers: async () => (await podman.run('ps', '--all', '--format={{.Names}}')).split('\n').filter(Boolean),
    async restart() {
      await service[Symbol.asyncDispose]();
      service = await podman.serve(socket);
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
