import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { codesOf, type ImportedCase, importCase, messagesOf } from '#test/truth/fieldCases/importCase.ts';

/** The files that people bring when they ask what happened to a transaction, and the right answer to each. See `docs/operate/look-up.md`. */

const states = ({ summaries }: ImportedCase) => summaries.map(({ state }) => state);
const nodeEvents = ({ nodes }: ImportedCase) =>
  nodes.flatMap(({ id, events }) => (events ?? []).map(({ kind, message }) => ({ id, kind, message })));

describe('what happened', () => {
  it('control: shows a conflict with its key, and an unknown outcome without blocks', async () => {
    const found = await importCase(['control']);
    const conflict = found.trace('6530d8c3');
    expect(conflict).toMatchObject({ state: 'invalid', code: 'MVCC_READ_CONFLICT' });
    expect(messagesOf(conflict)).toContain('CONTAINER-7731');
    expect(found.trace('7e0fee16')).toMatchObject({ state: 'unknown', code: null });
    expect(found.drawing('7e0fee16')).not.toMatch(/not committed/i);
    expect(messagesOf(found.trace('7e0fee16'))).toMatch(/from a peer/);
  });

  it('compose-policy-failure: shows how many organisations the policy requires and how many endorsed', async () => {
    const found = await importCase(['compose-policy-failure']);
    const trace = found.trace('998ee91d');
    expect(trace).toMatchObject({ state: 'invalid', code: 'ENDORSEMENT_POLICY_FAILURE' });
    expect(messagesOf(trace)).toMatch(/1 sub-policies were satisfied, but this policy requires 2/);
    expect(trace.policy.satisfied).toBe(false);
  });

  it('chaincode-timeout: shows the reason that the endorser logged', async () => {
    const found = await importCase(['chaincode-timeout']);
    // The state is unknown, because only the client's SDK knows whether other peers endorsed the transaction.
    expect(found.trace('3bb5700d').state).toBe('unknown');
    expect(messagesOf(found.trace('3bb5700d'))).toContain('timeout expired while executing transaction');
    expect(codesOf(found.trace('1da5783e'))).toEqual(['endorsement_failed', 'outcome_unknown', 'slow_stage']);
    expect(messagesOf(found.trace('1da5783e'))).toContain('chaincode stream terminated');
    expect(codesOf(found.trace('af383bf1'))).toEqual(['outcome_unknown']);
  });

  it('chaincode-500-sdk: the log does not distinguish a refusal from a query', async () => {
    const trace = (await importCase(['chaincode-500-sdk'])).trace('e100cfe1');
    expect(trace.state).toBe('unknown');
    expect(messagesOf(trace)).toMatch(/may have rejected/);
  });

  it('responses-do-not-match: shows the key and both values', async () => {
    const trace = (await importCase(['responses-do-not-match'])).trace('938229d7');
    expect(trace.state).toBe('rejected');
    expect(codesOf(trace)).toContain('endorsements_differ');
    expect(messagesOf(trace)).toContain('quote-81');
    expect(messagesOf(trace)).toMatch(/"at":"20.*"at":"20/s);
    expect(trace.policy.satisfied).not.toBe(true);
  });

  it('which-transaction-conflicted: names the transaction that won', async () => {
    const found = await importCase(['which-transaction-conflicted'], ['quay-4']);
    expect(messagesOf(found.trace('d4e59a8b'))).toMatch(/quay-4/);
    expect(messagesOf(found.trace('d4e59a8b'))).toMatch(/block 70/);
    expect(codesOf(found.trace('52404979'))).toContain('phantom_read');
    expect(found.byText.get('quay-4')?.map(({ txId }) => txId.slice(0, 8))).toContain('d4e59a8b');
  });

  it('private-data-missing: names the peer that lacks the data of a collection', async () => {
    const found = await importCase(['private-data-missing']);
    const written = found.trace('71b38b40');
    expect(codesOf(written)).toContain('private_data_missing');
    expect(messagesOf(written)).toMatch(/peer1.kaiser/);
    expect(messagesOf(written)).toMatch(/prices.*sealedBids/);
    const read = found.trace('80f8c710');
    expect(codesOf(read)).toContain('endorsement_failed');
    expect(read.participants.filter(({ kind }) => kind === 'peer')).toHaveLength(1);
  });

  it('commit-timeout: reports an unknown outcome without blocks, and says what to fetch', async () => {
    const trace = (await importCase(['commit-timeout'])).trace('bfd60cef');
    expect(trace).toMatchObject({ state: 'unknown', code: null });
    expect(messagesOf(trace)).toMatch(/from a peer/);
    expect(messagesOf(trace)).toMatch(/nordfracht committed block 501 1 min 59 s after peer0-kaiser/);
  });

  it('peer-stuck-behind: reports that the peer is behind, with the reason that it logged', async () => {
    const found = await importCase(['peer-stuck-behind']);
    const trace = found.trace('b3a2a0f4');
    expect(trace.missing).toEqual([expect.stringContaining('peer1')]);
    expect(messagesOf(trace)).toMatch(/peer1-kaiser could not reach orderer0\.port\.example/);
  });

  it('no-raft-leader: reports the refusal, and the period without a leader', async () => {
    const found = await importCase(['no-raft-leader']);
    const gateway = found.trace('1a5eefdc');
    // The outcome is unknown, because the log ends before the gateway's next attempt.
    expect(gateway.findings).toMatchObject([{ code: 'outcome_unknown', severity: 'warning' }]);
    expect(messagesOf(gateway)).toMatch(/rejected it with status 503 .*no Raft leader/);
    for (const id of ['1a5eefdc', 'db5a5767']) {
      expect(messagesOf(found.trace(id))).toMatch(/no .*leader.*02:16:03\S* to 02:16:08/);
    }
  });

  it('expired-certificates: names the certificate that has expired', async () => {
    const found = await importCase(['expired-certificates']);
    expect(found.drawing('4ad481f2')).toMatch(/identity expired.*Cause: A certificate/);
    expect(nodeEvents(found)).toContainEqual(
      expect.objectContaining({ id: expect.stringContaining('peer0') as string, kind: 'certificate_expired' }),
    );
    expect(nodeEvents(found)).toContainEqual(
      expect.objectContaining({
        id: expect.stringContaining('orderer0') as string,
        message: expect.stringContaining('signing identity expired') as string,
      }),
    );
  });

  it('commit-timeout-with-blocks: shows the transaction as valid, and names the late peer', async () => {
    const trace = (await importCase(['commit-timeout-with-blocks'])).trace('a3449cdf');
    expect(trace).toMatchObject({ state: 'valid', code: 'VALID' });
    expect(codesOf(trace)).toEqual(['late_commit']);
    expect(messagesOf(trace)).toMatch(/peer0\.nordfracht\.example committed block 6 2 min 1 s after/);
    expect(messagesOf(trace)).not.toMatch(/480 min/);
  });

  it('couchdb-down: names the peer that lacks the block, and quotes its panic', async () => {
    const trace = (await importCase(['couchdb-down'])).trace('6396e4a7');
    expect(trace).toMatchObject({ state: 'invalid', missing: [expect.stringContaining('nordfracht')] });
    expect(messagesOf(trace)).toMatch(/couchdb/i);
  });

  it('peers-diverge: reports that two peers differ, and no validation code for a peer that logged none', async () => {
    const trace = (await importCase(['peers-diverge'])).trace('227c2171');
    const codes = Object.fromEntries(trace.commits.map(({ peer, code }) => [peer.replace(/^.*\//, ''), code]));
    expect(new Set(Object.values(codes))).toEqual(new Set(['MVCC_READ_CONFLICT', null]));
    expect(codesOf(trace)).toContain('codes_diverge');
  });

  it('chaincode-not-installed: shows the reason for both gateway and SDK clients', async () => {
    const gateway = await importCase(['chaincode-not-installed/gateway']);
    const sdk = await importCase(['chaincode-not-installed/sdk']);
    expect(states(gateway)).toEqual(['rejected']);
    expect(messagesOf(gateway.trace('e8865a00'))).toMatch(/not installed/);
    // For a proposal that an SDK sent, the endorser's line names no transaction.
    expect(nodeEvents(sdk)).toMatchObject([{ message: expect.stringContaining('not installed') as string }]);
  });

  it('joined-by-snapshot: does not report blocks before the snapshot as missing on the peer', async () => {
    const found = await importCase(['joined-by-snapshot']);
    expect(found.trace('741ae213').missing).toEqual([]);
    expect(found.trace('232a6e00').commits).toHaveLength(2);
  });

  it('late-peer: a peer that fetches a block later does not lengthen the transaction', async () => {
    const found = await importCase(['late-peer']);
    expect(found.summaries.length).toBeGreaterThan(0);
    for (const { txId } of found.summaries) {
      const trace = found.trace(txId);
      expect(trace.durationUs).toBeLessThan(600_000);
      expect(codesOf(trace)).not.toContain('slow_stage');
      expect(codesOf(trace)).not.toContain('late_commit');
    }
  });

  it('hostile-text: prints no control sequence that a terminal would obey', async () => {
    const found = await importCase(['hostile-text']);
    expect(found.summaries).toHaveLength(8);
    for (const { txId, function: name } of found.summaries) {
      // oxlint-disable-next-line no-control-regex -- these are what is looked for
      expect(found.drawing(txId)).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/);
      expect(name).toMatch(/^fn /);
    }
  });

  it('bft-gateway: shows four broadcasts, none of them refused', async () => {
    const trace = (await importCase(['bft-gateway'])).trace('aa11bb22');
    const broadcasts = trace.edges.filter(({ point }) => point === 'broadcast');
    expect(broadcasts).toHaveLength(4);
    expect(broadcasts.every(({ error }) => error === undefined)).toBe(true);
    expect(codesOf(trace)).not.toContain('rejected_by_orderer');
  });

  it("older-releases: recognises the static leader's log line", async () => {
    for (const file of ['retrieve-blocks-2.2.log', 'retrieve-blocks-2.4.log']) {
      expect((await importCase([`older-releases/${file}`])).result).toMatchObject({ added: 1, deadLetters: 0 });
    }
  });
});

describe('the forms in which logs were saved', () => {
  it.each([
    'logspout/logs.txt',
    'timestamps-flag/docker-logs-t.txt',
    'timestamps-flag/docker-logs-t-2.2.txt',
    'timestamps-flag/docker-logs-t-colour.txt',
    'kubectl-prefix-stern/kubectl-prefix.txt',
    'kubectl-prefix-stern/stern.txt',
    'journalctl-syslog/journalctl.txt',
    'journalctl-syslog/journal.json',
    'journalctl-syslog/rsyslog-colour.txt',
    'loki-cloudwatch/grafana-explore.json',
    'loki-cloudwatch/get-log-events.json',
    'loki-cloudwatch/logs-insights-results.csv',
    'windows-utf16/peer0.log',
    'windows-utf16/peer0-notepad-utf8.log',
    'broken-colours/escaped-json.txt',
    'broken-colours/less-caret.txt',
    'broken-colours/pasted-without-esc.txt',
    'zone-by-letters/peer0-nord-CST.log',
    'zone-by-letters/peer1-nord-UTC.log',
  ])('%s is read like the bare log', async (file) => {
    const found = await importCase([file]);
    const conflict = found.trace('6530d8c3');
    expect(conflict).toMatchObject({ state: 'invalid', code: 'MVCC_READ_CONFLICT', block: { number: 42 } });
    // Releases before 2.4 do not name the key.
    expect(messagesOf(conflict)).toContain(file.includes('2.2') ? 'block 42' : 'CONTAINER-7731');
    expect(found.trace('7e0fee16').state).toBe('unknown');
  });

  it.each(['as-written', 'jq-pretty', 'jq-sorted', 'with-spaces'])(
    'json-rewritten/%s is recognised by its fields',
    async (name) => {
      const written = await importCase(['json-rewritten/as-written.json.log']);
      const found = await importCase([`json-rewritten/${name}.json.log`]);
      expect(found.summaries.length).toBeGreaterThan(0);
      expect(found.summaries.map(({ txId, state }) => [txId, state])).toEqual(
        written.summaries.map(({ txId, state }) => [txId, state]),
      );
    },
  );

  it('logfmt is read', async () => {
    expect((await importCase(['logfmt'])).summaries.length).toBeGreaterThan(0);
  });

  it('log-without-id: gives the same result with and without entry numbers', async () => {
    const [withId, without] = [
      await importCase(['log-without-id/with-id.log']),
      await importCase(['log-without-id/without-id.log']),
    ];
    expect(without.result.added).toBe(withId.result.added);
    expect(without.summaries.map(({ txId, state }) => [txId, state])).toEqual(
      withId.summaries.map(({ txId, state }) => [txId, state]),
    );
  });

  it.each(['CST', 'EST', 'IST', 'SaoPaulo'])(
    'zone-by-letters: infers the time zone %s from another peer’s log lines for the same block',
    async (zone) => {
      const found = await importCase([`zone-by-letters/peer0-nord-${zone}.log`, 'zone-by-letters/peer1-nord-UTC.log']);
      const trace = found.trace('6530d8c3');
      expect(trace.commits).toHaveLength(2);
      expect(trace.commits.map(({ at }) => at?.slice(0, 16))).toEqual(['2025-05-16T07:22', '2025-05-16T07:22']);
      expect(codesOf(trace)).not.toContain('slow_stage');
      expect(codesOf(trace)).not.toContain('late_commit');
      expect(codesOf(trace)).not.toContain('clock_skew');
    },
  );

  it("blocks: an orderer's block gives an unknown outcome with the remedy, and a peer's block gives the outcome", async () => {
    const orderers = await importCase(['blocks/from-orderer']);
    const last = orderers.summaries.filter(({ block }) => block?.number === 8);
    expect(last.length).toBeGreaterThan(0);
    for (const { txId } of last) {
      expect(orderers.trace(txId).state).toBe('unknown');
      expect(messagesOf(orderers.trace(txId))).toMatch(/from a peer/);
      expect(orderers.trace(txId).creator).not.toBeNull();
    }
    const peers = await importCase(['blocks/from-peer']);
    expect(new Set(states(peers))).toEqual(new Set(['valid', 'invalid']));
    const json = await importCase(['blocks/cargo_8.json']);
    expect(json.summaries.map(({ txId }) => txId).toSorted()).toEqual(last.map(({ txId }) => txId).toSorted());
    expect((await importCase(['blocks/config_block.pb'])).summaries).toMatchObject([{ type: 'CONFIG' }]);
  });
});

it('docs/operate/look-up.md names only examples that exist', () => {
  const page = readFileSync(new URL('../../docs/operate/look-up.md', import.meta.url), 'utf8');
  const named = [...page.matchAll(/`([a-z-]+)`(?=(?:, `[a-z-]+`)* \|$)/gm)].map(([, name]) => name as string);
  expect(named.length).toBeGreaterThan(15);
  const cases = readdirSync(new URL('../vectors/field-cases/', import.meta.url));
  expect(named.filter((name) => !cases.includes(name))).toEqual([]);
});
