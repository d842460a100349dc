import type { VNode } from 'preact';
import { ReviewFacts, reasonQuestion, ScoringGrid, scoreQuestion } from '#jury/parts.tsx';
import { missingInReview, type ReviewLine, wholeKey } from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import type { Drawing, Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Heading } from '#kit/ui/page-head.tsx';
import type { Deposit } from '../../candidature/candidatures/deposits.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { Cited } from '../../core/citation.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { CallContent, CallCriterion } from '../../model/call-content.rules.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { type LabelRequest, labelRequestOf } from '../../model/label-request.rules.ts';
import { namedCriteria, scaleOf } from '../../model/score-scale.rules.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { reviewWords } from './review.messages.ts';
import { everyLine, type Review } from './reviews.queries.ts';

interface LinesProps {
  readonly lang: Lang;
  readonly call: CallContent;
  readonly lines: readonly ReviewLine[];
  readonly isExcerpt?: boolean;
}

/** A review to read, on its call's criteria and scale. */
export function ExpertReview({ call, ...props }: LinesProps): VNode {
  const { lang } = props;
  const grid = { criteria: namedCriteria(call, lang), scale: scaleOf(call) };
  return <ReviewFacts {...props} {...grid} abstention={reviewWords.noOpinionShort[lang]} />;
}

export interface ReviewedFile {
  readonly jury: ReviewedJurySession;
  readonly candidature: Candidature;
  /** The version that experts read; null where none is known. */
  readonly deposit: Deposit | null;
  readonly review: Review;
  /** From `reviewMaterial`, when the page is drawn. */
  readonly material?: ReadonlyMap<string, VNode>;
}

export function requestOf({ candidature: { call, variant }, deposit }: ReviewedFile): LabelRequest {
  return labelRequestOf(call.content, deposit?.content.label?.key ?? variant, deposit?.content.governance);
}

export function isOpen({ review, candidature }: ReviewedFile): boolean {
  return review.state !== 'given' && takesReviews(candidature.state);
}

/** Which session, and which version of the application. */
export function reviewHeading(lang: Lang, file: ReviewedFile): Heading {
  const w = inLang(reviewWords, lang);
  const { jury, deposit } = file;
  const { chosen } = requestOf(file);
  return {
    kicker: w.kicker(jury.title[lang]),
    details: (
      <p class="muted">
        {chosen && <strong>{labelRequestWords.askedIs[lang](chosen.name[lang])} </strong>}
        {deposit ? w.reads(deposit.number, formatInstant(deposit.at, lang)) : w.noDeposit}{' '}
        {isOpen(file) && w.lead}
      </p>
    ),
  };
}

/** How many criteria are complete. */
export function reviewProgress(
  lang: Lang,
  criteria: readonly string[],
  lines: readonly ReviewLine[],
): { value: number; text: string } {
  const value = criteria.length - new Set(missingInReview(criteria, lines).map((one) => one.criterion)).size;
  return { value, text: reviewWords.complete[lang](value, criteria.length) };
}

/** For the header, while the review is written. */
export function CompleteCriteria({ visit: { lang }, file }: Props): VNode | null {
  if (!isOpen(file)) return null;
  const keys = file.jury.content.criteria.map((one) => one.key);
  const { value, text } = reviewProgress(lang, keys, file.review.lines);
  return (
    <div class="progress" data-autosave-progress="">
      <p class="progress-text" id="review-progress">
        {text}
      </p>
      <progress max={keys.length} value={value} aria-labelledby="review-progress" />
    </div>
  );
}

/** Says that the review is given, reopened or no longer accepted. */
function ReviewNotice({ visit: { lang }, file: { candidature, review } }: Props): VNode | null {
  const w = inLang(reviewWords, lang);
  const stepAt = review.step ? formatInstant(review.step.at, lang) : '';
  if (review.state === 'given')
    return <Notice kind="success" role="status" title={w.given} text={w.givenOn(stepAt)} />;
  if (!takesReviews(candidature.state)) return <Notice kind="info" text={w.closed} />;
  if (review.state !== 'reopened') return null;
  return <Notice kind="warning" title={w.reopened} text={w.reopenedWhy(stepAt, review.step?.said ?? '')} />;
}

