import type { Visit } from '#kit/http/visit.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { Missing } from '../../model/completeness.rules.ts';

const kinds = [
  ['eligibility', fillingWords.ineligible],
  ['reply', fillingWords.questionnaire],
  ['question', dossierWords.checkQuestions],
  ['indicator', dossierWords.checkFigures],
  ['piece', dossierWords.checkPieces],
] as const;

type Props = { readonly visit: Visit; readonly slug: string; readonly missing: readonly Missing[] };

/** Everything missing, by kind, each linked to the page where it is fixed. Nothing when nothing is missing. */
export function MissingList({ visit, slug, missing }: Props) {
  return (
    <>
      {kinds.map(([kind, title]) => {
        const own = missing.filter((one) => one.kind === kind);
        if (own.length === 0) return null;
        return (
          <section key={kind} aria-labelledby={`missing-${kind}`}>
            <h2 id={`missing-${kind}`}>{title[visit.lang]}</h2>
            <ul>
              {own.map((one) => (
                <li key={one.key}>
                  <a href={visit.href(`/candidatures/${slug}${one.path}`)}>{one.name[visit.lang]}</a>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
    </>
  );
}
