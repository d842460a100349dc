// What a file of facts does to its list's earlier version.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { rowsInSight } from '#kit/imports/folded-rows.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { factText } from '#register/actors/company-facts/display.rules.ts';
import { factWords } from '#register/actors/company-facts/messages.ts';
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import { Left } from '../changes/summary.component.tsx';
import { summaryWords } from '../changes/summary.messages.ts';
import type { PlannedImport } from '../facts.queries.ts';
import { findImport } from '../queries.ts';
import type { DroppedDeal } from './facts.rules.ts';
import { versionWords } from './messages.ts';
import { companiesWithoutFacts } from './queries.ts';

function markedText(fact: FactContent, lang: Lang): string {
  return factText(fact, lang) + (fact.confidential ? ` (${factWords.confidential[lang]})` : '');
}

export async function versionSummary(
  visit: Visit,
  { id, state, layout, plan, territoryId }: PlannedImport,
): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const { replaces = [] } = layout;
  const previous = replaces[0] && state !== 'undone' && (await findImport(ctx.db, territoryId, replaces[0]));
  if (!previous && !plan?.corrected.length) return null;
  const w = inLang(summaryWords, lang);
  const actors = plan ? [] : await companiesWithoutFacts(ctx.db, id, replaces);
  const changes = [
    ...(plan?.dropped ?? [])
      .filter(({ isSuggested }) => isSuggested)
      .map(({ company, fact }) => ({ company, before: fact, after: null })),
    ...(plan?.corrected ?? []).map(({ actor, before, content }) => ({
      company: actor.name,
      before,
      after: content,
    })),
  ];
  return (
    <>
      {previous && <Notice kind="info" text={versionWords.replaces[lang](previous.number)} />}
      <PagedTable<(typeof changes)[number]>
        visit={visit}
        id="corrections"
        size={rowsInSight}
        dense
        caption={w.willChange}
        rows={changes}
        columns={[
          { head: w.organisation, cell: ({ company }) => company },
          { head: w.before, text: true, cell: ({ before }) => before && markedText(before, lang) },
          {
            head: w.after,
            text: true,
            cell: ({ after }) => (after ? markedText(after, lang) : versionWords.withdrawn[lang]),
          },
        ]}
      />
      {previous && actors.length > 0 && <Left visit={visit} left={{ number: previous.number, actors }} />}
    </>
  );
}

export function withdrawalOffer(
  lang: Lang,
  dropped: readonly DroppedDeal[] = [],
): { questions: Question[]; values?: Record<string, string> } {
  if (dropped.length === 0) return { questions: [] };
  const w = inLang(versionWords, lang);
  const choices = dropped.map(({ company, fact }) => ({
    value: fact.id,
    label: `${company}, ${factText(fact, lang)}`,
  }));
  return {
    questions: [{ kind: 'ticks', name: 'withdraw', label: w.withdraw, hint: w.withdrawHint, choices }],
    values: { withdraw: dropped.flatMap(({ fact, isSuggested }) => (isSuggested ? fact.id : [])).join('\n') },
  };
}
