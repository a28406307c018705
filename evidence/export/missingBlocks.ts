import type { Missing } from '../format.ts';
import { Certificates } from './certificates.ts';
import { type BlockWriter, exportChannel } from './exportBlocks.ts';
import { ExportPlan, type PlanModules, type PlanOptions } from './exportPlan.ts';

/**
 * The blocks, configurations and headers that an export would lack. It takes the steps of the export, and writes nothing.
 * @throws EvidenceError `not_found`, `too_large`
 */
export async function missingBlocks(options: PlanOptions, modules: PlanModules): Promise<readonly Missing[]> {
  const plan = await ExportPlan.of(options, modules);
  const missing = new Map<string, Missing>();
  const writer: BlockWriter = {
    async add(_path, _attributes, content) {
      for await (const _ of content) {
        // Read and discard the content, because only reading the headers shows where they end.
      }
    },
    miss: (what, text) => void missing.set(text, { what, text }),
  };
  for (const request of plan.channels(plan.transactions)) {
    await exportChannel(request, { provider: modules.blocks, certificates: new Certificates(), writer });
  }
  return [...missing.values()].filter(({ what }) => what !== 'other_transactions');
}
