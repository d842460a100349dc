// The door of markup: what higher screens show of the label.

export { StandingNotice } from './candidatures/status.component.tsx';
export { reservationText } from './commitments/resolution.component.tsx';
export { Cited } from './core/citation.component.tsx';
export { Day } from './core/day.component.tsx';
export { sentNote } from './council-note/documents.component.ts';
export { readTalk } from './council-note/slides/deck.component.ts';
export { notedBlocks } from './downloads/noted-blocks.component.ts';
export { commitmentStandingName, commitmentTone } from './follow-up/standing.component.ts';
export { DayChoice, dayAsked } from './network/day-choice.component.tsx';
export { labelTones, standingName } from './network/label-table.component.tsx';
export { askTerritories, linksTerritories, proposalText } from './past/territories.component.ts';
