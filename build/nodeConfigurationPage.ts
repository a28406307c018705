import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import type { KeySpec, KeyTable } from '#node/settings/keySpec.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';

/** Generates `docs/nodes/configuration.md` from the tables that the nodes use. */
export function nodeConfigurationPage(): string {
  return `<!-- Made by \`npm run docs\` from node/settings/coreKeys.ts and ordererKeys.ts; a test proves it current. -->
# Configuration of peers and orderers

\`ftl peer node start\` reads \`core.yaml\`, \`ftl orderer start\` reads \`orderer.yaml\`, in the folder \`FABRIC_CFG_PATH\`, the working folder, or \`/etc/hyperledger/fabric\`. Environment variables override the file: \`CORE_PEER_LISTENADDRESS\` sets \`peer.listenAddress\`. The case of names does not matter. A node warns about unknown keys.

Keys mean the same as in Fabric, and have the defaults of Fabric 3.1.6's sample files. A *file for Go* is a \`core.yaml\` with the section \`chaincode.system\`, which only Go's peer needs. In it, two keys have Go's built-in defaults. If a key is missing in the file, Go Fabric uses other defaults for \`chaincode.startuptimeout\` (5 s), \`ledger.state.totalQueryLimit\` (10,000) and \`peer.limits.concurrency\` (no limit). The sample's \`vm.endpoint\`, and its \`Memory\` and \`LogConfig\` for containers, are not defaults. Keys below \`ftl\` exist only here. [Limits](limits.md) explains the keys that limit clients.

## core.yaml

${table(CORE_KEYS)}

### Restrictions that a peer does not apply

A peer does not start with one of these settings, because it could allow what a Go peer refuses:

| key | value |
| --- | --- |
| \`peer.handlers.authFilters\`, \`peer.handlers.decorators\` | a \`library\`, or a \`name\` that is not in Fabric's sample file |
| \`peer.handlers.endorsers\` | \`escc\` with another \`name\` and no \`library\` |
| \`peer.handlers.validators\` | \`vscc\` with another \`name\` or a \`library\` |
| \`chaincode.system\` | disables or omits \`_lifecycle\`, \`cscc\` or \`qscc\`. As in the files of Fabric 1.4, \`lscc\` can stand for an omitted \`_lifecycle\` |

To start without the restriction, list its key in \`ftl.acceptIgnored\`. The peer then warns at each start. None of the keys that have no effect on an orderer restricts access.

## orderer.yaml

${table(ORDERER_KEYS)}
`;
}

function table(keys: KeyTable): string {
  const entries = Object.entries(keys);
  const used = entries
    .filter(([, { state }]) => state === 'used')
    .map(
      ([key, spec]) => `| \`${key}\` | ${TYPES[spec.kind] ?? spec.kind} | ${defaultOf(spec)} | ${spec.note ?? ''} |`,
    );
  const refused = entries
    .filter(([, { state }]) => state === 'refused')
    .map(([key, { fallback, note }]) => `| \`${key}\` | ${shown(fallback)} | ${note ?? ''} |`);
  const idle = Map.groupBy(
    entries.filter(([, { state }]) => state === 'no effect'),
    ([, { note }]) => note ?? '',
  );
  return [
    '| key | type | default | note |',
    '| --- | --- | --- | --- |',
    ...used,
    '',
    'Other values than these are errors:',
    '',
    '| key | value | reason or alternative |',
    '| --- | --- | --- |',
    ...refused,
    '',
    'These have no effect:',
    '',
    '| reason | keys |',
    '| --- | --- |',
    ...Array.from(idle, ([note, same]) => `| ${note} | ${same.map(([key]) => `\`${key}\``).join(', ')} |`),
  ].join('\n');
}

/** Type names for the page, in YAML's terms where possible. */
const TYPES: Readonly<Record<string, string>> = {
  switch: 'boolean',
  text: 'string',
  count: 'integer',
  paths: 'list of paths',
  structure: 'object',
};

const defaultOf = ({ fallback, goFallback }: KeySpec): string =>
  goFallback === undefined ? shown(fallback) : `${shown(fallback)}, in a file for Go ${shown(goFallback)}`;

const shown = (fallback: unknown): string =>
  fallback === null || fallback === undefined ? '' : `\`${JSON.stringify(fallback)}\``;
