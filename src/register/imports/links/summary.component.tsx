import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FoldedRows, rowsInSight } from '#kit/imports/folded-rows.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { kinds, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import type { ImportNow } from '../queries.ts';
import { linkTypeOf } from './columns.rules.ts';
import { importedLinkWords } from './messages.ts';
import { countImportedLinks, type LinkCount } from './queries.ts';

/** How many links of each type an import brings, and the organisations that it creates for them. */
export async function linksSummary(visit: Visit, { id, judged }: ImportNow): Promise<VNode | null> {
  const { ctx, lang, url } = visit;
  const counts = judged?.columns.some(linkTypeOf) ? await countImportedLinks(ctx.db, id) : [];
  if (counts.length === 0) return null;
  const w = inLang(importedLinkWords, lang);
  const total = (some: readonly LinkCount[]): string =>
    formatNumber(
      some.reduce((sum, { count }) => sum + count, 0),
      lang,
    );
  const byType = [...Map.groupBy(counts, ({ type }) => type)].map(
    ([type, some]) => `${relationTypes[type].outward[lang]} (${total(some)})`,
  );
  const targets = [...Map.groupBy(counts, ({ target }) => target?.name).values()]
    .flatMap((some) => (some[0]?.target ? { ...some[0].target, links: total(some) } : []))
    .sort((a, b) => a.name.localeCompare(b.name, lang));
  const doubtful = targets.filter(({ isDoubtful }) => isDoubtful).map(({ name }) => name);
  return (
    <>
      <p>{w.counts(byType.join(', '))}</p>
      {doubtful.length > 0 && <p>{w.doubtful(doubtful.slice(0, rowsInSight).join(', '), doubtful.length)}</p>}
      {targets.length > 0 && (
        <FoldedRows
          title={`${w.targets} (${formatNumber(targets.length, lang)})`}
          isOpen={url.searchParams.has('liees')}
        >
          <PagedTable
            visit={visit}
            id="liees"
            caption={w.targets}
            note={w.targetsNote}
            size={100}
            dense
            rows={targets}
            columns={[
              { head: w.name, cell: ({ name }) => name },
              { head: w.otherNames, text: true, cell: ({ otherNames }) => otherNames.join(' ; ') },
              { head: w.kind, cell: ({ kind }) => kinds[kind][lang] },
              { head: w.links, num: true, cell: ({ links }) => links },
            ]}
          />
        </FoldedRows>
      )}
    </>
  );
}
