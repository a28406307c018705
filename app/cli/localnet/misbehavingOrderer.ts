// The program behind `ftl network chaos censor` and its siblings. Nothing imports it, so `ftl orderer` cannot reach this code.
import { byzantineOrderer } from '#localnet/chaos/byzantine/byzantineOrderer.ts';
import { misbehaviourPlan } from '#localnet/chaos/misbehaviour.ts';
import { runOrderer } from '../commands/orderer.ts';

const plan = misbehaviourPlan.parse(JSON.parse(process.argv[2] ?? 'null'));
await runOrderer(byzantineOrderer(plan));
