import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { aboutWords, listWords } from '#register/actors/core/messages.ts';
import {
  type ActorRequest,
  type ActorSort,
  addressOf,
  isFieldSort,
  sorts,
} from '#register/actors/model/filters.rules.ts';
import type { ActorCounts } from '#register/actors/search/filters.queries.ts';

export const directoryFrame = '/integrer/annuaire';

/** The orders a list can take, as a menu of links. Relevance is offered only to a search. */
export function SortLinks({
  visit,
  request,
  counts,
}: {
  visit: Visit;
  request: ActorRequest;
  counts: ActorCounts;
}): VNode {
  const { lang, path } = visit;
  const w = inLang(listWords, lang);
  const labels = { ...w, domain: w.byDomain, commune: w.byCommune };
  const offered = new Map<ActorSort, string>([
    request.filters.q === '' ? ['leading', w.leading] : ['relevance', w.relevance],
    ...sorts.filter((sort) => sort !== 'relevance').map((sort) => [sort, labels[sort]] as const),
    ...counts.own.flatMap(({ key, label }) => (isFieldSort(key) ? [[key, label[lang]] as const] : [])),
  ]);
  return (
    <details class="menu sort-menu" name="menu">
      <summary class="tool">
        {w.sortLabel} {offered.get(request.sort) ?? w.name}
        <Icon name="down" />
      </summary>
      <div class="menu-box">
        {[...offered].map(([sort, label]) => (
          <a
            key={sort}
            href={visit.href(addressOf(path, { filters: request.filters, sort }))}
            target={targetInPlace(path)}
            aria-current={sort === request.sort ? 'true' : undefined}
          >
            {label}
          </a>
        ))}
      </div>
    </details>
  );
}

const around = [
  ['/territoire/perimetre', 'perimeter'],
  ['/territoire/taxonomie', 'taxonomy'],
  ['/acteurs/activites', 'activities'],
  ['/repertoire', 'reference'],
] as const;

/** How to take the list away, and what it is and is not. */
export function ReuseNotes({
  visit,
  request,
  about,
  links,
}: {
  visit: Visit;
  about: readonly string[];
  links: readonly { readonly path: string; readonly label: string }[];
  request: ActorRequest;
}) {
  const w = inLang(aboutWords, visit.lang);
  const { filters, sort } = request;
  const file = (path: string) => visit.href(addressOf(path, { filters, sort }));
  return (
    <div class="columns">
      <section class="stack" data-gap="small" aria-labelledby="reuse">
        <h2 id="reuse">{w.dataTitle}</h2>
        <p>{w.dataLead}</p>
        <ul>
          <li>
            <a href={file('/acteurs.csv')}>CSV</a>
          </li>
          <li>
            <a href={file('/acteurs.json')}>JSON</a>
          </li>
          <li>
            <a href={visit.href('/relations.csv')}>{w.dataRelations}</a>
          </li>
          <li>
            <a href={visit.href('/acteurs-lisezmoi.txt')}>{w.dataReadme}</a>
          </li>
        </ul>
        <EmbedCode
          visit={visit}
          path={addressOf(directoryFrame, { filters, sort })}
          title={listWords.title[visit.lang]}
        />
      </section>
      <div class="stack">
        <section class="stack" data-gap="small" aria-labelledby="around">
          <h2 id="around">{w.around}</h2>
          <ul>
            {[...links, ...around.map(([path, label]) => ({ path, label: w[label] }))].map(
              ({ path, label }) => (
                <li key={path}>
                  <a href={visit.href(path)}>{label}</a>
                </li>
              ),
            )}
          </ul>
        </section>
        <details>
          <summary>{w.aboutTitle}</summary>
          <ul class="prose">
            {about.map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        </details>
      </div>
    </div>
  );
}
