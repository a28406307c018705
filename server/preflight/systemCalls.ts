import type { TraceSummary } from '#trace/trace.ts';

export const SYSTEM_CHAINCODES: readonly string[] = ['_lifecycle', 'cscc', 'lscc', 'qscc'];

export const isSystemChaincode = (name: string) => SYSTEM_CHAINCODES.includes(name);

export const isSystemCall = ({ chaincode }: TraceSummary) => isSystemChaincode(chaincode!);
