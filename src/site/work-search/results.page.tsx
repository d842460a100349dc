import type { VNode } from 'preact';
import { eventIn, eventPermissions, eventsTitled, firstDayOf, registrants } from '#events/public.ts';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';
import { splitScope } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { json } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MandateTools, Tool } from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { actorSuggestionsFor, personSuggestions } from '#register/parts.tsx';
import { guideSections } from '../guides/guides.page.tsx';
import { type Action, accountActions, toolActions, toolWords } from './destinations.rules.ts';
import { workSearchWords as words } from './messages.ts';
import { rankByWords, type Searched, wordsOf } from './ranking.rules.ts';

interface Destination extends Searched {
  /** With the prefix of its territory or council. */
  readonly path: string;
  readonly name: string;
  /** Where it is in the workspace. */
  readonly place: string;
}

const pagesShown = 5;
const guideSectionsShown = 2;
const eventsShown = 3;

const bothTexts = ({ fr, en }: Said): string => `${fr} ${en}`;

function placeOf(tool: Tool): Said {
  if (tool.kind === 'searched') return tool.place;
  return tool.kind === 'tab'
    ? sections[tool.section].label
    : words[tool.kind === 'shortcut' ? 'action' : tool.kind];
}

function destinationOf({ path, label, words: keywords = '' }: Action, place: Said, lang: Lang): Destination {
  return { path, name: label[lang], place: place[lang], title: bothTexts(label), keywords, text: '' };
}

function destinationsOf({ tools, admitted }: MandateTools, lang: Lang): Destination[] {
  return tools.flatMap((tool) => {
    const { path } = splitScope(tool.path);
    const place = placeOf(tool);
    const isMenuEntry =
      tool.kind === 'tab' && tools.find((one) => one.kind === 'tab' && one.section === tool.section) === tool;
    const own = destinationOf({ words: toolWords[path] ?? '', ...tool }, place, lang);
    return [
      {
        ...own,
        title: isMenuEntry ? `${own.title} ${bothTexts(place)}` : own.title,
        text: bothTexts(tool.kind === 'setting' ? tool.about : place),
      },
      ...admitted(toolActions[path] ?? []).map((action) => destinationOf(action, place, lang)),
    ];
  });
}

function oncePerPath<T extends { readonly path: string }>(all: readonly T[]): T[] {
  return all.filter((one, at) => all.findIndex(({ path }) => path === one.path) === at);
}

/** The person's own pages, actions and settings, then the sections of their guides. */
async function findDestinations(visit: Visit, query: string): Promise<Destination[]> {
  const { lang, viewer, site } = visit;
  if (viewer.personId === null || !site.toolsOf) return [];
  const mandates = await site.toolsOf(visit);
  const pages = [
    ...mandates.flatMap((own) =>
      destinationsOf(own, lang).map((one) =>
        mandates.length > 1 && splitScope(one.path).slug
          ? { ...one, place: `${one.place} · ${own.mandate.organisationName}` }
          : one,
      ),
    ),
    ...accountActions.map((action) => destinationOf(action, words.setting, lang)),
  ];
  const guides = oncePerPath(mandates.flatMap(({ tools }) => tools.filter((tool) => tool.kind === 'guide')));
  const parts = await Promise.all(
    guides.map(async ({ path, label }) =>
      (await guideSections(visit, path)).map((one) => ({
        ...one,
        name: one.title,
        place: label[lang],
        keywords: '',
      })),
    ),
  );
  return [
    ...oncePerPath(rankByWords(pages, query)).slice(0, pagesShown),
    ...rankByWords(parts.flat(), query).slice(0, guideSectionsShown),
  ];
}

export async function workResults(visit: Visit, query: string): Promise<VNode | null> {
  const found = await findDestinations(visit, query);
  if (found.length === 0) return null;
  return (
    <section aria-labelledby="workspace-results">
      <h2 id="workspace-results">{words.title[visit.lang]}</h2>
      <ul class="work-results">
        {found.map(({ path, name, place }) => (
          <li key={path}>
            <a href={addressIn(visit.lang, path)}>{name}</a> <span class="muted">{place}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

async function eventSuggestions({ ctx, viewer, lang, href }: Visit, query: string): Promise<object[]> {
  const isTeam = !!ctx.territory && mayWithAny(viewer, eventPermissions, 'event.manage', ctx.territory.id);
  return (await eventsTitled(ctx, query.split(/\s+/), { isTeam })).slice(0, eventsShown).map((event) => ({
    href: href(event.path),
    name: eventIn(event, lang).title,
    kind: words.event[lang],
    place: formatPartialDate(firstDayOf(event), lang),
  }));
}

/** What the search box proposes while somebody types: those destinations, then organisations, people and events. */
export async function suggestWork(visit: Visit, query: string): Promise<Response> {
  const { lang } = visit;
  const destinations = (await findDestinations(visit, query)).map(({ path, name, place }) => ({
    href: addressIn(lang, path),
    name,
    kind: place,
  }));
  const actors = visit.ctx.territory && (await actorSuggestionsFor(visit));
  const records =
    wordsOf(query).length === 0
      ? []
      : [...(await personSuggestions(visit, registrants, query)), ...(await eventSuggestions(visit, query))];
  const isUseful = actors && (actors.match === 'exact' || destinations.length + records.length === 0);
  const suggestions = [
    ...destinations,
    ...(isUseful ? actors.suggestions.slice(0, pagesShown) : []),
    ...records,
  ];
  return json({ said: words.count[lang](suggestions.length), suggestions });
}
