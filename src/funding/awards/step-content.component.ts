import type { LetterTemplate } from '#intake/public.ts';
import type { ExclusionCheck } from '#jury/parts.tsx';
import type { Lang } from '#kit/base/i18n.ts';
import type { FundedMission } from '#kit/context/trade-show.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { Revision } from '#kit/forms/declare-form.tsx';
import type { Filling } from '#kit/questionnaire/filling.ts';
import type { IssuedDocument } from '../agreements/queries.ts';
import type { PossibleHolder } from '../amendments/queries.ts';
import type { Reading } from '../applications/list.component.tsx';
import type { NamedStartup, Report } from '../model/application.rules.ts';
import type { SpecialClauses } from '../model/document.rules.ts';
import type { LetterParties } from '../model/parties.rules.ts';
import type { ReviewOutcome } from './settlement.queries.ts';

/** What differs from the form of one step to another. */
export type StepPage = Omit<ActPage, 'title' | 'lead' | 'crumbs'>;

/** What a review's form shows of its outcome. */
export interface ReviewPreview {
  readonly report: Report;
  readonly outcome: ReviewOutcome;
  /** The posted form, if it comes back with this outcome and is not saved. */
  readonly revision: Revision | null;
}

/** What the forms that issue or show documents need as well. */
export interface StepReading extends Reading {
  readonly templates: readonly LetterTemplate[];
  readonly documents: readonly IssuedDocument[];
  /** Of the last award letter, in the form that issues it again. */
  readonly clauses: SpecialClauses | null;
  /** The call's own questions, in a report's form. */
  readonly filling: Filling | null;
  /** The beneficiary's list, in a report's form. */
  readonly startups: readonly NamedStartup[];
  /** Those that the award funds, in a report's form. */
  readonly missions: readonly FundedMission[];
  readonly preview: ReviewPreview | null;
  /** In the forms of the terms, which only warns, and of the award. */
  readonly exclusions: ExclusionCheck | null;
  /** In a claim's form. */
  readonly parties: LetterParties | null;
  /** Of the notice or the decision that the form issues. */
  readonly documentLang: Lang;
  readonly holders: readonly PossibleHolder[];
}
