import type { SavedLine } from '#jury/public.ts';
import {
  missingInReview,
  type ReviewLine,
  reasonMost,
  type ScoreScale,
  scoreChoices,
  scoreField,
  wholeKey,
} from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ErrorSummary, SelectField, type Sentences, TextArea } from '#kit/forms/fields.tsx';
import { formWords } from '#kit/forms/messages.ts';
import type { Fault, FormState } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Heading } from '#kit/ui/page-head.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { Cited } from '../core/citation.component.tsx';
import {
  FrozenCriterion,
  FrozenPieces,
  FrozenQuestionnaire,
  FrozenSupport,
} from '../filing/deposit-content.component.tsx';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import type { CallCriterion } from '../model/call-content.rules.ts';
import { takesReviews } from '../model/candidature-states.rules.ts';
import type { DepositContent } from '../model/deposit-content.rules.ts';
import { scaleOf } from '../model/score-scale.rules.ts';
import { reviewWords } from './review.messages.ts';
import type { Review } from './reviews.queries.ts';
import { scoreSaid } from './scores.component.tsx';

export type LineProps = {
  readonly visit: Visit;
  readonly criterion: string;
  readonly scale: ScoreScale;
  readonly saved: SavedLine | null;
  /** The same line as another window of the expert left it, when both changed it. */
  readonly theirs: SavedLine | null;
  readonly state: FormState;
  readonly sentences: Sentences;
};

/** One line of the grid: the score and its reason, with the version that the expert was shown. It saves itself; see `core/autosave.island.ts`. */
export function ReviewLineFields(props: LineProps) {
  const { visit, criterion, scale, saved, theirs, state, sentences } = props;
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const whole = criterion === wholeKey;
  const [score, reason] = [`score-${criterion}`, `reason-${criterion}`];
  const label = w.score(formatNumber(scale.min, lang), formatNumber(scale.max, lang));
  const choices = [{ value: '', label: w.noScoreYet }, ...scoreChoices(scale, lang, w.noOpinion)];
  // What was refused keeps the version it was written on: another window may have saved since.
  const version = theirs?.version ?? state.values[`version-${criterion}`] ?? saved?.version ?? 0;
  return (
    <fieldset class="review-line" data-autosave="" data-fields={whole ? reason : `${score} ${reason}`}>
      <legend>{whole ? w.whole : w.onCriterion(criterion)}</legend>
      <input type="hidden" name={`version-${criterion}`} value={String(version)} />
      {!whole && (
        <SelectField
          {...{ state, sentences, choices, name: score, label }}
          value={saved ? scoreField(saved, scale) : ''}
        />
      )}
      <TextArea
        {...{ state, sentences, name: reason, rows: 6, maxlength: reasonMost }}
        label={whole ? w.wholeLabel : w.reason}
        value={saved?.reason ?? ''}
        {...(whole ? { optional: formWords.optional[lang] } : {})}
      />
      <p
        class="saved"
        data-state={saved && !theirs ? 'saved' : 'unsaved'}
        role="status"
        {...{ 'data-saving': w.savingNow, 'data-saved': w.savedAt, 'data-unsaved': w.unsaved }}
        {...{ 'data-failed': w.saveFailed, 'data-conflict': w.conflictNow, 'data-refused': w.refusedNow }}
      >
        {theirs ? w.unsaved : saved ? w.savedOn(formatInstant(saved.editedAt, lang)) : w.notSaved}
      </p>
      {theirs && (
        <Notice kind="warning" title={w.conflict(formatInstant(theirs.editedAt, lang))}>
          <SaidLine visit={visit} line={theirs} scale={scale} />
          <p>{w.conflictChoice}</p>
          <button type="submit" class="button" data-kind="secondary" name="take" value={criterion}>
            {w.takeTheirs}
          </button>
        </Notice>
      )}
    </fieldset>
  );
}

type SaidProps = {
  readonly visit: Visit;
  readonly line: ReviewLine;
  readonly scale: ScoreScale;
};

