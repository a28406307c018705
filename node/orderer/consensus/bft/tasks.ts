import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { BftContext } from './bftContext.ts';
import type { BftLedger } from './bftLedger.ts';
import type { Task } from './core/nodeTypes.ts';
import { signProposal } from './proposals.ts';
import { type BftRequest, requestOf } from './requests.ts';
import type { Verifier } from './verifier.ts';

export interface TaskModules {
  readonly ledger: BftLedger;
  readonly verifier: Verifier;
  /** Gives the state machine an input. */
  readonly input: (give: () => void) => void;
}

/** Does the state machine's work that needs keys, the ledger or other orderers. A task that fails stops the channel. */
export class Tasks {
  readonly #context: BftContext;
  readonly #modules: TaskModules;
  readonly #running = new Set<Promise<void>>();

  constructor(context: BftContext, modules: TaskModules) {
    this.#context = context;
    this.#modules = modules;
  }

  start(task: Task<BftRequest>): void {
    const running: Promise<void> = this.#run(task)
      .then(this.#modules.input)
      .catch(this.#context.fail)
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  /** The caller must abort the context's signal first. */
  async close(): Promise<void> {
    await Promise.all(this.#running);
  }

  /** @returns the call that reports the result */
  async #run(task: Task<BftRequest>): Promise<() => void> {
    const { signer, id } = this.#context;
    const { ledger, verifier } = this.#modules;
    switch (task.kind) {
      case 'assemble':
        return report(task, ledger.assemble(task.metadata, task.requests));
      case 'verifyProposal':
        return verifier.proposal(task.proposal).then(
          (requestIds) => report(task, { requestIds }),
          (error: unknown) => report(task, { refusal: textOfError(error) }),
        );
      case 'signProposal':
        return report(task, await signProposal(signer, id, task.proposal));
      case 'verifyCommit':
        return report(task, await verifier.commit(task.proposal, task.signature));
      case 'inspectCommit':
        return report(task, await verifier.signedContent(task.signature));
      case 'signViewData':
        return report(task, await signer.sign(task.rawViewData));
      case 'verifyViewData':
        return report(task, await verifier.viewData(task.signed));
      case 'deliver':
        await ledger.deliver(task.decision);
        return report(task, ledger.config);
      case 'sync':
        await ledger.sync();
        return report(task, { last: ledger.last, config: ledger.config });
      default:
        return report(task, (await Promise.all(task.requests.map((one) => this.#revalidate(one)))).flat());
    }
  }

  /** A configuration is computed again from its update. @returns nothing if the configuration in force forbids the request */
  async #revalidate(request: BftRequest): Promise<BftRequest[]> {
    const { support, log } = this.#context;
    try {
      if (request.isolated) {
        const { envelope, sequence } = await support.processConfig(request.envelope);
        return [requestOf(envelope, sequence)];
      }
      return [{ ...request, verificationSequence: await support.processNormal(request.envelope) }];
    } catch (error) {
      if (!(error instanceof OrdererError)) {
        throw error;
      }
      log.warn(`Discarding request ${request.id}, which the new configuration forbids: ${error.message}`);
      return [];
    }
  }
}

function report<Result>(task: { readonly done: (result: Result) => void }, result: NoInfer<Result>): () => void {
  return () => task.done(result);
}
