import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Filling } from '#kit/questionnaire/filling.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { closedDraftWords } from './messages.ts';

export { closedDraftWords };

interface Props {
  readonly visit: Visit;
  readonly filling: Filling;
  /** Those of the application form, its questionnaire included. */
  readonly questions: readonly Question[];
  /** The page of its documents, if it has some that are not on this page. */
  readonly documentsPath: string | null;
}

function shownText(question: Question, text: string, lang: Lang): string {
  if (question.kind === 'tick') return closedDraftWords.ticked[lang];
  if (!('choices' in question)) return text;
  const labels = new Map(question.choices.map(({ value, label }) => [value, label]));
  return text
    .split('\n')
    .map((code) => labels.get(code) ?? code)
    .join('\n');
}

/** A draft that can no longer be submitted. It is shown as it was typed, since nothing in it was checked. */
export function ClosedDraft({ visit, filling, questions, documentsPath }: Props): VNode {
  const { lang } = visit;
  const w = inLang(closedDraftWords, lang);
  const internal = new Set(filling.sources.map((one) => one.usedName));
  const answered = fieldsOf(questions, lang).flatMap((question) => {
    const text = internal.has(question.name) ? '' : filling.saved[question.name];
    return text ? [{ question, text: shownText(question, text, lang) }] : [];
  });
  return (
    <section id="brouillon">
      <h2>{w.title}</h2>
      <p>
        {w.notSubmitted} {answered.length === 0 && w.empty}
      </p>
      {answered.length > 0 && (
        <dl class="facts">
          {answered.map(({ question, text }) => (
            <Fact key={question.name} term={question.label}>
              <TypedText text={text} />
            </Fact>
          ))}
        </dl>
      )}
      {documentsPath && (
        <p>
          <a href={visit.href(documentsPath)}>{w.documents}</a>
        </p>
      )}
    </section>
  );
}
