const SECTIONS = /^(peer|chaincode|ledger|General|FileLedger|Consensus|ChannelParticipation)\./;
const SECRET = /pass|pwd|pin\b|secret|token|credential|user|bccsp|key$|\.pem|builders/i;
/** Numbers, durations, addresses and paths. This excludes URLs with credentials, keys in PEM, and long tokens. */
const PLAIN = /^(?!.*\w{32})[\w./:, [\]-]{0,200}$/;
const MAX_SETTINGS = 300;

/** Lists the settings in a peer's YAML dump or an orderer's dump as `name=value`, without any that may be secret. */
export function settingsIn(dump: string): string[] {
  const parents: { readonly depth: number; readonly key: string }[] = [];
  const settings: string[] = [];
  for (const [, indent = '', key = '', value = ''] of dump.matchAll(/^([ \t]*)([\w.-]+)(?::| =)(?: (.*))?$/gm)) {
    parents.splice(parents.findLastIndex(({ depth }) => depth < indent.length) + 1, Infinity, {
      depth: indent.length,
      key,
    });
    const [name, plain] = [parents.map((one) => one.key).join('.'), value.replaceAll('"', '')];
    if (value !== '' && SECTIONS.test(name) && !SECRET.test(name) && PLAIN.test(plain)) {
      settings.push(`${name}=${plain}`);
    }
  }
  return settings.slice(0, MAX_SETTINGS);
}
