import { describeRecordings } from '#collector/decoders/fabricLog/recordings.compliance.ts';
import { recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { RECORDINGS_FOLDER } from '#test/kit/setup/needs.ts';

// The logs in the repository keep only the lines that rules read. These recordings have all lines.
describeRecordings((network) => recordedLogs(network, RECORDINGS_FOLDER));
