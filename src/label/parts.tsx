// The door of markup: what higher screens show of the label.

export { StandingNotice } from './candidature/candidatures/status.component.tsx';
export { reservationText } from './candidature/commitments/resolution.component.tsx';
export { sentNote } from './candidature/council-note/documents.component.ts';
export { notedBlocks } from './candidature/downloads/noted-blocks.component.ts';
export { planBlock } from './candidature/plan/blocks.rules.ts';
export { PlanView } from './candidature/plan/view.component.tsx';
export { readTalk } from './candidature/slides/deck.component.ts';
export { Cited } from './core/citation.component.tsx';
export { Day } from './core/day.component.tsx';
export { askTerritories, linksTerritories, proposalText } from './elsewhere/past/territories.component.ts';
export { commitmentStandingName, commitmentTone } from './held/follow-up/standing.component.ts';
export { DayChoice, dayAsked } from './held/network/day-choice.component.tsx';
export { labelTones, standingName } from './held/network/label-table.component.tsx';
export { reviewBlocks, reviewOrigin } from './held/review/blocks.component.ts';
