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
import type { Deposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { Cited } from '../core/citation.component.tsx';
import { VersionLabelAndRules } from '../dossier/governance/label-request.component.tsx';
import {
  FrozenCriterion,
  FrozenPieces,
  FrozenQuestionnaire,
  FrozenSupport,
} from '../filing/deposit-content.component.tsx';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import { takesReviews } from '../model/candidature-states.rules.ts';
import type { DepositContent } from '../model/deposit-content.rules.ts';
import { namedCriteria, scaleOf } from '../model/score-scale.rules.ts';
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
}

/** Which session, and which version of the application. */
export function reviewHeading(lang: Lang, { jury, deposit, review }: ReviewedFile): Heading {
  const w = inLang(reviewWords, lang);
  const version = deposit ? w.reads(deposit.number, formatInstant(deposit.at, lang)) : w.noDeposit;
  return {
    kicker: w.kicker(jury.title[lang]),
    lead: review.state === 'given' ? w.leadGiven : w.lead,
    details: (
      <p>
        {version} {w.whoReads}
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

/** Where this opinion stands. */
function ReviewHead({ visit, file }: { readonly visit: Visit; readonly file: ReviewedFile }) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const { jury, candidature, review } = file;
  const keys = jury.content.criteria.map((one) => one.key);
  const progress = reviewProgress(lang, keys, review.lines);
  const stepAt = review.step ? formatInstant(review.step.at, lang) : '';
  return (
    <>
      {review.state === 'given' ? (
        <Notice kind="success" role="status" title={w.given} text={w.givenOn(stepAt)} />
      ) : !takesReviews(candidature.state) ? (
        <Notice kind="info" text={w.closed} />
      ) : (
        <div class="progress" data-autosave-progress="">
          <p class="progress-text" id="review-progress">
            {progress.text}
          </p>
          <progress max={keys.length} value={progress.value} aria-labelledby="review-progress" />
        </div>
      )}
      {review.state === 'reopened' && (
        <Notice kind="warning" title={w.reopened} text={w.reopenedWhy(stepAt, review.step?.said ?? '')} />
      )}
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly file: ReviewedFile;
}

const none: Pick<DepositContent, 'answers' | 'figures' | 'pieces' | 'letters' | 'commitments'> = {
  ...{ answers: [], figures: [], pieces: [], letters: [], commitments: [] },
};

/** The deposited dossier beside the grid; read only once the review is given or the committee has advised. */
export function ReviewPage({ visit, file, form }: Props & { readonly form: VNode }): VNode {
  const { lang } = visit;
  const { jury, candidature, review } = file;
  return (
    <ScoringGrid
      lang={lang}
      progress={<ReviewHead visit={visit} file={file} />}
      application={<Dossier visit={visit} file={file} />}
    >
      {review.state !== 'given' && takesReviews(candidature.state) ? (
        form
      ) : (
        <ExpertReview lang={lang} call={jury.content} lines={everyLine(review)} />
      )}
    </ScoringGrid>
  );
}

function Dossier({ visit, file }: Props): VNode {
  const { lang } = visit;
  const { jury, candidature, deposit, review } = file;
  const address = `/expertise/${review.assignmentId}`;
  const frozen = {
    ...{ visit, slug: candidature.slug, call: candidature.call.content, content: deposit?.content ?? none },
    images: `${address}/images`,
    pieceAt: (id: string) => `${address}/pieces/${id}`,
    letterAt: (id: string) => `${address}/lettres/${id}`,
  };
  return (
    <>
      <VersionLabelAndRules
        lang={lang}
        call={frozen.call}
        content={deposit?.content ?? {}}
        variant={candidature.variant}
      />
      <FrozenQuestionnaire {...frozen} />
      {jury.content.criteria.map((criterion) => (
        <section key={criterion.key} class="stack" aria-labelledby={`c-${criterion.key}`}>
          <h2 id={`c-${criterion.key}`}>
            {criterion.key}. {criterion.name[lang]}
          </h2>
          <div class="panel stack" data-gap="small">
            <h3>{reviewWords.looksAt[lang]}</h3>
            <p>{criterion.looksAt[lang]}</p>
            {criterion.guidance && <p>{criterion.guidance[lang]}</p>}
            <Cited visit={visit} sources={criterion.sources} />
          </div>
          <FrozenCriterion {...frozen} criterion={criterion} />
        </section>
      ))}
      <FrozenPieces {...frozen} />
      <FrozenSupport {...frozen} />
    </>
  );
}

/** A score and its reason. After a conflict, it also shows what another window saved. */
export function lineQuestion(visit: Visit, file: ReviewedFile, criterion: string): Question {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const call = file.jury.content;
  const scale = scaleOf(call);
  const isWhole = criterion === wholeKey;
  const title = call.criteria.find((one) => one.key === criterion)?.name[lang];
  const score = {
    label: w.score(formatNumber(scale.min, lang), formatNumber(scale.max, lang)),
    abstention: w.noOpinion,
  };
  const questions = isWhole
    ? [reasonQuestion(criterion, { label: w.wholeLabel, lines: 4, optional: true })]
    : [
        scoreQuestion(lang, criterion, scale, score),
        reasonQuestion(criterion, { label: w.reason, lines: 4 }),
      ];
  const draw = ({ state, ask }: Drawing): VNode => {
    const isStale =
      wasRefusedWith(visit, 'STALE') && state.faults.some((one) => one.field === `reason-${criterion}`);
    const theirs = isStale && everyLine(file.review).find((one) => one.criterion === criterion);
    return (
      <fieldset class="review-line">
        <legend>{isWhole ? w.whole : [w.onCriterion(criterion), title].filter(Boolean).join(', ')}</legend>
        {questions.map(ask)}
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
    );
  };
  // A fault names its criterion, since every line has the same labels.
  const named = questions.map((one) => (isWhole ? one : { ...one, label: `${criterion}, ${one.label}` }));
  return { kind: 'custom', name: `line-${criterion}`, label: criterion, questions: named, draw };
}
