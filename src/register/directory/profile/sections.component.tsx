import type { ComponentChildren } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import { countryName } from '#kit/base/countries.ts';
import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { fieldsInOrder, kindText } from '#register/actors/actors/display.rules.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { FieldValues, withoutAssumedSme } from '#register/actors/actors/values.component.tsx';
import { valueWords } from '#register/actors/actors/values.messages.ts';
import type { FieldTold } from '#register/actors/actors/values.queries.ts';
import type { Actor, ActorName, ActorRelation } from '#register/actors/core/actor.rules.ts';
import { type PlainField, plainFields } from '#register/actors/core/plain-fields.rules.ts';
import { inclusionWords, profileWords } from '#register/actors/core/profile.messages.ts';
import { sourceName } from '#register/actors/core/source-name.rules.ts';
import { layers } from '#register/actors/core/vocabulary.rules.ts';
import { websiteStanding } from '#register/actors/core/website.rules.ts';
import { countDifferent } from '#register/actors/figures/data/agreement.rules.ts';
import { type FactsWithWords, raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import { roundsExceedStated } from '#register/actors/figures/data/summary.rules.ts';
import type { FiguresOfIndicator, FiguresOfYear } from '#register/actors/figures/figures.queries.ts';
import { figureWords } from '#register/actors/figures/messages.ts';
import { definitionText, FigureCell } from '#register/actors/figures/table.component.tsx';
import { RelationGroups, SiteList } from '#register/actors/links/lists.component.tsx';
import { siteWords } from '#register/actors/links/messages.ts';
import type { ToldSite } from '#register/actors/links/sites.queries.ts';
import type { ActorField } from '#register/actors/model/actor-fields.rules.ts';
import { inclusionText, isIncluded } from '#register/actors/model/inclusion.rules.ts';
import { periodSaid } from '#register/actors/model/indicator.rules.ts';
import { type MatchState, matchStates } from '#register/actors/model/match-state.rules.ts';
import { SourceLine, SourceLink } from '#register/actors/sources/citation.component.tsx';
import { reviewWords } from '#register/actors/updates/review.messages.ts';
import type { ActivityRead } from '#register/actors/updates/review.queries.ts';
import { freshnessOf, monthsMax } from '#register/actors/updates/review.rules.ts';
import type { ToldInclusion } from '#register/observatory/settings/inclusion.queries.ts';
import { Activity } from '#sirene/parts.tsx';
import { formatSiren } from '#sirene/public.ts';

interface FactsProps {
  readonly visit: Visit;
  readonly actor: Actor;
  /** The page of its legal unit, where the reference has it. */
  readonly unitHref: string | null;
  /** Every value of every fact, rivals included. */
  readonly told: readonly FieldTold[];
  /** Other actors of the same SIREN. */
  readonly sharing: readonly ActorName[];
  /** A research unit that others supervise: they are the legal units. */
  readonly supervised: boolean;
  /** Where the actor stands with its legal unit: « not a legal unit » is an answer. */
  readonly unitState: MatchState;
}

/** The facts that are known. An unknown one is listed only if a source gave a value for it, which another denies. */
export function ActorFacts({ visit, actor, unitHref, told, sharing, supervised, unitState }: FactsProps) {
  const { lang } = visit;
  const w = inLang(profileWords, lang);
  const said = told.map((one) => withoutAssumedSme(actor, one));
  const values = (field: ActorField) => (
    <FieldValues visit={visit} slug={actor.slug} told={said} field={field} />
  );
  const isDisputed = (field: ActorField): boolean =>
    told.some((one) => one.field === field && one.values.length > (field === 'name' ? 1 : 0));
  const fact = (field: ActorField, term: string, value: ComponentChildren, unknown: string = w.unknown) =>
    (value || isDisputed(field)) && (
      <Fact key={field} term={term}>
        {value || <Unknown text={unknown} />} {values(field)}
      </Fact>
    );
  const fields = fieldsInOrder(actor)
    .map((field) => field.name[lang])
    .join(', ');
  const hasSiren = actor.siren !== null || supervised || unitState === 'not_a_unit' || isDisputed('siren');
  const commune = actor.commune !== null && (
    <>
      {actor.commune}
      {actor.communeCode !== null && <small class="muted"> ({w.insee(actor.communeCode)})</small>}
    </>
  );
  return (
    <dl class="facts">
      {isDisputed('name') && fact('name', actorFieldNames.name[lang], actor.name)}
      {fact('other_names', w.otherNames, actor.otherNames.join(', '), w.none)}
      {fact('kind', w.kind, kindText(actor, lang))}
      {hasSiren && (
        <Fact term={w.siren}>
          <SirenFact
            actor={actor}
            unitHref={unitHref}
            supervised={supervised}
            unitState={unitState}
            lang={lang}
          />{' '}
          {values('siren')}
          <SharedSiren visit={visit} sharing={sharing} />
        </Fact>
      )}
      {fact('commune', w.commune, commune, w.unknownPlace)}
      {fact('city', actorFieldNames.city[lang], actor.city, w.unknownPlace)}
      {fact('country', actorFieldNames.country[lang], actor.country && countryName(actor.country, lang))}
      {fact('layer', w.layer, actor.layer && layers[actor.layer][lang], w.unknownPlace)}
      {fact('domains', w.domains, fields, w.unknownPlural)}
      {plainFields.map(({ key, label, type, property }) =>
        fact(
          key,
          label[lang],
          plainFact(type, actor[property], lang),
          type === 'date' ? w.unknownPlace : w.unknown,
        ),
      )}
      <Fact term={w.source}>
        <Mark visit={{ lang }} mark={actor.mark} /> <SourceLine source={actor.source} lang={lang} />
      </Fact>
    </dl>
  );
}

type SirenProps = Pick<FactsProps, 'actor' | 'unitHref' | 'supervised' | 'unitState'> & { lang: Lang };

function SirenFact({ actor, unitHref, supervised, unitState, lang }: SirenProps) {
  const w = inLang(profileWords, lang);
  if (actor.siren === null && unitState === 'not_a_unit') return matchStates.not_a_unit[lang];
  if (actor.siren === null || actor.sirenSource === null)
    return supervised ? w.noLegalUnit : <Unknown text={w.unknown} />;
  return (
    <>
      {unitHref === null ? formatSiren(actor.siren) : <a href={unitHref}>{formatSiren(actor.siren)}</a>}{' '}
      <small class="muted">
        <SourceLink source={actor.sirenSource}>{w.sirenFrom(sourceName(actor.sirenSource))}</SourceLink>
      </small>
    </>
  );
}

/** One legal unit may carry several institutions: a count of actors is no count of companies. */
function SharedSiren({ visit, sharing }: Pick<FactsProps, 'visit' | 'sharing'>) {
  const w = inLang(valueWords, visit.lang);
  if (sharing.length === 0) return null;
  return (
    <p>
      {w.sharedSiren}{' '}
      {sharing.map((one, rank) => (
        <span key={one.slug}>
          {rank > 0 && ', '}
          <a href={visit.href(`/acteurs/${one.slug}`)}>{one.name}</a>
        </span>
      ))}
      {visit.lang === 'fr' ? ' : ' : ': '}
      {w.sharedSirenWhy}.
    </p>
  );
}

function plainFact(type: PlainField['type'], value: string | null, lang: Lang): ComponentChildren {
  if (value === null) return null;
  if (type === 'link') return <WebsiteFact website={value} lang={lang} />;
  return type === 'date' ? formatPartialDate(value, lang) : value;
}

/** A website in clear HTTP comes from an old list: printed as that list writes it, never linked. */
function WebsiteFact({ website, lang }: { website: string; lang: Lang }) {
  const w = inLang(profileWords, lang);
  if (websiteStanding(website) === 'linked') {
    return (
      <a href={website} rel="external" referrerpolicy="origin">
        {website}
      </a>
    );
  }
  return (
    <>
      {website}{' '}
      <small class="muted">
        <strong>{w.unchecked}</strong>, {w.uncheckedWhy}
      </small>
    </>
  );
}

/** Why an actor is within the perimeter, each reason with its source; where nobody says, that is said. */
export function WhyHere({ visit, reasons }: { visit: Visit; reasons: readonly ToldInclusion[] }) {
  const { lang } = visit;
  const w = inLang(inclusionWords, lang);
  return (
    <section class="stack" aria-labelledby="why-here">
      <h2 id="why-here">{w.whyHere}</h2>
      {reasons.length === 0 ? (
        <p>{w.noReason}</p>
      ) : (
        <ul>
          {reasons.map(({ reason, detail, source, mark, knownBy }) => (
            <li key={`${knownBy} ${reason} ${detail} ${source.slug}`}>
              <bdi>{inclusionText(detail === null ? reason : `${reason}: ${detail}`, lang)}</bdi>{' '}
              <Mark visit={{ lang }} mark={mark} />{' '}
              <small class="muted">
                {knownBy === 'link' && `${w.byLink}, `}
                <SourceLink source={source} lang="fr" title={sourceName(source)}>
                  {source.publisher}
                </SourceLink>
              </small>
            </li>
          ))}
        </ul>
      )}
      {reasons.length > 0 && !isIncluded(reasons.map((one) => one.reason)) && <p>{w.notAlone}</p>}
      <p>
        <a href={visit.href('/territoire/perimetre')}>{w.perimeter}</a>
      </p>
    </section>
  );
}

type SitesProps = {
  visit: Visit;
  sites: readonly ToldSite[];
  headSiret: string | null;
};

/** Where the actor is established. */
export function ProfileSites({ visit, sites, headSiret }: SitesProps) {
  if (sites.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="places">
      <h2 id="places">{siteWords.title[visit.lang]}</h2>
      <SiteList visit={visit} sites={sites} headSiret={headSiret} />
    </section>
  );
}

type LinksProps = { visit: Visit; slug: string; relations: readonly ActorRelation[] };

/** The links of the actor with their sources. */
export function ProfileLinks({ visit, slug, relations }: LinksProps) {
  if (relations.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="relations">
      <h2 id="relations">{profileWords.relations[visit.lang]}</h2>
      <RelationGroups visit={visit} slug={slug} relations={relations} />
    </section>
  );
}

type Props = { visit: Visit; slug: string; told: readonly FiguresOfIndicator[] };

const yearsMax = 5;

/** The figures of an actor on its profile: the last years of each, those that rivals contest said; the rest is one page further. */
export function ProfileFigures({ visit, slug, told, facts }: Props & { facts: FactsWithWords }) {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  // What was entered only as company facts has its own section.
  const standing = told.filter(({ years }) =>
    years.some(({ figures }) => figures.some((one) => one.code !== null)),
  );
  if (standing.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="figures">
      <h2 id="figures">{w.short}</h2>
      <dl class="facts">
        {standing.map(({ indicator, years }) => (
          <Fact key={indicator.code} term={indicator.name[lang]}>
            <ul>
              {years.slice(0, yearsMax).map((year) => (
                <li key={year.year}>
                  {periodSaid(indicator.kind, year.figures[0]?.period ?? String(year.year), lang)}
                  {lang === 'fr' ? ' : ' : ': '}
                  <ShownValue visit={visit} indicator={indicator} year={year} />
                </li>
              ))}
            </ul>
            {indicator.code === raisedToDateCode && roundsExceedStated(facts) && <p>{w.roundsExceed}</p>}
            <small class="muted" lang={untranslated(indicator.definition, lang)}>
              {definitionText(indicator, visit)}
            </small>
          </Fact>
        ))}
      </dl>
      <p>
        <a href={visit.href(`/acteurs/${slug}/chiffres`)}>{w.all}</a>
      </p>
    </section>
  );
}

type ShownProps = Pick<Props, 'visit'> & { indicator: FiguresOfIndicator['indicator']; year: FiguresOfYear };

function ShownValue({ visit, indicator, year }: ShownProps) {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  const [shown] = year.figures;
  if (shown === undefined) return null;
  const contested = !['only', 'agreed', 'declared'].includes(year.because);
  return (
    <>
      <FigureCell visit={visit} indicator={indicator} figure={shown} />{' '}
      <Mark visit={{ lang }} mark={shown.mark} />{' '}
      <small class="muted">
        <SourceLink source={shown.source} lang="fr" title={sourceName(shown.source)}>
          {shown.source.publisher}
        </SourceLink>
        {contested && `, ${w.rivals(countDifferent(year.figures, indicator.type))}`}
      </small>
    </>
  );
}

/** What the actor's legal unit does, according to Sirene. */
export function ProfileActivities({
  visit,
  activities,
}: {
  visit: Visit;
  activities: readonly ActivityRead[];
}) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  if (activities.length === 0) return null;
  return (
    <dl class="facts">
      <div>
        <dt>
          <a href={visit.href('/acteurs/activites')}>{w.activity}</a>
        </dt>
        {activities.map(({ naf, edition, day }) => (
          <dd key={naf.nomenclature}>
            <Activity naf={naf} lang={lang} />{' '}
            <small class="muted">{w.readIn(edition, formatPartialDate(day, lang))}</small>
          </dd>
        ))}
      </div>
    </dl>
  );
}

interface LifeProps {
  readonly visit: Visit;
  readonly actor: Actor;
  /** The last day on which anything said of it was read or confirmed. */
  readonly confirmedOn: string | null;
  readonly isClaimable: boolean;
}

/** How fresh a profile is, and where to say that something is wrong. */
export function ProfileLife({ visit, actor, confirmedOn, isClaimable }: LifeProps) {
  const { lang } = visit;
  const w = inLang(reviewWords, lang);
  const old = freshnessOf(confirmedOn, actor.kind, civilDay(visit.ctx.now())) === 'to review';
  return (
    <div class="profile-about">
      <p>
        {confirmedOn === null ? w.neverConfirmed : w.confirmed(formatPartialDate(confirmedOn, lang))}{' '}
        {old && (
          <>
            <span class="badge" data-tone="todo">
              {w.toReview}
            </span>{' '}
            <small>{w.toReviewWhy(monthsMax[actor.kind])}</small>
          </>
        )}
      </p>
      {isClaimable && (
        <p>
          <a href={visit.href(`/acteurs/${actor.slug}/revendication`)}>{w.claim}</a>
        </p>
      )}
    </div>
  );
}
