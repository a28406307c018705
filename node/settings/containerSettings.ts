import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';

/** Where Docker's API is. Certificates and keys are PEM. */
export type EngineAddress =
  | { readonly socketPath: string }
  | {
      readonly protocol: 'http' | 'https';
      readonly host: string;
      readonly port: number;
      readonly tls: { readonly ca: Uint8Array; readonly cert: Uint8Array; readonly key: Uint8Array } | null;
    };

/** The section `vm` of `core.yaml`, and the keys of `chaincode` that concern containers. */
export interface ContainerSettings {
  /** `vm.endpoint`, for messages. */
  readonly endpoint: string;
  readonly address: EngineAddress;
  /** Prefix of image and container names. */
  readonly namePrefix: string;
  readonly images: Readonly<Record<'builder' | 'golang' | 'java' | 'node', string>>;
  /** The Fabric release, for the labels of images. */
  readonly release: string;
  readonly pull: boolean;
  readonly dynamicLink: boolean;
  readonly attachStdout: boolean;
  /** As Docker's API takes it. */
  readonly hostConfig: { readonly NetworkMode: string } & Readonly<Record<string, unknown>>;
  /** Variables for the log of the chaincode. */
  readonly logging: Readonly<Record<string, string>>;
}

/** The release of Fabric that selects the images. */
const FABRIC_RELEASE = '3.1.5';

const IMAGE_VARIABLES: Readonly<Record<string, string>> = {
  '$(ARCH)': process.arch === 'x64' ? 'amd64' : process.arch,
  '$(PROJECT_VERSION)': FABRIC_RELEASE,
  '$(TWO_DIGIT_VERSION)': FABRIC_RELEASE.slice(0, FABRIC_RELEASE.lastIndexOf('.')),
  '$(DOCKER_NS)': 'hyperledger',
};

/** The keys below `vm.docker.hostConfig` that Fabric passes on, by kind. */
const HOST_CONFIG = {
  text: ['IpcMode', 'PidMode', 'UTSMode', 'CgroupParent', 'CpusetCpus', 'CpusetMems'],
  texts: ['CapAdd', 'CapDrop', 'Dns', 'DnsSearch', 'ExtraHosts', 'SecurityOpt'],
  switch: ['ReadonlyRootfs', 'OomKillDisable'],
  size: ['Memory'],
  number: ['MemorySwap', 'MemorySwappiness', 'CpuShares', 'CpuPeriod', 'CpuQuota', 'BlkioWeight'],
} as const;

/**
 * @returns null if chaincode runs as processes
 * @throws FabricConfigError
 */
export function containerSettings(config: FabricConfig): ContainerSettings | null {
  const runAs = config.value('ftl.chaincode.runAs', 'text');
  if (!['auto', 'container', 'process'].includes(runAs)) {
    throw badValue(`ftl.chaincode.runAs is ${JSON.stringify(runAs)}, but must be auto, container or process`);
  }
  if (runAs === 'process' || (runAs === 'auto' && config.get('vm.endpoint', 'text') === null)) {
    return null;
  }
  const endpoint = config.value('vm.endpoint', 'text');
  return {
    endpoint,
    address: addressOf(endpoint, config),
    namePrefix: `${config.value('peer.networkId', 'text')}-${config.value('peer.id', 'text')}`,
    images: {
      builder: image(config, 'chaincode.builder'),
      golang: image(config, 'chaincode.golang.runtime'),
      java: image(config, 'chaincode.java.runtime'),
      node: image(config, 'chaincode.node.runtime'),
    },
    release: FABRIC_RELEASE,
    pull: config.value('chaincode.pull', 'switch'),
    dynamicLink: config.value('chaincode.golang.dynamicLink', 'switch'),
    attachStdout: config.value('vm.docker.attachStdout', 'switch'),
    hostConfig: hostConfig(config),
    logging: {
      CORE_CHAINCODE_LOGGING_LEVEL: config.value('chaincode.logging.level', 'text'),
      CORE_CHAINCODE_LOGGING_SHIM: config.value('chaincode.logging.shim', 'text'),
      CORE_CHAINCODE_LOGGING_FORMAT: config.get('chaincode.logging.format', 'text') ?? '',
    },
  };
}

function addressOf(endpoint: string, config: FabricConfig): EngineAddress {
  const socketPath = /^(?:unix|npipe):\/\/(\/.+)$/.exec(endpoint)?.[1];
  if (socketPath !== undefined) {
    return { socketPath };
  }
  const url = /^(?:tcp|https?):\/\/[^@/?#]+\/?$/.test(endpoint) ? URL.parse(endpoint) : null;
  if (url === null) {
    throw badValue('vm.endpoint must be unix:///PATH, or tcp://, http:// or https:// with HOST:PORT and nothing else');
  }
  const read = (name: string): Uint8Array => config.read(`vm.docker.tls.${name}.file`);
  const hasTls = config.value('vm.docker.tls.enabled', 'switch');
  const protocol = hasTls || url.protocol === 'https:' ? 'https' : 'http';
  return {
    protocol,
    host: url.hostname,
    port: Number(/:(\d+)\/?$/.exec(endpoint)?.[1] ?? (protocol === 'https' ? 443 : 80)),
    tls: hasTls ? { ca: read('ca'), cert: read('cert'), key: read('key') } : null,
  };
}

/** Only a build checks the name, as in Fabric. Files from Fabric 1.4 have other variables, for images that the peer may never need. */
function image(config: FabricConfig, key: string): string {
  return config.value(key, 'text').replaceAll(/\$\(\w+\)/g, (one) => IMAGE_VARIABLES[one] ?? one);
}

/** Passes only the keys that are set, because engines refuse some limits, even at their defaults, where the kernel lacks them. */
function hostConfig(config: FabricConfig): ContainerSettings['hostConfig'] {
  const given = Object.entries(HOST_CONFIG).flatMap(([kind, names]) =>
    names.map((name) => [name, config.get(`vm.docker.hostConfig.${name}`, kind as keyof typeof HOST_CONFIG)] as const),
  );
  return {
    ...Object.fromEntries([...given, ['LogConfig', logConfig(config)] as const].filter(([, value]) => value !== null)),
    NetworkMode: config.value('vm.docker.hostConfig.NetworkMode', 'text'),
  };
}

function logConfig(config: FabricConfig): object | null {
  const key = 'vm.docker.hostConfig.LogConfig';
  const given = config.get(key, 'structure');
  if (given === null) {
    return null;
  }
  const entries = (map: unknown): [string, unknown][] => {
    if (typeof map !== 'object' || Array.isArray(map)) {
      throw badValue(`${key} must be a map with Type and the map Config`);
    }
    return Object.entries(map ?? {});
  };
  const parts = new Map(entries(given).map(([name, value]) => [name.toLowerCase(), value]));
  return {
    Type: parts.get('type') ?? '',
    Config: Object.fromEntries(entries(parts.get('config') ?? null).map(([name, value]) => [name, String(value)])),
  };
}
