import type { VNode } from 'preact';
import { type Lang, untranslated } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { figureWithUnit, type IndicatorFigures, isUnknown, mayStandAlone } from '../core/figure.rules.ts';
import { figurePageWords } from '../core/messages.ts';
import { FigureValue, RivalFigures } from './figure.component.tsx';

/** One value, or all the rival ones. Values of different perimeters would mislead without them, so they are only counted. */
function valuesText({ indicator, figures }: IndicatorFigures, lang: Lang): string {
  const isShown =
    figures.length > 1
      ? indicator.reading === 'rivals'
      : figures.every((one) => mayStandAlone(one) || isUnknown(one));
  if (!isShown) return figurePageWords.valueCount[lang](figures.length);
  const values = figures.map((one) => figureWithUnit(one, indicator, lang));
  return [...new Set(values)].join(' · ');
}

/** An indicator's name and values, which open onto their definition, perimeter, source and date. */
export function IndicatorLine({
  visit,
  indicator,
  figures,
}: IndicatorFigures & { visit: Visit }): VNode | null {
  const { lang } = visit;
  const [first] = figures;
  if (!first) return null;
  const title = (
    <>
      {indicator.name[lang]} <strong>{valuesText({ indicator, figures }, lang)}</strong>
    </>
  );
  return (
    <Fold title={title} compact>
      <p lang={untranslated(indicator.definition, lang)}>{indicator.definition[lang]}</p>
      {figures.length > 1 ? (
        <RivalFigures visit={visit} indicator={indicator} figures={figures} level={3} open />
      ) : (
        <FigureValue visit={visit} indicator={indicator} figure={first} open />
      )}
    </Fold>
  );
}
