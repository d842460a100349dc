import { Mark } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { formatSiret } from '#sirene/public.ts';
import type { ActorRelation } from '../core/actor.rules.ts';
import { ClosedTag } from '../core/closed-tag.component.tsx';
import { datePhrase } from '../core/date-phrase.rules.ts';
import { profileWords } from '../core/profile.messages.ts';
import { sourceName } from '../core/source-name.rules.ts';
import type { ActorSite } from '../model/site.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { groupRelations } from './links.rules.ts';
import { siteWords } from './messages.ts';
import type { ToldSite } from './sites.queries.ts';

type GroupsProps = { visit: Visit; slug: string; relations: readonly ActorRelation[] };

/** The links of one actor, by type, said from its side; each with its dates, its mark and its source. */
export function RelationGroups({ visit, slug, relations }: GroupsProps) {
  const { lang } = visit;
  const w = inLang(profileWords, lang);
  if (relations.length === 0) return <p>{w.noRelation}</p>;
  return (
    <>
      {relations.some((one) => one.mark === 'I') && <p class="muted">{w.inferred}</p>}
      {groupRelations(slug, relations).map((group) => (
        <section key={group.key} class="stack" data-gap="small">
          <h3>{group.title[lang]}</h3>
          <ul>
            {group.links.map(({ other, relation }) => (
              <li key={`${other.slug} ${relation.fromDate}`}>
                <a href={visit.href(`/acteurs/${other.slug}`)}>{other.name}</a>
                <ClosedTag visit={visit} of={other} />,{' '}
                {datePhrase(relation.type, relation.fromDate, relation.untilDate, lang)}{' '}
                <Mark visit={{ lang }} mark={relation.mark} />{' '}
                <small class="muted">
                  {w.sourceOf}{' '}
                  {[relation.source, ...relation.otherSources].map((source, rank) => (
                    <span key={source.slug}>
                      {rank > 0 && ', '}
                      <SourceLink source={source} title={sourceName(source)}>
                        {source.publisher}
                      </SourceLink>
                    </span>
                  ))}
                </small>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

/** A place in one line: what it is called, its establishment, its town. */
export function siteText({ label, siret, commune }: ActorSite, lang: Lang): string {
  const w = inLang(siteWords, lang);
  const number = siret === null ? null : w.siret(formatSiret(siret));
  return [label, number, commune?.name ?? w.unknownPlace].filter((one) => one !== null).join(', ');
}

export function siteDates({ fromDate, untilDate }: ActorSite, lang: Lang): string {
  const w = inLang(siteWords, lang);
  if (fromDate === null && untilDate === null) return w.noDate;
  const parts = [
    fromDate === null ? null : w.since(formatPartialDate(fromDate, lang)),
    untilDate === null ? null : w.until(formatPartialDate(untilDate, lang)),
  ];
  return parts.filter((one) => one !== null).join(', ');
}

/** Where an actor is established, each place with its dates and its source; `headSiret` is the head office of the reference. */
export function SiteList(props: { visit: Visit; sites: readonly ToldSite[]; headSiret: string | null }) {
  const { visit, sites, headSiret } = props;
  const { lang } = visit;
  const w = inLang(siteWords, lang);
  if (sites.length === 0) return <p>{w.none}</p>;
  return (
    <ul>
      {sites.map((site) => (
        <li key={site.id}>
          <bdi>{siteText(site, lang)}</bdi>
          {site.role === 'head' && (
            <>
              {' '}
              <strong>({w.head})</strong>
            </>
          )}
          {site.role !== 'head' && site.siret !== null && site.siret === headSiret && (
            <>
              {' '}
              <strong>({w.headByReference})</strong>
            </>
          )}
          , {siteDates(site, lang)} <Mark visit={{ lang }} mark={site.mark} />{' '}
          <small class="muted">
            <SourceLink source={site.source} lang="fr" title={sourceName(site.source)}>
              {site.source.publisher}
            </SourceLink>
          </small>
        </li>
      ))}
    </ul>
  );
}
