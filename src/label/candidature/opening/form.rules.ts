import type { Said } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { slugWords } from '#kit/base/slug-of.ts';
import type { Fault } from '#kit/http/form.ts';
import type { NamedTerritory } from '#register/public.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import {
  type PlaceAbroad,
  readPlaceAbroad,
  readTerritories,
  type TerritoryFault,
} from '../../model/territory.rules.ts';

/** For one indicator of a summary: a figure of evidence, or why there is none (LBL-07). */
export interface SummaryFigure {
  readonly indicator: string;
  readonly figureId: string | null;
  readonly blankReason: string | null;
}

/** What the team says to open a candidature. `summary` is null where the call asks for none. */
export interface Opening {
  readonly title: { readonly fr: string; readonly en: string };
  readonly carrier: string;
  /** Shown on its public page. */
  readonly about?: Said;
  /** The key of what it asks to become; null where the call names nothing. */
  readonly variant: string | null;
  /** Empty for a candidature abroad. */
  readonly territories: readonly NamedTerritory[];
  readonly abroad: PlaceAbroad | null;
  readonly summary: { readonly text: string; readonly figures: readonly SummaryFigure[] } | null;
}

type OpeningFault = Fault & { readonly territory?: TerritoryFault };

/** The longest summary, in characters: about two pages. */
export const summaryMax = 8_000;

export type Aim = Pick<Opening, 'variant' | 'territories' | 'abroad'>;

/** As they were typed. The variant is null where the call leaves no choice. */
export type TypedAim = { readonly variant: string | null; readonly territory: string };

/** What is asked for and where: the variant says how the place is read. */
export function readAim(typed: TypedAim, { variants }: CallContent): Result<Aim, OpeningFault> {
  const chosen = variants.length === 1 ? variants[0] : variants.find((one) => one.key === typed.variant);
  if (!chosen && variants.length > 0) return refuse({ field: 'variant', code: 'VARIANT_REQUIRED' });
  const variant = chosen?.key ?? null;
  const field = 'territory';
  if (chosen?.abroad) {
    const abroad = readPlaceAbroad(typed.territory);
    return abroad ? ok({ variant, territories: [], abroad }) : refuse({ field, code: 'CITY_REQUIRED' });
  }
  const read = readTerritories(typed.territory);
  if (!read.ok)
    return refuse(...read.refusals.map((territory) => ({ field, code: 'TERRITORY_UNKNOWN', territory })));
  if (read.value.length === 0) return refuse({ field, code: 'TERRITORY_REQUIRED' });
  return ok({ variant, territories: read.value, abroad: null });
}

/** The aim of a form that was read without a fault. */
export function checkedAim(typed: TypedAim, call: CallContent): Aim {
  const read = readAim(typed, call);
  return present(read.ok ? read.value : null, 'the form checks the aim');
}

export function changesAim(typed: TypedAim, saved: TypedAim): boolean {
  return (['variant', 'territory'] as const).some(
    (name) => typed[name] !== null && typed[name].replaceAll('\r', '') !== saved[name],
  );
}

/**
 * The address of a candidature: whose it is, then its title, so that what one organisation opens never shows in the addresses that
 * another one is given.
 */
export function candidatureSlug(
  organisation: string,
  titleFr: string,
  words: (text: string) => string = slugWords,
): string {
  const title = words(titleFr);
  const whole =
    title === organisation || title.startsWith(`${organisation}-`) ? title : `${organisation}-${title}`;
  return whole.slice(0, 120).replace(/-+$/, '');
}
