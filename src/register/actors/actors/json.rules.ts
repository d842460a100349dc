import type { Lang } from '#kit/base/i18n.ts';
import type { Actor, ActorRelation, FactSource, Mark } from '../core/actor.rules.ts';
import { publicSource, sourceName } from '../core/source-name.rules.ts';
import { isReleasedDomain } from '../core/vocabulary.rules.ts';
import { websiteStanding } from '../core/website.rules.ts';
import type { ActorSite } from '../model/site.rules.ts';
import { summaryIn } from './display.rules.ts';

/** An actor as data: codes rather than names, null for what is not known, its sources by their key in `sources`. */
export function actorJson(actor: Actor, publicUrl: string) {
  const { source, sirenSource, relationCount, ...facts } = actor;
  return {
    ...facts,
    domains: actor.domains.filter(isReleasedDomain),
    sectors: actor.domains,
    source: publicSource(source).slug,
    sirenSource: sirenSource ? publicSource(sirenSource).slug : null,
    relationCount,
    profile: `${publicUrl}/acteurs/${actor.slug}`,
  };
}

export function relationJson(relation: ActorRelation) {
  const { otherSources, ...told } = relation;
  const others =
    otherSources.length === 0 ? {} : { otherSources: otherSources.map((one) => publicSource(one).slug) };
  return {
    ...told,
    from: relation.from.slug,
    to: relation.to.slug,
    source: publicSource(relation.source).slug,
    ...others,
  };
}

/** Where an actor is established, as data; null for what is not known. */
export function siteJson(site: ActorSite & { readonly source: FactSource; readonly mark: Mark }) {
  const { siret, label, commune, role, fromDate, untilDate, source, mark } = site;
  return { siret, label, commune, role, fromDate, untilDate, source: publicSource(source).slug, mark };
}

/** Every source that these rows cite, once, under its public name, in the order of their keys. */
export function sourcesOf(
  actors: readonly Actor[],
  relations: readonly { readonly source: FactSource; readonly otherSources?: readonly FactSource[] }[],
): readonly FactSource[] {
  const cited = [
    ...actors.flatMap((actor) => [actor.source, ...(actor.sirenSource ? [actor.sirenSource] : [])]),
    ...relations.flatMap((relation) => [relation.source, ...(relation.otherSources ?? [])]),
  ];
  const bySlug = new Map(cited.map((source) => [source.slug, source]));
  return [...bySlug.values()].map(publicSource).sort((a, b) => (a.slug < b.slug ? -1 : 1));
}

/** What must be said when these rows are reused: the sources whose licence asks for it, as they ask. */
export function attributionsOf(sources: readonly FactSource[]): readonly string[] {
  return sources.flatMap((source) =>
    source.licence === null
      ? []
      : [`${source.publisher}, ${source.title} (${source.url ?? 'document interne'}) : ${source.licence}`],
  );
}

const types = { public_body: 'GovernmentOrganization', place: 'Place' } as const;

/** A profile for search engines (schema.org), with the facts that the page shows: nothing unknown, and no unchecked website. */
export function jsonLd(actor: Actor, publicUrl: string, lang: Lang): Record<string, unknown> {
  const website =
    actor.website !== null && websiteStanding(actor.website) === 'linked' ? actor.website : undefined;
  const isPlace = actor.kind === 'place';
  return {
    '@type': Object.hasOwn(types, actor.kind) ? types[actor.kind as keyof typeof types] : 'Organization',
    '@id': `${publicUrl}/acteurs/${actor.slug}`,
    name: actor.name,
    alternateName: actor.otherNames.length === 0 ? undefined : actor.otherNames,
    description: summaryIn(actor, lang)?.text,
    identifier:
      actor.siren === null
        ? undefined
        : { '@type': 'PropertyValue', propertyID: 'SIREN', value: actor.siren },
    address:
      actor.commune === null
        ? actor.country && {
            '@type': 'PostalAddress',
            addressLocality: actor.city,
            addressCountry: actor.country,
          }
        : { '@type': 'PostalAddress', addressLocality: actor.commune, addressCountry: 'FR' },
    url: website,
    sameAs: website,
    foundingDate: (!isPlace && actor.activeFrom) || undefined,
    dissolutionDate: (!isPlace && actor.activeUntil) || undefined,
    subjectOf: {
      '@type': 'CreativeWork',
      name: sourceName(actor.source),
      url: actor.source.url ?? undefined,
    },
  };
}
