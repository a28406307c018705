import type { Options } from '#app/config/options.ts';
import { LIMITS } from '#evidence/format.ts';
import { chooseAccount } from '#server/assets/chooseAccount.ts';
import { openAssets } from '#server/assets/openAssets.ts';
import { getStatement } from '#server/assets/routes.ts';
import type { EvidenceTopic } from '#server/evidence/evidenceExport.ts';
import { statementEvidence } from '#server/evidence/statementEvidence.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { withApiOf } from '../api/withApi.ts';
import { refuseFlags, scopeOf, typedAccount } from '../assets/assetFlags.ts';
import type { ExportFlags } from './exportToFile.ts';

/** Derives the statement that the flags of `ftl evidence export` describe. */
export function statementTopic(store: TraceStore, flags: ExportFlags, options: Options): Promise<EvidenceTopic> {
  const query = parseFlags(refuseFlags, getStatement, { ...scopeOf(flags), ...typedAccount(flags.statement) });
  return withApiOf(options, store, async (_ask, context) => {
    const assets = await openAssets(context, query);
    return statementEvidence(assets, chooseAccount(assets, query), query, LIMITS.transactions);
  });
}
