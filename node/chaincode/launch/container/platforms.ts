import { hash } from 'node:crypto';
import { NO_DEBUGGER_SIGNAL } from '#base/nodeFlags.ts';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { ChaincodeError } from '../../chaincodeError.ts';
import type { PackageMetadata } from '../../packages/chaincodePackage.ts';
import { type Environment, pick } from '../environment.ts';
import type { PeerConnection } from '../launchable.ts';
import { nameOverride } from '../nodeProject.ts';

/** An image, and the key of `core.yaml` that names it. */
export interface ConfiguredImage {
  readonly name: string;
  readonly key: string;
}

/**
 * How Fabric's images build and run one language (core/chaincode/platforms). The builder finds the package's code in /chaincode/input.
 * What it leaves in /chaincode/output is added to the runtime image.
 */
export interface Platform {
  readonly builder: ConfiguredImage;
  readonly runtime: ConfiguredImage;
  /** Run by the builder's /bin/sh. */
  readonly script: string;
  readonly variables: Readonly<Record<string, string>>;
  /** Folder of the runtime image that gets the output. */
  readonly target: string;
  readonly command: (connection: PeerConnection) => string[];
}

/** Sets the flag only if the image's Node accepts it, because the Node of an older image would refuse to start. */
const NODE_GUARD = `node ${NO_DEBUGGER_SIGNAL} --version >/dev/null 2>&1 && export NODE_OPTIONS="$NODE_OPTIONS ${NO_DEBUGGER_SIGNAL}"`;
/** Runs the image's build script, or else npm, because images from before Fabric 2.0 have no scripts of their own. */
const NODE_BUILD = `set -e
${NODE_GUARD}
test -x /chaincode/build.sh && exec /chaincode/build.sh
cd /chaincode/output; cp -R ../input/src/. .; exec npm install --production`;
const NODE_START = `set -e
${NODE_GUARD}
test -x /chaincode/start.sh && exec /chaincode/start.sh "$@"
cd /usr/local/src; exec npm start -- "$@"`;

/** The module is at the top or below its import path. Code without a module is built in a GOPATH. */
const GO_BUILD = `set -e
cd /chaincode/input/src
target=\${IMPORT_PATH:-.}
if [ ! -f go.mod ] && [ -f "$target/go.mod" ]; then cd "./$target"; target=.; fi
if [ -f go.mod ]; then
  export GO111MODULE=on
  if [ -d vendor ]; then set -- -mod=vendor; else set -- -mod=readonly; fi
else
  export GO111MODULE=off GOPATH="/chaincode/input:$GOPATH"
fi
exec go build "$@" -ldflags "$LINK_FLAGS" -o /chaincode/output/chaincode -- "$target"`;
const STATIC = "-linkmode external -extldflags '-static'";

/** @throws ChaincodeError `build_failed` for a type that has no image, or an invalid name of an image */
export function platformOf(
  { type, path }: PackageMetadata,
  { images, dynamicLink }: Pick<ContainerSettings, 'images' | 'dynamicLink'>,
  environment: Environment,
): Platform {
  const runtimeOf = (language: 'golang' | 'java' | 'node'): ConfiguredImage =>
    checkedImage(images[language], `chaincode.${language}.runtime`);
  switch (type.toLowerCase()) {
    case 'node':
      return {
        builder: runtimeOf('node'),
        runtime: runtimeOf('node'),
        script: NODE_BUILD,
        variables: {},
        target: '/usr/local/src',
        command: (peer) => ['/bin/sh', '-c', NODE_START, 'sh', '--peer.address', peer.address, ...nameOverride(peer)],
      };
    case 'java':
      return {
        builder: runtimeOf('java'),
        runtime: runtimeOf('java'),
        script: './build.sh',
        variables: {},
        target: '/root/chaincode-java/chaincode',
        command: ({ address }) => ['/root/chaincode-java/start', '--peerAddress', address],
      };
    case 'golang':
      return {
        builder: checkedImage(images.builder, 'chaincode.builder'),
        runtime: runtimeOf('golang'),
        script: GO_BUILD,
        variables: {
          ...pick(environment, ['GOPROXY', 'GOSUMDB']),
          IMPORT_PATH: path,
          LINK_FLAGS: dynamicLink ? '' : STATIC,
        },
        target: '/usr/local/bin',
        command: ({ address }) => ['chaincode', `-peer.address=${address}`],
      };
    default:
      throw unknownType(type);
  }
}

/** Validates an image name, because the name becomes a part of URLs and of a Dockerfile. */
function checkedImage(name: string, key: string): ConfiguredImage {
  if (!name.split('/').every((part) => /^[a-z0-9][\w.:@-]*$/i.test(part))) {
    throw new ChaincodeError(
      'build_failed',
      `${key} is ${JSON.stringify(name)}, which is not the name of an image. For the variables that it may use, see docs/nodes/chaincode-containers.md`,
    );
  }
  return { name, key };
}

export function unknownType(type: string): ChaincodeError {
  return new ChaincodeError(
    'build_failed',
    `no external builder detected the package, and this peer cannot build chaincode of type '${type}'. Run it as a service (ccaas), or configure an external builder`,
  );
}

/**
 * Returns the same names as a Go peer, so that scripts find the containers, and a peer that replaces a Go peer finds its images.
 * @throws ChaincodeError `build_failed` if Docker does not allow the image's name
 */
export function namesOf(prefix: string, packageId: string): { readonly container: string; readonly image: string } {
  const whole = `${prefix}-${packageId}`.replaceAll(':', '-');
  const container = whole.replaceAll(/[^\w.-]/gu, '-');
  const image = `${container.toLowerCase()}-${hash('sha256', whole, 'hex')}`;
  if (/^[._-]|[._-]{2}/.test(image)) {
    throw new ChaincodeError(
      'build_failed',
      `'${image}' breaks Docker's repository naming rules. In peer.networkId, peer.id and the package's label, put a letter or digit on both sides of every other character`,
    );
  }
  return { container, image };
}
