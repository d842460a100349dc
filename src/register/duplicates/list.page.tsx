import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { findActor } from '../actors/actor.queries.ts';
import { actorNames } from '../actors/lookup.queries.ts';
import type { Actor } from '../core/actor.rules.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { kinds } from '../core/vocabulary.rules.ts';
import { everyActor } from '../model/filters.rules.ts';
import { type PairVerdict, pairVerdicts } from '../model/pair.rules.ts';
import { listActors } from '../search/list.queries.ts';
import { mergeActWords } from './merge.messages.ts';
import { mergeWords } from './messages.ts';
import { keyBearersMax } from './pair-index.rules.ts';
import {
  actorsMax,
  type DuplicateList,
  foundPairs,
  type ListedPair,
  listDuplicates,
  nearMax,
} from './pairs.queries.ts';
import { CertaintyBadge, DuplicateReasons } from './reasons.component.tsx';

export const doublesPath = '/acteurs/doublons';
const pageSize = 25;
/** The parts of the list, as the address names them. */
const parts = { open: 'a-regarder', later: 'plus-tard', apart: 'distinctes' } as const;
const shownParts: readonly PairVerdict[] = ['open', 'later', 'apart'];

/** GET /acteurs/doublons?voir=&page=: the pairs of profiles that may be one, the most certain first, and what was said of each. */
export const showDuplicates: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(mergeWords, lang);
  const list = await listDuplicates(visit.ctx);
  const asked = visit.url.searchParams.get('voir');
  const part = shownParts.find((one) => parts[one] === asked) ?? 'open';
  const pairs = list.byVerdict[part];
  const pages = Math.max(1, Math.ceil(pairs.length / pageSize));
  const number = Math.min(askedPage(visit), pages);
  const shown = pairs.slice((number - 1) * pageSize, number * pageSize);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    tabs: shownParts.map((one) => ({
      path: one === 'open' ? doublesPath : `${doublesPath}?voir=${parts[one]}`,
      label: w[one](list.byVerdict[one].length),
      current: one === part,
    })),
    body: (
      <>
        {await saidNotice(visit)}
        {shown.length === 0 ? (
          <NoPair visit={visit} list={list} part={part} />
        ) : (
          <PairTable visit={visit} pairs={shown} />
        )}
        <PageLinks
          visit={visit}
          label={w.title}
          address={(to) => `${doublesPath}?voir=${parts[part]}&page=${to}#lignes`}
          page={number}
          pages={pages}
        />
        <section class="stack" aria-labelledby="limits">
          <h2 id="limits">{w.limitsTitle}</h2>
          <p>{w.limits}</p>
          <p>{limitNow(visit, list.actors)}</p>
        </section>
      </>
    ),
  });
};

/** How far doubles are looked for in a register of this size. */
function limitNow(visit: Visit, actors: number): string {
  const w = inLang(mergeWords, visit.lang);
  const count = (value: number) => formatNumber(value, visit.lang);
  return actors > nearMax
    ? w.sameKeysOnly(count(actors), count(nearMax), count(keyBearersMax))
    : w.nearUpTo(count(nearMax), count(actorsMax));
}

/** What has just been said of a pair, with the way back. */
async function saidNotice(visit: Visit) {
  const w = inLang(mergeWords, visit.lang);
  const acts = inLang(mergeActWords, visit.lang);
  const verdict = pairVerdicts.find((one) => one === visit.url.searchParams.get('dit'));
  const [a = '', b = ''] = (visit.url.searchParams.get('paire') ?? '').split(' ');
  if (verdict === undefined) return null;
  const names = await actorNames(visit.ctx, [a, b]);
  if (names.size < 2) return null;
  const did = { apart: acts.didApart, later: acts.didLater, open: acts.didOpen }[verdict];
  return (
    <Notice kind="success">
      <p>
        <bdi>{w.pairNamed(names.get(a) ?? a, names.get(b) ?? b)}</bdi>
        {visit.lang === 'fr' ? ' : ' : ': '}
        {did} <a href={visit.href(`${doublesPath}/${a}/${b}`)}>{acts.seePair}</a>
      </p>
    </Notice>
  );
}

