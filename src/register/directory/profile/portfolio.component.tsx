import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { paged } from '#kit/ui/paged.tsx';
import type { ActorProfile } from '#register/actors/actors/actor.queries.ts';
import { backedCompanies, portraitFacts } from '#register/actors/company-facts/facts.queries.ts';
import { factWords } from '#register/actors/company-facts/messages.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import type { FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { listedActors, pageSize } from '#register/actors/search/list.queries.ts';
import { ActorCard } from '../directory/card.component.tsx';
import { readCardMarks } from '../directory/marks.queries.ts';
import type { CardMarks } from '../directory/marks.rules.ts';
import { overviewWords } from './messages.ts';

interface Portfolio {
  readonly total: number;
  /** One page of them. */
  readonly actors: readonly Actor[];
  readonly facts: ReadonlyMap<string, FactsByType>;
  readonly marks?: CardMarks;
  readonly links: VNode | null;
}

/** The companies whose public facts name this actor as an investor, lender or buyer, and those linked to it by « financé par ». */
export async function readPortfolio(visit: Visit, { actor, relations }: ActorProfile): Promise<Portfolio> {
  const { ctx, lang } = visit;
  const funded = relations
    .filter((one) => one.type === 'funded_by' && one.to.slug === actor.slug)
    .map((one) => one.from);
  const all = [...(await backedCompanies(ctx, actor.slug)), ...funded].sort((a, b) =>
    a.name.localeCompare(b.name, lang),
  );
  const slugs = [...new Set(all.map((one) => one.slug))];
  if (slugs.length === 0) return { total: 0, actors: [], facts: new Map(), links: null };
  const { rows, links } = paged(visit, slugs, {
    label: overviewWords.portfolio[lang],
    size: pageSize,
    parameter: 'portefeuille',
    anchor: 'portfolio',
  });
  return {
    total: slugs.length,
    actors: await listedActors(ctx, rows),
    facts: await portraitFacts(ctx, rows),
    marks: await readCardMarks(ctx, rows),
    links,
  };
}

interface Props {
  readonly visit: Visit;
  readonly actor: Actor;
  readonly portfolio: Portfolio;
  readonly logos: ReadonlyMap<string, StoredLogo>;
}

export function PortfolioSection({ visit, actor, portfolio, logos }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  if (portfolio.total === 0) return null;
  return (
    <section aria-labelledby="portfolio">
      <h2 id="portfolio">
        {actor.kind === 'investor' ? w.portfolio : factWords.backed[lang]}{' '}
        <small>({formatNumber(portfolio.total, lang)})</small>
      </h2>
      <ul class="cards">
        {portfolio.actors.map((one) => (
          <ActorCard
            key={one.slug}
            visit={visit}
            actor={one}
            logo={logos.get(one.slug)}
            marks={portfolio.marks}
            facts={portfolio.facts.get(one.slug)}
          />
        ))}
      </ul>
      {portfolio.links}
      <p class="profile-more">{w.portfolioNote}</p>
    </section>
  );
}
