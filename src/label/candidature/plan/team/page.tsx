import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { imageWords, photoRefusals } from '#kit/fields/image.messages.ts';
import { photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope } from '#people/public.ts';
import { type ActorName, listBuildings } from '#register/public.ts';
import type { PlanPlace } from '../../../model/plan.rules.ts';
import { pictureSize } from '../../../model/rich-answer.rules.ts';
import { type EditedTeam, loadTeam } from './access.page.ts';
import { savePlace } from './actions.ts';
import { readBuilding } from './building.queries.ts';
import { directoryLink, TeamPicture } from './component.tsx';
import { teamWords as w } from './messages.ts';
import { newPostId, teamPath } from './rules.ts';

interface TeamPage extends EditedTeam {
  readonly territory: Scope | null;
  /** Null also when the stored one is no longer public. */
  readonly building: ActorName | null;
  readonly buildings: readonly ActorName[];
}

async function loadPage(visit: Visit): Promise<TeamPage> {
  const { ctx } = visit;
  const edited = await loadTeam(visit);
  const { organisationId } = edited.candidature;
  const building = (await readBuilding(ctx, organisationId, edited.team.building))?.actor ?? null;
  const territory = await findScope(ctx, 'territory', organisationId);
  const buildings = territory ? await listBuildings({ db: ctx.db, territory }) : [];
  if (building && !buildings.some(({ slug }) => slug === building.slug)) buildings.push(building);
  return { ...edited, territory, building, buildings };
}

interface PlaceAnswers extends Omit<PlanPlace, 'name' | 'picture'> {
  readonly name: string | null;
  readonly building: ActorName | null;
  readonly alt: string;
  readonly dropsPicture: boolean;
  readonly files: IncomingFile | null;
}

function placeFields({ team, buildings }: TeamPage): FormField<PlaceAnswers> {
  const hasStoredPicture = Boolean(team.place?.picture);
  const hasPicture = ({ files, dropsPicture }: PlaceAnswers): boolean =>
    files !== null || (hasStoredPicture && !dropsPicture);
  const isDescribed = (place: PlaceAnswers): boolean =>
    hasPicture(place) || [place.squareMetres, place.opening, place.provider].some((one) => one !== null);
  return ask
    .group<PlaceAnswers>({
      name: ask.text(w.placeName, { hint: w.placeHint, max: 200, autocomplete: 'off' }).optional(),
      squareMetres: ask.integer(w.area, { min: 1, max: 10_000_000 }).optional().named('area'),
      opening: ask.date(w.opening).optional(),
      provider: ask.text(w.provider, { max: 200 }).optional(),
      building: ask
        .one(w.profile, buildings, ({ slug, name }) => ({ value: slug, label: name }), {
          hint: w.profileHint,
          prompt: w.noProfile,
        })
        .optional(),
      alt: ask.text(imageWords.altFr, { hint: imageWords.altHint, max: 300 }).or(''),
      dropsPicture: ask.tick(w.removePicture).askedIf(hasStoredPicture),
      files: photoFileField(imageWords.image).optional(),
    })
    .check(
      (place) => !place.name && !place.building && isDescribed(place) && { field: 'name', code: 'REQUIRED' },
    )
    .check((place) => hasPicture(place) && place.alt === '' && { field: 'alt', code: 'REQUIRED' })
    .check(
      ({ files, alt }) =>
        !files && !hasStoredPicture && alt !== '' && { field: 'files', code: 'PHOTO_MISSING' },
    );
}

function Posts({ visit, edited }: { readonly visit: Visit; readonly edited: EditedTeam }): VNode {
  const { lang, href } = visit;
  const words = inLang(w, lang);
  const { candidature, team } = edited;
  return (
    <section class="stack" aria-labelledby="postes">
      <h2 id="postes">{words.posts}</h2>
      {team.posts.length === 0 && <p>{words.noPosts}</p>}
      <div class="columns">
        {team.posts.map(({ id, title, line, isFilled, since, isLeader, name, portrait }) => (
          <article class="panel stack" data-gap="small" key={id}>
            <h3 lang="fr">{title}</h3>
            <TeamPicture visit={visit} edited={edited} image={portrait} alt="" height={80} />
            {(name || line) && <p lang="fr">{[name, line].filter(Boolean).join(', ')}</p>}
            <p class="muted">
              {[
                isFilled ? words.filled : words.vacant,
                since && formatPartialDate(since, lang),
                isLeader && words.leads,
              ]
                .filter(Boolean)
                .join(' · ')}
            </p>
            <p>
              <a href={href(teamPath(candidature.slug, id))}>
                {words.editPost}
                <span class="visually-hidden"> {title}</span>
              </a>
            </p>
          </article>
        ))}
      </div>
      <p>
        <a class="button" data-kind="secondary" href={href(teamPath(candidature.slug, newPostId))}>
          {words.addPost}
        </a>
      </p>
    </section>
  );
}

function AbovePlaceForm({ visit, edited }: { readonly visit: Visit; readonly edited: TeamPage }): VNode {
  const words = inLang(w, visit.lang);
  const { candidature, team, territory, isOwn } = edited;
  const picture = team.place?.picture;
  return (
    <>
      <Posts visit={visit} edited={edited} />
      {isOwn && (
        <section aria-labelledby="instance">
          <h2 id="instance">{words.board}</h2>
          <p>
            <a href={visit.href(`/candidatures/${candidature.slug}/dossier/gouvernance`)}>
              {words.boardLink}
            </a>
          </p>
        </section>
      )}
      <section aria-labelledby="lieu">
        <h2 id="lieu">{words.place}</h2>
        <TeamPicture visit={visit} edited={edited} image={picture} alt={picture?.alt ?? ''} height={200} />
        {territory && directoryLink(visit, territory, '/acteurs/nouveau', words.addBuilding)}
      </section>
    </>
  );
}

/** /candidatures/:slug/dossier/plan/equipe: the posts, the board, and the place's form. */
export const teamPage: ActScreens = fieldScreens({
  load: loadPage,
  files: photoLimits,
  fields: (_, edited) => placeFields(edited),
  page: (visit, edited) => ({
    title: w.title[visit.lang],
    lead: w.lead[visit.lang],
    crumbs: edited.crumbs,
    before: <AbovePlaceForm visit={visit} edited={edited} />,
    saved: { ...edited.team.place, alt: edited.team.place?.picture?.alt, building: edited.building },
    button: w.savePlace[visit.lang],
  }),
  act: async ({ ctx }, edited, { values: { building, alt, dropsPicture, files, ...typed }, key }) => {
    const { candidature, team } = edited;
    const kept = dropsPicture ? null : team.place?.picture;
    const image = files ? await storeImage(ctx.files, files, pictureSize) : ok(kept ?? null);
    if (!image.ok) return refuse(...image.refusals.map((code) => ({ field: 'files', code })));
    const name = typed.name ?? building?.name;
    const place = name ? { ...typed, name, picture: image.value && { ...image.value, alt } } : null;
    // A profile that the form could not show stays, unless another is chosen.
    const slug = building?.slug ?? (edited.building ? null : team.building);
    return savePlace(ctx, { candidatureId: candidature.id, once: key }, { place, building: slug });
  },
  next: (_, { path }) => path,
  refusals: { ...imageRefusals, ...photoRefusals },
});
