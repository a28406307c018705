const LABEL = String.raw`(?:hash|digest|sha-?256|fingerprint|nonce|PKI[-_ ]?ID|SKI)\W{0,4}`;
/** Matches the phrases in which gossip names a peer by its PKI-ID. */
const OF_PEER = String.raw`(?:different peer, expected(?: \w{64} but got)?|PKI-ID from(?: \w{64} to)?|organization of|identity of|purging) `;

/** Matches 64 hex digits that can be a transaction ID, but not a hash, a peer's ID or a key. Use it case-insensitively. */
export const POSSIBLE_TX_ID = String.raw`(?<![\da-f])(?=[\da-f]{64})(?<!${LABEL}|${OF_PEER})[\da-f]{64}(?![\da-f]|_sk)`;
