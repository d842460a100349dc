// The scoring grid of every kind of call. `readReview` reads its fields.
import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { FormField, invalid } from '#kit/fields/form-field.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import type { Autosaved } from '#kit/forms/autosave.ts';
import type { Question } from '#kit/forms/questions.tsx';
import {
  type ReviewLine,
  readReview,
  reasonMost,
  type SentLine,
  scoreField,
  wholeKey,
} from '../reviews/review-form.rules.ts';
import { type ScoreScale, scoreChoices } from '../reviews/scale.rules.ts';
import type { SavedLine } from '../reviews/store.rules.ts';
import { scoringWords } from './messages.ts';

/** Above this, a list is easier to use than one button for each score. */
const buttonsMax = 22;

interface ScoreLabels {
  readonly label: string;
  readonly hint?: string;
  readonly abstention: string;
}

export function scoreQuestion(
  lang: Lang,
  criterion: string,
  scale: ScoreScale,
  { abstention, ...labels }: ScoreLabels,
): Question {
  const choices = scoreChoices(scale, lang, abstention);
  const kind = choices.length > buttonsMax ? 'choice' : 'radio';
  return { ...labels, kind, name: `score-${criterion}`, choices };
}

export function reasonQuestion(
  criterion: string,
  look: Pick<Question, 'label' | 'lines' | 'optional'>,
): Question {
  return { ...look, kind: 'long', name: `reason-${criterion}`, maxlength: reasonMost };
}

/** What the grid's fields hold for these lines. */
function gridValues(lines: readonly ReviewLine[], scale: ScoreScale): Record<string, string> {
  return Object.fromEntries(
    lines.flatMap((line) => [
      [`score-${line.criterion}`, scoreField(line, scale)],
      [`reason-${line.criterion}`, line.reason],
    ]),
  );
}

/** A whole grid as one field of its form. It gives the lines whose version was sent. */
export function gridField(
  questions: readonly Question[],
  criteria: readonly string[],
  scale: ScoreScale,
): FormField<readonly SentLine[]> {
  return new FormField<readonly SentLine[]>({
    questions: () => questions,
    read: (_, reading) => {
      const lines = readReview(reading.form, criteria, scale);
      if (lines.ok) return lines.value;
      for (const { field, code } of lines.refusals) reading.fault(field, code);
      throw invalid;
    },
    texts: (_, lines) => gridValues(lines, scale),
    faultField: () => null,
  });
}

/** The hidden fields that hold the version of each line. */
export function gridVersions(
  criteria: readonly string[],
  lines: readonly SavedLine[],
): Record<string, string> {
  const versions = new Map(lines.map((line) => [line.criterion, line.version]));
  return Object.fromEntries(
    [...criteria, wholeKey].map((key) => [`version-${key}`, String(versions.get(key) ?? 0)]),
  );
}

/** After an autosave. A line that another window changed keeps its old version, so that this page never replaces it unasked. */
export function autosavedGrid(
  lines: readonly Omit<SavedLine, 'editedAt'>[],
  theirs: readonly SavedLine[],
  { scale, lang }: { readonly scale: ScoreScale; readonly lang: Lang },
): Autosaved {
  const own = lines.filter((line) => !theirs.some((one) => one.criterion === line.criterion));
  return {
    stored: gridValues(lines, scale),
    hidden: Object.fromEntries(own.map((line) => [`version-${line.criterion}`, String(line.version)])),
    warning: theirs.length > 0 ? autosaveWords.conflict[lang] : undefined,
  };
}

interface Props {
  readonly lang: Lang;
  readonly progress: ComponentChildren;
  readonly application: ComponentChildren;
  /** The grid's form, or the review to read. */
  readonly children: ComponentChildren;
}

/** The application beside its grid; on a phone, above it, with a link to the scores. */
export function ScoringGrid({ lang, progress, application, children }: Props): VNode {
  return (
    <div class="jury-review">
      <div class="stack">
        {progress}
        <a class="button jury-to-grid" data-kind="secondary" href="#notes">
          {scoringWords.toGrid[lang]}
        </a>
        {application}
      </div>
      <section class="jury-grid" aria-labelledby="notes" tabindex={0}>
        <h2 id="notes" tabindex={-1}>
          {scoringWords.grid[lang]}
        </h2>
        {children}
      </section>
    </div>
  );
}
