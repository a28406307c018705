import { definePageTexts } from '../i18n/pageTexts.ts';

export const evidenceTexts = definePageTexts('evidence', {
  button: ['Evidence file', '证据文件'],
  hint: [
    'Save the transactions with their blocks, signatures and certificates as one file. `ftl evidence verify` checks it offline.',
    '将交易连同其区块、签名和证书保存为一个文件。`ftl evidence verify` 可以离线验证它。',
  ],
  saving: ['Collecting the evidence', '正在收集证据'],
  question: ['Save the evidence file?', '保存证据文件？'],
  unmasked: [
    'The file can contain the unmasked arguments and values of other people’s transactions.',
    '该文件可能包含他人交易中未经屏蔽的参数和值。',
  ],
  saveFile: ['Save file', '保存文件'],
  incomplete: ['The evidence file would be incomplete', '证据文件将不完整'],
  block: [
    'Blocks that the server cannot find: {blocks}. Without its block, nothing about a transaction is proved.',
    '服务器找不到的区块：{blocks} 个。缺少区块时，无法证明其中交易的任何内容。',
  ],
  configuration: [
    'A configuration block is missing. Without it, signatures cannot be checked.',
    '缺少配置区块，因此无法验证签名。',
  ],
  headers: [
    'The block headers that connect the blocks with their configuration are missing, or are too many for the server.',
    '连接区块与其配置的区块头缺失，或数量超出服务器的上限。',
  ],
  remedy: [
    "FTL's store does not keep full blocks. To add them, restart the server with a folder of blocks or a peer's ledger folder (--blocks), or with peers that deliver them (--deliver). You can also export in a terminal:",
    'FTL 的存储中没有完整的区块。如需添加，请重启服务器，并指定区块文件夹或节点的账本文件夹（--blocks），或指定可提供区块的节点（--deliver）。也可以在终端中导出：',
  ],
  onServer: [
    'The server {server} looked for the blocks. Each server finds only the files on its own machine.',
    '查找区块的是服务器 {server}。每台服务器只能找到本机上的文件。',
  ],
  twoSigners: ['The servers sign with different keys', '各服务器使用不同的密钥签名'],
  signers: [
    'Any of these keys may sign the file, so a recipient who knows only one fingerprint may refuse it. Give all servers the same key with --evidence-key-file.',
    '文件可能由以下任一密钥签名，只知道其中一个指纹的接收方可能会拒收。请使用 --evidence-key-file 为所有服务器指定同一密钥。',
  ],
  save: ['Save anyway', '仍然保存'],
  saveAnyway: ['Save incomplete file', '保存不完整的文件'],
  cancel: ['Cancel', '取消'],
  close: ['Close', '关闭'],
});
