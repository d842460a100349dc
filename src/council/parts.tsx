// The door of markup: what higher screens show of the council.
export { DeliberationCard } from './deliberations/card.component.tsx';
export { DocumentBlocks } from './minutes/document-blocks.component.tsx';
export { outsideVoteQuestions, outsideVoteRefusals } from './past-votes/outside.component.ts';