interface Props {
  readonly visit: Visit;
  readonly file: ReviewedFile;
}

/** The form holds the dossier, criterion by criterion. A review that can no longer change is read beside it. */
export function ReviewPage({ visit, file, form }: Props & { readonly form: VNode }): VNode {
  const { lang } = visit;
  const notice = <ReviewNotice visit={visit} file={file} />;
  if (isOpen(file))
    return (
      <div class="stack">
        {notice}
        {form}
      </div>
    );
  return (
    <ScoringGrid lang={lang} progress={notice} application={[...(file.material?.values() ?? [])]}>
      <ExpertReview lang={lang} call={file.jury.content} lines={everyLine(file.review)} />
    </ScoringGrid>
  );
}

export function Guidance({
  visit,
  criterion,
}: {
  readonly visit: Visit;
  readonly criterion: CallCriterion;
}): VNode {
  const { lang } = visit;
  return (
    <div class="field-hint">
      <p>
        <b>{reviewWords.looksAt[lang]}.</b> {criterion.looksAt[lang]} {criterion.guidance?.[lang]}
      </p>
      <Cited visit={visit} sources={criterion.sources} />
    </div>
  );
}

/** A score and its reason, beside their material. After a conflict, it also shows what another window saved. */
export function lineQuestion(visit: Visit, file: ReviewedFile, criterion: string): Question {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const call = file.jury.content;
  const scale = scaleOf(call);
  const isWhole = criterion === wholeKey;
  const judged = call.criteria.find((one) => one.key === criterion);
  const score = {
    label: w.score(formatNumber(scale.min, lang), formatNumber(scale.max, lang)),
    abstention: w.noOpinion,
  };
  const questions = isWhole
    ? [reasonQuestion(criterion, { label: w.wholeLabel, lines: 4, optional: true })]
    : [
        scoreQuestion(lang, criterion, scale, score),
        {
          ...reasonQuestion(criterion, { label: w.reason, lines: 4 }),
          hint: judged === call.criteria[0] ? w.whoReads : undefined,
        },
      ];
  const draw = ({ state, ask }: Drawing): VNode => {
    const isStale =
      wasRefusedWith(visit, 'STALE') && state.faults.some((one) => one.field === `reason-${criterion}`);
    const theirs = isStale && everyLine(file.review).find((one) => one.criterion === criterion);
    return (
      <div class="jury-review">
        <div class="stack">{file.material?.get(criterion)}</div>
        <div class="jury-grid">
          <fieldset class="review-line" {...(judged === call.criteria[0] && { id: 'notes', tabindex: -1 })}>
            <legend>{isWhole ? w.whole : w.onCriterion(criterion)}</legend>
            {judged && <Guidance visit={visit} criterion={judged} />}
            {questions.map(ask)}
            {isWhole && <p class="field-hint">{w.giveMeans}</p>}
            {theirs && (
              <Notice kind="warning" title={w.conflict(formatInstant(theirs.editedAt, lang))}>
                <ExpertReview lang={lang} call={call} lines={[theirs]} isExcerpt />
                <p>{w.conflictChoice}</p>
                <button type="submit" class="button" data-kind="secondary" name="take" value={criterion}>
                  {w.takeTheirs}
                </button>
              </Notice>
            )}
          </fieldset>
        </div>
      </div>
    );
  };
  // A fault names its criterion, since every line has the same labels.
  const named = questions.map((one) => (isWhole ? one : { ...one, label: `${criterion}, ${one.label}` }));
  return { kind: 'custom', name: `line-${criterion}`, label: criterion, questions: named, draw };
}
