import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { paged } from '#kit/ui/paged.tsx';
import { summariesPath } from '#register/observatory/settings/summaries-path.rules.ts';
import { translationsPath, translationWords } from '#register/observatory/settings/translations.messages.ts';
import { untranslatedNames } from '#register/observatory/settings/translations.queries.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import type { FindCohorts } from '../directory/marks.rules.ts';
import { saveSummaries } from './actions.ts';
import { summaryRefusals, summaryWords } from './messages.ts';
import { readSummaries, waitingSummaries } from './queries.ts';
import { originalKey, type Summary, summariesPerPage, type Translation } from './rules.ts';

/** Links to the other modules' texts whose French changed after they were translated. */
export type FindOutdated = (
  visit: Visit,
) => Promise<readonly { readonly path: string; readonly label: string }[]>;

interface Shown {
  readonly outdated: Awaited<ReturnType<FindOutdated>>;
  readonly summaries: readonly Summary[];
  /** Those of the posted form. */
  readonly originals: readonly string[];
  readonly total: number;
  readonly nameCount: number;
  readonly links: VNode | null;
}

/** A posted form keeps its own rows, even if the list has changed since. */
async function load(
  visit: Visit,
  firsts: readonly FindCohorts[],
  findOutdated: FindOutdated,
): Promise<Shown> {
  actingOf(visit);
  const { ctx, lang } = visit;
  const waiting = await waitingSummaries(ctx, firsts);
  const { rows, links } = paged(visit, waiting, {
    label: translationWords.title[lang],
    size: summariesPerPage,
  });
  const originals = (await hiddenField(visit, 'originals')).split(' ', summariesPerPage);
  const ids = new Set(originals.map((key) => key.split('.')[0] ?? '').filter(isId));
  const posted = [...ids].map((id) => waiting.find((one) => one.id === id) ?? { id, reasons: [] });
  return {
    summaries: await readSummaries(ctx, posted.length > 0 ? posted : rows),
    originals,
    outdated: await findOutdated(visit),
    total: waiting.length,
    nameCount: (await untranslatedNames(ctx)).length,
    links,
  };
}

const onOneLine = (text: string | null): string | undefined => text?.replace(/\s+/g, ' ').trim();

function summaryField(
  { id, name, fr, en: stored, isOutdated, reasons }: Summary,
  lang: Lang,
): FormField<Translation> {
  const w = inLang(summaryWords, lang);
  const original = (
    <div class="translation-original">
      <strong>{w.french}</strong>
      <p lang="fr">{fr}</p>
      {isOutdated && (
        <span class="badge" data-tone="warning">
          {w.outdated}
        </span>
      )}
    </div>
  );
  const isConfirmed: FormField<boolean> = isOutdated
    ? ask.tick(w.stillRight).ifBlank(false).named(`confirmed-${id}`)
    : ask.fixed<boolean>(false);
  const fields = {
    original: ask.note(w.french, original).named(`fr-${id}`),
    en: ask.long(w.english, { max: 2000, lines: 3 }).ifBlank(null).named(`en-${id}`),
    isConfirmed,
  };
  const title = [name, ...reasons.map((one) => one[lang])].join(' · ');
  return ask.group(ask.section(title, fields, { kind: 'group' })).map<Translation>(
    (typed) => ({
      id,
      en: onOneLine(typed.en) === onOneLine(stored) ? null : typed.en,
      isConfirmed: typed.isConfirmed,
    }),
    (saved) => ({ ...saved, original: null }),
  );
}

const untranslatedQuery =
  'colonne=name&colonne=summary_fr&colonne=summary_en&summary_fr-vide=non&summary_en-vide=oui&visibility=public';

function SpreadsheetSteps({ visit: { href, lang } }: { visit: Visit }): VNode {
  const w = inLang(summaryWords, lang);
  return (
    <details>
      <summary>{w.inFile}</summary>
      <ol>
        <li>
          <a href={href(`/territoire/acteurs.xlsx?${untranslatedQuery}`)} data-turbo="false">
            {w.download}
          </a>
        </li>
        <li>{w.fill}</li>
        <li>
          <a href={href('/acteurs/imports/nouveau')}>{w.upload}</a>
        </li>
      </ol>
      <p>
        <a href={href(`/territoire/acteurs?${untranslatedQuery}`)}>{w.inTable}</a>
      </p>
    </details>
  );
}

/** /territoire/traductions. `firsts` name the organisations that are read abroad. */
export function summariesForm(firsts: readonly FindCohorts[], findOutdated: FindOutdated): ActScreens {
  return fieldScreens({
    load: (visit) => load(visit, firsts, findOutdated),
    fields: ({ lang }: Visit, { summaries }: Shown) => ({
      translations: ask.each(summaries, (one) => summaryField(one, lang)),
    }),
    page: (visit, { summaries, total, nameCount, links, outdated }) => {
      const w = inLang({ ...translationWords, ...summaryWords }, visit.lang);
      return {
        title: w.title,
        ...(total > 0 && { lead: w.lead(total) }),
        crumbs: [],
        before: (
          <>
            {outdated.map(({ path, label }) => (
              <p key={path}>
                <a href={visit.href(path)}>{label}</a>
              </p>
            ))}
            {nameCount > 0 && (
              <p>
                <a href={visit.href(translationsPath)}>
                  {w.filters} ({nameCount})
                </a>
              </p>
            )}
            {total > 0 && <SpreadsheetSteps visit={visit} />}
          </>
        ),
        closed: summaries.length === 0 ? w.none : null,
        hidden: { originals: summaries.map(originalKey).join(' ') },
        saved: { translations: summaries.map(({ id, en }) => ({ id, en, isConfirmed: false })) },
        button: w.save,
        after: links,
      };
    },
    act: (visit, { originals }, { values, key }) =>
      saveSummaries(visit, { ...values, originals, lang: visit.lang, key }),
    refusals: summaryRefusals,
    next: () => summariesPath,
  });
}
