import type { VNode } from 'preact';
import { listCohorts, readShowcase } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FictitiousKey, listedName } from '#kit/ui/fictitious-name.tsx';
import { ClosedTag, Logo, readRanking } from '#register/parts.tsx';
import {
  type Actor,
  actorLogos,
  aidNote,
  type FactsByType,
  type Finding,
  factKinds,
  factText,
  type HeadlineType,
  headcountText,
  headlineOf,
  headlineText,
  latestRounds,
  listedActors,
  type Measured,
  measureTerritory,
  noFacts,
  placeText,
  portraitFacts,
  publicFiguresById,
  publicPurchases,
  purchaseText,
  type StoredLogo,
  sentenceOf,
  summaryIn,
  territoryWords,
  youngestCompanies,
} from '#register/public.ts';
import { highlightWords } from './highlights.messages.ts';
import { companiesShown, leadingCompanies, roundsShown } from './highlights.rules.ts';

/** What an automatic section shows, with the title that it has until the team gives one. */
export interface Highlight {
  readonly title: string;
  readonly body: VNode;
  readonly more?: { readonly path: string; readonly label: string };
  /** The one that it shows. Its caption and caveat follow the body. */
  readonly finding?: Finding;
  /** It shows only ten of the companies that the finding counts. */
  readonly isCut?: boolean;
}

interface Shown {
  readonly actor: Actor;
  readonly logo: StoredLogo | undefined;
  readonly facts: FactsByType;
  /** Shown in place of the whole company's headcount. */
  readonly localJobs?: Measured | undefined;
  /** Its page, when another site lists it. */
  readonly url?: string | undefined;
}

const companiesInRow = 5;
const countedMax = 10;

/**
 * The active companies of the latest cohort, those with a logo first, then by funds raised. Without one, the companies that raised most or employ most.
 * `isOneRow` keeps the first five, whatever their logo. `finding` gives the title, and how many are shown, up to ten.
 */
export async function champions(
  visit: Visit,
  isOneRow: boolean,
  finding: Finding | undefined,
): Promise<Highlight | null> {
  const { ctx } = visit;
  const counted = finding?.champions?.count ?? 0;
  const count = Math.min(counted, countedMax) || (isOneRow ? companiesInRow : companiesShown);
  const stated = finding && { title: sentenceOf(finding, visit.lang), finding, isCut: counted > countedMax };
  const w = inLang(highlightWords, visit.lang);
  const day = civilDay(ctx.now());
  const [cohort] = await listCohorts(ctx);
  const members = cohort
    ? (await readShowcase(ctx, cohort, day)).champions.filter((one) => !one.archived && !one.closed)
    : [];
  if (members.length > 0) {
    const raised = (one: (typeof members)[number]): number => Number(one.headlines.round.quantity);
    const shown = members
      .toSorted((a, b) => (isOneRow ? 0 : Number(!a.logo) - Number(!b.logo)) || raised(b) - raised(a))
      .slice(0, count);
    return {
      title: w.champions,
      body: await companyCards({ visit, companies: shown, first: 'round' }),
      more: { path: '/champions', label: w.allChampions },
      ...stated,
    };
  }
  const measured = await measureTerritory(ctx, day);
  const { by, slugs: leaders } = leadingCompanies(measured, await publicFiguresById(ctx));
  const ranked = finding ? (await readRanking(ctx)).companies : leaders;
  const slugs = by === 'listed' ? await youngestCompanies(ctx, count) : ranked.slice(0, count);
  if (slugs.length === 0) return null;
  const [actors, logos, facts] = await Promise.all([
    listedActors(ctx, slugs),
    actorLogos(ctx, slugs),
    portraitFacts(ctx, slugs),
  ]);
  const shown = slugs.flatMap((slug) => {
    const { jobs, organisation } = measured.companies.find((one) => one.organisation.slug === slug) ?? {};
    const localJobs = organisation?.localJobs.find((one) => one === jobs);
    return actors
      .filter((one) => one.slug === slug)
      .map((actor) => ({ actor, facts: facts.get(slug) ?? noFacts, logo: logos.get(slug), localJobs }));
  });
  return {
    title: w[by],
    body: await companyCards({
      visit,
      companies: shown,
      first: by === 'headcount' && !finding ? by : 'round',
    }),
    more: { path: '/acteurs', label: w.directory },
    ...stated,
  };
}

