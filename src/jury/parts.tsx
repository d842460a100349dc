export {
  addressRefusals,
  InvitedNotice,
  invitedQuery,
  jurorsField,
  juryWords as sharedJuryWords,
} from './panels/invitations.component.tsx';
export {
  criterionColumns,
  numberColumn,
  rankingDefinition,
  scoreColumns,
} from './ranking/columns.component.tsx';
export { ReviewFacts, scoreText } from './ranking/reviews.component.tsx';
export {
  autosavedGrid,
  gridField,
  gridVersions,
  reasonQuestion,
  ScoringGrid,
  scoreQuestion,
} from './scoring/grid.component.tsx';
