import { Flex, Modal } from 'antd';
import type { MissingEvidenceList } from '../api/types.ts';
import { evidenceTexts } from './texts.ts';

interface Props {
  readonly check: MissingEvidenceList;
  readonly onSave: () => void;
  readonly onClose: () => void;
}

const KINDS = ['block', 'configuration', 'headers'] as const;
const COMMANDS = ['ftl serve --blocks blocks/', 'ftl evidence export TXID --blocks blocks/'];
const MAX_DETAILS = 3;

/** Asks before the download. It says what an evidence file reveals, what it would lack, and whether its signer is uncertain. */
export function EvidenceCheckDialog({ check, onSave, onClose }: Props) {
  const text = evidenceTexts.useText();
  const isComplete = check.items.length === 0;
  const hasOneSigner = check.differentSigners === undefined;
  const [title, save] = hasOneSigner ? (['question', 'saveFile'] as const) : (['twoSigners', 'save'] as const);
  return (
    <Modal
      open
      title={text(isComplete ? title : 'incomplete')}
      okText={text(isComplete ? save : 'saveAnyway')}
      cancelText={text('cancel')}
      closable={{ 'aria-label': text('close') }}
      onOk={onSave}
      onCancel={onClose}
      width={560}
    >
      <Flex vertical gap="small">
        <p>{text('unmasked')}</p>
        {!isComplete && <MissingBlocks {...check} />}
        {!hasOneSigner && <p>{text('signers')}</p>}
        {check.differentSigners?.map(({ server, key }) => (
          <p key={server + key}>
            {server} <code style={{ overflowWrap: 'anywhere' }}>{key}</code>
          </p>
        ))}
      </Flex>
    </Modal>
  );
}

function MissingBlocks({ items: missing, server }: MissingEvidenceList) {
  const text = evidenceTexts.useText();
  return (
    <>
      {KINDS.map((kind) => {
        const count = missing.filter(({ what }) => what === kind).length;
        return count > 0 && <p key={kind}>{kind === 'block' ? text(kind, { blocks: count }) : text(kind)}</p>;
      })}
      <ul lang="en" className="muted">
        {missing.slice(0, MAX_DETAILS).map((one) => (
          <li key={one.text}>{one.text}</li>
        ))}
        {missing.length > MAX_DETAILS && <li>…</li>}
      </ul>
      {server !== undefined && <p>{text('onServer', { server })}</p>}
      <p>{text('remedy')}</p>
      {COMMANDS.map((command) => (
        <p key={command}>
          <code>{command}</code>
        </p>
      ))}
    </>
  );
}