interface CardsProps {
  readonly visit: Visit;
  readonly companies: readonly Shown[];
  /** The figure that comes first on each card. */
  readonly first: HeadlineType;
}

async function companyCards({ visit, companies, first }: CardsProps): Promise<VNode> {
  const { lang } = visit;
  const day = civilDay(visit.ctx.now());
  const local = companies.filter((one) => !one.url).map((one) => one.actor.slug);
  const purchases = await publicPurchases(visit.ctx, local, day);
  const list = (
    <ul class="home-companies" data-count={companies.length}>
      {companies.map(({ actor, logo, facts, url, localJobs }) => {
        const summary = summaryIn(actor, lang);
        const purchase = url ? undefined : purchases.get(actor.slug);
        const figures = [...new Set([first, 'round', 'headcount', 'turnover'] as const)]
          .map((type) => headlineOf(facts, type, day))
          .filter((one) => one.quantity !== null && !(localJobs && one.type === 'headcount'))
          .slice(0, localJobs ? 1 : 2);
        return (
          <li key={actor.slug} class="card">
            <div class="logo-row">
              <Logo name={actor.name} logo={logo} size="medium" />
              <div>
                <h3 class="card-title">
                  <a href={visit.href(url ?? `/acteurs/${actor.slug}`)}>{listedName(actor.name)}</a>
                </h3>
                {placeText(actor, lang) && <p class="card-meta">{placeText(actor, lang)}</p>}
                {purchase && <p class="card-meta">{purchaseText(purchase, lang)}</p>}
              </div>
            </div>
            {summary && (
              <p class="home-summary" lang={summary.lang === lang ? undefined : summary.lang}>
                {summary.text}
              </p>
            )}
            {(localJobs || figures.length > 0) && (
              <dl>
                {localJobs && (
                  <div>
                    <dt>
                      {territoryWords.localJobs[lang]} {localJobs.year}
                    </dt>
                    <dd>{headcountText(localJobs, lang)}</dd>
                  </div>
                )}
                {figures.map((one) => (
                  <div key={one.type}>
                    <dt>
                      {headlineText(one, lang).label} {one.type !== 'round' && one.facts[0]?.date}
                      {one.aidCents ? `(${aidNote(one, lang)})` : null}
                    </dt>
                    <dd>{headlineText(one, lang).value}</dd>
                  </div>
                ))}
              </dl>
            )}
          </li>
        );
      })}
    </ul>
  );
  return (
    <>
      {list}
      <FictitiousKey names={companies.map(({ actor }) => actor.name)} lang={lang} />
    </>
  );
}

/** The latest public rounds of the territory's companies. Each leads to its source. */
export async function rounds(visit: Visit): Promise<Highlight | null> {
  const { ctx, lang } = visit;
  const latest = await latestRounds(ctx, civilDay(ctx.now()), roundsShown);
  if (latest.length === 0) return null;
  const logos = await actorLogos(
    ctx,
    latest.map((one) => one.company.slug),
  );
  const body = (
    <ol class="home-rows">
      {latest.map(({ company: { slug, name, activeUntil }, fact }) => {
        const details = [
          formatPartialDate(fact.date, lang),
          fact.kind && factKinds[fact.kind][lang],
          fact.parties.map((one) => one.name).join(', '),
        ];
        return (
          <li key={fact.id}>
            <Logo name={name} logo={logos.get(slug)} />
            <div>
              <a href={visit.href(`/acteurs/${slug}`)}>{name}</a>
              <ClosedTag visit={visit} of={{ activeUntil }} />
              <p>{details.filter(Boolean).join(' · ')}</p>
            </div>
            {fact.cents !== null && (
              <a class="home-amount" href={visit.href(`/acteurs/${slug}/faits#fait-${fact.id}`)}>
                {factText(fact, lang)}
              </a>
            )}
          </li>
        );
      })}
    </ol>
  );
  const hasAmount = latest.some(({ fact }) => fact.euroCents !== null);
  const more = { path: '/acteurs/tableau#funding', label: highlightWords.largestRounds[lang] };
  return { title: highlightWords.rounds[lang], body, ...(hasAmount && { more }) };
}
