/** The value of each role in a credential. */
export const ROLE_ATTRIBUTE = { member: 1, admin: 2, client: 4, peer: 8 } as const;
