import type { ComponentChildren, VNode } from 'preact';
import { RivalFigures } from '#evidence/parts.tsx';
import { allFigures, figuresOf, listEvents } from '#evidence/public.ts';
import { countryName } from '#kit/base/countries.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { listCalls } from '#label/public.ts';
import { functionNames, listFunctions, listOrganisations, listPublicRoles } from '#people/public.ts';
import { abroadWords, listedTerms, territoryAbroad, territoryPerimeter } from '#register/public.ts';
import { type HighlightKind, pages, type Section, type SectionKind } from '../core/page.rules.ts';
import { neededOrganisations } from '../core/settings.rules.ts';
import { filledSections } from '../core/site.queries.ts';
import { TextLink } from '../core/text.component.tsx';
import { itemList, LinkCards } from './items.component.tsx';
import { MandateEntry, MandateList } from './mandate.component.tsx';
import { pageWords } from './messages.ts';
import { documentList, gallery, peopleList } from './pictures.component.tsx';
import { Timeline } from './timeline.component.tsx';

type Body = (visit: Visit, section: Section) => Promise<ComponentChildren> | VNode | false;

const figures: Body = async (visit, { indicators }) => {
  const all = await (indicators
    ? figuresOf(
        visit.ctx,
        indicators.map((one) => one.slug),
      )
    : allFigures(visit.ctx));
  const shown = all.filter((one) => one.figures.length > 0).slice(0, indicators?.length ?? 4);
  return (
    shown.length > 0 &&
    shown.map((one) => <RivalFigures key={one.indicator.slug} visit={visit} {...one} level={3} />)
  );
};

const timeline: Body = async (visit) => {
  const events = visit.ctx.territory ? await listEvents(visit.ctx, visit.ctx.territory.slug) : [];
  return events.length > 0 && <Timeline visit={visit} events={events} />;
};

const actors: Body = async (visit) => {
  const w = inLang(pageWords, visit.lang);
  const counts = (await listedTerms(visit.ctx)).kind;
  const total = counts.reduce((sum, one) => sum + (one.isPart ? 0 : one.count), 0);
  const rows = counts.map(({ code, name, isOwn, count }) => ({
    name: name[visit.lang],
    address: `/acteurs?${isOwn ? 'ownKind' : 'kind'}=${encodeURIComponent(code)}`,
    count,
  }));
  return (
    <DataTable<(typeof rows)[number]>
      caption={w.byKind}
      note={w.listedNote}
      empty={w.noActor}
      rows={rows}
      total={{ name: w.total, address: '', count: total }}
      columns={[
        {
          head: w.kind,
          cell: (row) => (
            <TextLink visit={visit} address={row.address}>
              {row.name}
            </TextLink>
          ),
        },
        { head: w.count, num: true, cell: (row) => formatNumber(row.count, visit.lang) },
      ]}
    />
  );
};

const perimeter: Body = async ({ ctx, lang }) => {
  const places = ctx.territory ? await territoryPerimeter(ctx, ctx.territory.id) : [];
  const abroad = ctx.territory && (await territoryAbroad(ctx, ctx.territory.id));
  if (abroad && places.length === 0)
    return <p>{abroadWords.wholeCountry[lang](countryName(abroad.country, lang))}</p>;
  return (
    places.length > 0 && (
      <ul>
        {places.map((place) => (
          <li key={place.code}>{place.name}</li>
        ))}
      </ul>
    )
  );
};

const calls: Body = async (visit) => {
  const { lang } = visit;
  const cards = (await listCalls(visit.ctx)).toReversed().map(({ slug, name, closes }) => ({
    path: `/appels/${slug}`,
    title: name[lang],
    text: closes ? `${pageWords.closes[lang]} ${formatPartialDate(closes, lang)}` : undefined,
  }));
  return cards.length > 0 && <LinkCards visit={visit} cards={cards} />;
};

/** The functions recorded with their sources; until there is one, the programme's organisations, which its own page already draws. */
const functions: Body = async (visit, section) => {
  const all = await listFunctions(visit.ctx);
  if (all.length === 0) return visit.path !== pages.programme.path && organisations(visit, section);
  return (
    <MandateList visit={visit}>
      {all.map((held) => (
        <MandateEntry
          key={held.id}
          visit={visit}
          holder={held.organisation.name}
          role={`${functionNames[held.function][visit.lang]}${held.of ? ` ${held.of.name}` : ''}`}
          held={held}
        />
      ))}
    </MandateList>
  );
};

const organisations: Body = async (visit, section) => {
  const all = await listOrganisations(visit.ctx);
  const items = neededOrganisations
    .filter(({ activity }) => activity === 'programme')
    .flatMap(({ kind, role }) =>
      all
        .filter((one) => one.kind === kind)
        .map(({ name }) => ({ text: roleNames[role], title: { fr: name, en: name } })),
    );
  return items.length > 0 && itemList(visit, { ...section, kind: 'cards', items });
};

const roles: Body = async (visit) => {
  const all = await listPublicRoles(visit.ctx);
  return (
    all.length > 0 && (
      <MandateList visit={visit}>
        {all.map((held) => (
          <MandateEntry
            key={held.id}
            visit={visit}
            holder={held.personName ?? pageWords.nameErased[visit.lang]}
            role={`${held.title[visit.lang]}, ${held.organisation.name}`}
            held={held}
            attested={held.attested}
          />
        ))}
      </MandateList>
    )
  );
};

const contents: Body = async (visit) => {
  const cards = (await filledSections(visit)).flatMap(({ path, label, about }) =>
    about ? [{ path, title: label[visit.lang], text: about[visit.lang] }] : [],
  );
  return <LinkCards visit={visit} cards={cards} />;
};

/** What each kind of section shows under its text. `false` means that it has nothing yet, and hides the section. */
export const sectionBodies: Readonly<Record<Exclude<SectionKind, HighlightKind>, Body | null>> = {
  text: null,
  column: null,
  picture: null,
  people: peopleList,
  gallery,
  documents: documentList,
  cards: itemList,
  highlights: itemList,
  layers: itemList,
  steps: itemList,
  figures,
  timeline,
  actors,
  perimeter,
  calls,
  functions,
  roles,
  contents,
};