/** A line as it reads: the score, then its reason. */
export function SaidLine({ visit, line, scale }: SaidProps) {
  return (
    <>
      {line.criterion !== wholeKey && (
        <p>
          <strong>{scoreSaid(line, scale, visit.lang)}</strong>
        </p>
      )}
      {line.reason.trim() !== '' && (
        <div class="prose">
          <TypedText text={line.reason} />
        </div>
      )}
    </>
  );
}

export interface ReviewedFile {
  readonly jury: ReviewedJurySession;
  readonly candidature: Candidature;
  /** The version that experts read; null where none is known. */
  readonly deposit: Deposit | null;
  readonly review: Review;
}

/** Which session, and which version of the application. */
export function reviewHeading(lang: Lang, { jury, deposit }: ReviewedFile): Heading {
  const w = inLang(reviewWords, lang);
  const version = deposit ? w.reads(deposit.number, formatInstant(deposit.at, lang)) : w.noDeposit;
  return {
    kicker: w.kicker(jury.title[lang]),
    lead: w.lead,
    details: (
      <p>
        {version} {w.whoReads}
      </p>
    ),
  };
}

/** Where this opinion stands. */
export function ReviewHead({ visit, file }: { readonly visit: Visit; readonly file: ReviewedFile }) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const { jury, candidature, review } = file;
  const keys = jury.content.criteria.map((one) => one.key);
  const left = new Set(missingInReview(keys, review.lines).map((one) => one.criterion)).size;
  const stepAt = review.step ? formatInstant(review.step.at, lang) : '';
  return (
    <>
      {review.state === 'given' ? (
        <Notice kind="success" role="status" title={w.given} text={w.givenOn(stepAt)} />
      ) : !takesReviews(candidature.state) ? (
        <Notice kind="info" text={w.closed} />
      ) : (
        <div class="progress">
          <p class="progress-text" id="review-progress">
            {w.complete(keys.length - left, keys.length)}
          </p>
          <progress max={keys.length} value={keys.length - left} aria-labelledby="review-progress" />
        </div>
      )}
      {review.state === 'reopened' && (
        <Notice kind="warning" title={w.reopened} text={w.reopenedWhy(stepAt, review.step?.said ?? '')} />
      )}
    </>
  );
}

type LostProps = {
  readonly visit: Visit;
  readonly lost: readonly ReviewLine[];
  readonly scale: ScoreScale;
};

/** What came after the opinion was given: nothing of it is saved, and nothing of it vanishes either. */
export function LostLines({ visit, lost, scale }: LostProps) {
  const w = inLang(reviewWords, visit.lang);
  const said = lost.filter((one) => one.reason.trim() !== '' || one.score !== null);
  if (said.length === 0) return null;
  return (
    <section class="panel" aria-labelledby="lost">
      <h2 id="lost">{w.lost}</h2>
      <p>{w.lostHint}</p>
      {said.map((line) => (
        <div key={line.criterion}>
          <h3>{line.criterion === wholeKey ? w.whole : w.onCriterion(line.criterion)}</h3>
          <SaidLine visit={visit} line={line} scale={scale} />
        </div>
      ))}
    </section>
  );
}

const ofOneLine = ['OUT_OF_SCALE', 'REASON_TOO_LONG', 'SCORE_MISSING', 'REASON_MISSING', 'STALE'] as const;
const ofTheWhole = ['ALREADY_GIVEN', 'COMMITTEE_OVER', 'CHANGED_SINCE'] as const;

/** A fault of one line with the criterion in its code: « C2 : dites pourquoi » tells it from the four others. */
export function namingCriterion(fault: Fault): Fault {
  const criterion = fault.field?.split('-')[1];
  return criterion === undefined ? fault : { ...fault, code: `${fault.code} ${criterion}` };
}

/** The sentence of each fault, for each criterion. */
export function reviewSentences(lang: Lang, criteria: readonly string[]): Sentences {
  const lines = [...criteria, 'whole'].flatMap((key) =>
    ofOneLine.map((code) => [
      `${code} ${key}`,
      reviewWords[code][lang](key === 'whole' ? reviewWords.whole[lang] : key),
    ]),
  );
  return Object.fromEntries([...lines, ...ofTheWhole.map((code) => [code, reviewWords[code][lang]])]);
}

