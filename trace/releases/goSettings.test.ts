import { expect, it } from 'vitest';
import { canonicalValue, goSettingsOf } from './goSettings.ts';

const DELIVER = 'general.limits.concurrency.deliverservice';

it("has a patch release's keys only from that patch on", () => {
  expect(goSettingsOf('orderer', 'v3.1.5').get(DELIVER)).toBeUndefined();
  expect(goSettingsOf('orderer', 'v3.1.6').get(DELIVER)).toEqual({
    name: 'General.Limits.Concurrency.DeliverService',
    kind: 'integer',
    sample: '100',
    fallback: '100',
    since: '3.1.6',
  });
});

it("tells the sample file's value from the default of the code, by release", () => {
  const key = 'peer.deliveryclient.blockgossipenabled';
  expect(goSettingsOf('peer', '2.5.17').get(key)).toMatchObject({ sample: 'true', fallback: 'true' });
  expect(goSettingsOf('peer', '3.1.6').get(key)).toMatchObject({ sample: 'false', fallback: 'true' });
  expect(goSettingsOf('peer', '3.1.6').get('peer.gossip.maxrecvbytestotal')).not.toHaveProperty('fallback');
});

it('gives an uncertain release only the values on which all that it may be agree', () => {
  for (const release of ['3.1', undefined, 'latest']) {
    const settings = goSettingsOf('orderer', release);
    expect(settings.get(DELIVER)).not.toHaveProperty('fallback');
    expect(settings.get('general.authentication.timewindow')).toMatchObject({ sample: '15m0s', fallback: '15m0s' });
  }
});

it("spells values as the orderer's start-up dump does", () => {
  expect(canonicalValue('duration', '3600s')).toBe('1h0m0s');
  expect(canonicalValue('size', '1 MB')).toBe('1048576');
  expect(canonicalValue('switch', 'True')).toBe('true');
  expect(canonicalValue('duration', 'soon')).toBe('soon');
});
