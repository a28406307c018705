/**
 * The last field of each entry that FTL's nodes log in one of Fabric's formats. The value also appears at the start of the entry. Their
 * records hold the evidence, so a collector must not decode such an entry as Go Fabric's.
 */
export const LOG_MARK = { key: 'program', value: 'ftl' } as const;
