import type { FabricState } from '../state.ts';

/**
 * Follows the requests of running chaincode (core/chaincode/handler.go, at level debug). An endorser cannot tell `peer chaincode query`
 * from `invoke`, but these lines show whether the chaincode wrote anything.
 */
const STEP = /\[([\da-f]{8})\] (?:getting chaincode data for |Fabric side handling ChaincodeMessage of type: (\w+))/y;
/** Only these requests count as reads, because a later release may add writes. A called chaincode logs its requests under the same ID. */
const READS = /^(?:GET_|QUERY_STATE_|INVOKE_CHAINCODE$)/;

/** The level may change during a call, so a call is read-only only if the log has its start and its end. */
export function noteSimulation(line: string, at: number, { simulations }: FabricState): void {
  STEP.lastIndex = at;
  const [, prefix, request] = STEP.exec(line) ?? [];
  const known = prefix === undefined ? undefined : simulations.get(prefix);
  if (prefix === undefined || known === 'wrote') {
    return;
  }
  if (request === undefined) {
    simulations.set(prefix, 'running');
  } else if (known !== undefined && !READS.test(request)) {
    simulations.set(prefix, request === 'COMPLETED' ? 'read' : 'wrote');
  }
}

/** Whether the finished call wrote nothing; undefined if the log does not show it. */
export function takeReadOnly({ simulations }: FabricState, prefix: string): boolean | undefined {
  const known = simulations.get(prefix);
  simulations.delete(prefix);
  return known === undefined || known === 'running' ? undefined : known === 'read';
}
