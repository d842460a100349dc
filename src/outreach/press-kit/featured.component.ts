import { summaryIn } from '#register/public.ts';
import { sectorAndTown } from '../core/display.component.tsx';
import { delegatesOf } from '../core/model.rules.ts';
import { standText } from './blocks.component.ts';
import type { PressKit } from './document.component.ts';

interface Featured {
  readonly name: string;
  readonly path?: string;
  readonly detail?: string | null;
  readonly pitch?: ReturnType<typeof summaryIn>;
  readonly logo?: { readonly sha256: string } | undefined;
}

/** The companies that the kit leads with. */
export function featuredIn({ visit: { lang }, known, network }: PressKit): Featured[] {
  const { mission, cohort, champions, portraits, logos } = known;
  const local = champions.length > 0 ? champions : portraits.map((one) => one.actor);
  return [
    ...(cohort || network.companies.length === 0 ? local : []).map((actor) => ({
      name: actor.name,
      path: `/acteurs/${actor.slug}`,
      detail: [sectorAndTown(actor, lang), standText(mission, { key: actor.slug, siren: actor.siren }, lang)]
        .filter(Boolean)
        .join(' · '),
      pitch: summaryIn(actor, lang),
      logo: logos.get(actor.slug),
    })),
    ...network.companies.map(({ name, url, commune, pitch }) => ({
      name,
      path: url,
      detail: commune,
      pitch: pitch ? summaryIn({ summary: pitch }, lang) : null,
    })),
    ...(mission ? delegatesOf(mission).filter((one) => !one.actor) : []).map((one) => ({
      name: one.name,
      detail: standText(mission, one, lang),
    })),
  ];
}
