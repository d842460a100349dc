import { inLang, untranslated } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { ManageLinks } from '../core/manage-links.component.tsx';
import { evidenceWords, sourcePageWords } from '../core/messages.ts';
import { listSourceUses, type SourceUse } from './queries.ts';

/** GET /sources: every source, with what rests on it. */
export const showSources: Screen = async (visit) => {
  const w = inLang(sourcePageWords, visit.lang);
  const uses = await listSourceUses(visit.ctx);
  return page(visit, {
    title: w.title,
    description: w.lead,
    heading: { lead: w.lead, details: <ManageLinks visit={visit} /> },
    body: uses.length === 0 ? <p class="empty">{w.none}</p> : <SourceTable visit={visit} uses={uses} />,
  });
};

function SourceTable({ visit, uses }: { visit: Visit; uses: readonly SourceUse[] }) {
  const w = inLang(sourcePageWords, visit.lang);
  return (
    <DataTable
      id="liste"
      caption={w.count(uses.length)}
      rows={uses}
      rowAttributes={({ source }) => ({ id: `source-${source.key}` })}
      columns={[
        { head: w.source, cell: (use) => <SourceName visit={visit} use={use} /> },
        {
          head: w.published,
          cell: ({ source: { published } }) =>
            published ? (
              <time datetime={published}>{formatPartialDate(published, visit.lang)}</time>
            ) : (
              <span class="unknown">{evidenceWords.unknownDate[visit.lang]}</span>
            ),
        },
        { head: w.figures, num: true, cell: (use) => formatNumber(use.figures, visit.lang) },
        { head: w.commitments, num: true, cell: (use) => formatNumber(use.commitments, visit.lang) },
        { head: w.events, num: true, cell: (use) => formatNumber(use.events, visit.lang) },
      ]}
    />
  );
}

function SourceName({ visit, use }: { visit: Visit; use: SourceUse }) {
  const e = inLang(evidenceWords, visit.lang);
  const { source } = use;
  return (
    <>
      {source.publisher}
      <p class="muted">
        {source.url ? (
          <a href={source.url} rel="external">
            {source.title[visit.lang]}
          </a>
        ) : (
          <>
            {source.title[visit.lang]} (
            {source.internal ? e.internal : <span class="unknown">{e.noPage}</span>})
          </>
        )}
      </p>
      {source.note && (
        <p class="muted" lang={untranslated(source.note, visit.lang)}>
          {source.note[visit.lang]}
        </p>
      )}
    </>
  );
}
