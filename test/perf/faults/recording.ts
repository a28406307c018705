// The files of a recording. Times are in ISO 8601 and UTC.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

export const METRICS_FILE = 'metrics.om.gz';

/** The bodies of the requests that a watching server sent to one receiver, one on each line, with the time `at`. */
export const sentFile = (server: string, format: 'webhook' | 'slack'): string => `sent/${server}.${format}.ndjson.gz`;

/** A client's record of one call. */
export interface Call {
  readonly txId: string;
  readonly gateway: string;
  readonly channel?: string;
  readonly chaincode?: string;
  readonly function: string;
  /** Only `load` can be harmed. `burst` is itself a fault, and `ordinary-error` fails in a healthy network too. */
  readonly tag: 'seed' | 'load' | 'burst' | 'ordinary-error';
  readonly client: {
    proposed: string;
    endorsed?: string;
    submitted?: string;
    done?: string;
    /** A validation code, `QUERY_OK`, or the step that failed, such as `ENDORSE_ERROR`. */
    saw?: string;
    error?: { readonly message: string; readonly details: readonly string[] };
  };
}

/** The location of a fault. */
export interface Place {
  readonly node: string | readonly string[] | null;
  /** Other nodes that a correct diagnosis may also name. */
  readonly mayName?: readonly string[];
  readonly function?: string;
  readonly key?: string;
  /** The MSP ID of the party at fault, if no node is at fault. */
  readonly party?: string;
  /** The fault is confined to this channel. */
  readonly channel?: string;
  /** A regular expression for what a correct diagnosis names if no node is at fault. */
  readonly subject?: string;
}

/** A fault that the recorder injected. */
export interface Injection extends Place {
  readonly kind: string;
  readonly from: string;
  readonly to: string;
  readonly steps: readonly { readonly at: string; readonly what: string }[];
}

/** `notes.json`, from which the truth is derived. */
export interface Notes {
  readonly seed: number;
  readonly release: string;
  readonly loadFrom: string;
  readonly nodes: readonly { readonly name: string; readonly mspId: string; readonly log: string }[];
  readonly injections: readonly Injection[];
  readonly calls: readonly Call[];
}

export type OwnSide = 'own_node' | 'own_application' | 'own_connection';
/** Whose problem a fault is for a member. Another member is named by its MSP ID. */
export type Side = OwnSide | 'ordering_service' | `other_member:${string}`;

/** An entry of `incidents.json`. */
export interface Fault extends Injection {
  /** The end of the last harmed call, or `to` if there is none. */
  readonly until: string;
  /** Whether this is maintenance, which must not trigger an alert. */
  readonly quiet: boolean;
  readonly harm: boolean;
  /** A regular expression. An incident names the cause correctly if its title and cause match it. */
  readonly words: string | null;
  /** Replaces `words` for the notifications that the member got, if the member's sources cannot show the whole cause. */
  readonly ownWords?: string | undefined;
  /** A regular expression for a title, a line break and a cause. What matches it is false. */
  readonly untrue?: string | undefined;
  /** A regular expression for statements that are false even as a suspicion. */
  readonly never?: string | undefined;
  /** A regular expression for the clue that gives the fault away. */
  readonly decisive?: string | undefined;
  /** When the first harmed call began. Only recordings of a production network have this field. */
  readonly firstHarm?: string | null;
  /** For each MSP ID, whether its clients were harmed. */
  readonly seenBy: Readonly<Record<string, boolean>>;
  /** For each MSP ID, the right answers to whose problem it is. Absent for maintenance, and in older recordings. */
  readonly sides?: Readonly<Record<string, readonly Side[]>>;
  /** The IDs of the harmed calls, by effect. The IDs under `no_trace` appear in no log and no block. */
  readonly affected: Readonly<Record<string, readonly string[]>>;
}

/** `expected.json` */
export interface Expected extends Pick<Notes, 'loadFrom' | 'nodes'> {
  readonly channel: string;
  readonly healthyMedianMs: Readonly<Record<string, number>>;
  /** IDs of harmed calls that no fault accounts for, as on a busy machine. */
  readonly harmedWithoutFault: readonly string[];
  readonly transactions: readonly (Call & { readonly state: string })[];
}

/** The MSP ID of the member whose view is scored by default, and whose server watches a recording. */
export const memberOf = (faults: readonly Fault[]): string => Object.keys(faults[0]?.seenBy ?? {})[0] ?? 'Org1MSP';

export const now = (): string => new Date().toISOString();

export const durationOf = ({ client }: Call): number => Date.parse(client.done ?? now()) - Date.parse(client.proposed);

export const hasFailed = ({ client: { saw } }: Call): boolean =>
  saw !== undefined && saw !== 'VALID' && saw !== 'QUERY_OK';

export const isQuery = (name: string): boolean => /^(Read|List|Find)/.test(name);

export const readJson = (folder: string, file: string): unknown => JSON.parse(readFileSync(join(folder, file), 'utf8'));

export const readLog = (folder: string, file: string): string => String(gunzipSync(readFileSync(join(folder, file))));

/** Go's endorser logs only the first 8 characters of an ID. */
export const shortId = (txId: string): string => txId.slice(0, 8);
