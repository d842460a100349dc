import type { ComponentChildren, VNode } from 'preact';
import { FigureInline, Mark, MarksKey, RivalFigures } from '#evidence/parts.tsx';
import { allFigures, figuresOf, listEvents, type TimelineEvent } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { listCalls } from '#label/public.ts';
import {
  type FactSource,
  functionNames,
  listFunctions,
  listOrganisations,
  listPublicRoles,
} from '#people/public.ts';
import {
  actorNames,
  countActors,
  everyActor,
  facetLabel,
  inReadingOrder,
  territoryPerimeter,
} from '#register/public.ts';
import {
  type HighlightKind,
  isHighlight,
  type Section,
  type SectionItem,
  type SectionKind,
} from '../core/page.rules.ts';
import { neededOrganisations } from '../core/settings.rules.ts';
import { siteSections, siteState } from '../core/site.queries.ts';
import { langOf, PageText, TextLink } from '../core/text.component.tsx';
import { drawHighlight } from './highlights.component.tsx';
import { PageFigure } from './image.component.tsx';
import { pageWords } from './messages.ts';

interface Card {
  readonly path: string;
  readonly title: string;
  readonly text?: string | undefined;
}

/** Cards that each lead to one page. */
export function LinkCards({
  visit,
  cards,
  level: Title = 'h3',
}: {
  visit: Visit;
  cards: readonly Card[];
  level?: 'h2' | 'h3';
}): VNode {
  return (
    <ul class="cards">
      {cards.map(({ path, title, text }) => (
        <li key={path} class="card">
          <Title class="card-title">
            <a href={visit.href(path)}>{title}</a>
          </Title>
          {text && <p>{text}</p>}
        </li>
      ))}
    </ul>
  );
}

interface Held {
  readonly starts: PartialDate | null;
  readonly ends: PartialDate | null;
  readonly source: FactSource;
}

/** Who holds which role, from when to when, read where. A date that is not known says so. */
export function MandateEntry(props: {
  readonly visit: Visit;
  readonly holder: string;
  readonly role: string;
  readonly held: Held;
  readonly attested?: PartialDate | null;
}) {
  const { visit, held } = props;
  const w = inLang(pageWords, visit.lang);
  const date = (value: PartialDate) => <time datetime={value}>{formatPartialDate(value, visit.lang)}</time>;
  return (
    <li class="mandate">
      <p class="mandate-role">
        <strong>{props.holder}</strong> {props.role}
      </p>
      <p class="mandate-dates">
        {held.starts ? (
          <>
            {w.from} {date(held.starts)}
          </>
        ) : (
          <span class="unknown">{w.startUnknown}</span>
        )}
        {', '}
        {held.ends ? (
          <>
            {w.until} {date(held.ends)}
          </>
        ) : (
          <span class="unknown">{w.endUnknown}</span>
        )}
        {props.attested && (
          <>
            {', '}
            {w.attested} {date(props.attested)}
          </>
        )}
        {'. '}
        {w.source} :{' '}
        <TextLink visit={visit} address={held.source.url}>
          {held.source.title}
        </TextLink>
      </p>
    </li>
  );
}

/** The items of a section, as cards, highlights, layers or steps. */
export async function itemList(visit: Visit, { kind, items = [] }: Section): Promise<VNode> {
  const drawn = await Promise.all(items.map((item) => drawItem(visit, kind, item)));
  if (kind === 'cards') return <ul class="cards">{drawn}</ul>;
  return <ol class={kind === 'layers' ? 'strata' : kind === 'steps' ? 'thread' : 'axes'}>{drawn}</ol>;
}

/** Links to actors' profiles; one that is no longer listed is left out. */
export async function actorLinks(visit: Visit, slugs: readonly string[] = []): Promise<VNode | null> {
  const names = await actorNames(visit.ctx, slugs);
  if (names.size === 0) return null;
  return (
    <p>
      {slugs
        .filter((slug) => names.has(slug))
        .map((slug, at) => [
          at > 0 && ', ',
          <a key={slug} href={visit.href(`/acteurs/${slug}`)}>
            {names.get(slug)}
          </a>,
        ])}
      .
    </p>
  );
}

