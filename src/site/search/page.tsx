import type { VNode } from 'preact';
import { registrants } from '#events/public.ts';
import { addressIn, inLang, untranslated } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type Area, hasArea } from '#kit/context/areas.ts';
import { type Entry, type ResultKind, resultKinds } from '#kit/context/public-pages.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, pageLinks } from '#kit/ui/paged.tsx';
import { networkResults } from '#network/parts.tsx';
import { languageHint, Marked, PartialMatches, personResults, readsPersons } from '#register/parts.tsx';
import { hasMatch } from '#register/public.ts';
import { canEdit } from '../core/scope.page.ts';
import { isRoot, siteState } from '../core/site.queries.ts';
import { summaryOf } from '../posts/text.rules.ts';
import { suggestWork, workResults } from '../work-search/results.page.tsx';
import { kindNames, searchPageWords } from './messages.ts';
import {
  answerQuestion,
  type Results,
  resultsPerPage,
  searchOtherTerritories,
  searchSite,
  type TerritoryResults,
} from './queries.ts';
import { queryLengthMax, readQuery } from './rules.ts';

/** How many results of each kind the first page shows. */
const overviewSize = 5;

interface Search {
  readonly visit: Visit;
  readonly query: string;
  /** The one kind to list; all of them when absent. */
  readonly only: ResultKind | undefined;
}

/** GET /recherche?q=…&type=…&page=… */
export const showSearch: Screen = async (visit) => {
  const w = inLang(searchPageWords, visit.lang);
  const typed = readQuery(visit.url.searchParams.get('q'));
  const query = typed.slice(0, queryLengthMax).toWellFormed().trim();
  if (visit.url.searchParams.get('format') === 'suggestions') return suggestWork(visit, query);
  const only = resultKinds.find((kind) => kind === visit.url.searchParams.get('type'));
  return page(visit, {
    title: query ? `${query} · ${w.title}` : w.title,
    headers: { 'x-robots-tag': 'noindex' },
    body: (
      <>
        <h1>{w.title}</h1>
        <form class="search-box" method="get" action={visit.href('/recherche')}>
          <div class="field">
            <label for="words">{w.field}</label>
            <p class="field-hint" id="words-hint">
              {w.hint(searchedKinds(visit))}
            </p>
            <input type="search" id="words" name="q" value={query} aria-describedby="words-hint" />
          </div>
          <button type="submit" class="button">
            {w.submit}
          </button>
        </form>
        {typed.length > queryLengthMax && <Notice kind="info" text={w.cut(queryLengthMax)} />}
        {query && (await answer({ visit, query, only }))}
      </>
    ),
  });
};

const kindAreas: Readonly<Record<ResultKind, readonly Area[]>> = {
  acteurs: [],
  evenements: ['events', 'places', 'international'],
  actualites: ['posts'],
  pages: [],
  appels: ['labels', 'funding'],
  deliberations: ['council'],
  aides: ['funding'],
};

function searchedKinds(visit: Visit): string {
  const { ctx, lang } = visit;
  return resultKinds
    .filter((kind) => kindAreas[kind].length === 0 || kindAreas[kind].some((area) => hasArea(ctx, area)))
    .map((kind) => kindNames[kind][lang].toLowerCase())
    .concat(readsPersons(visit) ? searchPageWords.people[lang] : [])
    .join(', ');
}

async function answer(search: Search): Promise<VNode> {
  const { visit, query, only } = search;
  const w = inLang(searchPageWords, visit.lang);
  const reader = { ...actionContextOf(visit), writesPosts: await canEdit(visit, 'post.write') };
  const all = await searchSite(visit.site.publicPages ?? [], reader, query, only ? askedPage(visit) : 1);
  const found = all.filter((one) => one.total > 0);
  const partial = all.flatMap((one) => {
    if (only) return one.kind === only ? one.partial : [];
    return one.partial.slice(0, Math.max(0, overviewSize - one.total));
  });
  const shown = found.filter((one) => !only || one.kind === only);
  const elsewhere = only ? [] : await searchOtherTerritories(visit.ctx, query);
  const inNetwork =
    !only && isRoot(await siteState(visit.ctx), visit.ctx.territory) && (await networkResults(visit, query));
  const persons = !only && (await personResults(visit, registrants, query));
  const work = !only && (await workResults(visit, query));
  const hasMatches = found.some((one) => !one.near);
  const answers = only ? [] : await answerQuestion(visit.site.publicPages ?? [], reader, query, hasMatches);
  return (
    <>
      {work}
      {answers.length > 0 && <Answers {...search} entries={answers} />}
      {found.length > 0 && <KindLinks {...search} found={found} />}
      {shown.length + elsewhere.length + partial.length + answers.length === 0 &&
        !inNetwork &&
        !persons &&
        !work && (
          <div class="empty">
            <h2>
              {only && `${kindNames[only][visit.lang]} · `}
              {w.none(query)}
            </h2>
            <p>{w.noneHint}</p>
            {(only ?? 'acteurs') === 'acteurs' && (await languageHint(visit, query))}
          </div>
        )}
      {shown.map((results) => (
        <ResultList key={results.kind} {...search} results={results} />
      ))}
      {persons}
      {elsewhere.length > 0 && <OtherTerritories {...search} territories={elsewhere} />}
      {inNetwork}
      {partial.length > 0 && (
        <PartialMatches lang={visit.lang}>
          <ol class="posts">
            {partial.map((entry) => (
              <Result key={entry.path} {...search} entry={entry} />
            ))}
          </ol>
        </PartialMatches>
      )}
    </>
  );
}

