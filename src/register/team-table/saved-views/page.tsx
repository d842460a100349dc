import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { facetNames } from '#register/actors/actors/subdomains.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { filtersSaid } from '#register/actors/model/facet-label.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { ownFilterText } from '#register/actors/model/own-filters.rules.ts';
import {
  addressWith,
  framePath,
  isPicture,
  type Picture,
  picturePaths,
} from '#register/actors/model/pictures.rules.ts';
import { filtersInWords } from '#register/actors/search/directory-search.queries.ts';
import { asWordsOnly } from '#register/actors/search/filter-words.rules.ts';
import { ListNotices } from '#register/actors/search/filters.component.tsx';
import { readLooking } from '#register/actors/search/filters.queries.ts';
import { lookingWords } from '#register/observatory/charts/messages.ts';
import {
  findSavedView,
  listSavedViews,
  type SavedView,
} from '#register/observatory/charts/saved-views.queries.ts';
import { saveView, withdrawView } from './actions.ts';
import { lostFilterWords, viewRefusals, viewWords } from './messages.ts';
import { savedRequest, viewAddress } from './rules.ts';

/** GET /vues: the views that the team keeps under a name. */
export const showSavedViews: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(viewWords, lang);
  const views = await listSavedViews(visit.ctx);
  const today = civilDay(visit.ctx.now());
  const names = await facetNames(visit.ctx);
  const said = (query: string) =>
    filtersSaid(savedRequest('list', new URLSearchParams(query), today).filters, lang, names);
  return page(visit, {
    title: w.title,
    description: w.lead,
    crumbs: directoryCrumbs(lang),
    heading: { lead: w.lead },
    body: (
      <>
        {views.length === 0 ? (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
            <p>
              <a class="button" data-kind="secondary" href={visit.href('/acteurs')}>
                {w.look}
              </a>
            </p>
          </div>
        ) : (
          <ul class="cards">
            {views.map((view) => (
              <li key={view.slug} class="card">
                <h2 class="card-title">
                  <a href={visit.href(`/vues/${view.slug}`)}>{view.name[lang]}</a>
                </h2>
                <p>
                  {lookingWords[view.picture][lang]}. {w.filters(said(view.query) || w.noFilter)}
                </p>
                {view.lostFilter && (
                  <p>
                    {w.blocked}. {lostFilterWords[view.lostFilter][lang]}
                  </p>
                )}
                <p class="card-meta">{w.savedOn(formatDay(view.savedAt, lang))}</p>
              </li>
            ))}
          </ul>
        )}
      </>
    ),
  });
};

/** GET /vues/:slug: a saved view: its name, its filters, how many actors today, its picture and the others. */
export const showSavedView: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(viewWords, lang);
  const l = inLang(lookingWords, lang);
  const view = found(await findSavedView(visit.ctx, visit.params['slug'] ?? ''));
  const title = view.name[lang];
  const crumbs = [...directoryCrumbs(lang), { path: '/vues', label: w.title }];
  if (view.withdrawnAt !== null) {
    const gone = w.withdrawn(formatDay(view.withdrawnAt, lang));
    return page(visit, { title, heading: {}, crumbs, status: 410, body: <p>{gone}</p> });
  }
  const { picture, query, lostFilter } = view;
  if (lostFilter) {
    const body = (
      <>
        <Notice kind="warning" title={w.blocked} text={lostFilterWords[lostFilter][lang]} />
        <ViewFooter visit={visit} view={view} />
      </>
    );
    return page(visit, { title, crumbs, heading: { kicker: l[picture] }, body });
  }
  const today = civilDay(visit.ctx.now());
  const { filters, extra } = savedRequest(picture, new URLSearchParams(query), today);
  const { counts, notices } = await readLooking(visit.ctx, new URLSearchParams(query));
  const { total, own } = counts;
  const applied = own.flatMap((facet) => facet.applied.map(String));
  const ignored = (filters.own ?? []).filter((one) => !applied.includes(String(one)));
  const said = filtersSaid(filters, lang, await facetNames(visit.ctx));
  return page(visit, {
    title,
    crumbs,
    heading: {
      kicker: l[picture],
      lead: (
        <>
          {l.shown(total, formatNumber(total, lang))}. {w.filters(said === '' ? w.noFilter : said)}
        </>
      ),
    },
    actions: [
      {
        path: viewAddress(picture, picture === 'list' ? await listQuery(visit, filters, query) : query),
        label: w.open,
        main: true,
      },
    ],
    body: (
      <>
        <ListNotices
          notices={notices}
          lang={lang}
          more={ignored.map((one) => ownFilterText(one, own, lang))}
        />
        <section class="stack" data-gap="small" aria-labelledby="same">
          <h2 id="same">{w.same}</h2>
          <ul>
            {codesOf(picturePaths)
              .filter((one) => one !== picture)
              .map((one) => (
                <li key={one}>
                  <a href={visit.href(addressOf(picturePaths[one], { filters }))}>{l[one]}</a>
                </li>
              ))}
          </ul>
        </section>
        {picture !== 'list' && (
          <EmbedCode visit={visit} path={addressWith(framePath(picture), filters, extra)} title={title} />
        )}
        <ViewFooter visit={visit} view={view} />
      </>
    ),
  });
};