async function drawItem(visit: Visit, kind: Section['kind'], item: SectionItem): Promise<VNode> {
  const title = <span lang={langOf(item.title, visit)}>{item.title[visit.lang]}</span>;
  const text = item.text && (
    <span class={item.unknown && 'unknown'} lang={langOf(item.text, visit)}>
      {item.text[visit.lang]}
    </span>
  );
  const linked = (content: VNode): VNode => (
    <TextLink visit={visit} address={item.address}>
      {content}
    </TextLink>
  );
  const [figure, ...register] = await Promise.all([
    figureValues(visit, item),
    actorLinks(visit, item.actors),
    actorCount(visit, item),
  ]);
  if (kind === 'steps')
    return (
      <li class="thread-step" data-state={item.unknown && 'missing'}>
        {text && <p class="thread-kind">{title}</p>}
        <p class="thread-name">
          {figure} {linked(text ?? title)}
        </p>
        {register}
      </li>
    );
  const rest = (
    <>
      {(figure || text) && (
        <p>
          {figure} {text}
        </p>
      )}
      {register}
    </>
  );
  if (kind === 'layers')
    return (
      <li class="stratum">
        <p class="stratum-name">{linked(title)}</p>
        {rest}
      </li>
    );
  return (
    <li class={kind === 'cards' ? 'card' : 'axis'}>
      <h3>{linked(title)}</h3>
      {rest}
    </li>
  );
}

/** Every value of the item's indicator: none is picked among rivals. */
async function figureValues(visit: Visit, item: SectionItem): Promise<VNode | null> {
  const [one] = item.indicator ? await figuresOf(visit.ctx, [item.indicator]) : [];
  if (!one) return null;
  return (
    <>
      {one.figures.map((figure, at) => [
        at > 0 && ' / ',
        <FigureInline key={figure.id} visit={visit} indicator={one.indicator} figure={figure} />,
      ])}
    </>
  );
}

async function actorCount(visit: Visit, { filter }: SectionItem): Promise<VNode | null> {
  if (!filter) return null;
  const [facet = '', value = ''] = filter.split('=');
  const { total } = await countActors(visit.ctx, { ...everyActor, [facet]: [value] });
  const singular = visit.lang === 'fr' ? total < 2 : total === 1;
  return (
    <p>
      <a href={visit.href(`/acteurs?${filter}`)}>
        {formatNumber(total, visit.lang)} {pageWords[singular ? 'listedOne' : 'listedMany'][visit.lang]}
      </a>
    </p>
  );
}

/** What happened, in the order the sources allow; an unknown date keeps its place and says its bounds. */
export function Timeline({ visit, events }: { visit: Visit; events: readonly TimelineEvent[] }) {
  return (
    <ol class="timeline" data-wide="yes">
      {events.map((event) => (
        <li key={event.id} class="moment" data-certainty={certaintyOf(event)}>
          <p class="moment-date">
            <When event={event} lang={visit.lang} />
          </p>
          <h3>{event.title[visit.lang]}</h3>
          {event.text && <p>{event.text[visit.lang]}</p>}
          <p class="moment-note">
            {event.sources.map((source, at) => [
              at > 0 && ', ',
              <TextLink key={source.id} visit={visit} address={source.url ?? undefined}>
                {source.publisher}
              </TextLink>,
            ])}
          </p>
        </li>
      ))}
    </ol>
  );
}

function certaintyOf(event: TimelineEvent): 'exact' | 'between' | 'unknown' {
  if (event.at !== null) return 'exact';
  return event.notBefore !== null || event.notAfter !== null ? 'between' : 'unknown';
}

function When({ event, lang }: { event: TimelineEvent; lang: Lang }) {
  const w = inLang(pageWords, lang);
  if (event.dateWords) return <>{event.dateWords[lang]}</>;
  if (event.at !== null) return <time datetime={event.at}>{formatPartialDate(event.at, lang)}</time>;
  const bounds =
    event.notBefore !== null && event.notAfter !== null
      ? `, ${w.between(formatPartialDate(event.notBefore, lang), formatPartialDate(event.notAfter, lang))}`
      : '';
  return (
    <>
      <span class="unknown">{w.unknownDate}</span>
      {bounds}
    </>
  );
}

