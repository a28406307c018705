import { Button } from 'antd';
import { useContext, useState } from 'react';
import { Link } from 'react-router';
import type { KeyInChannel } from '../../../trace/keys/keySet.ts';
import { tracePath } from '../shared/api/client.ts';
import type { Trace } from '../shared/api/types.ts';
import { hiddenTexts, isHidden } from '../shared/model/hidden.ts';
import { shortTxId } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { keysOf } from './model/keysOf.ts';
import { traceTexts } from './texts.ts';

const OPERATIONS = { write: 'written', delete: 'deleted', policy: 'keyPolicyWritten' } as const;

/** The reads and the writes that are shown at first. Each click shows five times as many. */
const FIRST_ROWS = 100;

/** The keys that a transaction read and wrote, by chaincode. */
export function ReadWriteSets({ trace }: { readonly trace: Trace }) {
  const text = traceTexts.useText();
  if (trace.readWriteSets.length === 0) {
    const isHere = !isHidden(trace, 'readWriteSets');
    return <p className="muted pad">{isHere ? text('noRwset') : hiddenTexts.text('keys')}</p>;
  }
  return (
    <div className="rwsets">
      {trace.readWriteSets.map((set) => (
        <ReadWriteSet key={set.namespace} trace={trace} set={set} />
      ))}
    </div>
  );
}

function ReadWriteSet({ trace, set }: { readonly trace: Trace; readonly set: Trace['readWriteSets'][number] }) {
  const text = traceTexts.useText();
  const { reads, writes, truncated } = keysOf(set);
  const [rows, setRows] = useState(FIRST_ROWS);
  // The reads that caused a conflict are always shown.
  const conflicts = new Set(trace.conflictingWrites?.map(({ key }) => key));
  const shownReads = reads.filter(({ key }, at) => at < rows || conflicts.has(key));
  const more = reads.length - shownReads.length + Math.max(0, writes.length - rows);
  const isInvalid = trace.state === 'invalid';
  return (
    <section>
      <h3>{set.namespace}</h3>
      <table className="trace-table">
        <TableHead columns={['columnKey', 'columnOperation', 'columnVersion']} text={text} />
        <tbody>
          {shownReads.map((read) => (
            <tr key={JSON.stringify(read)}>
              <KeyCell channel={trace.channel} name={read} />
              <td>{text('read')}</td>
              <td>
                <span className="mono">{read.version ?? text('keyDidNotExist')}</span>
                <KeyWriters trace={trace} namespace={set.namespace} name={read.key} />
              </td>
            </tr>
          ))}
          {writes.slice(0, rows).map((write) => (
            <tr key={JSON.stringify(write)}>
              <KeyCell channel={trace.channel} name={write} />
              <td>{text(write.isPurge === true ? 'purged' : OPERATIONS[write.action])}</td>
              <td className="muted">–</td>
            </tr>
          ))}
        </tbody>
      </table>
      {more > 0 && (
        <Button size="small" onClick={() => setRows(5 * rows)}>
          {text('moreKeys', { count: more })}
        </Button>
      )}
      {writes.some(({ isPurge }) => isPurge === true) && (
        <p className="muted">{text(isInvalid ? 'purgeInvalid' : 'purgeProves')}</p>
      )}
      {truncated && <p className="muted">{text('truncated')}</p>}
    </section>
  );
}

function KeyCell({ channel, name }: { readonly channel: string; readonly name: KeyInChannel }) {
  const text = traceTexts.useText();
  const { namespace, collection, key } = name;
  return (
    <th scope="row" className="mono">
      <KeyLink channel={channel} namespace={namespace} collection={collection} name={key} />
      {collection !== undefined && (
        <div className="muted">{text('hashInCollection', { collection: userText(collection) })}</div>
      )}
    </th>
  );
}

/** The transactions that changed a key between its endorsement and its validation. */
function KeyWriters({ trace, namespace, name }: KeyWritersProps) {
  const linked = useContext(AreLinked);
  const writers = (trace.conflictingWrites ?? []).filter((one) => one.namespace === namespace && one.key === name);
  return writers.map(({ txId, block, index }) => {
    const tx = linked ? (
      <Link to={tracePath(trace.channel, txId)} title={txId} className="mono" />
    ) : (
      <span title={txId} className="mono" />
    );
    return (
      <span key={`${block} ${index}`} className="bad-text key-writer">
        {traceTexts.rich('changedBy', { tx }, { id: shortTxId(txId), block })}
      </span>
    );
  });
}
interface KeyWritersProps {
  readonly trace: Trace;
  readonly namespace: string;
  readonly name: string;
}
