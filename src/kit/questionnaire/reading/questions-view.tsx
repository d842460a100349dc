import type { VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { Fact } from '../../ui/fact.tsx';
import { TypedText } from '../../ui/typed-text.tsx';
import { emptyQuestionnaire, type Questionnaire } from '../definition.ts';
import { fillingWords } from '../messages.ts';
import { questionnaireDifferences } from '../summary.ts';

/** What a questionnaire asks and whom it rules out, for somebody who has not begun to answer. */
export function QuestionsView({
  lang,
  questionnaire,
}: {
  readonly lang: Lang;
  readonly questionnaire: Questionnaire | undefined;
}): VNode | null {
  const entries = questionnaireDifferences(emptyQuestionnaire, questionnaire ?? emptyQuestionnaire);
  if (entries.length === 0) return null;
  return (
    <section aria-labelledby="questionnaire">
      <h2 id="questionnaire">{fillingWords.questionnaire[lang]}</h2>
      <dl class="facts">
        {entries.map(({ where, now }, rank) => (
          <Fact key={rank} term={where[lang]}>
            <TypedText text={now?.[lang].replace(`${where[lang]}\n`, '') ?? ''} />
          </Fact>
        ))}
      </dl>
    </section>
  );
}
