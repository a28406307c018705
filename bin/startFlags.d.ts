export const ENDORSER_HEAP_FLAG: string;
export function startFlags(command?: string): string[];
export function heapFlags(command?: string): string[];
export function restartWithFlags(): void;
