import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { listedActor } from '../actors/lookup.queries.ts';
import { ActorLink } from '../core/actor-link.component.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { datePhrase } from '../core/date-phrase.rules.ts';
import { sourceName } from '../core/source-name.rules.ts';
import { codesOf, relationTypes } from '../core/vocabulary.rules.ts';
import { actorSuggestions } from '../search/suggestions.component.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { givenSource } from '../sources/form.page.ts';
import { importFaultWords } from '../sources/messages.ts';
import { sourceQuestions } from '../sources/questions.page.ts';
import { addLink, withdrawLink } from './links.actions.ts';
import { type KeptLink, keptLinks } from './links.queries.ts';
import { linkFaultWords, linkWords } from './messages.ts';

/** A link from this actor to another, and the source it was read in. */
export const linkForm: DeclaredForm<{ readonly slug: string }> = declareForm({
  load: ({ params: { slug = '' } }: Visit) => ({ slug }),
  form: (visit, { slug }) => {
    const { ctx, lang } = visit;
    const w = inLang(linkWords, lang);
    const types = codesOf(relationTypes).map((type) => ({
      value: type,
      label: relationTypes[type].outward[lang],
    }));
    return {
      path: `/acteurs/${slug}/liens`,
      questions: [
        { kind: 'choice', name: 'type', label: w.type, choices: types, prompt: false },
        {
          kind: 'text',
          name: 'to',
          label: w.to,
          hint: w.toHint,
          maxlength: 300,
          data: actorSuggestions(visit),
        },
        { kind: 'date', name: 'from', label: w.from, hint: w.dateHint, optional: true },
        { kind: 'date', name: 'until', label: w.until, optional: true },
        sourceQuestions(lang),
      ],
      values: { readOn: civilDay(ctx.now()) },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { slug }, { form, once }) =>
    addLink(ctx, viewer, {
      slug,
      type: form.text('type'),
      to: form.text('to'),
      from: form.text('from'),
      until: form.text('until'),
      source: givenSource(form),
      once,
    }),
  refusals: { ...importFaultWords, ...linkFaultWords },
  back: (_, { slug }) => `/acteurs/${slug}/liens?fait=ajout`,
});

export const linkWithdrawal: DeclaredForm<{ readonly slug: string; readonly id: string }> = declareForm({
  load: ({ params: { slug = '', id = '' } }: Visit) => ({ slug, id }),
  form: ({ lang }, { slug, id }) => ({
    path: `/acteurs/${slug}/liens/${id}/retrait`,
    button: { label: linkWords.act[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { slug, id }) => withdrawLink(ctx, viewer, { slug, linkId: id }),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}/liens?fait=retrait`,
});

type Props = { visit: Visit; slug: string; links: readonly KeptLink[] };

/** Every link of an actor that stands, where it was read, how it came, and the button that withdraws it. */
export function LinksKept({ visit, slug, links }: Props) {
  const { lang } = visit;
  const w = inLang(linkWords, lang);
  if (links.length === 0) return <p>{w.none}</p>;
  const typeOf = (link: KeptLink): string => relationTypes[link.type][link.direction][lang];
  return (
    <PagedTable
      visit={visit}
      id="kept"
      size={100}
      caption={w.caption}
      dense
      rows={links}
      columns={[
        {
          head: w.link,
          cell: (link) => (
            <>
              {typeOf(link)}
              {lang === 'fr' ? ' : ' : ': '}
              <ActorLink visit={visit} actor={link.other} />
            </>
          ),
        },
        { head: w.dates, cell: (link) => datePhrase(link.type, link.fromDate, link.untilDate, lang) },
        {
          head: w.source,
          cell: ({ source, mark }) => (
            <>
              <Mark visit={{ lang }} mark={mark} />{' '}
              <SourceLink source={source} title={sourceName(source)}>
                {source.publisher}
              </SourceLink>
            </>
          ),
        },
        {
          head: w.entered,
          cell: ({ importNumber, enteredAt }) =>
            importNumber !== null
              ? w.byImport(importNumber)
              : enteredAt === null
                ? w.byLoading
                : w.byTeam(formatDay(enteredAt, lang)),
        },
        {
          head: w.act,
          cell: (link) => (
            <linkWithdrawal.Form
              visit={visit}
              thing={{ slug, id: link.id }}
              about={`${typeOf(link)} ${link.other.name}`}
            />
          ),
        },
      ]}
    />
  );
}

/** GET /acteurs/:slug/liens: the links that stand, each to be withdrawn, and a form to add one. */
export async function showLinks(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(linkWords, lang);
  const { slug = '' } = visit.params;
  const actor = found(await listedActor(visit.ctx.db, slug));
  const links = await keptLinks(visit.ctx, actor.id);
  const done = visit.url.searchParams.get('fait');
  const told = done === 'ajout' ? w.added : done === 'retrait' ? w.withdrawn : null;
  return page(visit, {
    title: w.title(actor.name),
    crumbs: directoryCrumbs(lang, { slug, name: actor.name }),
    notice: told !== null && { kind: 'success', text: told },
    heading: { kicker: actor.name, text: w.heading, lead: w.lead },
    body: (
      <>
        <section class="stack" aria-labelledby="standing">
          <h2 id="standing">{w.standing}</h2>
          <LinksKept visit={visit} slug={slug} links={links} />
        </section>
        <section class="stack" aria-labelledby="add">
          <h2 id="add">{w.add}</h2>
          <linkForm.Form visit={visit} thing={{ slug }} />
        </section>
      </>
    ),
  });
}
