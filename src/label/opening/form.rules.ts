import { z } from 'zod';
import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { slugWords } from '#kit/base/slug-of.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import type { NamedTerritory } from '#register/public.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import {
  type PlaceAbroad,
  readPlaceAbroad,
  readTerritories,
  type TerritoryFault,
} from '../model/territory.rules.ts';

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

export type OpeningFault = Fault & { readonly territory?: TerritoryFault };

/** The longest summary, in characters: about two pages. */
export const summaryMax = 8_000;

const line = z.string().trim().min(1, 'REQUIRED').max(150, 'TOO_LONG');
const about = z.string().trim().max(2000, 'ABOUT_TOO_LONG').prefault('');
const named = z.object({
  titleFr: line.prefault(''),
  titleEn: z.string().trim().max(150, 'TOO_LONG').prefault(''),
  aboutFr: about,
  aboutEn: about,
  carrier: line.prefault(''),
});

/** Reads the form of an opening: every fault at once, each at its field. */
export function readOpening(form: Form, call: CallContent): Result<Opening, OpeningFault> {
  const names = named.safeParse(form.values);
  const aim = readAim(form, call);
  const summary = call.parameters.summaryFirst ? readSummary(form, call) : null;
  const faults: OpeningFault[] = [
    ...(names.success
      ? []
      : names.error.issues.map((one) => ({ field: String(one.path[0]), code: one.message }))),
    ...(aim.ok ? [] : aim.refusals),
    ...(summary === null || summary.ok ? [] : summary.refusals),
  ];
  if (faults.length > 0 || !names.success || !aim.ok) return { ok: false, refusals: faults };
  const { titleFr, titleEn, carrier, aboutFr, aboutEn } = names.data;
  return ok({
    ...{ title: { fr: titleFr, en: titleEn || titleFr }, carrier, ...aim.value },
    ...((aboutFr || aboutEn) && { about: { fr: aboutFr, en: aboutEn || aboutFr } }),
    summary: summary?.ok ? summary.value : null,
  });
}

export type Aim = Pick<Opening, 'variant' | 'territories' | 'abroad'>;

/** What is asked for and where: the variant says how the place is read. */
export function readAim(form: Form, { variants }: CallContent): Result<Aim, OpeningFault> {
  const chosen =
    variants.length === 1 ? variants[0] : variants.find((one) => one.key === form.text('variant'));
  if (!chosen && variants.length > 0) return refuse({ field: 'variant', code: 'VARIANT_REQUIRED' });
  const variant = chosen?.key ?? null;
  const field = 'territory';
  if (chosen?.abroad) {
    const abroad = readPlaceAbroad(form.text(field));
    return abroad ? ok({ variant, territories: [], abroad }) : refuse({ field, code: 'CITY_REQUIRED' });
  }
  const read = readTerritories(form.text(field));
  if (!read.ok)
    return refuse(...read.refusals.map((territory) => ({ field, code: 'TERRITORY_UNKNOWN', territory })));
  if (read.value.length === 0) return refuse({ field, code: 'TERRITORY_REQUIRED' });
  return ok({ variant, territories: read.value, abroad: null });
}

function readSummary(form: Form, call: CallContent): Result<NonNullable<Opening['summary']>, OpeningFault> {
  const text = form.text('summary');
  const faults: OpeningFault[] = [];
  if (text === '') faults.push({ field: 'summary', code: 'SUMMARY_REQUIRED' });
  if (text.length > summaryMax) faults.push({ field: 'summary', code: 'SUMMARY_TOO_LONG' });
  const figures = call.indicators.map(({ key }) => {
    const figureId = form.text(`figure-${key}`);
    const reason = form.text(`reason-${key}`);
    if (figureId === '' && reason === '') faults.push({ field: `reason-${key}`, code: 'FIGURE_OR_REASON' });
    return {
      indicator: key,
      figureId: figureId === '' ? null : figureId,
      blankReason: figureId === '' ? reason.slice(0, 2_000) : null,
    };
  });
  return faults.length > 0 ? { ok: false, refusals: faults } : ok({ text, figures });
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
