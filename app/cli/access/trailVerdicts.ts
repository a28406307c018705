import { terminalText } from '#base/terminalText.ts';
import type { TrailCheck } from '#server/access/auditTrail.ts';
import type { TrailFileCheck } from '#server/access/checkTrailFile.ts';

/** Says what the check of the audit trail itself proves. */
export function trailVerdict(checked: TrailCheck | null): string {
  if (checked !== null && checked.brokenAt !== null) {
    return checked.deletedUpTo === null
      ? `Changed: entry ${checked.brokenAt} of the audit trail was changed, or entries before it were deleted.`
      : `Changed: the newest entries of the audit trail, ${checked.brokenAt} to ${checked.deletedUpTo}, were deleted.`;
  }
  if (checked === null || checked.entries === 0) {
    return 'There are no entries.';
  }
  const { entries, first, last, chain } = checked;
  return `Consistent: ${entries} entries, ${first} to ${last}. The hash of entry ${last} is ${chain}
A trail that was rewritten or set back to an earlier state can be consistent too. To rule that out, verify an export that you kept elsewhere.`;
}

/**
 * Says what the check of an export proves.
 * @param location of the accounts
 */
export function exportVerdict(checked: TrailFileCheck, location: string): string {
  const { result, entries, first, last, chain, compared, recorded, trail } = checked;
  const range = `entries ${first} to ${last}`;
  if (result === 'changed') {
    return changeOf(checked);
  }
  if (entries === 0) {
    return 'Cannot tell: the file has no entries.';
  }
  if (trail === null) {
    return `Cannot tell: ${range} form a chain, but so would a file that was cut or rewritten. There is no audit trail in ${location} to compare them with. Name it with --store or --accounts.`;
  }
  if (recorded === null || result === 'unknown') {
    return `Cannot tell whether the file is complete: the audit trail has no record of an export of ${range}.
The file's entries form a chain, and ${compared} of ${entries} match the trail, which ends with entry ${trail.last ?? 0}.${compared < entries ? ' The others have expired there.' : ''}
The file was cut, or its export was not recorded, or that record has expired. FTL 0.5.0 and earlier did not record the entries of an export.`;
  }
  const { at, by, exported } = recorded;
  const made = `the export by ${terminalText(by ?? '?')} at ${at}`;
  return result === 'cut'
    ? `Cut: the file has only ${range}, and no export of these is recorded. They were in ${made}, which had entries ${exported.first} to ${exported.last}.
An export from a backup, or one that could not be recorded, gets this verdict too.`
    : `Unchanged: ${entries} entries, ${first} to ${last}, as in ${made}. The hash of entry ${last} is ${chain}
The file proves nothing about later entries. The audit trail ends with entry ${trail.last}.`;
}

function changeOf({ brokenAt, differsAt, missingInTrail, trail }: TrailFileCheck): string {
  if (brokenAt !== null) {
    return `Changed: entry ${brokenAt} of the file does not follow from the line before it. An export that was filtered by name or action cannot be verified.`;
  }
  if (differsAt !== null) {
    return `Changed: the file differs from the audit trail, from entry ${differsAt} on.`;
  }
  return missingInTrail === null
    ? trailVerdict(trail)
    : `Changed: the audit trail lacks entry ${missingInTrail} of the file. Its entries were deleted, or it is an older backup or another trail.`;
}
