import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { may } from '#kit/context/viewer.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { summaryIn } from '#register/actors/actors/display.rules.ts';
import { ownKinds } from '#register/actors/actors/own-kinds.queries.ts';
import type { Subdomain } from '#register/actors/actors/subdomains.queries.ts';
import { territoryWords } from '#register/actors/core/messages.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { registerTexts } from '#register/actors/core/territory.page.ts';
import { codesOf, domains, layers, unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { addressOf, everyActor, type Facet } from '#register/actors/model/filters.rules.ts';
import { domainDefinitions, layerDefinitions } from '#register/actors/model/taxonomy.rules.ts';
import { type ActorCounts, countActors } from '#register/actors/search/filters.queries.ts';
import { FillLayersLink } from './layers.component.tsx';
import { OwnSectorList } from './sector-list.page.tsx';
import { readSectorList } from './sector-list.queries.ts';
import { addSubdomain, withdrawSubdomain } from './taxonomy.actions.ts';
import { sectorListWords, taxonomyRefusals, taxonomyWords } from './taxonomy.messages.ts';
import { KindTable, parentChoices, taxonomyPath as path } from './terms.page.tsx';
import { translationsSection } from './translations.page.tsx';

type Props = { visit: Visit; counts: Pick<ActorCounts, 'facets'> };

/** The layers, what each holds, and how many actors are filed in it. */
export function LayerTable({ visit, counts }: Props) {
  const { lang } = visit;
  const w = inLang(taxonomyWords, lang);
  return (
    <section class="stack">
      <h2 id="layers">{w.layers}</h2>
      <p>{w.layersWhy}</p>
      <FillLayersLink visit={visit} />
      <DataTable
        caption={w.layers}
        hideCaption
        rows={[...codesOf(layers), null]}
        columns={[
          { head: w.name, cell: (code) => (code ? layers[code][lang] : w.unknown) },
          { head: w.definition, cell: (code) => (code ? layerDefinitions[code][lang] : '–') },
          {
            head: w.actors,
            num: true,
            cell: (code) => (
              <Count visit={visit} counts={counts} facet="layer" value={code ?? unknownValue} />
            ),
          },
        ]}
      />
    </section>
  );
}

/** The fields, what each takes in, those of the territory’s own under it, and how many actors are filed in it. */
export function DomainTable({
  visit,
  counts,
  own,
  keeps,
}: Props & { own: readonly Subdomain[]; keeps: boolean }) {
  const { lang } = visit;
  const w = inLang(taxonomyWords, lang);
  return (
    <section class="stack">
      <h2 id="domains">{w.domains}</h2>
      <p>
        {w.domainsWhy} {w.read}
      </p>
      <DataTable
        caption={w.domains}
        hideCaption
        rows={codesOf(domains)}
        columns={[
          { head: w.name, cell: (code) => domains[code][lang] },
          { head: w.definition, cell: (code) => domainDefinitions[code][lang] },
          {
            head: w.own,
            cell: (code) => (
              <OwnFields
                visit={visit}
                counts={counts}
                own={own.filter((one) => one.domain === code)}
                keeps={keeps}
                isCounted={own.length > namedMax}
              />
            ),
          },
          {
            head: w.actors,
            num: true,
            cell: (code) => <Count visit={visit} counts={counts} facet="domain" value={code} />,
          },
        ]}
      />
    </section>
  );
}

/** With more own sectors than this, each shipped one only counts its own. */
const namedMax = 15;

function OwnFields({
  visit,
  counts,
  own,
  keeps,
  isCounted,
}: Props & { own: readonly Subdomain[]; keeps: boolean; isCounted: boolean }) {
  const { lang } = visit;
  const w = inLang(taxonomyWords, lang);
  if (own.length === 0) return <span class="muted">{w.noOwn}</span>;
  if (isCounted)
    return (
      <a href={visit.href(`${path}?afficher=${own[0]?.domain}`)}>
        {sectorListWords.subsectors[lang](own.length)}
      </a>
    );
  return (
    <ul>
      {own.map(({ id, code, nameFr, nameEn, definitionFr, definitionEn }) => {
        const name = lang === 'fr' ? nameFr : nameEn;
        const definition = summaryIn({ summary: { fr: definitionFr, en: definitionEn } }, lang);
        return (
          <li key={id}>
            <bdi>{keeps ? <a href={visit.href(`${path}/${id}`)}>{name}</a> : name}</bdi>
            {definition !== null && (
              <small class="muted" lang={definition.lang}>
                {' '}
                {definition.text}
              </small>
            )}{' '}
            <Count visit={visit} counts={counts} facet="domain" value={code} said={w.filed} />
            {keeps && <subdomainWithdrawal.Form visit={visit} thing={{ id }} about={name} />}
          </li>
        );
      })}
    </ul>
  );
}

type CountProps = Props & {
  facet: Facet;
  value: string;
  /** The number in words, where no column says what it counts. */
  said?: (count: number, text: string) => string;
};

function Count({ visit, counts, facet, value, said = (_count, text) => text }: CountProps) {
  const count = counts.facets[facet].find((one) => one.value === value)?.count ?? 0;
  const told = said(count, formatNumber(count, visit.lang));
  if (count === 0) return <>{told}</>;
  const filters = { ...everyActor, [facet]: [value] };
  return <a href={visit.href(addressOf('/acteurs', { filters }))}>{told}</a>;
}

/** A field of the territory’s own, in both languages, under one of the vocabulary. */
export const subdomainForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: ({ lang }) => {
    const w = inLang(taxonomyWords, lang);
    return {
      path,
      questions: [
        {
          kind: 'choice',
          name: 'domain',
          label: w.domain,
          choices: parentChoices(lang),
          prompt: false,
        },
        { kind: 'text', name: 'nameFr', label: w.nameFr, maxlength: 100 },
        { kind: 'text', name: 'nameEn', label: w.nameEn, optional: true, maxlength: 100 },
        { kind: 'text', name: 'definitionFr', label: w.definitionFr, optional: true, maxlength: 500 },
        { kind: 'text', name: 'definitionEn', label: w.definitionEn, optional: true, maxlength: 500 },
      ],
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, _, { form, once }) =>
    addSubdomain(ctx, viewer, {
      domain: form.text('domain'),
      nameFr: form.text('nameFr'),
      nameEn: form.text('nameEn'),
      definitionFr: form.text('definitionFr'),
      definitionEn: form.text('definitionEn'),
      once,
    }),
  refusals: taxonomyRefusals,
  back: () => path,
});

