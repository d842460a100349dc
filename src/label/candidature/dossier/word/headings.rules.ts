// Which question a heading names. Only the call's own words place a part: a likeness is a hint.
import { foldedText } from '#kit/base/text.ts';
import type { CallContent, CallQuestion } from '../../../model/call-content.rules.ts';

export function questionsOf(call: CallContent): CallQuestion[] {
  return call.criteria.flatMap((one) => one.questions);
}

const numbering =
  /^(?:(?:question|critere|criterion|partie|part|chapitre|chapter|section) )?(?:n )?(?:[a-z]?\d+ )+/;
const lettering = /^\s*(?:[IVX]{1,5}|[A-Za-z])\s?[.)–-]\s+/;

/** Without its number, its accents and its punctuation. */
function wordsOf(heading: string): string {
  const words = foldedText(heading.replace(lettering, '')).match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join(' ').replace(numbering, '');
}

/** Gives the question that has this text in either language, or the only question of the criterion with this name. */
export function questionFinder(call: CallContent): (heading: string) => string | null {
  const named = call.criteria.flatMap(({ name, questions }) =>
    questions.flatMap(({ key, ask }) =>
      [ask.fr, ask.en, ...(questions.length === 1 ? [name.fr, name.en] : [])].map((text) => ({
        key,
        words: wordsOf(text),
      })),
    ),
  );
  const byWords = Map.groupBy(named, ({ words }) => words);
  return (heading) => {
    const words = heading.length > 2_000 ? '' : wordsOf(heading);
    const [key = null, other] = new Set(words === '' ? [] : byWords.get(words)?.map((one) => one.key));
    return other === undefined ? key : null;
  };
}

const stems = (text: string): Set<string> =>
  new Set(
    wordsOf(text)
      .match(/\S{5,}/g)
      ?.map((word) => word.slice(0, 7)),
  );

/** The one question that has most of this heading's words. */
export function likelyQuestion(call: CallContent, heading: string): CallQuestion | null {
  const own = [...stems(heading)];
  const [best, second] = call.criteria
    .flatMap(({ name, questions }) =>
      questions.map((question) => {
        const asked = stems([question.ask.fr, question.ask.en, name.fr, name.en].join(' '));
        return { question, shared: own.filter((stem) => asked.has(stem)).length };
      }),
    )
    .sort((a, b) => b.shared - a.shared);
  return best && 2 * best.shared >= own.length && best.shared > (second?.shared ?? 0) ? best.question : null;
}
