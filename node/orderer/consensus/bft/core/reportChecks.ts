import type { Decision } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { checkBlock, checkInFlight, validSignatures } from './proposalChecks.ts';
import { sameBlock } from './proposals.ts';
import type { ViewReport } from './viewReport.ts';

export interface ReportHooks {
  /** Called when another consenter's view data contains the next decision. */
  deliver(decision: Decision, requestIds: readonly string[]): void;
  /** Called when a consenter claims to have decided this sequence. */
  claimed(by: number, seq: number): void;
}

/** Verifies view data, and takes from it a decision that this node lacks. */
export class ReportChecks<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #hooks: ReportHooks;
  readonly #verifiedUnder = new WeakMap<ViewReport, number>();
  readonly #withValidLock = new WeakSet<ViewReport>();

  constructor(state: NodeState<R>, hooks: ReportHooks) {
    this.#state = state;
    this.#hooks = hooks;
  }

  /**
   * Starts the checks that are due, and returns the verified reports of consenters that are not ahead of this node. No
   * report waits for the check of another, because a liar could prolong that check.
   */
  usable(reports: readonly ViewReport[]): ViewReport[] {
    const state = this.#state;
    for (const report of reports) {
      // Verify the report again after a new configuration, which may give the signer's ID to another identity.
      const sequence = state.config.verificationSequence;
      const isStale = report.status === 'valid' && (this.#verifiedUnder.get(report) ?? sequence) !== sequence;
      if (report.status === 'unchecked' || isStale) {
        this.#verify(report);
      } else if (report.status === 'valid' && report.lastSeq === state.seq) {
        this.#takeDecision(report);
      }
    }
    const valid = reports.filter((report) => report.status === 'valid' && state.nodes.includes(report.signed.signer));
    const lastSeq = state.seq - 1;
    const agrees = (report: ViewReport): boolean =>
      lastSeq === 0 || sameBlock(report.last.proposal, state.last.proposal);
    return valid.filter((report) => report.lastSeq < lastSeq || (report.lastSeq === lastSeq && agrees(report)));
  }

  /** False while the report's prepared proposal is being verified. If that proposal is invalid, the report is invalid too. */
  hasValidLock(report: ViewReport): boolean {
    const { inFlight, lastSeq } = report;
    if (!inFlight?.prepared || lastSeq !== this.#state.seq - 1 || this.#withValidLock.has(report)) {
      return true;
    }
    report.status = 'checking';
    checkInFlight(this.#state, inFlight.proposal, (result) => {
      report.status = result !== null && 'refusal' in result ? 'invalid' : 'valid';
      if (result !== null && 'requestIds' in result) {
        this.#withValidLock.add(report);
      }
    });
    return false;
  }

  #verify(report: ViewReport): void {
    report.status = 'checking';
    this.#verifiedUnder.set(report, this.#state.config.verificationSequence);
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
    report.status = 'checking';
    validSignatures(state, proposal, report.last.signatures, (signatures) => {
      if (state.writes !== writes || signatures.length < state.quorum) {
        report.status = state.writes === writes ? 'invalid' : 'valid';
        return;
      }
      checkBlock(state, proposal, (result) => {
        report.status = result !== null && 'refusal' in result ? 'invalid' : 'valid';
        if (result !== null && 'requestIds' in result) {
          this.#hooks.deliver({ proposal, signatures }, result.requestIds);
        }
      });
    });
  }
}
