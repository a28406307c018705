import { BlockList, isIP, isIPv4 } from 'node:net';

function blockList(ranges: readonly string[]): BlockList {
  const list = new BlockList();
  for (const range of ranges) {
    const [ip = '', bits] = range.split('/');
    if (isIPv4(ip)) {
      // IPv6 can embed an IPv4 address in several ways.
      ['::ffff:', '::', '64:ff9b::'].forEach((prefix) => list.addSubnet(prefix + ip, 96 + Number(bits ?? 32), 'ipv6'));
    } else {
      list.addSubnet(ip, Number(bits ?? 128), 'ipv6');
    }
  }
  return list;
}

const LINK_LOCAL = blockList(['169.254.0.0/16', 'fe80::/10']);
const METADATA = blockList([
  // Most clouds use 169.254.169.254, and its neighbours for further services. AWS gives containers their credentials in the second range.
  '169.254.169.0/24',
  '169.254.170.0/24',
  // Tencent, Scaleway, Alibaba, Azure and Oracle.
  '169.254.0.23',
  '169.254.42.42',
  '100.100.100.200',
  '168.63.129.16',
  '192.0.0.192',
  // AWS, Google, Oracle, Akamai and Scaleway.
  'fd00:ec2::254',
  'fd00:ec2::23',
  'fd20:ce::254',
  'fd00:c1::a9fe:a9fe',
  'fd00:a9fe:a9fe::1',
  'fd00:42::42',
]);

export type ForbiddenKind = 'link-local' | 'cloud metadata' | 'malformed';

/**
 * Why probes must not connect to an IP address, or null if they may. Other organisations choose the addresses of their nodes, and could
 * otherwise direct FTL at services that trust its machine.
 * @param allowed the one link-local address that the operator has allowed
 */
export function forbiddenKind(ip: string, allowed?: string): ForbiddenKind | null {
  if (isIP(ip) === 0) {
    return 'malformed';
  }
  const isIn = (list: BlockList): boolean => list.check(isIPv4(ip) ? `::ffff:${ip}` : ip, 'ipv6');
  if (isIn(METADATA)) {
    return 'cloud metadata';
  }
  const isAllowed = ip === allowed && isIPv4(ip);
  return ip.includes('%') || (isIn(LINK_LOCAL) && !isAllowed) ? 'link-local' : null;
}

/** Whether probes refuse this address, and the operator may allow it. */
export const isAllowable = (ip: string): boolean => forbiddenKind(ip) !== null && forbiddenKind(ip, ip) === null;
