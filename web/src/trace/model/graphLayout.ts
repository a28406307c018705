import type { Identity, Trace } from '../../shared/api/types.ts';
import { completenessOf } from '../../shared/model/completeness.ts';
import { mspOf } from '../../shared/model/names.ts';

/** In pixels at zoom 1. */
const COLUMN_PITCH = 204;
const ROW_PITCH = 100;
const BAND_GAP = 34;
const WRAP_AFTER = 6;
interface Placed {
  readonly identity: Identity;
  readonly own: ReadonlySet<string>;
}
/** Gateways first, then by name. */
const byRank = (a: Placed, b: Placed) =>
  Number(b.own.has('gateway')) - Number(a.own.has('gateway')) || (a.identity.id < b.identity.id ? -1 : 1);
const wrap = (count: number) => Math.max(1, Math.ceil(count / WRAP_AFTER));

/** Left to right, in the order of a transaction's steps. */
export const COLUMNS = ['client', 'endorser', 'orderer', 'leader', 'peer'] as const;
export type Column = (typeof COLUMNS)[number];
/** `awaited`: it lacks the block, but may get it at any moment; `missing`: a finding reports that it lacks the block. */
export type NodeState = 'seen' | 'awaited' | 'missing' | 'unobserved';

export interface GraphNode {
  readonly id: string;
  readonly identity: Identity;
  readonly column: Column;
  /** Organisation whose hull contains it; null without a known MSP. */
  readonly msp: string | null;
  readonly state: NodeState;
  /** Its roles in this trace: `client`, `gateway`, `endorser`, `orderer`, `leader`, `peer`. */
  readonly roles: readonly string[];
  /** Centre. */
  readonly x: number;
  readonly y: number;
}

/**
 * Positions of the participants: columns by their first role, and one horizontal band per organisation, with the creator's at the top and
 * the ordering service's in the middle. Each participant appears once, including missing and unobserved peers. The same trace always gets
 * the same positions.
 */
export function layoutNodes(trace: Trace): GraphNode[] {
  const identities = identitiesOf(trace);
  const roles = rolesOf(trace);
  const { lacking } = completenessOf(trace);
  const placed = [...identities.values()].map((identity) => {
    const own = roles.get(identity.id) ?? new Set<string>();
    return { identity, own, column: columnOf(identity, own) };
  });
  const present = COLUMNS.filter((column) => placed.some((one) => one.column === column));
  const bands = bandsOf(
    trace,
    placed.map((one) => one.identity),
  );

  // Each cell contains the participants of one band and column, gateways first. A long column wraps into several.
  const cells = Map.groupBy(placed.toSorted(byRank), (one) => `${bandOf(one.identity)}|${one.column}`);
  const cell = (band: string, column: Column) => cells.get(`${band}|${column}`) ?? [];
  const idle = (one: { identity: Identity }) =>
    trace.missing.includes(one.identity.id) || trace.unobserved.includes(one.identity.id);
  // Peers without any records also use the leaders' column if their organisation has no leader, because no lines lead to them.
  const spills = (band: string, column: Column) =>
    column === 'peer' &&
    present.includes('leader') &&
    cell(band, 'leader').length === 0 &&
    cell(band, 'peer').length > 1 &&
    cell(band, 'peer').every(idle);

  const left = new Map<Column, number>();
  let width = 0;
  // If the orderers have their own bands, they need no column, and the graph stays narrow enough to read.
  const hasOwnBands = bands.every(
    (band) =>
      cell(band, 'orderer').length === 0 || present.every((one) => one === 'orderer' || cell(band, one).length === 0),
  );
  for (const column of present) {
    if (column === 'orderer' && hasOwnBands) {
      left.set(column, Math.max(0, width - 0.4));
      continue;
    }
    left.set(column, width);
    width += Math.max(...bands.map((band) => wrap(cell(band, column).length)));
  }

  const nodes: GraphNode[] = [];
  let top = 0;
  for (const band of bands) {
    const columnsOf = (column: Column) => (spills(band, column) ? 1 : 0) + wrap(cell(band, column).length);
    const rows = Math.max(1, ...present.map((column) => Math.ceil(cell(band, column).length / columnsOf(column))));
    for (const column of present) {
      const members = cell(band, column);
      const columns = columnsOf(column);
      const first = (left.get(column) ?? 0) - (spills(band, column) ? 1 : 0);
      const perColumn = Math.ceil(members.length / columns);
      members.forEach(({ identity, own }, index) => {
        // A short column is centred in its band, but the line to it stays horizontal.
        const lift = column === 'client' || column === 'endorser' ? 0 : (rows - perColumn) / 2;
        nodes.push({
          id: identity.id,
          identity,
          column,
          msp: identity.msp,
          state: stateOf(identity.id),
          roles: [...own],
          x: (first + Math.floor(index / perColumn)) * COLUMN_PITCH,
          y: top + (lift + (index % perColumn)) * ROW_PITCH,
        });
      });
    }
    top += rows * ROW_PITCH + BAND_GAP;
  }
  return nodes;

  function stateOf(id: string): NodeState {
    if (trace.missing.includes(id)) {
      return lacking ? 'missing' : 'awaited';
    }
    return trace.unobserved.includes(id) ? 'unobserved' : 'seen';
  }

  function bandOf(identity: Identity): string {
    // Participants without an MSP (a client known only by its address) are next to the first organisation, outside its hull.
    return identity.msp ?? bands[0] ?? '';
  }
}

