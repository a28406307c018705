import { defineTexts } from '#trace/texts/templates.ts';

/** Why an observation belongs to the incident of another one, each with the words that say so. */
export const RELATION_TEXTS = defineTexts('incident.relation', {
  needs: ['it depends on the part that failed', '它依赖于发生故障的部分'],
  may_need: ['it may depend on the part that failed', '它可能依赖于发生故障的部分'],
  same: ['it shows the same fault', '它反映的是同一故障'],
  quorum: ['it counts against the quorum', '它计入了法定人数的缺失'],
  together: ['it began at the same time', '它在同一时间开始'],
  relapse: ['the fault returned', '故障再次出现'],
  calls: ['its calls match the time and place', '其调用的时间和位置相符'],
  platform: ['it concerns a container that the failed part needs', '它涉及故障部分所需的容器'],
  preceded: ['it began earlier, at the same node', '它更早在同一节点上开始'],
  clue: ['it has the same clue', '它有相同的线索'],
  error: ['it has the same error', '它有相同的错误'],
  restart: ['it is a restart of the same node', '它是同一节点的一次重启'],
  rollout: ['it is a step of the same rolling change', '它是同一次滚动变更中的一步'],
});

export type Relation = keyof typeof RELATION_TEXTS;
export const RELATION_NAMES = Object.keys(RELATION_TEXTS) as [Relation, ...Relation[]];
