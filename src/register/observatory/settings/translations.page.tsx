import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { choiceNameMax } from '#register/actors/fields/names.rules.ts';
import { countUntranslatedSummaries } from '#register/actors/search/summaries.queries.ts';
import { summariesPath } from './summaries-path.rules.ts';
import { taxonomyPath } from './terms.page.tsx';
import { saveTranslations, translationField } from './translations.actions.ts';
import { translationRefusals, translationsPath, translationWords } from './translations.messages.ts';
import { type OwnName, ownNames, untranslatedNames } from './translations.queries.ts';

function mayTranslate({ ctx, viewer }: Visit): boolean {
  return !!ctx.territory && may(viewer, taxonomyPermissions, 'taxonomy.keep', ctx.territory.id);
}

/** Undefined where the post does not have the name. */
type English = string | null | undefined;

function fieldsOf(names: readonly OwnName[], lang: Lang): Record<string, FormField<English>> {
  const w = inLang(translationWords, lang);
  const fields = names.map((name) => {
    const hint = name.type === 'choice' ? w.choice(name.column?.[lang] ?? '') : w[name.type];
    const field = ask
      .text(name.fr, { hint, max: choiceNameMax })
      .check((text) => name.type !== 'column' && /[;|]/.test(text) && 'SEPARATOR_IN_NAME')
      .ifBlank(null)
      .ifSent();
    return [translationField(name), field];
  });
  return Object.fromEntries(fields);
}

const unfoldedMax = 20;

export const translationsForm: DeclaredForm<readonly OwnName[]> = fieldForm({
  load: async (visit: Visit) => found(mayTranslate(visit) ? await ownNames(visit.ctx) : null),
  fields: ({ lang }: Visit, names: readonly OwnName[]) => {
    const missing = names.filter(({ en }) => en === null);
    const done = names.filter(({ en }) => en !== null);
    return {
      ...ask.section(
        translationWords.missing[lang](missing.length),
        fieldsOf(missing, lang),
        missing.length > unfoldedMax ? { kind: 'group', folded: 'always' } : {},
      ),
      ...ask.section(translationWords.done, fieldsOf(done, lang), { kind: 'group', folded: 'always' }),
    };
  },
  form: ({ lang }, names) => ({
    path: taxonomyPath,
    intro: translationWords.lead[lang],
    hidden: { act: 'translations' },
    saved: Object.fromEntries(names.map((name) => [translationField(name), name.en])),
    button: translationWords.save[lang],
  }),
  act: ({ ctx }, _, { values, key }) => {
    const given = Object.entries(values).flatMap(([name, en]) =>
      en === undefined ? [] : [[name, en] as const],
    );
    return saveTranslations(ctx, new Map(given), key);
  },
  refusals: translationRefusals,
  back: () => translationsPath,
});

async function summariesLine(visit: Visit): Promise<VNode | null> {
  const count = (await countUntranslatedSummaries(visit.ctx)).get('fr') ?? 0;
  if (count === 0) return null;
  const w = inLang(translationWords, visit.lang);
  return (
    <p>
      {w.summaries(count)} <a href={visit.href(summariesPath)}>{w.translateSummaries}</a>
    </p>
  );
}

/** For the team, once the territory has names of its own or summaries to translate. */
export async function translationsSection(visit: Visit): Promise<VNode | null> {
  if (!mayTranslate(visit)) return null;
  const [names, summaries] = [await ownNames(visit.ctx), await summariesLine(visit)];
  if (names.length === 0 && !summaries) return null;
  return (
    <section class="stack" aria-labelledby="traductions">
      <h2 id="traductions">{translationWords.title[visit.lang]}</h2>
      {summaries}
      {names.length > 0 && <translationsForm.Form visit={visit} thing={names} />}
    </section>
  );
}

const namesShown = 8;

/** Tells the team, on an English page, which names and how many summaries it shows in French. */
export async function untranslatedNotice(visit: Visit): Promise<VNode | null> {
  if (visit.lang !== 'en' || !mayTranslate(visit)) return null;
  const [names, summaries] = [await untranslatedNames(visit.ctx), await summariesLine(visit)];
  if (names.length === 0 && !summaries) return null;
  const w = inLang(translationWords, visit.lang);
  const listed = names.slice(0, namesShown).map((name) => name.fr);
  const more = names.length > namesShown ? ` (+${names.length - namesShown})` : '';
  return (
    <Notice kind="info">
      {names.length > 0 && (
        <p>
          {w.shownInFrench(listed.join(', ') + more)} <a href={visit.href(translationsPath)}>{w.translate}</a>
        </p>
      )}
      {summaries}
    </Notice>
  );
}
