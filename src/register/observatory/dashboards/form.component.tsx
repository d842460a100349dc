import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { memoizedMarkup } from '#kit/cache/memoized-markup.ts';
import type { Visit } from '#kit/http/visit.ts';
import { HiddenFields } from '#kit/lists/hidden-fields.tsx';
import { filterParameters } from '#register/actors/model/filters.rules.ts';
import { picturePaths } from '#register/actors/model/pictures.rules.ts';
import type { Board } from './dashboard.queries.ts';
import { dashboardWords } from './messages.ts';
import type { Places } from './perimeters.queries.ts';
import type { Perimeter } from './request.rules.ts';

type FormProps = {
  visit: Visit;
  board: Board;
  years: readonly number[];
  views: readonly { readonly token: string; readonly name: Perimeter['name']; readonly query: string }[];
};

/** Where and when: one form sent by GET, so that a dashboard can be kept as an address; it keeps the other filters. */
export function DashboardForm({ visit, board, years, views }: FormProps) {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const { asked, perimeter } = board;
  return (
    <form
      class="graph-form"
      method="get"
      action={visit.href(picturePaths.dashboard)}
      aria-label={w.perimeter}
    >
      <HiddenFields parameters={filterParameters(asked)} />
      <div class="row">
        <div class="field">
          <label for="perimetre">{w.perimeter}</label>
          <PerimeterSelect visit={visit} name="perimetre" places={board.places} chosen={perimeter.token} />
        </div>
        <div class="field">
          <label for="annee">{w.year}</label>
          <select id="annee" name="annee">
            {years.map((year) => (
              <option key={year} value={year} selected={year === board.year}>
                {year}
              </option>
            ))}
          </select>
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.apply}
        </button>
      </div>
      {views.length > 0 && (
        <p>
          {w.views}{' '}
          {views.map((one, rank) => (
            <>
              {rank > 0 && ', '}
              <a key={one.token} href={visit.href(`${picturePaths.dashboard}?${one.query}`)}>
                {one.name[lang]}
              </a>
            </>
          ))}
        </p>
      )}
    </form>
  );
}

type SelectProps = {
  visit: Visit;
  name: string;
  places: Places;
  chosen: string;
};

/** The perimeters where somebody is listed. */
function PerimeterSelect({ visit, name, places, chosen }: SelectProps) {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const option = (one: Perimeter) => (
    <option key={one.token} value={one.token} selected={one.token === chosen}>
      {w.option(one.name[lang], formatNumber(one.count, lang))}
    </option>
  );
  const towns = memoizedMarkup(
    ['towns', lang, chosen, places.communes.map(({ token, name, count }) => [token, name[lang], count])],
    () => places.communes.map(option),
  );
  return (
    <select id={name} name={name}>
      {option(places.territory)}
      {option(places.register)}
      {places.each.length > 0 && (
        <optgroup label={w.groups}>
          {places.epcis !== null && option(places.epcis)}
          {places.each.map(option)}
        </optgroup>
      )}
      {places.communes.length > 0 && <optgroup label={w.towns} dangerouslySetInnerHTML={towns} />}
    </select>
  );
}
