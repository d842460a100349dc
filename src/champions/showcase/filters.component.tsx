import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { shortlistFields } from '#register/parts.tsx';
import { countryName, headlineWords, needFilterLabels, needLabels, sectorsOf } from '#register/public.ts';
import { showcaseWords } from './messages.ts';
import { type Champion, type Filters, isFiltered, sorts } from './rules.ts';

interface FormProps {
  readonly visit: Visit;
  readonly cohort: string | null;
  readonly champions: readonly Champion[];
  readonly filters: Filters;
}

type Option = readonly [value: string, label: string];

type Facet = readonly [name: Exclude<keyof Filters, 'q' | 'sort'>, options: Option[]];

function facetsOf(champions: readonly Champion[], lang: Lang): Facet[] {
  const offered = <Value extends string>(
    of: (one: Champion) => readonly Value[],
    label: (value: Value) => string,
  ): Option[] =>
    [...new Set(champions.flatMap(of))]
      .map((value): Option => [value, label(value)])
      .sort((a, b) => a[1].localeCompare(b[1], lang));
  const sectors = new Map(
    champions.flatMap(({ actor }) => sectorsOf(actor)).map((one) => [one.code, one.name[lang]]),
  );
  return [
    [
      'need',
      offered(
        ({ needs }) => needs.map((one) => one.kind),
        (kind) => needLabels[kind][lang],
      ),
    ],
    [
      'partnerCountry',
      offered(
        ({ needs }) => needs.flatMap((one) => one.countries),
        (code) => countryName(code, lang),
      ),
    ],
    [
      'domain',
      offered(
        ({ actor }) => sectorsOf(actor).map((one) => one.code),
        (code) => sectors.get(code) ?? code,
      ),
    ],
    [
      'commune',
      offered(
        ({ actor }) => (actor.commune === null ? [] : [actor.commune]),
        (name) => name,
      ),
    ],
    [
      'country',
      offered(
        (one) => one.countries,
        (code) => countryName(code, lang),
      ),
    ],
  ];
}

const shortListMax = 5;

/** Sent by GET, so that a filtered list has an address. It offers only the values that the cohort has. */
export function FilterForm({ visit, cohort, champions, filters }: FormProps): VNode | null {
  const isInUse = isFiltered(filters) || filters.sort !== 'name';
  if (champions.length <= shortListMax && !isInUse) return null;
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  const labels = { ...w, need: needFilterLabels.need[lang], partnerCountry: needFilterLabels.country[lang] };
  const facets = facetsOf(champions, lang);
  const sortNames = {
    ...inLang(headlineWords, lang),
    name: filters.q === '' ? w.name : w.relevance,
    growth: w.growth,
  };
  return (
    <details class="showcase-search" open={isInUse}>
      <summary>{w.filters}</summary>
      <form
        class="showcase-filters"
        method="get"
        action={visit.href('/champions#entreprises')}
        aria-label={w.filters}
      >
        {cohort && <input type="hidden" name="cohort" value={cohort} />}
        {shortlistFields(visit).map(([name, value]) => (
          <input key={value} type="hidden" name={name} value={value} />
        ))}
        <div class="field">
          <label for="showcase-q">{w.q}</label>
          <input id="showcase-q" name="q" type="search" maxlength={100} value={filters.q} />
        </div>
        {facets.map(
          ([name, options]) =>
            (options.length > 0 || filters[name] !== '') && (
              <Select
                key={name}
                name={name}
                label={labels[name]}
                chosen={filters[name]}
                options={[['', w.any], ...options]}
              />
            ),
        )}
        <Select
          name="sort"
          label={w.sort}
          chosen={filters.sort}
          options={sorts.map((one) => [one, sortNames[one]])}
        />
        <button class="button" type="submit">
          {w.apply}
        </button>
      </form>
    </details>
  );
}

type SelectProps = { name: string; label: string; chosen: string; options: readonly Option[] };

function Select({ name, label, chosen, options }: SelectProps): VNode {
  // An address may ask for a value that this cohort lacks: the form shows why the list is empty.
  const all = options.some(([value]) => value === chosen) ? options : [...options, [chosen, chosen]];
  return (
    <div class="field">
      <label for={`showcase-${name}`}>{label}</label>
      <select id={`showcase-${name}`} name={name}>
        {all.map(([value, text]) => (
          <option key={value} value={value} selected={value === chosen}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}
