import { leaderlessPeriods } from '../../hypotheses/ofOrdering/leaderlessPeriods.ts';
import type { Check } from '../../hypotheses/check.ts';

/** Offers every period without a leader. The fault that caused a period absorbs it later. */
export const noLeader: Check = leaderlessPeriods;