type Body = (visit: Visit, section: Section) => Promise<ComponentChildren>;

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
  const { total, facets } = await countActors(visit.ctx, everyActor);
  const rows = inReadingOrder('kind', facets.kind).map(({ value, count }) => ({
    name: facetLabel('kind', value)[visit.lang],
    address: `/acteurs?kind=${value}`,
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

const perimeter: Body = async ({ ctx }) => {
  const places = ctx.territory ? await territoryPerimeter(ctx, ctx.territory.id) : [];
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

/** The functions recorded with their sources; until there is one, the programme's organisations. */
const functions: Body = async (visit, section) => {
  const all = await listFunctions(visit.ctx);
  if (all.length === 0) return organisations(visit, section);
  return (
    <ul class="mandates">
      {all.map((held) => (
        <MandateEntry
          key={held.id}
          visit={visit}
          holder={held.organisation.name}
          role={`${functionNames[held.function][visit.lang]}${held.of ? ` ${held.of.name}` : ''}`}
          held={held}
        />
      ))}
    </ul>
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
      <ul class="mandates">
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
      </ul>
    )
  );
};

const contents: Body = async (visit) => {
  const cards = siteSections(await siteState(visit.ctx), visit.ctx.territory).flatMap(
    ({ path, label, about }) => (about ? [{ path, title: label[visit.lang], text: about[visit.lang] }] : []),
  );
  return <LinkCards visit={visit} cards={cards} />;
};

/** What each kind of section shows under its text. `false` means that it has nothing yet, and hides the section. */
export const sectionBodies: Readonly<Record<Exclude<SectionKind, HighlightKind>, Body | null>> = {
  text: null,
  column: null,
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

const columnGroups: Partial<Record<SectionKind, string>> = { column: 'text', rounds: 'rows', events: 'rows' };

/** The sections of a page. Columns that follow each other stand side by side, as do rounds and events. */
export async function drawSections(visit: Visit, sections: readonly Section[]): Promise<ComponentChildren> {
  const drawn = await Promise.all(sections.map((section) => drawSection(visit, section)));
  const rows: ComponentChildren[][] = [];
  let group: string | undefined;
  for (const [at, section] of sections.entries()) {
    if (!drawn[at]) continue;
    if (!columnGroups[section.kind] || columnGroups[section.kind] !== group) rows.push([]);
    rows.at(-1)?.push(drawn[at]);
    group = columnGroups[section.kind];
  }
  return (
    <>
      {rows.map((row, at) =>
        row.length > 1 ? (
          <div key={String(at)} class="columns">
            {row}
          </div>
        ) : (
          row
        ),
      )}
      {sections.some((section, at) => drawn[at] && showsMarks(section)) && <MarksKey visit={visit} />}
    </>
  );
}

function showsMarks({ kind, sources = [], items = [] }: Section): boolean {
  return kind === 'figures' || sources.some((one) => one.mark) || items.some((one) => one.indicator);
}

async function drawSection(visit: Visit, section: Section): Promise<VNode | null> {
  const { id, kind, title, text } = section;
  const { lang } = visit;
  const sources = <Sources visit={visit} section={section} />;
  if (isHighlight(kind)) return drawHighlight(visit, kind, section, sources);
  const body = await sectionBodies[kind]?.(visit, section);
  if (body === false) return null;
  return (
    <section class="stack page-section" aria-labelledby={title && id}>
      {title && (
        <h2 id={id} lang={langOf(title, visit)}>
          {title[lang]}
        </h2>
      )}
      {text && <PageText visit={visit} text={text} topHeading={title ? 3 : 2} />}
      {body}
      {section.images?.map((image) => (
        <PageFigure key={image.id} visit={visit} image={image} />
      ))}
      {await actorLinks(visit, section.actors)}
      {section.links?.map(({ label, address }) => (
        <p key={address} lang={langOf(label, visit)}>
          <TextLink visit={visit} address={address}>
            {label[lang]}
          </TextLink>
        </p>
      ))}
      {sources}
    </section>
  );
}

function Sources({ visit, section }: { readonly visit: Visit; readonly section: Section }): VNode {
  const { lang } = visit;
  return (
    <>
      {section.sources?.map(({ publisher, url, published, mark }) => (
        <p key={publisher} class="muted">
          <small>
            {pageWords.sourceIs[lang]}{' '}
            <TextLink visit={visit} address={url}>
              {publisher}
            </TextLink>
            , {formatPartialDate(published ?? null, lang)} {mark && <Mark visit={visit} mark={mark} />}
          </small>
        </p>
      ))}
    </>
  );
}