function ViewFooter({ visit, view }: { readonly visit: Visit; readonly view: SavedView }): VNode {
  const w = inLang(viewWords, visit.lang);
  return (
    <>
      <p class="muted">{w.savedOn(formatDay(view.savedAt, visit.lang))}</p>
      {may(visit.viewer, registerPermissions, 'view.save') && (
        <viewWithdrawal.Form visit={visit} thing={view} intro={w.withdrawHint} />
      )}
    </>
  );
}

/** POST /vues/:slug/retrait: withdraws it; sent twice, it is withdrawn once. */
export const viewWithdrawal: DeclaredForm<{ readonly slug: string; readonly id: string }> = fieldForm({
  load: async ({ ctx, params }: Visit): Promise<{ slug: string; id: string }> =>
    found(await findSavedView(ctx, params['slug'] ?? '')),
  form: ({ lang }, { slug }) => ({
    path: `/vues/${slug}/retrait`,
    button: { label: viewWords.withdraw[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { id }) => withdrawView(ctx, id),
  refusals: viewRefusals,
  back: () => '/vues',
});

/** /vues/nouvelle?vue=map&…: names what the page before showed. */
export const viewForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    const { ctx, lang, request, url } = visit;
    const isPosted = request.method === 'POST';
    const asked = isPosted ? await hiddenField(visit, 'picture') : (url.searchParams.get('vue') ?? 'list');
    // A post with an unknown picture is refused by its field, and keeps what was typed.
    const picture: Picture = isPicture(asked) ? asked : found(isPosted ? 'list' : null);
    const params = isPosted ? new URLSearchParams(await hiddenField(visit, 'query')) : url.searchParams;
    const { filters, query } = savedRequest(picture, params, civilDay(ctx.now()));
    return { picture, query, said: filtersSaid(filters, lang, await facetNames(ctx)) };
  },
  fields: {
    nameFr: ask.text(viewWords.nameFr, { hint: viewWords.nameHint, max: 100 }),
    nameEn: ask.text(viewWords.nameEn, { max: 100 }).or(''),
    picture: ask.hidden().parse((text) => (isPicture(text) ? text : null), 'REQUIRED'),
    query: ask
      .hidden()
      .mustBeSent()
      .check((text) => text.length > 4000 && 'REQUIRED'),
  },
  page: ({ lang }, { picture, query, said }) => {
    const w = inLang(viewWords, lang);
    return {
      title: w.saveTitle,
      crumbs: [...directoryCrumbs(lang), { path: '/vues', label: w.title }],
      before: (
        <dl class="facts">
          <Fact term={w.picture}>{lookingWords[picture][lang]}</Fact>
          <Fact term={w.what}>{w.filters(said || w.noFilter)}</Fact>
        </dl>
      ),
      hidden: { picture, query },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, _, { values, once }) => saveView(ctx, viewer, { ...values, once }),
  refusals: viewRefusals,
  next: (slug: string) => `/vues/${slug}`,
});

/** A view keeps its full matches, so the directory must not read filters in its words. */
async function listQuery({ ctx }: Visit, filters: ActorFilters, query: string): Promise<string> {
  if (!(await filtersInWords(ctx, filters))) return query;
  const params = new URLSearchParams(query);
  params.set('q', asWordsOnly(filters.q));
  return params.toString();
}
