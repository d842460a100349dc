import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { comparisonPath } from '#register/observatory/benchmark/comparison.rules.ts';
import { comparisonWords } from '#register/observatory/benchmark/page.messages.ts';
import { hasBenchmark } from '#register/observatory/benchmark/queries.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { nationalWords } from '../national/messages.ts';
import { citesPublicSource } from '../visibility/rules.ts';

/** Says that a list also gives a comparison, and leads to the findings once the list is imported. */
export async function benchmarkNotice(
  { ctx, lang, href }: Visit,
  { id, state, source }: { readonly id: string; readonly state: string; readonly source: ImportSource },
): Promise<VNode | null> {
  if (!(await hasBenchmark(ctx.db, id))) return null;
  return (
    <Notice kind="info" text={comparisonWords.coversCountry[lang]}>
      {!citesPublicSource(source) && (
        <p>
          {comparisonWords.uncited[lang]}{' '}
          <a href={href(`/acteurs/imports/${state === 'draft' ? `${id}/colonnes` : `nouveau?citer=${id}`}`)}>
            {comparisonWords.cite[lang]}
          </a>
        </p>
      )}
      {state === 'applied' && (
        <p class="row">
          <a class="button" href={href(findingsPath)}>
            {nationalWords.findings[lang]}
          </a>
          <a href={href(comparisonPath)}>{comparisonWords.see[lang]}</a>
        </p>
      )}
    </Notice>
  );
}