function Answers({ entries, ...search }: Search & { readonly entries: readonly Entry[] }): VNode {
  return (
    <section aria-labelledby="answers">
      <h2 id="answers">{searchPageWords.answers[search.visit.lang]}</h2>
      <ol class="posts">
        {entries.map((entry) => (
          <Result key={entry.path} {...search} entry={entry} />
        ))}
      </ol>
    </section>
  );
}

function searchHref({ visit, query }: Search, kind?: ResultKind, path = '/recherche'): string {
  return `${visit.href(path)}?${new URLSearchParams({ q: query, ...(kind && { type: kind }) })}`;
}

function KindLinks({ found, ...search }: Search & { readonly found: readonly Results[] }): VNode {
  const { lang } = search.visit;
  const all = { kind: undefined, total: found.reduce((sum, one) => sum + one.total, 0) };
  return (
    <nav aria-label={searchPageWords.kinds[lang]}>
      <ul class="row">
        {[all, ...found].map(({ kind, total }) => (
          <li key={kind ?? ''}>
            <a href={searchHref(search, kind)} aria-current={kind === search.only ? 'page' : undefined}>
              {(kind ? kindNames[kind] : searchPageWords.all)[lang]} ({formatNumber(total, lang)})
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function ResultList({ results, ...search }: Search & { readonly results: Results }): VNode {
  const { visit, only } = search;
  const { kind, total, entries, near } = results;
  const w = inLang(searchPageWords, visit.lang);
  const name = kindNames[kind][visit.lang];
  return (
    <section aria-labelledby={kind}>
      <h2 id={kind}>{name}</h2>
      {near && <p>{w.near}</p>}
      <ol class="posts">
        {(only ? entries : entries.slice(0, overviewSize)).map((entry) => (
          <Result key={entry.path} {...search} entry={entry} />
        ))}
      </ol>
      {kind === 'acteurs' && (
        <p>
          <a href={searchHref(search, undefined, '/acteurs')}>{w.inDirectory}</a>
        </p>
      )}
      {only && pageLinks(visit, total, { label: name, size: resultsPerPage })}
      {!only && total > overviewSize && (
        <p>
          <a href={searchHref(search, kind)}>{w.more(name, formatNumber(total, visit.lang))}</a>
        </p>
      )}
    </section>
  );
}

function Result({ visit, query, entry }: Search & { readonly entry: Entry }): VNode {
  const { lang } = visit;
  const about = entry.detail ?? { fr: '', en: '' };
  const lines = !entry.body || hasMatch(about[lang], query) ? [] : entry.body[lang].split(/\n|(?<=[.!?]) /);
  const line = lines.find((one) => hasMatch(one, query));
  const detail = <Marked text={(line && summaryOf(line)) || about[lang]} query={query} />;
  return (
    <li class="post-entry">
      <h3>
        <a
          href={entry.isFullPath ? addressIn(lang, entry.path) : visit.href(entry.path)}
          lang={entry.summary ? undefined : untranslated(entry.title, lang)}
        >
          <Marked text={entry.title[lang]} query={query} />
        </a>
      </h3>
      {(entry.date || entry.flag) && (
        <p class="post-date">
          {entry.date && <time datetime={entry.date}>{formatPartialDate(entry.date, lang)}</time>}{' '}
          {entry.flag && (
            <span class="badge" data-tone="warning">
              {searchPageWords[entry.flag][lang]}
            </span>
          )}
        </p>
      )}
      {entry.summary?.[lang] ? (
        <p>
          {detail} ·{' '}
          <span lang={untranslated(entry.summary, lang)}>
            <Marked text={entry.summary[lang]} query={query} />
          </span>
        </p>
      ) : (
        <p lang={entry.summary ? undefined : untranslated(about, lang)}>{detail}</p>
      )}
    </li>
  );
}

function OtherTerritories(props: Search & { readonly territories: readonly TerritoryResults[] }): VNode {
  const { lang } = props.visit;
  return (
    <section aria-labelledby="elsewhere">
      <h2 id="elsewhere">{searchPageWords.elsewhere[lang]}</h2>
      <ul class="row">
        {props.territories.map(({ name, searchPath, total }) => (
          <li key={searchPath}>
            <a href={searchHref(props, 'acteurs', searchPath)}>
              {name} ({formatNumber(total, lang)})
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
