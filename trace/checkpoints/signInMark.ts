/** The checkpoint in which a store remembers that it is served with sign-in. */
export const SIGN_IN_CHECKPOINT = 'server:sign-in';
