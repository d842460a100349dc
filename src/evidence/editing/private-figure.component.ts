// The figure form, for a module that keeps the figure itself and does not publish it.
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Figure, Source } from '../core/figure.rules.ts';
import { entryRefusals, entryWords } from '../core/forms.messages.ts';
import type { FigureEntry } from '../core/forms.rules.ts';
import type { Measured } from '../core/percentage.rules.ts';
import { sourceBy } from './fields.component.ts';
import { figureFields } from './figure-fields.component.ts';

interface Target {
  readonly indicator: Measured;
  /** Those that may be chosen. */
  readonly sources: readonly Source[];
  readonly corrected: Figure | undefined;
}

export function privateFigureFields({
  indicator,
  sources,
  corrected,
}: Target): FormField<FigureEntry<Measured>> {
  const formerTitle = corrected?.source?.title.fr;
  return figureFields(ask.fixed(indicator), { sources, isPrivate: true, formerTitle });
}

/** The corrected figure with its source described, or a blank one that `author` covers and publishes. */
export function privateFigureValues({ indicator, corrected }: Target, author: string): FigureEntry<Measured> {
  if (corrected) return { ...corrected, indicator, source: null, newSource: corrected.source };
  return {
    indicator,
    value: null,
    precision: 'exact',
    unit: null,
    text: null,
    unknownReason: null,
    // Null would tick « no date ».
    asOf: '',
    perimeter: { fr: author, en: author },
    source: null,
    newSource: sourceBy(author),
    mark: 'S',
    standing: 'equal',
    note: null,
  };
}

/** A new source has the figure's id. */
export function privateFigureOf(
  { indicator, source, newSource, ...entry }: FigureEntry<Measured>,
  ids: Pick<Figure, 'id' | 'indicatorId' | 'replaces'>,
): Figure {
  if (!newSource) return { ...ids, ...entry, replacedBy: null, source };
  const { publisher, title, url, published, note = null } = newSource;
  const described = { id: ids.id, key: ids.id, publisher, title, url, published, note };
  return { ...ids, ...entry, replacedBy: null, source: described };
}

export const privateFigureRefusals = entryRefusals;
export const privateFigureWords = {
  correctFigure: entryWords.correctFigure,
  saveFigure: entryWords.saveFigure,
};
