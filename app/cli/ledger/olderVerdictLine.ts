import type { OlderVerdict } from '#fabric/validation/olderVerdicts.ts';

export function olderVerdictLine({ block, index, txId, text }: OlderVerdict): string {
  return `block ${block}${index === null ? '' : `, transaction ${index} (${txId})`}: ${text}\n`;
}
