import type { ContentValue } from '#trace/record/contents.ts';

const SHA256_BYTES = 32;

/** Whether a value is binary and may be a record, such as protobuf. The single byte of an index entry and a hash have no fields. */
export const mayHideFields = ({ form, size }: ContentValue): boolean =>
  form === 'bytes' && size > 1 && size !== SHA256_BYTES;
