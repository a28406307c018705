/** The Model Context Protocol only reads, although its requests are POSTs. The group is the name of a network. */
export const MCP_PATH = /^(?:\/networks\/([^/]+))?\/mcp\/?$/;
