const LABEL = String.raw`(?:hash|digest|sha-?256|fingerprint|nonce|PKI[-_ ]?ID|SKI)\W{0,4}`;
/** Gossip names peers by their PKI-ID in these sentences. */
const OF_PEER = String.raw`(?:different peer, expected(?: \w{64} but got)?|PKI-ID from(?: \w{64} to)?|organization of|identity of|purging) `;

/** Matches the 64 hex digits in a message that can be a transaction ID: not those of a hash, a peer or a key. Ignore case with it. */
export const POSSIBLE_TX_ID = String.raw`(?<![\da-f])(?=[\da-f]{64})(?<!${LABEL}|${OF_PEER})[\da-f]{64}(?![\da-f]|_sk)`;
