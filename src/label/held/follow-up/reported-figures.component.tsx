import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { reportedWords } from './reported-figures.messages.ts';

/** The territory's results since its label, then its figures year by year, as the network last read them. */
export async function reportedFigures(visit: Visit, slug: string): Promise<VNode | null> {
  const { lang } = visit;
  const w = inLang(reportedWords, lang);
  const figures = (await visit.site.labelFigures?.(visit, slug)) ?? [];
  const [first] = figures;
  const results = (await visit.site.labelResults?.section(visit, slug, 'all')) ?? null;
  if (!first) return results;
  return (
    <>
      {results}
      <details id="chiffres" open={results === null}>
        <summary>{w.title}</summary>
        <DataTable
          caption={w.source(first.source.name, formatPartialDate(first.readOn, lang))}
          rows={figures}
          columns={[
            { head: w.figure, cell: (one) => one.name[lang] },
            { head: w.date, cell: (one) => formatPartialDate(one.asOf, lang) },
            {
              head: w.value,
              num: true,
              cell: ({ source, text }) => (source.url ? <a href={source.url}>{text[lang]}</a> : text[lang]),
            },
            {
              head: w.definition,
              text: true,
              cell: ({ definition, coverage }) => (
                <>
                  {definition[lang]}
                  {coverage[lang] && <p class="muted">{coverage[lang]}</p>}
                </>
              ),
            },
          ]}
        />
      </details>
    </>
  );
}