type Props = {
  readonly visit: Visit;
  readonly file: ReviewedFile;
  readonly state: FormState;
  readonly theirs: readonly SavedLine[];
  readonly lost: readonly ReviewLine[];
};

const none: Pick<DepositContent, 'answers' | 'figures' | 'pieces' | 'letters' | 'commitments'> = {
  ...{ answers: [], figures: [], pieces: [], letters: [], commitments: [] },
};

/** The deposited dossier beside the grid, criterion by criterion; read only once the opinion is given or the committee has advised. */
export function ReviewPage(props: Props) {
  const { visit, file, theirs, lost } = props;
  const { jury, candidature, deposit, review } = file;
  const w = inLang(reviewWords, visit.lang);
  const scale = scaleOf(jury.content);
  const open = review.state !== 'given' && takesReviews(candidature.state);
  const address = `/expertise/${review.assignmentId}`;
  const at = {
    pieceAt: (id: string) => `${address}/pieces/${id}`,
    letterAt: (id: string) => `${address}/lettres/${id}`,
  };
  const content = deposit?.content ?? none;
  const frozen = { visit, slug: candidature.slug, call: candidature.call.content, content, ...at };
  const sentences = reviewSentences(
    visit.lang,
    jury.content.criteria.map((one) => one.key),
  );
  const state = { ...props.state, faults: props.state.faults.map(namingCriterion) };
  const line = (criterion: string) => {
    const saved = [...review.lines, ...(review.whole ? [review.whole] : [])].find(
      (one) => one.criterion === criterion,
    );
    if (!open)
      return (
        saved && (
          <div class="stack" data-gap="small">
            {criterion !== wholeKey && <h3>{w.onCriterion(criterion)}</h3>}
            <SaidLine visit={visit} line={saved} scale={scale} />
          </div>
        )
      );
    const other = theirs.find((one) => one.criterion === criterion) ?? null;
    return (
      <ReviewLineFields
        {...{ visit, criterion, scale, saved: saved ?? null, theirs: other, state, sentences }}
      />
    );
  };
  const body = (
    <>
      <FrozenQuestionnaire {...frozen} />
      {jury.content.criteria.map((criterion) => (
        <section key={criterion.key} class="review-criterion" aria-labelledby={`c-${criterion.key}`}>
          <h2 id={`c-${criterion.key}`}>
            {criterion.key}. {criterion.name[visit.lang]}
          </h2>
          <div class="stack">
            <FrozenCriterion {...frozen} criterion={criterion} />
          </div>
          <div class="review-side">
            <Guidance visit={visit} criterion={criterion} />
            {line(criterion.key)}
          </div>
        </section>
      ))}
      <FrozenPieces {...frozen} />
      <FrozenSupport {...frozen} />
    </>
  );
  return (
    <>
      <ReviewHead visit={visit} file={file} />
      <ErrorSummary lang={visit.lang} state={state} sentences={sentences} />
      <LostLines visit={visit} lost={lost} scale={scale} />
      {open ? (
        <form class="stack" method="post" action={visit.href(address)}>
          {body}
          {line(wholeKey)}
          <div class="form-actions">
            <button type="submit" class="button" data-kind="secondary" name="act" value="save">
              {w.save}
            </button>{' '}
            <button type="submit" class="button" name="act" value="give">
              {w.give}
            </button>
          </div>
          <p class="muted">{w.giveMeans}</p>
        </form>
      ) : (
        <div class="stack">
          {body}
          {review.whole && (
            <section class="stack" aria-labelledby="whole">
              <h2 id="whole">{w.whole}</h2>
              {line(wholeKey)}
            </section>
          )}
        </div>
      )}
    </>
  );
}

function Guidance({ visit, criterion }: { readonly visit: Visit; readonly criterion: CallCriterion }) {
  const w = inLang(reviewWords, visit.lang);
  const { guidance } = criterion;
  return (
    <div class="stack" data-gap="small">
      <h3>{w.looksAt}</h3>
      <p>{criterion.looksAt[visit.lang]}</p>
      {guidance && <p>{guidance[visit.lang]}</p>}
      <Cited visit={visit} sources={criterion.sources} />
    </div>
  );
}
