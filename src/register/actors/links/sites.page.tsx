import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { listedActor } from '../actors/lookup.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { givenSource } from '../sources/form.page.ts';
import { importFaultWords } from '../sources/messages.ts';
import { sourceQuestions } from '../sources/questions.page.ts';
import { siteDates, siteText } from './lists.component.tsx';
import { linkFaultWords, linkWords, siteFaultWords, siteWords } from './messages.ts';
import { addSite, withdrawSite } from './sites.actions.ts';
import { actorSites, type ToldSite } from './sites.queries.ts';

/** An establishment, a town, or both, and the source it was read in. */
export const siteForm: DeclaredForm<{ readonly slug: string }> = declareForm({
  load: ({ params: { slug = '' } }: Visit) => ({ slug }),
  form: ({ ctx, lang }, { slug }) => {
    const w = inLang(siteWords, lang);
    const l = inLang(linkWords, lang);
    const roles = choicesOf({ head: w.roleHead, secondary: w.roleSecondary });
    return {
      path: `/acteurs/${slug}/implantations`,
      questions: [
        {
          kind: 'text',
          name: 'siret',
          label: w.siretField,
          hint: w.siretHint,
          width: 'medium',
          optional: true,
        },
        { kind: 'text', name: 'label', label: w.label, maxlength: 200, optional: true },
        { kind: 'text', name: 'commune', label: w.commune, maxlength: 100, width: 'medium', optional: true },
        { kind: 'number', name: 'postcode', label: w.postcode, hint: w.postcodeHint, optional: true },
        {
          kind: 'choice',
          name: 'role',
          label: w.role,
          prompt: w.roleUnknown,
          choices: roles,
          optional: true,
        },
        { kind: 'date', name: 'from', label: l.from, hint: l.dateHint, optional: true },
        { kind: 'date', name: 'until', label: l.until, optional: true },
        sourceQuestions(lang),
      ],
      values: { readOn: civilDay(ctx.now()) },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { slug }, { form, once }) =>
    addSite(ctx, viewer, {
      slug,
      siret: form.text('siret'),
      label: form.text('label'),
      commune: form.text('commune'),
      postcode: form.text('postcode'),
      role: form.text('role'),
      from: form.text('from'),
      until: form.text('until'),
      source: givenSource(form),
      once,
    }),
  refusals: { ...importFaultWords, ...linkFaultWords, ...siteFaultWords },
  back: (_, { slug }) => `/acteurs/${slug}/implantations?fait=ajout`,
});

export const siteWithdrawal: DeclaredForm<{ readonly slug: string; readonly id: string }> = declareForm({
  load: ({ params: { slug = '', id = '' } }: Visit) => ({ slug, id }),
  form: ({ lang }, { slug, id }) => ({
    path: `/acteurs/${slug}/implantations/${id}/retrait`,
    button: { label: siteWords.act[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { slug, id }) => withdrawSite(ctx, viewer, { slug, siteId: id }),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}/implantations?fait=retrait`,
});

/** GET /acteurs/:slug/implantations: where an actor is established, each place to be withdrawn, and a form to add one. */
export async function showSites(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(siteWords, lang);
  const { slug = '' } = visit.params;
  const actor = found(await listedActor(visit.ctx.db, slug));
  const sites = await actorSites(visit.ctx, slug);
  const done = visit.url.searchParams.get('fait');
  const told = done === 'ajout' ? w.added : done === 'retrait' ? w.withdrawn : null;
  return page(visit, {
    title: w.pageTitle(actor.name),
    crumbs: directoryCrumbs(lang, { slug, name: actor.name }),
    notice: told !== null && { kind: 'success', text: told },
    heading: { kicker: actor.name, text: w.heading, lead: w.lead },
    body: (
      <>
        <section class="stack" aria-labelledby="standing">
          <h2 id="standing">{w.title}</h2>
          {sites.length === 0 && <p>{w.none}</p>}
          {sites.map((site) => (
            <SiteLine key={site.id} visit={visit} slug={slug} site={site} />
          ))}
        </section>
        <section class="stack" aria-labelledby="add">
          <h2 id="add">{w.add}</h2>
          <siteForm.Form visit={visit} thing={{ slug }} />
        </section>
      </>
    ),
  });
}

function SiteLine({ visit, slug, site }: { visit: Visit; slug: string; site: ToldSite }) {
  const { lang } = visit;
  const said = siteText(site, lang);
  return (
    <div class="row">
      <span>
        <bdi>{said}</bdi>, {siteDates(site, lang)}
      </span>
      <siteWithdrawal.Form visit={visit} thing={{ slug, id: site.id }} about={said} />
    </div>
  );
}
