import type { Decision } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { checkBlock, validSignatures } from './proposalChecks.ts';
import { sameBlock } from './proposals.ts';
import type { ViewReport } from './viewReport.ts';

export interface ReportHooks {
  /** Another consenter has the next decision. */
  deliver(decision: Decision, requestIds: readonly string[]): void;
  /** A consenter says that it has decided this sequence. */
  claimed(by: number, seq: number): void;
}

/** Verifies view data, and takes from it a decision that this node lacks. */
export class ReportChecks<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #hooks: ReportHooks;
  #checkingBlock = false;

  constructor(state: NodeState<R>, hooks: ReportHooks) {
    this.#state = state;
    this.#hooks = hooks;
  }

  /**
   * The verified reports of consenters that are not ahead of this node. Null while checks run or a reported decision is
   * delivered.
   */
  usable(reports: readonly ViewReport[]): ViewReport[] | null {
    const state = this.#state;
    for (const report of reports) {
      if (report.status === 'unchecked') {
        this.#verify(report);
      }
    }
    if (this.#checkingBlock || reports.some((report) => report.status === 'checking')) {
      return null;
    }
    const valid = reports.filter((report) => report.status === 'valid' && state.nodes.includes(report.signed.signer));
    const oneAhead = valid.find((report) => report.lastSeq === state.seq);
    if (oneAhead !== undefined) {
      this.#takeDecision(oneAhead);
      return null;
    }
    const lastSeq = state.seq - 1;
    const agrees = (report: ViewReport): boolean =>
      lastSeq === 0 || sameBlock(report.last.proposal, state.last.proposal);
    return valid.filter((report) => report.lastSeq < lastSeq || (report.lastSeq === lastSeq && agrees(report)));
  }

  #verify(report: ViewReport): void {
    report.status = 'checking';
    const done = (valid: boolean): void => {
      report.status = valid ? 'valid' : 'invalid';
      if (valid) {
        this.#hooks.claimed(report.signed.signer, report.lastSeq);
      }
    };
    this.#state.out.start({ kind: 'verifyViewData', signed: report.signed, done });
  }

  /** The signatures do not cover the payload, so the block is verified too. */
  #takeDecision(report: ViewReport): void {
    const state = this.#state;
    const { writes } = state;
    const { proposal } = report.last;
    this.#checkingBlock = true;
    validSignatures(state, proposal, report.last.signatures, (signatures) => {
      if (state.writes !== writes || signatures.length < state.quorum) {
        this.#checkingBlock = false;
        if (state.writes === writes) {
          report.status = 'invalid';
        }
        return;
      }
      checkBlock(state, proposal, (verdict) => {
        this.#checkingBlock = false;
        if (verdict === null) {
          return;
        }
        if ('refusal' in verdict) {
          report.status = 'invalid';
        } else {
          this.#hooks.deliver({ proposal, signatures }, verdict.requestIds);
        }
      });
    });
  }
}
