import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { asMinimum, lowerBoundWords } from '#register/public.ts';
import { lacksPerimeter } from '../model/member.rules.ts';
import { definitionTexts, measureName, networkWords, valueText } from '../model/messages.ts';
import type { Definition, Measure } from '../model/summary.rules.ts';
import { nationalWords, singularNames } from './messages.ts';
import { isKeyFigure, type Network } from './network.rules.ts';
import { shownMeasures } from './table.component.tsx';

interface Props {
  readonly lang: Lang;
  readonly network: Network;
}

function isSingular(count: number, lang: Lang): boolean {
  return lang === 'fr' ? count < 2 : count === 1;
}

/** The large figures. Each says how many territories it covers, and whether it adds unlike years or definitions. */
export function Totals({ lang, network }: Props): VNode | null {
  const { territories, totals, years } = network;
  if (territories.length === 0) return null;
  const w = inLang(nationalWords, lang);
  return (
    <ul class="network-totals" aria-label={w.totals}>
      <li>
        <strong>{formatNumber(territories.length, lang)}</strong>{' '}
        <span>{territories.length === 1 ? singularNames.territories[lang] : w.territories}</span>
      </li>
      {shownMeasures.map((measure) => {
        const { value, figureYears, definitions, known, inBrackets, territories: covered } = totals[measure];
        if (value === null || !isKeyFigure(network, measure)) return null;
        const notes = [
          w.covers(covered, territories.length),
          measure !== 'raised' &&
            figureYears &&
            networkWords.years[lang](figureYears.first, figureYears.last),
          definitions.length > 1 && w.mixed,
          known !== null && !definitions.includes('declared') && counted(known, lang, 'organisation'),
        ];
        return (
          <li key={measure}>
            <strong>
              {inBrackets && <small>{lowerBoundWords.atLeast[lang]} </small>}
              {valueText(measure, value, lang)}
            </strong>{' '}
            <span>
              {measure !== 'raised' && isSingular(value, lang)
                ? singularNames[measure][lang]
                : measureName(measure, years.raised, lang)}
            </span>{' '}
            <a href="#definitions">{notes.filter(Boolean).join(', ')}</a>
          </li>
        );
      })}
    </ul>
  );
}

/** It names its territories when others use another definition, or when they each have their own source. */
function definitionText({ lang, network }: Props, measure: Measure, definition: Definition): string {
  const w = inLang(nationalWords, lang);
  const text = definitionTexts[definition][lang];
  if (network.totals[measure].definitions.length === 1 && definition !== 'declared') return text;
  const names = network.territories.flatMap(({ name, figures: { [measure]: total } }) => {
    if (total?.definition !== definition) return [];
    return total.source ? w.withSource(name[lang], total.source) : name[lang];
  });
  return `${text} ${w.usedBy(names.join(', '))}`;
}

export function Definitions({ lang, network }: Props): VNode | null {
  const { totals, years, withoutSiren } = network;
  const w = inLang(nationalWords, lang);
  const known = shownMeasures.filter((measure) => totals[measure].value !== null);
  if (known.length === 0) return null;
  const unbounded = network.territories.flatMap(({ member, name }) =>
    lacksPerimeter(member) ? name[lang] : [],
  );
  return (
    <>
      <dl class="facts">
        {known.map((measure) => {
          const { definitions, known: count, value, inBrackets } = totals[measure];
          const sentences = [
            ...definitions.map((one) => definitionText({ lang, network }, measure, one)),
            ...(value === null || isKeyFigure(network, measure)
              ? []
              : [w.partialTotal(asMinimum(valueText(measure, value, lang), { inBrackets }, lang))]),
            ...(count === null ? [] : [w.knownFor(formatNumber(count, lang))]),
          ];
          return (
            <Fact key={measure} term={measureName(measure, years.raised, lang)}>
              {sentences.map((text) => (
                <div key={text}>{text} </div>
              ))}
            </Fact>
          );
        })}
      </dl>
      <p>
        {w.once(formatNumber(totals.companies.duplicates, lang))}{' '}
        {w.withoutSiren(formatNumber(withoutSiren, lang))}
      </p>
      {unbounded.length > 0 && <p>{w.noPerimeter(unbounded.join(', '))}</p>}
      <p>{w.sources}</p>
    </>
  );
}
