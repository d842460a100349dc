import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import {
  criteriaOf,
  currentAssignments,
  type JurorAssignment,
  type Jury,
  jurorName,
  type Panel,
} from '../model/jury.rules.ts';
import { juryWords, taskStateNames } from '../panels/messages.ts';
import { wholeKey } from '../reviews/review-form.rules.ts';
import { rankingWords } from './messages.ts';
import { hundredths, scoresIn } from './ranking.rules.ts';
import { reviewScore } from './results.rules.ts';

export function scoreText(score: number | null, lang: Lang): string {
  return score === null ? '–' : formatNumber(score, lang);
}

interface ReviewProps {
  readonly lang: Lang;
  readonly panel: Panel;
  readonly assignment: JurorAssignment;
}

/** One review, to read. */
export function ReviewFacts({ lang, panel, assignment }: ReviewProps): VNode {
  const [criteria, scores] = [criteriaOf(panel), scoresIn(assignment, panel.grid.scale)];
  const lineOf = (key: string) => assignment.lines.find((one) => one.criterion === key);
  const comment = lineOf(wholeKey)?.reason;
  return (
    <dl class="facts">
      <Fact term={rankingWords.score[lang]}>
        <strong>{scoreText(hundredths(reviewScore(scores, criteria)), lang)}</strong> / {panel.grid.scale.max}
      </Fact>
      {criteria.map(({ key, name }) => (
        <Fact key={key} term={name}>
          {lineOf(key)?.stance === 'none'
            ? juryWords.notApplicable[lang]
            : scoreText(scores[key] ?? null, lang)}
          {lineOf(key)?.reason && <TypedText text={lineOf(key)?.reason ?? ''} />}
        </Fact>
      ))}
      {comment && (
        <Fact term={rankingWords.comments[lang]}>
          <TypedText text={comment} />
        </Fact>
      )}
    </dl>
  );
}

interface Props {
  readonly lang: Lang;
  readonly jury: Jury;
  readonly applicationId: string;
}

/** For the manager: each juror of an application, with their review once it counts. */
export function ApplicationReviews({ lang, jury, applicationId }: Props): VNode {
  const states = inLang(taskStateNames, lang);
  const own = currentAssignments(jury).filter((one) => one.applicationId === applicationId);
  if (own.length === 0) return <p>{rankingWords.nobody[lang]}</p>;
  return (
    <div class="stack">
      {jury.jurors.flatMap((juror) =>
        own
          .filter((one) => one.jurorId === juror.id)
          .map((assignment) => (
            <article key={assignment.id} class="stack" data-gap="small">
              <h3>{jurorName(juror)}</h3>
              {assignment.givenAt ? (
                <ReviewFacts lang={lang} panel={jury.panel} assignment={assignment} />
              ) : (
                <p class="muted">{assignment.lines.length > 0 ? states.started : states.to_score}</p>
              )}
            </article>
          )),
      )}
    </div>
  );
}
