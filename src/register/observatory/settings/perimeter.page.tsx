import { countryName } from '#kit/base/countries.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { may } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { textCeilings } from '#kit/forms/text-length.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { ActorLink } from '#register/actors/core/actor-link.component.tsx';
import { placeText } from '#register/actors/core/country.rules.ts';
import { territoryWords } from '#register/actors/core/messages.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { inclusionWords } from '#register/actors/core/profile.messages.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { addressOf, everyActor } from '#register/actors/model/filters.rules.ts';
import { inclusionReasons } from '#register/actors/model/inclusion.rules.ts';
import { territoryAbroad } from '#register/actors/places/abroad.queries.ts';
import { territoryPerimeter } from '#register/actors/places/perimeter.queries.ts';
import { perimeterHint, perimeterRefusals, perimeterText } from '#register/actors/places/perimeter.rules.ts';
import { abroadRefusals, abroadWords } from './abroad.rules.ts';
import { setPerimeter } from './actions.ts';
import { type Perimeter, type PerimeterPart, perimeter, perimeterParts } from './inclusion.queries.ts';

const path = '/territoire/perimetre';

/** GET /territoire/perimetre?motif=&page=: how many actors each reason lists, how many have none, and who they are. */
export const showPerimeter: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(inclusionWords, lang);
  const asked = visit.url.searchParams;
  const part = perimeterParts.find((one) => one === asked.get('motif')) ?? 'none';
  const found = await perimeter(visit.ctx, part);
  const { rows, links } = paged(visit, found.actors, { label: w.title, size: 100, anchor: 'actors' });
  const places = visit.ctx.territory ? await territoryPerimeter(visit.ctx, visit.ctx.territory.id) : [];
  const abroad = visit.ctx.territory && (await territoryAbroad(visit.ctx, visit.ctx.territory.id));
  const without = found.counts.none + found.counts.activity_alone;
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/territoire', label: territoryWords.title[lang] }],
    heading: {
      lead: w.lead,
      details: (
        <p>{w.withReason(formatNumber(found.total - without, lang), formatNumber(found.total, lang))}</p>
      ),
    },
    actions: [
      may(visit.viewer, registerPermissions, 'register.configure') && {
        path: `${path}/modifier`,
        label: settingsWords.editPerimeter[lang],
      },
    ],
    body: (
      <>
        {(places.length > 0 || abroad) && (
          <section class="stack" aria-labelledby="places">
            <h2 id="places">{settingsWords.places[lang]}</h2>
            <ul>
              {abroad && <li>{placeText(abroad, lang)}</li>}
              {places.map(({ code, name }) => (
                <li key={code}>{name}</li>
              ))}
            </ul>
            {abroad && <p>{abroadWords.wholeCountry[lang](countryName(abroad.country, lang))}</p>}
          </section>
        )}
        <PartTable visit={visit} found={found} part={part} />
        <section class="stack" aria-labelledby="actors">
          <h2 id="actors">{partName(visit, part)}</h2>
          {rows.length === 0 ? (
            <p>{w.nobody}</p>
          ) : (
            <ul>
              {rows.map(({ slug, name }) => (
                <li key={slug}>
                  <ActorLink visit={visit} actor={{ slug, name }} />
                </li>
              ))}
            </ul>
          )}
          {links}
          <p>
            <SeeList visit={visit} part={part} />
          </p>
        </section>
      </>
    ),
  });
};

/** The same actors in the list, where a reason alone is a filter of it. */
function SeeList({ visit, part }: { visit: Visit; part: PerimeterPart }) {
  const w = inLang(inclusionWords, visit.lang);
  if (part === 'none' || part === 'activity_alone') return <a href={visit.href('/acteurs')}>{w.seeList}</a>;
  const filters = { ...everyActor, inclusion: [part] };
  return <a href={visit.href(addressOf('/acteurs', { filters }))}>{w.seeReason}</a>;
}

function partName(visit: Visit, part: PerimeterPart): string {
  const w = inLang(inclusionWords, visit.lang);
  if (part === 'none') return w.none;
  return part === 'activity_alone' ? w.activityAlone : inclusionReasons[part][visit.lang];
}

function PartTable({ visit, found, part }: { visit: Visit; found: Perimeter; part: PerimeterPart }) {
  const w = inLang(inclusionWords, visit.lang);
  return (
    <div class="stack">
      <DataTable
        id="reasons"
        caption={w.caption}
        dense
        scroll
        rows={perimeterParts}
        columns={[
          {
            head: w.reason,
            cell: (one) => (
              <a
                href={visit.href(`${path}?motif=${one}#actors`)}
                aria-current={one === part ? 'true' : undefined}
              >
                {partName(visit, one)}
              </a>
            ),
          },
          { head: w.count, num: true, cell: (one) => formatNumber(found.counts[one], visit.lang) },
        ]}
      />
      <p class="muted">{w.several}</p>
    </div>
  );
}

/** /territoire/perimetre/modifier */
export const perimeterForm: ActScreens = actScreens({
  load: async ({ ctx, url }) => ({
    places: await territoryPerimeter(ctx, found(ctx.territory).id),
    abroad: await territoryAbroad(ctx, found(ctx.territory).id),
    fromImport: url.searchParams.get('import') ?? '',
  }),
  page: ({ lang }, { places, abroad, fromImport }) => ({
    path: `/territoire/perimetre/modifier${fromImport && `?${new URLSearchParams({ import: fromImport })}`}`,
    title: settingsWords.editPerimeter[lang],
    lead: settingsWords.perimeterLead[lang],
    crumbs: [{ path: '/territoire/perimetre', label: inclusionWords.title[lang] }],
    questions: [
      {
        kind: 'long',
        name: 'perimeter',
        lengthMax: textCeilings.pasted,
        lines: 8,
        label: settingsWords.places[lang],
        hint: perimeterHint[lang],
        optional: true,
      },
      { kind: 'text', name: 'city', label: actorFieldNames.city[lang], maxlength: 100, optional: true },
      {
        kind: 'text',
        name: 'country',
        label: actorFieldNames.country[lang],
        hint: abroadWords.countryHint[lang],
        optional: true,
      },
    ],
    saved: {
      perimeter: perimeterText(places),
      city: abroad?.city ?? '',
      country: abroad ? countryName(abroad.country, lang) : '',
    },
    button: editWords.save[lang],
  }),
  act: ({ ctx, viewer }, _places, { form }) => {
    const abroad =
      'country' in form.values ? { city: form.text('city'), country: form.text('country') } : undefined;
    return setPerimeter(ctx, viewer, form.text('perimeter'), abroad);
  },
  refusals: { ...perimeterRefusals, ...abroadRefusals },
  next: (_done, _visit, { fromImport }) => {
    if (isId(fromImport)) return `/acteurs/imports/${fromImport}/colonnes`;
    return fromImport === '' ? '/territoire/perimetre' : '/acteurs/imports/nouveau';
  },
});