function NoPair({ visit, list, part }: { visit: Visit; list: DuplicateList; part: PairVerdict }) {
  const w = inLang(mergeWords, visit.lang);
  const count = (value: number) => formatNumber(value, visit.lang);
  if (part !== 'open') return <p>{w.emptyOther}</p>;
  if (list.actors > actorsMax)
    return <Notice kind="warning" text={w.tooMany(count(list.actors), count(actorsMax))} />;
  return (
    <div class="empty">
      <h2>{w.emptyTitle}</h2>
      <p>{w.emptyWhy(count(list.actors))}</p>
      <p>{w.emptyWhen}</p>
    </div>
  );
}

function PairTable({ visit, pairs }: { visit: Visit; pairs: readonly ListedPair[] }) {
  const { lang } = visit;
  const w = inLang(mergeWords, lang);
  return (
    <div id="lignes">
      <DataTable
        id="pairs"
        caption={w.caption}
        note={w.order}
        rows={pairs}
        columns={[
          {
            head: w.pair,
            cell: ({ a, b, saidAt }) => (
              <>
                <a href={visit.href(`${doublesPath}/${a.slug}/${b.slug}`)}>
                  <bdi>{a.name}</bdi> {w.and} <bdi>{b.name}</bdi>
                </a>
                {saidAt !== undefined && (
                  <>
                    {' '}
                    <small class="muted">{w.saidOn(formatDay(saidAt, lang))}</small>
                  </>
                )}
              </>
            ),
          },
          { head: w.certainty, cell: (pair) => <CertaintyBadge visit={visit} pair={pair} /> },
          { head: w.why, cell: (pair) => <DuplicateReasons visit={visit} reasons={pair.reasons} /> },
          {
            head: w.consequence,
            cell: ({ a, b }) => w.consequenceOf(a.links + b.links, a.sources + b.sources),
          },
        ]}
      />
    </div>
  );
}

const queryMax = 200;

/** GET /acteurs/:slug/fusion?q=: looks for the profile that this one may be merged with, those that the program proposes first. */
export const showMergeWith: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(mergeActWords, lang);
  const slug = visit.params['slug'] ?? '';
  const { actor } = found(await findActor(visit.ctx, slug));
  const q = (visit.url.searchParams.get('q') ?? '').trim().slice(0, queryMax);
  const request = { filters: { ...everyActor, q }, sort: 'relevance', page: 1 } as const;
  const answered = q === '' ? [] : (await listActors(visit.ctx, request)).actors;
  const others = answered.filter((one) => one.slug !== slug);
  const { pairs } = await foundPairs(visit.ctx);
  const proposed = pairs
    .filter(({ a, b }) => a.slug === slug || b.slug === slug)
    .map(({ a, b }) => (a.slug === slug ? b : a));
  return page(visit, {
    title: w.searchTitle,
    heading: { lead: <bdi>{actor.name}</bdi> },
    crumbs: directoryCrumbs(visit.lang, { slug, name: actor.name }),
    body: (
      <>
        <p>{w.searchLead}</p>
        <form class="search-box" method="get" action={visit.href(`/acteurs/${slug}/fusion`)}>
          <div class="field">
            <label for="f-q">{w.searchLabel}</label>
            <input id="f-q" name="q" type="search" value={q} autocomplete="off" />
          </div>
          <button class="button" type="submit">
            {w.search}
          </button>
        </form>
        {proposed.length > 0 && (
          <Others visit={visit} slug={slug} id="proposed" title={w.proposed} others={proposed} />
        )}
        {others.length > 0 && <Others visit={visit} slug={slug} id="found" title={w.found} others={others} />}
        {q !== '' && others.length === 0 && <p role="status">{w.searchNone}</p>}
      </>
    ),
  });
};

interface OthersProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly id: string;
  readonly title: string;
  readonly others: readonly Pick<Actor, 'slug' | 'name' | 'kind' | 'commune'>[];
}

/** Homonyms are told apart by their kind and their town. */
function Others({ visit, slug, id, title, others }: OthersProps) {
  const w = inLang(mergeActWords, visit.lang);
  return (
    <section class="stack" data-gap="small" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <ul>
        {others.map((one) => (
          <li key={one.slug}>
            <a href={visit.href(`${doublesPath}/${slug}/${one.slug}`)}>
              <bdi>{w.compareWith(one.name)}</bdi>
            </a>{' '}
            <small class="muted">
              {[kinds[one.kind][visit.lang], one.commune].filter((fact) => fact !== null).join(', ')}
            </small>
          </li>
        ))}
      </ul>
    </section>
  );
}
