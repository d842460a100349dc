// What is asked to open a candidature.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, RuleFault } from '#kit/fields/form-field.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { CallContent, CallIndicator } from '../../model/call-content.rules.ts';
import type { TerritoryFault } from '../../model/territory.rules.ts';
import { openingWords as w } from '../candidatures/messages.ts';
import { figureText, saidFigure } from '../dossier/figures/figure.component.tsx';
import type { OfferedFigure } from '../dossier/figures/queries.ts';
import {
  changesAim,
  type Opening,
  readAim,
  type SummaryFigure,
  summaryMax,
  type TypedAim,
} from './form.rules.ts';

export const openingRefusals: Pick<typeof w, keyof typeof w & Uppercase<string>> = w;

/** What is asked for, where the call gives several things, and where. What is the same as `saved` is not checked again. */
export function aimField(call: CallContent, lang: Lang, saved?: TypedAim): FormField<TypedAim> {
  const { variants } = call;
  const hints = new Set(variants.map((one) => (one.abroad ? w.abroadHint : w.territoryHint)[lang]));
  return ask
    .group<TypedAim>({
      variant: ask
        .one(w.variant, variants, ({ key, name }) => ({ value: key, label: name[lang] }), {
          prompt: w.noVariant,
        })
        .asText()
        .ifBlank(variants.length > 1 ? '' : null)
        .askedIf(variants.length > 1),
      territory: ask.long(w.territory, { hint: [...hints].join(' ') || w.territoryHint, lines: 2 }).asText(),
    })
    .check((typed) => (!saved || changesAim(typed, saved)) && aimFaults(typed, call, lang));
}

/** Each territory that is not understood is named in its own sentence. */
function aimFaults(typed: TypedAim, call: CallContent, lang: Lang): RuleFault[] {
  const read = readAim(typed, call);
  return (read.ok ? [] : read.refusals).map(({ territory, ...fault }) =>
    territory ? { ...fault, sentence: territorySentence(territory, lang) } : fault,
  );
}

function territorySentence({ typed, choices }: TerritoryFault, lang: Lang): string {
  const { territoryUnknown, territorySeveral } = inLang(w, lang);
  const codes = choices.slice(0, 6).map((one) => `${one.code} (${one.name})`);
  return choices.length === 0 ? territoryUnknown(typed) : territorySeveral(typed, codes.join(', '));
}

/** A value is never offered without who said it and when. */
function figureChoice(figure: OfferedFigure, lang: Lang): Choice {
  const origin = `${figure.source?.publisher ?? '?'}, ${formatPartialDate(figure.asOf, lang)}`;
  return { value: figure.id, label: `${figureText(saidFigure(figure), lang)} (${origin})` };
}

/** A figure, which the action checks, or the reason why there is none. */
function indicatorField(
  { key, name }: CallIndicator,
  figures: readonly OfferedFigure[],
): FormField<SummaryFigure> {
  const hasFigures = figures.length > 0;
  const fields = {
    figure: ask
      .one(w.figure, figures, figureChoice, { prompt: w.noFigure })
      .asText()
      .named(`figure-${key}`)
      .askedIf(hasFigures),
    reason: ask
      .text(hasFigures ? w.reason : w.reasonAlone, { max: 2000 })
      .asText()
      .named(`reason-${key}`),
  };
  return ask
    .group(ask.section(name, fields, { kind: 'group' }))
    .check(
      ({ figure, reason }) => figure === '' && reason === '' && { field: 'reason', code: 'FIGURE_OR_REASON' },
    )
    .map(({ figure, reason }) => ({
      indicator: key,
      figureId: figure || null,
      blankReason: figure === '' ? reason.slice(0, 2000) : null,
    }));
}

/** For each indicator, the figures of evidence. */
export type OfferedFigures = ReadonlyMap<string, readonly OfferedFigure[]>;

function summaryField({ indicators }: CallContent, offered: OfferedFigures): FormField<Opening['summary']> {
  const figures = ask.each(indicators, (one) => indicatorField(one, offered.get(one.key) ?? []));
  return ask.group({
    ...ask.section(w.indicators, { figures }, { hint: w.indicatorsLead }),
    text: ask
      .long(w.summary, { hint: w.summaryHint, lines: 14, max: summaryMax })
      .codes({ REQUIRED: 'SUMMARY_REQUIRED', TOO_LONG: 'SUMMARY_TOO_LONG' })
      .named('summary'),
  });
}

interface OpeningAnswers extends Pick<Opening, 'carrier' | 'summary'> {
  readonly titleFr: string;
  readonly titleEn: string | null;
  readonly aim: TypedAim;
  readonly aboutFr: string;
  readonly aboutEn: string;
}

export function openingFields(
  call: CallContent,
  offered: OfferedFigures,
  lang: Lang,
): FormField<OpeningAnswers> {
  const tooLong = { TOO_LONG: 'ABOUT_TOO_LONG' };
  return ask.group<OpeningAnswers>({
    titleFr: ask.text(w.titleFr, { hint: w.titleFrHint, max: 150 }),
    titleEn: ask.text(w.titleEn, { max: 150 }).optional(),
    carrier: ask.text(w.carrier, { hint: w.carrierHint, max: 150 }),
    aim: aimField(call, lang),
    aboutFr: ask.long(w.aboutFr, { max: 2000 }).codes(tooLong).or(''),
    aboutEn: ask.long(w.aboutEn, { max: 2000 }).codes(tooLong).or(''),
    summary: call.parameters.summaryFirst ? summaryField(call, offered) : ask.fixed(null),
  });
}
