import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { Marked, PartialMatches } from '#register/parts.tsx';
import { championsPath, networkPath } from '../model/member.rules.ts';
import { networkWords } from '../model/messages.ts';
import { oneLine } from '../model/summary.rules.ts';
import { ChampionCard, CompanySearch, ProfileLink, sectorName } from './companies.component.tsx';
import { type ChampionFilters, type Company, type Listed, matching, summaryOf } from './companies.rules.ts';
import { companyWords } from './messages.ts';
import { membersIn } from './network.rules.ts';
import { findLogo, readChampions, readNetwork } from './queries.ts';
import { searchCompanies } from './search.queries.ts';

export function askedText({ url }: Visit, name: string): string {
  return oneLine(url.searchParams.get(name) ?? '', name === 'q' ? 100 : 300);
}

function crumbs({ lang }: Visit): Crumb[] {
  return [{ path: networkPath, label: networkWords.network[lang] }];
}

function activityOf(row: Listed, lang: Lang, query: string): VNode {
  const summary = summaryOf(row);
  const written = summary[lang] ? lang : lang === 'fr' ? 'en' : 'fr';
  return (
    <span lang={written}>
      <Marked text={summary[written] ?? ''} query={query} isExcerpt={query !== ''} />
    </span>
  );
}

interface TableProps {
  readonly lang: Lang;
  readonly query: string;
  readonly caption: string;
  readonly note: string | false;
  readonly rows: readonly Company[];
}

function ResultTable({ lang, query, ...table }: TableProps): VNode {
  const w = inLang(companyWords, lang);
  return (
    <DataTable
      {...table}
      empty={w.noResult}
      columns={[
        {
          head: w.name,
          cell: ({ main, listings }) => (
            <>
              <ProfileLink lang={lang} row={main} text={<Marked text={main.name} query={query} />} />{' '}
              {listings.some((one) => one.champion) && <span class="tag">{w.champion}</span>}
            </>
          ),
        },
        { head: w.activity, text: true, cell: ({ main }) => activityOf(main, lang, query) },
        { head: w.town, cell: ({ main }) => main.commune },
        {
          head: w.sector,
          cell: ({ main }) => (
            <Marked
              text={main.sectors.flatMap((one) => sectorName(one, lang) ?? []).join(', ')}
              query={query}
            />
          ),
        },
        {
          head: networkWords.territory[lang],
          text: true,
          cell: ({ listings }) =>
            listings.map((row, rank) => [
              rank > 0 && ', ',
              <ProfileLink key={rank} lang={lang} row={row} text={row.member.name} />,
            ]),
        },
      ]}
    />
  );
}

/** /reseau?q=…: one search through every territory's directory. */
export const showSearch: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(companyWords, lang);
  const text = askedText(visit, 'q');
  const {
    full: companies,
    partial,
    isCut,
  } = await searchCompanies(ctx, membersIn(await readNetwork(ctx)), text);
  const { rows, links } = paged(visit, companies, { label: w.results });
  return page(visit, {
    title: w.results,
    crumbs: crumbs(visit),
    heading: {},
    body: (
      <>
        <CompanySearch visit={visit} text={text} />
        <ResultTable
          caption={w.resultCount(companies.length)}
          note={isCut && w.tooMany}
          rows={rows}
          lang={lang}
          query={text}
        />
        {links}
        {partial.length > 0 && rows.at(-1) === companies.at(-1) && (
          <PartialMatches lang={lang}>
            <ResultTable caption={w.closest} note={false} rows={partial} lang={lang} query={text} />
          </PartialMatches>
        )}
      </>
    ),
  });
};

interface FiltersProps {
  readonly visit: Visit;
  readonly champions: readonly Company[];
  readonly filters: ChampionFilters;
}

function Filters({ visit, champions, filters }: FiltersProps): VNode {
  const { lang } = visit;
  const w = inLang(companyWords, lang);
  const rows = champions.flatMap((one) => one.listings);
  const { compare } = new Intl.Collator(lang);
  const select = (
    name: keyof ChampionFilters,
    label: string,
    choices: (readonly [string, string | null])[],
  ): VNode => (
    <div class="field">
      <label for={`f-${name}`}>{label}</label>
      <select id={`f-${name}`} name={name}>
        <option value="">{name === 'commune' ? w.allTowns : w.all}</option>
        {[...new Map(choices)]
          .flatMap(([value, text]) => (text ? { value, text } : []))
          .sort((a, b) => compare(a.text, b.text))
          .map(({ value, text }) => (
            <option key={value} value={value} selected={value === filters[name]}>
              {text}
            </option>
          ))}
      </select>
    </div>
  );
  const sectors = rows.flatMap((row) => row.sectors.map((code) => [code, sectorName(code, lang)] as const));
  const territories = rows.map((row) => [row.memberId, row.member.name] as const);
  const towns = rows.map((row) => [row.commune ?? '', row.commune] as const);
  return (
    <form class="showcase-filters no-print" method="get" action={visit.href(championsPath)}>
      <div class="field">
        <label for="f-q">{w.nameOrActivity}</label>
        <input id="f-q" type="search" name="q" value={filters.q} maxlength={100} />
      </div>
      {select('domain', w.sector, sectors)}
      {select('territory', networkWords.territory[lang], territories)}
      {select('commune', w.town, towns)}
      <button class="button" type="submit">
        {w.filter}
      </button>
    </form>
  );
}

/** GET /reseau/champions */
export const showChampions: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(companyWords, lang);
  const network = await readNetwork(ctx);
  const champions = await readChampions(ctx, network);
  const [q = '', domain = '', territory = '', commune = ''] = ['q', 'domain', 'territory', 'commune'].map(
    (name) => askedText(visit, name),
  );
  const filters = { q, domain, territory, commune };
  const { full: kept, partial } = matching(champions, filters);
  const cardsOf = (companies: readonly Company[]): VNode => (
    <ul class="champions">
      {companies.map((company, rank) => (
        <ChampionCard key={rank} lang={lang} company={company} year={network.years.latest} query={q} />
      ))}
    </ul>
  );
  const { rows, links } = paged(visit, kept, { label: w.champions, size: 24 });
  return page(visit, {
    title: w.champions,
    description: w.championsLead,
    crumbs: crumbs(visit),
    heading: { lead: w.championsLead },
    body: (
      <section class="showcase-list" aria-labelledby="champions">
        {champions.length > 0 && <Filters visit={visit} champions={champions} filters={filters} />}
        <h2 id="champions">{kept.length > 0 ? w.championCount(kept.length) : w.noChampion}</h2>
        {cardsOf(rows)}
        {links}
        {partial.length > 0 && rows.at(-1) === kept.at(-1) && (
          <PartialMatches lang={lang}>{cardsOf(partial)}</PartialMatches>
        )}
      </section>
    ),
  });
};

/** GET /reseau/logos/:hash */
export const showLogo: Screen = async ({ ctx, params }) => {
  const png = found(await findLogo(ctx, params['hash'] ?? ''));
  const headers = { 'content-type': 'image/png', 'cache-control': 'public, max-age=86400' };
  return new Response(new Uint8Array(png), { headers });
};
