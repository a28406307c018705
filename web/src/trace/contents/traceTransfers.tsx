import type { TransactionTransfers } from '#ledger/assets/answers.ts';
import { cannotTell } from '#ledger/wording/certainty.ts';
import type { Trace } from '../../shared/api/types.ts';
import { transferTexts } from '../../shared/assets/texts.ts';
import {
  DiscrepancySentence,
  FollowLink,
  keyed,
  shownText,
  TransferSentence,
} from '../../shared/assets/transferParts.tsx';
import { Omissions } from '../../shared/contents/omissions.tsx';
import './traceTransfers.css';
import { useContents } from '../../shared/contents/useContents.ts';

/** Further transfers are folded, so that the graph stays close by. */
const SHOWN = 3;

/** What a transaction moved, in words. Renders nothing if no mapping fits its chaincodes. */
export function TraceTransfers({ trace }: { readonly trace: Trace }) {
  const moved = useContents(trace).query.data?.transfers ?? [];
  return moved.map((one) => <Moved key={`${one.chaincode} ${one.mapping.name}`} channel={trace.channel} moved={one} />);
}

function Moved({ channel, moved }: { readonly channel: string; readonly moved: TransactionTransfers }) {
  const text = transferTexts.useText();
  const source = { channel, ...moved };
  const doubt = moved.transfers.length === 0 ? cannotTell(moved) : null;
  const { name, isConfigured } = moved.mapping;
  const mark = !isConfigured && (
    <i className="muted trace-guess" title={text('guessedHint', { name })}>
      {text('guessed', { name })}
    </i>
  );
  const sentences = keyed(moved.transfers).map(({ item, key }) => (
    <p key={key} className="trace-transfer">
      <span>
        <TransferSentence transfer={item} source={source} />
      </span>
      {mark}
      <FollowLink transfer={item} source={source} />
    </p>
  ));
  return (
    <>
      {sentences.slice(0, SHOWN)}
      {sentences.length > SHOWN && (
        <details>
          <summary>{text('more', { count: sentences.length - SHOWN })}</summary>
          {sentences.slice(SHOWN)}
        </details>
      )}
      {keyed(moved.discrepancies).map(({ item, key }) => (
        <p key={key} className="trace-discrepancy">
          <DiscrepancySentence of={item} /> {mark}
        </p>
      ))}
      {doubt === null ? (
        <Omissions items={moved.omissions} />
      ) : (
        <p className="omissions">{text('transfers', { doubt: shownText(doubt) })}</p>
      )}
    </>
  );
}
