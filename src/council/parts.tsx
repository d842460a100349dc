// The door of markup: what higher screens show of the council.
export { scheduleField } from './agenda/sitting-fields.component.ts';
export { DeliberationCard, OutcomeBadge } from './deliberations/card.component.tsx';
export { GroupStances } from './deliberations/detail.component.tsx';
export {
  articleField,
  clauseField,
  seatsField,
  seatsSourceField,
} from './members/assembly-fields.component.tsx';
export { DocumentBlocks } from './minutes/document-blocks.component.tsx';
export { outsideVoteQuestions, outsideVoteRefusals } from './past-votes/outside.component.ts';
export { draftText } from './publication/register.component.ts';
export { CountBar } from './votes/count-bar.component.tsx';
