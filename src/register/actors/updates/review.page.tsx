import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { findActor } from '../actors/actor.queries.ts';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { contentText } from '../actors/values.component.tsx';
import { actorValues, type FieldTold, shownOf } from '../actors/values.queries.ts';
import { ActorLink } from '../core/actor-link.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { broadKindName } from '../core/unknown-size.rules.ts';
import { codesOf, type Kind, kinds } from '../core/vocabulary.rules.ts';
import { movedNotice } from '../duplicates/redirect.page.tsx';
import { sameContent } from '../model/actor-fields.rules.ts';
import { confirmActor, undoConfirmation } from './review.actions.ts';
import { reviewRefusals, reviewWords } from './review.messages.ts';
import { type ConfirmationTold, confirmationsOf, listStale, type StaleList } from './review.queries.ts';
import { monthsMax } from './review.rules.ts';

const path = '/acteurs/a-revoir';

/** GET /acteurs/a-revoir?kind=&page=: profiles that nothing confirmed for long, the oldest first. */
export const showStale: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const asked = visit.url.searchParams.get('kind');
  const kind = codesOf(kinds).find((one) => one === asked) ?? null;
  const list = await listStale(visit.ctx, civilDay(visit.ctx.now()), kind, askedPage(visit));
  const months = codesOf(kinds).map((one) => `${broadKindName(one)[lang]} ${monthsMax[one]}`);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    body: (
      <>
        <KindLinks visit={visit} list={list} kind={kind} />
        {list.actors.length === 0 ? (
          <EmptyState title={w.emptyTitle} text={w.emptyWhy} />
        ) : (
          <StaleTable visit={visit} list={list} />
        )}
        <PageLinks
          visit={visit}
          label={w.title}
          page={list.page}
          pages={list.pages}
          address={(to) => addressOf(kind, to)}
        />
        <p class="muted">{w.rule(months.join(', '))}</p>
      </>
    ),
  });
};

type ListProps = { visit: Visit; list: StaleList };

function addressOf(kind: Kind | null, page = 1): string {
  const asked = new URLSearchParams();
  if (kind !== null) asked.set('kind', kind);
  if (page > 1) asked.set('page', String(page));
  return asked.size === 0 ? path : `${path}?${asked}`;
}

function KindLinks({ visit, list, kind }: ListProps & { kind: Kind | null }) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const total = [...list.counts.values()].reduce((sum, one) => sum + one, 0);
  if (total === 0) return null;
  const choices: [Kind | null, string, number][] = [
    [null, w.all, total],
    ...codesOf(kinds).flatMap((one): [Kind, string, number][] => {
      const count = list.counts.get(one) ?? 0;
      return count === 0 ? [] : [[one, broadKindName(one)[lang], count]];
    }),
  ];
  return (
    <nav aria-label={w.byKind}>
      <ul class="row">
        {choices.map(([one, label, count]) => (
          <li key={label}>
            <a href={visit.href(addressOf(one))} aria-current={one === kind ? 'page' : undefined}>
              {label} ({formatNumber(count, lang)})
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function StaleTable({ visit, list }: ListProps) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  return (
    <DataTable
      id="a-revoir"
      caption={w.caption}
      dense
      rows={list.actors}
      columns={[
        { head: w.colActor, cell: (one) => <ActorLink visit={visit} actor={one} /> },
        { head: w.colKind, cell: (one) => broadKindName(one.kind)[lang] },
        {
          head: w.colDay,
          cell: (one) =>
            one.day === null ? <span class="unknown">{w.never}</span> : formatPartialDate(one.day, lang),
        },
        {
          head: w.colDo,
          cell: (one) => (
            <a href={visit.href(`/acteurs/${one.slug}/confirmation`)}>
              {w.look}
              <span class="visually-hidden"> {one.name}</span>
            </a>
          ),
        },
      ]}
    />
  );
}

/** /acteurs/:slug/confirmation: what a profile says, to be checked and confirmed. */
export const confirmationForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const {
      ctx,
      params: { slug = '' },
    } = visit;
    const { actor } = found(await findActor(ctx, slug));
    const told = await actorValues(ctx, slug);
    return { actor, told, past: await confirmationsOf(ctx, slug), moved: await movedNotice(visit, slug) };
  },
  page: (visit, { actor, told, past, moved }) => {
    const w = inLang(reviewWords, visit.lang);
    return {
      title: w.confirmTitle(actor.name),
      lead: w.confirmLead,
      crumbs: directoryCrumbs(visit.lang, actor),
      before: (
        <>
          {moved}
          <FactTable visit={visit} told={told} />
          <p>
            <a href={visit.href(`/acteurs/${actor.slug}/valeurs`)}>{w.wrong}</a>
          </p>
        </>
      ),
      questions: [
        { kind: 'text', name: 'lookedAt', label: w.lookedAt, hint: w.lookedAtHint, maxlength: 500 },
        { kind: 'url', name: 'url', label: w.url, optional: true },
      ],
      button: w.confirm,
      after: <Past visit={visit} slug={actor.slug} past={past} />,
    };
  },
  act: ({ ctx, viewer }, { actor: { slug } }, { form, once }) =>
    confirmActor(ctx, viewer, { slug, lookedAt: form.text('lookedAt'), url: form.text('url'), once }),
  refusals: reviewRefusals,
});

/** A confirmation that was already undone is no error. */
export const confirmationUndo: DeclaredForm<{ readonly slug: string; readonly id: string }> = declareForm({
  load: async (visit: Visit) => ({
    slug: visit.params['slug'] ?? '',
    id: (await visit.form()).text('confirmation'),
  }),
  form: ({ lang }, { slug, id }) => ({
    path: `/acteurs/${slug}/confirmation/annulation`,
    hidden: { confirmation: id },
    button: { label: reviewWords.undo[lang], kind: 'quiet' },
  }),
  act: async ({ ctx, viewer }, { id }) => ok(await undoConfirmation(ctx, viewer, id)),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}/confirmation`,
});

/** Field by field, what is shown and the last day on which a source said the same. */
function FactTable({ visit, told }: { visit: Visit; told: readonly FieldTold[] }) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const rows = told.flatMap((one) =>
    shownOf(one).map(({ id, content }) => ({
      id,
      field: one.field,
      content,
      readOn: one.values
        .filter((value) => sameContent(value.content, content))
        .map((value) => value.readOn)
        .sort()
        .at(-1),
    })),
  );
  return (
    <DataTable
      id="facts"
      caption={w.factsCaption}
      dense
      rows={rows}
      columns={[
        { head: w.colFact, cell: ({ field }) => actorFieldNames[field][lang] },
        {
          head: w.colValue,
          text: true,
          cell: ({ field, content }) => <bdi>{contentText(field, content, lang)}</bdi>,
        },
        {
          head: w.colRead,
          cell: ({ readOn }) => <span class="nowrap">{formatPartialDate(readOn ?? null, lang)}</span>,
        },
      ]}
    />
  );
}

type PastProps = { visit: Visit; slug: string; past: readonly ConfirmationTold[] };

function Past({ visit, slug, past }: PastProps) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  if (past.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="past">
      <h2 id="past">{w.past}</h2>
      <ul class="stack" data-gap="small">
        {past.map((one) => (
          <li key={one.id}>
            <bdi>{w.pastLine(formatPartialDate(one.on, lang), one.lookedAt)}</bdi>{' '}
            {one.url !== null && (
              <a href={one.url} rel="external">
                {one.url}
              </a>
            )}
            <confirmationUndo.Form visit={visit} thing={{ slug, id: one.id }} />
          </li>
        ))}
      </ul>
    </section>
  );
}
