// What a visitor reads first on a profile. A section with nothing to show is left out, and its sources are one link away.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FactValue } from '#register/actors/company-facts/facts.component.tsx';
import { factWords } from '#register/actors/company-facts/messages.ts';
import type { ActorRelation } from '#register/actors/core/actor.rules.ts';
import { ClosedTag } from '#register/actors/core/closed-tag.component.tsx';
import { datePhrase } from '#register/actors/core/date-phrase.rules.ts';
import { type FactsByType, factKinds } from '#register/actors/figures/data/fact.rules.ts';
import { factText } from '#register/actors/figures/data/fact-text.rules.ts';
import { isStale, openOffices } from '#register/actors/figures/data/summary.rules.ts';
import { groupRelations } from '#register/actors/links/links.rules.ts';
import { siteWords } from '#register/actors/links/messages.ts';
import type { ToldSite } from '#register/actors/links/sites.queries.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { allDates } from '#register/observatory/charts/graph.rules.ts';
import { graphWords } from '#register/observatory/charts/messages.ts';
import { headlineOf } from './company-figures.rules.ts';
import { overviewWords } from './messages.ts';

interface FactsProps {
  readonly visit: Visit;
  readonly facts: FactsByType;
  readonly today: string;
}

export function RoundsSection({ visit, slug, facts, today }: FactsProps & { slug: string }): VNode | null {
  const { lang, href } = visit;
  const w = inLang(overviewWords, lang);
  const rounds = headlineOf(facts, 'round', today).facts.toReversed();
  if (rounds.length === 0) return null;
  return (
    <section aria-labelledby="rounds">
      <h2 id="rounds">{w.rounds}</h2>
      <ol class="profile-rounds">
        {rounds.map((round) => (
          <li key={round.id}>
            <p>
              <strong>{factText(round, lang)}</strong>{' '}
              {round.kind && (
                <span class="tag" data-state="stage">
                  {factKinds[round.kind][lang]}
                </span>
              )}{' '}
              {round.disputed && (
                <span class="badge" data-tone="warning">
                  {factWords.disputed[lang]}
                </span>
              )}{' '}
              <small>
                {formatPartialDate(round.date, lang)} ·{' '}
                <a href={href(`/acteurs/${slug}/faits#fait-${round.id}`)}>
                  {w.source}
                  <span class="visually-hidden"> ({formatPartialDate(round.date, lang)})</span>
                </a>
              </small>
            </p>
            {round.parties.length > 0 && (
              <ul class="profile-chips" aria-label={w.investors}>
                {round.parties.map((party) => (
                  <li key={party.name}>
                    {party.slug === null ? (
                      <bdi>{party.name}</bdi>
                    ) : (
                      <a href={href(`/acteurs/${party.slug}`)}>{party.name}</a>
                    )}{' '}
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The open establishments in France, then the offices abroad. */
export function OfficesSection({
  visit,
  facts,
  sites,
  today,
}: FactsProps & { sites: readonly ToldSite[] }): VNode | null {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  const abroad = openOffices(facts, today);
  const places = sites
    .filter(({ untilDate }) => untilDate === null || lastDay(untilDate) >= today)
    .map(({ label, commune, role }) =>
      [label, commune?.name, role === 'head' && siteWords.head[lang]].filter(Boolean).join(' · '),
    )
    .filter(Boolean);
  if (abroad.length + places.length === 0) return null;
  return (
    <section aria-labelledby="offices">
      <h2 id="offices">{w.offices}</h2>
      <ul class="profile-chips">
        {[...new Set(places)].map((place) => (
          <li key={place}>
            <bdi>{place}</bdi>{' '}
          </li>
        ))}
        {abroad.map((office) => (
          <li key={office.id}>
            <a href={visit.href(`${visit.path}/faits#fait-${office.id}`)}>
              <FactValue fact={office} stale={isStale(office, today)} lang={lang} />
            </a>{' '}
          </li>
        ))}
      </ul>
      {places.length > 0 && (
        <p class="profile-more">
          <a href="#places" data-turbo="false">
            {w.sources}
          </a>
        </p>
      )}
    </section>
  );
}

interface NetworkProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly relations: readonly ActorRelation[];
  readonly logos: ReadonlyMap<string, StoredLogo>;
}

const chipsMax = 18;

/** The actor's links by type. Those that it funded are in its portfolio. */
export function NetworkSection({ visit, slug, relations, logos }: NetworkProps): VNode | null {
  const { lang, href } = visit;
  const w = inLang(overviewWords, lang);
  const groups = groupRelations(
    slug,
    relations.filter((one) => one.type !== 'funded_by' || one.from.slug === slug),
  );
  if (groups.length === 0) return null;
  const graph = addressWith(picturePaths.graph, everyActor, [
    ['annee', allDates],
    ['autour', slug],
  ]);
  return (
    <section aria-labelledby="network">
      <h2 id="network">{w.network}</h2>
      {groups.map(({ key, title, links }) => {
        // Of several periods with one organisation, the latest.
        const latest = [...new Map(links.map((one) => [one.other.slug, one])).values()];
        return (
          <div key={key} class="profile-group">
            <h3>{title[lang]}</h3>
            <ul class="profile-chips">
              {latest.slice(0, chipsMax).map(({ other, relation }) => (
                <li key={other.slug}>
                  <a href={href(`/acteurs/${other.slug}`)}>
                    <Logo name={other.name} logo={logos.get(other.slug)} />
                    <span>
                      {other.name}
                      <ClosedTag visit={visit} of={other} />
                      {relation.untilDate && (
                        <small> {datePhrase(relation.type, null, relation.untilDate, lang)}</small>
                      )}
                    </span>
                  </a>{' '}
                </li>
              ))}
              {latest.length > chipsMax && (
                <li>
                  <a href="#relations" data-turbo="false">
                    {w.more(latest.length - chipsMax)}
                  </a>
                </li>
              )}
            </ul>
          </div>
        );
      })}
      <p class="row profile-more">
        <a href={href(graph)}>{graphWords.seeAround[lang]}</a>{' '}
        <a href="#relations" data-turbo="false">
          {w.networkSources}
        </a>
      </p>
    </section>
  );
}
