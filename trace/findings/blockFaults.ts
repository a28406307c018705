import type { BlockFault } from '../record/blockFault.ts';
import { faultText } from '../verification/faultText.ts';
import type { FindingRule } from './rule.ts';

const MAX_NAMED = 3;

/** A fault of the whole block concerns each of its transactions. */
const faultsThat =
  (isMeant: (fault: BlockFault) => boolean): FindingRule =>
  ({ blockFaults, block, txId }) => {
    const own = blockFaults.filter(({ fault }) => isMeant(fault) && (fault.tx?.id ?? txId) === txId);
    if (own.length === 0 || block === null) {
      return null;
    }
    return {
      severity: 'critical',
      message: own.slice(0, MAX_NAMED).map(({ number, fault }) => faultText(number, fault)),
      records: [...new Set(own.map(({ record }) => record))],
    };
  };

export const blockSignatureInvalid: FindingRule = (...values) =>
  faultsThat(({ kind }) => kind === 'signatures')(...values);
export const verificationFailed: FindingRule = (...values) =>
  faultsThat(({ kind }) => kind !== 'signatures')(...values);
