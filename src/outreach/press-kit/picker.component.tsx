import type { JSX } from 'preact';
import type { Cohort } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { paged } from '#kit/ui/paged.tsx';
import { all } from './blocks.component.ts';
import { cohortPortraitsMax, type PressFacts } from './queries.ts';

interface PickerProps {
  readonly visit: Visit;
  readonly cohorts: readonly Cohort[];
  readonly facts: PressFacts;
  /** The slugs of the companies that are presented. */
  readonly shown: readonly string[];
}

export function CohortPicker({ visit, cohorts, facts: { cohort }, shown }: PickerProps): JSX.Element {
  const w = inLang(all, visit.lang);
  const { rows, links } = paged(visit, cohort?.members ?? [], { label: w.companies, size: 150 });
  const elsewhere = shown.filter(
    (slug) => visit.url.searchParams.has('entreprise', slug) && !rows.some((one) => one.slug === slug),
  );
  return (
    <>
      {cohorts.length > 0 && (
        <details class="no-print">
          <summary>{w.presentCohort}</summary>
          <ul class="stack" data-gap="small">
            {cohorts.map(({ slug, title }) => (
              <li key={slug}>
                <a href={visit.href(`${visit.path}?cohorte=${slug}`)}>{title[visit.lang]}</a>
              </li>
            ))}
          </ul>
        </details>
      )}
      {cohort && rows.length > 0 && (
        <details class="no-print" open={visit.url.searchParams.has('page')}>
          <summary>{w.pickCompanies}</summary>
          <form class="form" method="get" action={visit.href(visit.path)}>
            <input type="hidden" name="cohorte" value={cohort.slug} />
            {elsewhere.map((slug) => (
              <input key={slug} type="hidden" name="entreprise" value={slug} />
            ))}
            <fieldset>
              <legend>{w.companies}</legend>
              <p class="field-hint">{w.atMost(cohortPortraitsMax)}</p>
              {rows.map(({ slug, name }) => (
                <div key={slug} class="choice">
                  <input
                    id={`pick-${slug}`}
                    type="checkbox"
                    name="entreprise"
                    value={slug}
                    checked={shown.includes(slug)}
                  />
                  <label for={`pick-${slug}`}>{name}</label>
                </div>
              ))}
            </fieldset>
            {links}
            <div class="form-actions">
              <button type="submit" class="button">
                {w.present}
              </button>
            </div>
          </form>
        </details>
      )}
    </>
  );
}
