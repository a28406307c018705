import type { TraceSummary } from '#trace/trace.ts';

export const isSystemChaincode = (name: string) => /^(?:_lifecycle|[clq]scc)$/.test(name);

export const isSystemCall = ({ chaincode }: TraceSummary) => isSystemChaincode(chaincode!);