/** All nodes in the trace, each once: participants, ends of edges, missing and unobserved peers. */
export function identitiesOf(trace: Trace): Map<string, Identity> {
  const found = new Map(trace.participants.map((participant) => [participant.id, participant]));
  const orderers = new Set(
    trace.edges.flatMap((edge) =>
      edge.point === 'broadcast' ? [edge.to] : edge.point === 'deliver' && edge.from !== null ? [edge.from] : [],
    ),
  );
  const others = [
    ...trace.edges.flatMap((edge) => (edge.from === null ? [edge.to] : [edge.from, edge.to])),
    ...trace.missing,
    ...trace.unobserved,
  ];
  for (const id of others) {
    if (found.has(id)) {
      continue;
    }
    found.set(id, {
      id,
      kind: orderers.has(id) ? 'orderer' : 'peer',
      msp: mspOf(id),
    });
  }
  return found;
}

export function rolesOf(trace: Trace): Map<string, Set<string>> {
  const roles = new Map<string, Set<string>>();
  const add = (id: string | null, role: string) => {
    if (id === null) {
      return;
    }
    const own = roles.get(id) ?? new Set<string>();
    roles.set(id, own.add(role));
  };
  const clients = new Set(trace.participants.filter((one) => one.kind === 'client').map((one) => one.id));
  for (const edge of trace.edges) {
    if (edge.point === 'gateway') {
      add(edge.to, 'gateway');
    }
    if ((edge.point === 'endorse' || edge.point === 'broadcast') && edge.from !== null && !clients.has(edge.from)) {
      add(edge.from, 'gateway');
    }
    if (edge.point === 'endorse') {
      add(edge.to, 'endorser');
    }
    if (edge.point === 'deliver') {
      add(edge.to, 'leader');
    }
  }
  return roles;
}

function columnOf(identity: Identity, roles: ReadonlySet<string>): Column {
  if (identity.kind === 'client') {
    return 'client';
  }
  if (identity.kind === 'orderer') {
    return 'orderer';
  }
  if (identity.kind === 'chaincode' || roles.has('gateway') || roles.has('endorser')) {
    return 'endorser';
  }
  return roles.has('leader') ? 'leader' : 'peer';
}

function bandsOf(trace: Trace, identities: readonly Identity[]): string[] {
  const ordering = new Set<string>();
  const others = new Set<string>();
  for (const identity of identities) {
    if (identity.msp === null) {
      continue;
    }
    (identity.kind === 'orderer' ? ordering : others).add(identity.msp);
  }
  const creator = identities.find((identity) => identity.id === trace.creator)?.msp ?? null;
  const first = (a: string, b: string) => Number(b === creator) - Number(a === creator) || (a < b ? -1 : 1);
  const list = [...others].toSorted(first);
  const middle = [...ordering].filter((msp) => !others.has(msp)).toSorted(first);
  const bands = list.toSpliced(Math.max(1, Math.floor(list.length / 2)), 0, ...middle);
  return bands.length === 0 ? [''] : bands;
}
