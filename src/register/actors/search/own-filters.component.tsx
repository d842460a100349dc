import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { boundWords, type OwnFacet } from '../model/own-filters.rules.ts';

/** The filter on one of the territory's public columns, or on its own kinds. */
export function OwnFacetFields({ facet, lang }: { facet: OwnFacet; lang: Lang }): VNode | null {
  const { key, label, input, applied } = facet;
  const choices =
    key === 'country'
      ? facet.choices.toSorted((a, b) => a.label[lang].localeCompare(b.label[lang], lang))
      : facet.choices;
  if (input === 'choices' && choices.length === 0) return null;
  const texts = {
    choices: [],
    range: (['min', 'max'] as const).map((end) => [
      `${key}.${end}`,
      `${label[lang]} (${boundWords[end][lang]})`,
    ]),
    text: [[key, { fr: 'Contient', en: 'Contains' }[lang]]],
  }[input];
  return (
    <details class="facet" open={applied.length > 0}>
      <summary>{label[lang]}</summary>
      <fieldset>
        <legend class="visually-hidden">{label[lang]}</legend>
        {texts.map(([name, text]) => (
          <div class="field" key={name}>
            <label for={name}>{text}</label>
            <input
              type="text"
              id={name}
              name={name}
              maxlength={150}
              value={applied.find((one) => one[0] === name)?.[1] ?? ''}
            />
          </div>
        ))}
        {choices.length > 0 && (
          <ul class="facet-values">
            {choices.map(({ code, label: name, count }) => (
              <li key={code} class="choice">
                <input
                  type="checkbox"
                  id={`${key}-${code}`}
                  name={key}
                  value={code}
                  checked={applied.some(([, value]) => value === code)}
                />
                <label for={`${key}-${code}`}>
                  {name[lang]} <span class="facet-count">{formatNumber(count, lang)}</span>
                </label>
              </li>
            ))}
          </ul>
        )}
      </fieldset>
    </details>
  );
}
