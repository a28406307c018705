import { dirname, posix } from 'node:path';
import { isBefore } from '#trace/releases/release.ts';
import type { ComposeProject, Service } from '../compose/service.ts';
import { entryAt } from '../files/scanFolders.ts';
import { errorIf, type Findings, shown } from '../findings.ts';
import { gapIn, isVacant, pathsNearby } from '../missingFolders.ts';
import { type Assessment, assessService, hasMspId, setAsideAmong } from './assessService.ts';
import { type NodeCommand, readCommand } from './command.ts';
import { type Container, imageConfigFolder, isWithin, locateIn, USUAL_CONFIG_FOLDER } from './containerFiles.ts';
import { CONFIG_FILES, CONFIG_NAMES, NODE_VARIABLES, type NodeKind, type NodeSource } from './nodeSource.ts';
import { releaseOf } from './release.ts';

const NODE_IMAGE = /fabric-(peer|orderer)(?:[:@]|$)/;
const OFFICIAL_IMAGE = /(?:^|\/)hyperledger\/fabric-(?:peer|orderer)(?:[:@]|$)/;
/** Containers of these images often copy a peer's variables. */
const OTHER_IMAGE = /fabric-(?:tools|ca|ccenv|baseos|javaenv|nodeenv)|couchdb/;

/** The peers and orderers of Compose projects. */
export function composeNodes(projects: readonly ComposeProject[], findings: Findings): NodeSource[] {
  const services = projects.flatMap((project) => project.services).filter(({ use }) => use !== 'base');
  const byName = Map.groupBy(services, ({ name }) => name);
  const started = services.filter((one) => one.use === 'started' && commandOf(one) !== null);
  const setAside = setAsideAmong(started.map(({ file }) => file));
  return projects.flatMap((project) =>
    project.services.flatMap((service) => {
      const namesakes = byName.get(service.name)?.filter((other) => other !== service) ?? [];
      const command =
        commandOf(service) ?? (service.image === undefined ? namesakes.map(commandOf).find(Boolean) : null);
      if (service.use === 'base' || command === null || command === undefined) {
        return [];
      }
      const additions = namesakes.filter((other) => other.use === 'fragment' || !hasMspId(other));
      const container: Container = {
        service,
        release: releaseOf(service.image ?? ''),
        isClosed: OFFICIAL_IMAGE.test(service.image ?? '') && command.isPlain && !service.hasHiddenFiles,
        possibleMounts: additions.flatMap(({ mounts }) => mounts),
      };
      const node = nodeOf(
        command.kind,
        container,
        assessService(service, command, namesakes, setAside.has(service.file)),
        findings,
      );
      return service.use === 'started' ? { ...node, project } : node;
    }),
  );
}

