import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import type { Container } from './platform.ts';

export type ContainerKind = FoundNode['kind'] | 'microfab';

/** The patterns that recognise a container by its command, which may be a whole shell script. */
const COMMANDS: readonly (readonly [ContainerKind, RegExp])[] = [
  ['peer', /(?:^|[\s/;&'"])peer\s+node\s+start\b/],
  [
    'orderer',
    /(?:^|[;&]|\s-\w*c\s|\s--\s|\bexec\s|\bftl(?:\.js)?\s)\s*(?:\S*\/)?orderer(?: +start)? *(?:$|[;&|>]|2>)/m,
  ],
  ['ca', /\bfabric-ca-server\s+start\b/],
  ['microfab', /\bmicrofabd\b/],
];
const IMAGES: readonly (readonly [ContainerKind, RegExp])[] = [
  ['peer', /(?:fabric|ibp)-peer$/],
  ['orderer', /(?:fabric|ibp)-orderer$/],
  ['ca', /(?:fabric|ibp)-ca$/],
  ['microfab', /microfab$/],
  ['couchdb', /couchdb$/],
];
/** Matches tool commands, because node images are also used for CLI containers. */
const TOOL =
  /^(?:\S*\/)?(?:(?:ba)?sh$|(?:(?:ba)?sh -c )?(?:sleep \S+$|tail -f |fabric-ca-client |osnadmin |peer (?:channel|chaincode|lifecycle|version)\b))/;

/** Labels and `CORE_PEER_*` are ignored, because tools and chaincodes have them too. Null for a container that is not Fabric's. */
export function containerKind(container: Container): ContainerKind | null {
  const command = container.command.join(' ');
  const image = container.image.replace(/@.*/, '').replace(/:[^/]*$/, '');
  const kind =
    COMMANDS.find(([, pattern]) => pattern.test(command)) ??
    (TOOL.test(command) ? undefined : IMAGES.find(([, pattern]) => pattern.test(image)));
  return kind?.[0] ?? (packageIdOf(container) === undefined ? null : 'chaincode');
}

/** `LABEL:HASH` of the chaincode in a container. */
export const packageIdOf = ({ variable }: Container): string | undefined =>
  variable('CHAINCODE_ID') ?? variable('CORE_CHAINCODE_ID_NAME');
