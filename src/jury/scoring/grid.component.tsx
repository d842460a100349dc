// The scoring grid of every kind of call. `readReview` reads its fields.
import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { type ReviewLine, reasonMost, scoreField } from '../reviews/review-form.rules.ts';
import { type ScoreScale, scoreChoices } from '../reviews/scale.rules.ts';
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
export function gridValues(lines: readonly ReviewLine[], scale: ScoreScale): Record<string, string> {
  return Object.fromEntries(
    lines.flatMap((line) => [
      [`score-${line.criterion}`, scoreField(line, scale)],
      [`reason-${line.criterion}`, line.reason],
    ]),
  );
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
        <h2 id="notes">{scoringWords.grid[lang]}</h2>
        {children}
      </section>
    </div>
  );
}