/** Null for other containers, such as those of chaincode or of the peer command. */
export function commandOf({ image = '', command, variables }: Service): NodeCommand | null {
  const ofImage = NODE_IMAGE.exec(image)?.[1] as NodeKind | undefined;
  const read = command === undefined ? ofImage && { kind: ofImage, isPlain: true } : readCommand(command);
  if (read !== undefined && read !== null) {
    return read;
  }
  // The image's own entry point, or a script, may start a node.
  const kind = (['peer', 'orderer'] as const).find((one) =>
    variables.keys().some((name) => NODE_VARIABLES[one].test(name)),
  );
  const mayStart = !OTHER_IMAGE.test(image) && (command === undefined || /\.sh\b|\$\{/.test(command));
  return kind !== undefined && mayStart ? { kind, isPlain: false } : null;
}

function nodeOf(kind: NodeKind, container: Container, assessment: Assessment, findings: Findings): NodeSource {
  const { service, release } = container;
  const { file, variables, workingFolder = '/' } = service;
  const configured = variables.get('FABRIC_CFG_PATH')?.value;
  const first = posix.resolve('/', workingFolder, configured ?? imageConfigFolder(release));
  // A peer looks nowhere else if FABRIC_CFG_PATH is set, and neither does an orderer before Fabric 2.3.
  const looksFurther = configured === '' || (kind === 'orderer' && !isBefore(release, '2.3'));
  const folders = looksFurther ? [first, posix.resolve('/', workingFolder), USUAL_CONFIG_FOLDER] : [first];
  const found = folders.map((folder) => ({ folder, config: configIn(kind, container, folder) }));
  const { folder, config } = found.find((one) => one.config !== 'none') ?? found[0]!;
  const node: NodeSource = {
    kind,
    file,
    variables,
    configFile: typeof config === 'string' ? null : config.path,
    service,
    release,
    isKnownImage: container.isClosed && config !== 'unknown',
    ...assessment,
    locate: (written) => locateIn(container, posix.resolve(folder, written)),
  };
  const name = `${CONFIG_NAMES[kind]}.yaml`;
  if (assessment.certainty === 'fragment' || typeof config !== 'string' || config === 'image') {
    return node;
  }
  if (config === 'unknown') {
    findings.skip(file, `The ${name} of ${service.name} is not among the files, so Fabric's defaults were assumed.`);
    return node;
  }
  // Without the variable, the folder is the image's choice, which an unknown tag does not tell.
  const isProven =
    assessment.certainty === 'proven' && (configured !== undefined || (release !== null && container.isClosed));
  reportMissingConfig(node, folder, isProven, findings);
  return { ...node, isKnownImage: false, certainty: isProven ? 'possible' : node.certainty };
}

/** The configuration file in a folder of the container. `image` is the sample file of Fabric's image. */
function configIn(
  kind: NodeKind,
  container: Container,
  folder: string,
): { path: string } | 'image' | 'none' | 'unknown' {
  const locations = CONFIG_FILES[kind].map((name) => locateIn(container, posix.join(folder, name)));
  const usual = CONFIG_FILES[kind].indexOf(`${CONFIG_NAMES[kind]}.yaml` as never);
  const isImageFolder = folder === imageConfigFolder(container.release);
  for (const [index, location] of locations.entries()) {
    if (typeof location !== 'string' && entryAt(location.path) === 'file') {
      return location;
    }
    // The image's own file wins over a `.yml` that is mounted beside it.
    if (index === usual && isImageFolder && location === 'absent') {
      return 'image';
    }
  }
  const location = locations[usual]!;
  if (typeof location !== 'string') {
    return entryAt(location.path) === 'unreadable' ? 'unknown' : 'none';
  }
  const file = posix.join(folder, `${CONFIG_NAMES[kind]}.yaml`);
  const isMounted = container.service.mounts.some(({ target }) => isWithin(file, target));
  return location === 'absent' ? 'none' : isImageFolder && !isMounted ? 'image' : 'unknown';
}

function reportMissingConfig(node: NodeSource, folder: string, isProven: boolean, findings: Findings): void {
  const name = `${CONFIG_NAMES[node.kind]}.yaml`;
  const location = node.locate(name);
  const reads = `${node.service?.name} reads ${name} from ${folder}`;
  if (typeof location === 'string') {
    findings.add(errorIf(isProven), {
      code: 'path_missing',
      file: node.variables.get('FABRIC_CFG_PATH')?.file ?? node.file,
      problem: `${reads}, but no volume is mounted there.`,
      fix: `Mount a folder with ${name} there, or remove FABRIC_CFG_PATH.`,
    });
    return;
  }
  const { path, mount } = location;
  // Fabric's install script downloads the folder `config`, so repositories often leave it out.
  const isAwaited = isVacant(dirname(path)) && pathsNearby(gapIn(path)).length === 0;
  findings.add(errorIf(isProven), {
    code: 'path_missing',
    file: mount?.file ?? node.file,
    problem: `${reads}, but the volume there leads to ${shown(path)}, which is not an existing file.`,
    fix: `Put ${name} there, or point FABRIC_CFG_PATH to a folder that has it.`,
    related: [path],
    ...(isVacant(dirname(path)) && { missing: path, isAwaited }),
  });
}
