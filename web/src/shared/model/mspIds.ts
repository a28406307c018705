/** The organisations of the nodes, each once, in the order of their first node. */
export const mspIdsOf = (nodes: readonly { readonly msp?: string | null | undefined }[] = []): string[] => [
  ...new Set(nodes.flatMap(({ msp }) => msp ?? [])),
];
