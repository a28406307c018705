/** The names differ from those of the token's clients, and from those that the manual adds with `ftl network add-user`. */
export const CLIENTS = ['coop', 'roastery', 'lab'] as const;
export type Client = (typeof CLIENTS)[number];

export type Call = readonly [client: Client, ...args: string[]];

export interface Season {
  /** Two lots that are never used up. They show whether the season has begun, and whether it has reached its last stages. */
  readonly firstLot: string;
  readonly lastLot: string;
  /** The calls of a stage use different lots, so they can share a block. */
  readonly stages: readonly (readonly Call[])[];
}

const LOTS_PER_SEASON = 100;
const FIRST_CERTIFICATE = 7001;
const SHOPS = ['Corner Cafe', 'Harbour Hotel', 'Station Kiosk'];

/**
 * Coffee from the harvest to the shops. The lot `cherries-3` is rejected and then approved, and a part of it ends up in twelve bags. Six
 * other bags contain none of it.
 *
 * Two inspections are irregular. `cherries-3` is approved with the certificate of `cherries-2`, and the roastery approves `roast-2` itself.
 * @param index 0 for the first season. The lots of later seasons have higher numbers.
 */
export function seasonOf(index: number): Season {
  const named = (kind: string) => (number: number) => `${kind}-${index * LOTS_PER_SEASON + number}`;
  const [cherries, blend, beans] = [named('cherries'), named('blend'), named('beans')];
  const [roast, bag] = [named('roast'), named('bag')];
  const bags = (first: number, count: number) => Array.from({ length: count }, (_, n) => bag(first + n));
  const certificates = new Map<string, string>();
  const inspect = (result: string, ...lots: string[]) =>
    lots.map((lot): Call => {
      certificates.set(lot, `QC-${FIRST_CERTIFICATE + index * LOTS_PER_SEASON + certificates.size}`);
      return ['lab', 'Inspect', lot, result, certificates.get(lot)!];
    });
  const signedBy = (client: Client, calls: Call[]) => calls.map(([, ...args]): Call => [client, ...args]);
  const harvests = [
    ['600', 'Hill Farm'],
    ['400', 'Lake Farm'],
    ['500', 'River Farm'],
    ['300', 'Hill Farm'],
    ['450', 'Lake Farm'],
  ] as const;
  const stages: Call[][] = [
    harvests.map(([kg, farm], n) => ['coop', 'Harvest', cherries(n + 1), 'coffee cherries', kg, farm]),
    [...inspect('APPROVED', cherries(1), cherries(2), cherries(4)), ...inspect('REJECTED', cherries(3), cherries(5))],
    [['lab', 'Inspect', cherries(3), 'APPROVED', certificates.get(cherries(2))!]],
    [['coop', 'Merge', blend(1), JSON.stringify({ [cherries(2)]: 400, [cherries(3)]: 300 })]],
    [
      ['coop', 'Process', beans(1), 'green beans', '140', blend(1), '700'],
      ['coop', 'Process', beans(2), 'green beans', '100', cherries(1), '500'],
    ],
    inspect('APPROVED', beans(1), beans(2)),
    [beans(1), beans(2)].map((lot) => ['coop', 'Ship', lot, 'roastery']),
    [
      ['roastery', 'Process', roast(1), 'roasted coffee', '84', beans(1), '100'],
      ['roastery', 'Process', roast(2), 'roasted coffee', '84', beans(2), '100'],
    ],
    [...inspect('APPROVED', roast(1)), ...signedBy('roastery', inspect('APPROVED', roast(2)))],
    [
      ['roastery', 'Split', roast(1), JSON.stringify(bags(1, 12)), '7'],
      ['roastery', 'Split', roast(2), JSON.stringify(bags(13, 6)), '7'],
    ],
    [...bags(1, 7), ...bags(13, 2)].map((lot, n) => ['roastery', 'Ship', lot, SHOPS[n % SHOPS.length]!]),
  ];
  return { firstLot: cherries(1), lastLot: bag(1), stages };
}
