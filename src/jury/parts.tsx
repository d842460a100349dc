export { SimilarNames } from './conflicts/similar-names.component.tsx';
export { ConflictTable } from './conflicts/table.component.tsx';
export {
  despiteJury,
  type ExclusionCheck,
  exclusionCheck,
  exclusionRefusals,
} from './deciding/exclusions.component.tsx';
export { JuryCards } from './overview/cards.component.tsx';
export { ScoreRange } from './overview/range.component.tsx';
export { ReviewStageCounts, StageCounts } from './overview/stages.component.tsx';
export {
  addressRefusals,
  InvitedNotice,
  invitedQuery,
  jurorsField,
  juryWords as sharedJuryWords,
} from './panels/invitations.component.tsx';
export {
  abstentionsColumn,
  criterionColumns,
  numberColumn,
  rankingDefinition,
  scoreColumns,
} from './ranking/columns.component.tsx';
export { rankingFiles } from './ranking/files.component.ts';
export { missedText, passMarkColumn } from './ranking/pass-mark.component.tsx';
export { publicGridSections } from './ranking/public-grid.component.tsx';
export { ReviewFacts, scoreText } from './ranking/reviews.component.tsx';
export {
  autosavedGrid,
  gridField,
  gridVersions,
  reasonQuestion,
  ScoringGrid,
  scoreQuestion,
} from './scoring/grid.component.tsx';
