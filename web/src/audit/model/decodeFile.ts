/** Decodes a text file in the encodings that editors and spreadsheets save: UTF-8, UTF-16, and the regional ones of Excel's CSV files. */
export function decodeFile(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

function encodingOf(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) {
    return 'utf-16le';
  }
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)) {
    return 'utf-16be';
  }
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return hasPairs(bytes) ? 'gb18030' : 'windows-1252';
  }
}

/** Each Chinese character is a pair of non-ASCII bytes. Non-ASCII bytes of European letters are mostly single. */
function hasPairs(bytes: Uint8Array): boolean {
  const count = [0, 0];
  let run = 0;
  for (const byte of bytes) {
    if (byte >= 0x80) {
      run++;
    } else if (run > 0) {
      count[run % 2]!++;
      run = 0;
    }
  }
  count[run % 2]! += Math.sign(run);
  return count[0]! > count[1]!;
}

/** Workbooks are archives or compound files, not text. */
export function isWorkbook([a, b, c, d]: Uint8Array): boolean {
  return (a === 0x50 && b === 0x4b && c === 3 && d === 4) || (a === 0xd0 && b === 0xcf && c === 0x11 && d === 0xe0);
}
