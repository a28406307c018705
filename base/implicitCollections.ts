const PREFIX = '_implicit_org_';

/** Name of the implicit collection that every chaincode has for an organisation. */
export const implicitCollection = (mspId: string): string => `${PREFIX}${mspId}`;

/** The MSP ID of an implicit collection's organisation, or null for an explicitly defined collection. */
export const implicitOwner = (collection: string): string | null =>
  collection.startsWith(PREFIX) ? collection.slice(PREFIX.length) : null;
