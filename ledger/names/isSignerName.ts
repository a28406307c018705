/** Whether a text is a name by which pages show a signer: `bob`, `bob@org1` or `bob@org1.example.com`, with or without `Org1MSP/`. */
export const isSignerName = (text: string, identity: string): boolean =>
  [identity, identity.slice(identity.indexOf('/') + 1)].some(
    (name) => name === text || name.startsWith(text + (text.includes('@') ? '.' : '@')),
  );