export const subdomainWithdrawal: DeclaredForm<{ readonly id: string }> = declareForm({
  load: ({ params: { id = '' } }: Visit) => ({ id }),
  form: ({ lang }, { id }) => ({
    path: `${path}/${id}/retrait`,
    button: { label: taxonomyWords.withdraw[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { id }) => withdrawSubdomain(ctx, viewer, id),
  refusals: {},
  back: () => `${path}#domains`,
});

/** GET /territoire/taxonomie: the layers and fields with what they mean and how many are filed there; the team adds its own. */
export async function showTaxonomy(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(taxonomyWords, lang);
  const counts = await countActors(visit.ctx, everyActor);
  const list = await readSectorList(visit.ctx, visit.url.searchParams);
  const keeps = may(visit.viewer, taxonomyPermissions, 'taxonomy.keep');
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/territoire', label: territoryWords.title[lang] }],
    heading: { lead: w.lead((await registerTexts(visit.ctx, visit.lang)).heading) },
    body: (
      <>
        <OwnSectorList visit={visit} list={list} keeps={keeps} />
        <DomainTable visit={visit} counts={counts} own={list.all} keeps={keeps} />
        {keeps && (
          <section class="stack" aria-labelledby="add">
            <h2 id="add">{w.add}</h2>
            <subdomainForm.Form visit={visit} thing={null} />
          </section>
        )}
        <KindTable visit={visit} own={await ownKinds(visit.ctx)} keeps={keeps} />
        {await translationsSection(visit)}
        <LayerTable visit={visit} counts={counts} />
      </>
    ),
  });
}
