import { parse } from 'yaml';
import { flatSettings, recordedSettings } from '#trace/record/recordedSettings.ts';

/** Several times the length of the longest section of Fabric's sample file. */
const MAX_SECTION = 32_000;
const PEER_SECTION = /^(peer|chaincode|ledger|vm|operations|metrics):\n(?:[ \t].*\n?|\n)+/gm;
const ORDERER_LINE = /^[ \t]*([A-Z][\w.]*) =(?: (.*))?$/gm;
const LISTEN_ADDRESS = /^(?:\[[\da-f:.]+\]|[\w.-]{0,253}):[1-9]\d{0,4}$/i;

type Entries = [name: string, value: string][];

/** A peer dumps YAML. Each section is parsed by itself, so that a damaged one does not hide the others. */
function peerEntries(dump: string): Entries {
  const sections = new Map(
    Array.from(dump.matchAll(PEER_SECTION), ([text, name = '']) => [name, text] as const).toReversed(),
  );
  return [...sections].toReversed().flatMap(([name, text]) => {
    try {
      const options = { schema: 'failsafe', maxAliasCount: 0, logLevel: 'error' } as const;
      return text.length > MAX_SECTION
        ? []
        : flatSettings(name, (parse(text, options) as Record<string, unknown>)[name]);
    } catch {
      return [];
    }
  });
}

/** An orderer dumps one line for each field of a Go struct. The section `Consensus` is a map on one line. */
function ordererEntries(dump: string): Entries {
  return [...dump.matchAll(ORDERER_LINE)].flatMap(([, name = '', value = '']): Entries => {
    const map = /^map\[([^[\]]*)\]$/.exec(value)?.[1];
    return map === undefined
      ? [[name, /^"(.*)"$/.exec(value)?.[1] ?? value]]
      : map
          .split(/ (?=\w+:)/)
          .map((field) => [`${name}.${field.split(':', 1)[0]}`, field.replace(/^\w+:(?:<nil>$)?/, '')]);
  });
}

/** Reads the dump that a Go node logs at its start: its settings without secrets, and the scheme and address of its operations service. */
export function readDump(dump: string, kind: 'peer' | 'orderer') {
  const entries = kind === 'peer' ? peerEntries(dump) : ordererEntries(dump);
  const values = new Map(entries.map(([name, value]) => [name.toLowerCase(), value]));
  const address = values.get('operations.listenaddress') ?? '';
  const hasTls = /^(?:true|t|1)$/i.test(values.get('operations.tls.enabled') ?? '');
  const operations = { name: 'operations', of: hasTls ? 'https' : 'http', value: address };
  return { settings: recordedSettings(entries), trait: LISTEN_ADDRESS.test(address) ? operations : undefined };
}
