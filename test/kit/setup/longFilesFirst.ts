import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Test files that are short but take long to run. */
const LONG_NAMES = [
  'collectors|conformance\\w*|contentsSweep|disturbedCluster|recordedNetworks|sameAnswers|severalWriters|sqliteStore',
  '\\w+Compliance|installPackage|javaChaincode|manual|raftChaos|roles|servedSweep|traceOfChanges',
  'everyPage|incidentsOfRecordings|traceMetrics|troubledNetwork|tutorials',
  'bftChaos|markerSweep|prometheusFiles|quietNetwork|storeCopy|(?:couchdb|kafka)/network|kafka/consenter',
];
const LONG = new RegExp(`/(?:${LONG_NAMES.join('|')})\\.test\\.ts$`);
const isLong = ({ moduleId }: TestSpecification): boolean => LONG.test(moduleId);

/** Starts the longest files first. Otherwise the last one runs alone while the other core idles. */
export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- of a sequencer, not of an array
    const sorted = await super.sort(files);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}
