import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { readAnswers } from '../dossier/draft.queries.ts';
import { withEmbeds } from '../dossier/embeds/resolve.queries.ts';
import { printWarningWords as words } from './print-warnings.messages.ts';
import { printWarnings } from './print-warnings.rules.ts';

/** The draft's answers that would print badly, each with its link. Null when there is none. */
export async function printWarningList(
  { ctx, lang, href }: Visit,
  candidature: Candidature,
): Promise<VNode | null> {
  const answers = await withEmbeds(ctx, candidature, await readAnswers(ctx, candidature.id));
  const items = candidature.call.content.criteria
    .flatMap((one) => one.questions)
    .flatMap(({ key, ask }) => {
      const warnings = answers.filter((one) => one.question === key).flatMap(printWarnings);
      if (warnings.length === 0) return [];
      return (
        <li key={key}>
          <a href={href(`/candidatures/${candidature.slug}/dossier/questions/${key}`)}>{ask[lang]}</a>
          <ul>
            {warnings.map(({ code, text }) => (
              <li key={code + text}>
                {words[code][lang]} {text && <q>{text}</q>}
              </li>
            ))}
          </ul>
        </li>
      );
    });
  if (items.length === 0) return null;
  return (
    <section aria-labelledby="print-warnings">
      <h2 id="print-warnings">{words.title[lang]}</h2>
      <ul>{items}</ul>
    </section>
  );
}
