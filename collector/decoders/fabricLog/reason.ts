import { errorOf } from './record.ts';

/**
 * Makes Go errors readable. Fabric prints many errors with `%+v`: the innermost cause, its Go stack, and then each wrapping message,
 * sometimes with another stack.
 */

/** Prefixes that Fabric adds to all errors of a kind. They do not contain the reason. */
const WRAPPING = [
  // The gateway adds this to the response of an endorser. It is kept for errors from the chaincode itself.
  /^chaincode response \d{1,9}, (?=error in simulation: |make sure the chaincode |failed to execute transaction )/,
  /^error in simulation: /,
  /^error validating proposal: /,
  /^failed to execute transaction \S{1,256}: /,
  /^error sending: /,
  /^invalid invocation: /,
  // A client's chaincode name may contain these words too. In that case they are kept, to show where the rest of the text comes from.
  /^make sure the chaincode [\w.+-]{1,256} has been successfully defined on channel \S{0,256} and try again: (?![^]* and try again: )/,
  /^\[channel \S{0,256}\] failed to get chaincode container info for \S{1,256}: /,
];

/** Returns an error on one line, `outer: inner`, without generic prefixes. */
export function reasonOf(text: string): string {
  let reason = text;
  for (let peeled = true; peeled; ) {
    peeled = false;
    for (const wrapping of WRAPPING) {
      const match = wrapping.exec(reason);
      if (match === null || match[0].length === reason.length) {
        continue;
      }
      reason = reason.slice(match[0].length);
      peeled = true;
    }
  }
  return errorOf(reason.trim());
}

/** Returns the reason of an error that was printed with its Go stack. */
export function reasonOfStack(text: string): string {
  const [cause = '', ...around] = withoutFrames(text);
  return reasonOf([...around.toReversed(), cause].join(': '));
}

/** Removes the stack frames. Returns the cause and one line per wrapping message. */
function withoutFrames(text: string): string[] {
  const lines = text.slice(0, MAX_TEXT).split('\n');
  const cause: string[] = [];
  const around: string[] = [];
  let below = false;
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] as string;
    if (FILE.test(lines[at + 1] ?? '')) {
      below = true;
      at += 1;
    } else if (!below) {
      cause.push(line);
    } else if (line !== '') {
      around.push(line);
    }
  }
  // Errors of Go's standard library have no stack, so the wrapping messages follow directly.
  let end = cause.length;
  while (end > 1 && AROUND.test(cause[end - 1] as string)) {
    end -= 1;
  }
  around.unshift(...cause.splice(end));
  return [cause.join('\n').trim(), ...around];
}

/** Messages that Fabric adds to errors when it starts chaincode. Other lines may belong to the cause. */
const AROUND =
  /^(?:error (?:creating|cannot create|building|starting|sending)\b|connection to \S+ failed$|could not launch chaincode |docker (?:image )?build failed$|external builder |failed to execute transaction )/;
/** Maximum length to parse, several times the longest stack. */
const MAX_TEXT = 64_000;
/** The second line of a stack frame, with file and line number. */
const FILE = /^\t\S+:\d+(?: \+0x[0-9a-f]+)?$/;
