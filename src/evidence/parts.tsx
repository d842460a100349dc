// The door of markup: what higher screens show of evidence.

export { CommitmentCard, meansFirst, Worded } from './commitments/commitment.component.tsx';
export { ReportedFact } from './commitments/reports.component.tsx';
export { figureAddress } from './core/figure.rules.ts';
export { correctionScreens } from './corrections/form.component.tsx';
export { CorrectionLink, Corrections } from './corrections/list.component.tsx';
export {
  privateFigureFields,
  privateFigureOf,
  privateFigureRefusals,
  privateFigureValues,
  privateFigureWords,
} from './editing/private-figure.component.ts';
export { FigureInline, FigureValue, RivalFigures } from './figures/figure.component.tsx';
export { MethodLink } from './figures/method-link.component.tsx';
export { PieceRow } from './pieces/piece.component.tsx';
export { Mark, MarksKey, SourceLine } from './sources/citation.component.tsx';
