import { casePath } from '#trace/pagePaths.ts';
import { CaseQuery, getCase } from '../cases/routes.ts';
import { paging, tool } from './tool.ts';

export const CASE_TOOLS = {
  get_case: tool(
    'What happened to this order, trade, person or company? Lists every transaction that contains exactly this value, or that this party signed, in all chaincodes and channels, oldest first. Only a step with the code VALID changed the ledger. Mention `omissions`: with any, steps may be missing.',
    { ...CaseQuery.shape, limit: paging(20).limit },
    async (query, ask) => ({ ...(await ask(getCase, query)), link: casePath(query.value) }),
  ),
};
