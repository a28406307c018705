import { defineTexts } from './templates.ts';

const TEXTS = defineTexts('hidden', { value: ['(hidden)', '（已隐藏）'] });

/** Takes the place of a value that the reader may not see. */
export const HIDDEN_VALUE = TEXTS.value();
