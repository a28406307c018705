import { NETWORK_FINDINGS } from '#diagnosis/configuration/kinds.ts';
import type { NetworkFinding } from '../api/types.ts';
import { translated } from '../model/serverText.ts';

/** Title and explanation of a finding about the network, in the current language. */
export const networkFindingWords = ({ code, title, explanation }: NetworkFinding) => ({
  title: translated(title, NETWORK_FINDINGS[code]?.title),
  explanation: translated(explanation, NETWORK_FINDINGS[code]?.explanation),
});
