import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { profilesNow } from '#register/actors/actors/lookup.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { mergeText } from '#register/actors/duplicates/history.component.tsx';
import { mergeActWords, mergeRefusals } from '#register/actors/duplicates/merge.messages.ts';
import {
  type MergeBlocker,
  mergeBlockers,
  mergeHistory,
} from '#register/actors/duplicates/merges.queries.ts';
import type { ActorField } from '#register/actors/model/actor-fields.rules.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { separateCompanies } from '#register/community/separation/actions.ts';
import { readSeparation, type Separation } from '#register/community/separation/queries.ts';
import type { MergedPerson, Placement, Side } from '#register/community/separation/rules.ts';
import { separationWords } from './separation.messages.ts';

interface Asked extends Partial<Pick<Separation, 'companies'>> {
  readonly slug: string;
  readonly people: readonly MergedPerson[];
}

async function loadAsked({ ctx, params: { slug = '' } }: Visit): Promise<Asked> {
  const { id } = found((await profilesNow(ctx, [slug])).get(slug));
  const separation = await readSeparation(ctx.db, id, ctx.now());
  return { ...separation, slug, people: separation?.people.filter((one) => one.isAsked) ?? [] };
}

/** Two companies merged by mistake often have the same name. */
function companyLabel(companies: Asked['companies'], side: Side): string {
  if (!companies) return '';
  const { name, slug } = companies[side];
  return companies.survivor.name === companies.absorbed.name ? `${name} (/acteurs/${slug})` : name;
}

function placementField(
  { id, name, email }: MergedPerson,
  { companies }: Asked,
): FormField<Placement | null> {
  const { both, unknown } = separationWords;
  const choices = {
    survivor: companyLabel(companies, 'survivor'),
    absorbed: companyLabel(companies, 'absorbed'),
    both,
    unknown,
  };
  const label = [...new Set([name, email])].filter(Boolean).join(', ');
  return ask.choice(label, choices, { kind: 'radio' }).ifBlank(null).named(`person-${id}`);
}

const separationForm = fieldForm({
  load: loadAsked,
  fields: (_, asked) => ({ placements: ask.each(asked.people, (person) => placementField(person, asked)) }),
  form: ({ lang }, { slug, people }) => ({
    path: `/acteurs/${slug}/separation`,
    intro: people.length > 0 && separationWords.intro[lang],
    values: { placements: people.map((one) => one.before) },
    button: mergeActWords.undoButton[lang],
  }),
  act: ({ ctx, viewer }, { slug, people }, { values, once }) => {
    const placements = new Map(people.map(({ id }, rank) => [id, values.placements[rank] ?? null]));
    return separateCompanies(ctx, viewer, { slug, placements, once });
  },
  refusals: mergeRefusals,
  back: (_, { slug }) => `/acteurs/${slug}`,
});

export const postSeparation: Screen = separationForm.postOn(showSeparation);

/** GET /acteurs/:slug/separation: what undoing the merge of this profile gives back, and what keeps it from being undone. */
export async function showSeparation(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(mergeActWords, lang);
  const slug = visit.params['slug'] ?? '';
  const profile = found((await profilesNow(visit.ctx, [slug])).get(slug));
  const merges = await mergeHistory(visit.ctx, slug);
  const standing = merges.findLast((one) => one.absorbed.slug === slug && one.undone === null);
  if (profile.survivor === null || standing === undefined) {
    if (!hasRefusedForm(visit)) return redirect(visit, `/acteurs/${slug}`);
    return page(visit, { title: w.undoTitle, heading: {}, crumbs: directoryCrumbs(visit.lang), body: null });
  }
  const blockers = await mergeBlockers(visit.ctx.db, profile.id);
  const { absorbed, survivor } = standing;
  return page(visit, {
    title: w.undoTitle,
    heading: { lead: <bdi>{w.undoLead(absorbed.name, survivor.name)}</bdi> },
    crumbs: directoryCrumbs(visit.lang, survivor),
    body: (
      <>
        <p>
          <bdi>{mergeText(standing, lang)}</bdi>.
        </p>
        {blockers.length > 0 ? (
          <Notice kind="warning" text={w.restsOnIt}>
            <ul>
              {blockers.map((one) => (
                <Blocker key={`${one.code} ${one.slug} ${one.field} ${one.number}`} visit={visit} one={one} />
              ))}
            </ul>
          </Notice>
        ) : (
          <separationForm.Form visit={visit} thing={await loadAsked(visit)} />
        )}
      </>
    ),
  });
}

/** The decision, with the way to where it is undone. */
function Blocker({ visit, one }: { visit: Visit; one: MergeBlocker }) {
  const { lang } = visit;
  const w = inLang(mergeActWords, lang);
  const said = one.field === null ? '' : ` (${actorFieldNames[one.field as ActorField][lang]})`;
  const path =
    one.importId === null ? `/acteurs/${one.slug}/valeurs/${one.field}` : `/acteurs/imports/${one.importId}`;
  return (
    <li>
      <a href={visit.href(path)}>
        {one.number === null ? <bdi>{one.name}</bdi> : inLang(importWords, lang).number(one.number)}
      </a>
      {lang === 'fr' ? ' : ' : ': '}
      {w[one.code]}
      {said}
    </li>
  );
}
