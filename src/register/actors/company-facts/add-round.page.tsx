import { inLang } from '#kit/base/i18n.ts';
import { foldedText } from '#kit/base/text.ts';
import { TextField } from '#kit/forms/fields.tsx';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { companiesWithConfidentialFacts } from './facts.queries.ts';
import { factWords, overviewWords } from './messages.ts';

/** GET /acteurs/faits-entreprises?ajouter=…: the form of a round belongs to a company, which is chosen here. */
export const showCompanyChoice: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  const typed = visit.url.searchParams.get('ajouter') ?? '';
  const sought = foldedText(typed);
  const all = await companiesWithConfidentialFacts(visit.ctx);
  return page(visit, {
    title: w.addRound,
    heading: {},
    crumbs: [...directoryCrumbs(lang), { path: visit.path, label: w.title }],
    body: (
      <>
        <form class="form" method="get" action={visit.href(visit.path)}>
          <TextField
            name="ajouter"
            label={w.companyName}
            state={{ values: { ajouter: typed }, faults: [] }}
            sentences={{}}
          />
          <div class="form-actions">
            <button class="button" type="submit">
              {w.find}
            </button>
          </div>
        </form>
        <PagedTable
          visit={visit}
          id="entreprises"
          caption={w.chooseCompany}
          empty={w.noMatch}
          rows={sought === '' ? all : all.filter(({ name }) => foldedText(name).includes(sought))}
          columns={[
            {
              head: factWords.company[lang],
              cell: ({ slug, name }) => <a href={visit.href(`/acteurs/${slug}/faits/nouveau`)}>{name}</a>,
            },
            { head: 'SIREN', cell: ({ siren }) => siren ?? '' },
          ]}
        />
      </>
    ),
  });
};
