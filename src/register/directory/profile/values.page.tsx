import { MarksKey } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { findActor } from '#register/actors/actors/actor.queries.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import {
  becauseText,
  contentText,
  ValueTable,
  withoutAssumedSme,
} from '#register/actors/actors/values.component.tsx';
import { valueWords } from '#register/actors/actors/values.messages.ts';
import {
  actorValues,
  differentContents,
  type FieldTold,
  holdsDenial,
} from '#register/actors/actors/values.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { importPermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { profileWords } from '#register/actors/core/profile.messages.ts';
import { MergeNotice } from '#register/actors/duplicates/history.component.tsx';
import { mergeHistory } from '#register/actors/duplicates/merges.queries.ts';
import { contentKey } from '#register/actors/model/actor-fields.rules.ts';
import { chooseValue } from './values.actions.ts';

/** Drops the values that were removed, or that the team replaced with its own entry. Sources that merely disagree stay side by side. */
function withoutReplaced(told: FieldTold): FieldTold[] {
  const shown = told.values.find((one) => one.id === told.shownId);
  const values = told.values.filter((one) =>
    shown?.enteredBy === 'decision'
      ? contentKey(one.content) === contentKey(shown.content)
      : !told.hidden.has(one),
  );
  if (values.length === told.values.length) return [told];
  if (values.length === 0) return [];
  const because = told.because === 'adds_up' ? 'adds_up' : values.length === 1 ? 'only' : 'agreed';
  return [{ ...told, values, because, hidden: new Set() }];
}

/** The values of an actor that this reader may see: only its territory's team sees those that were replaced. */
export async function visibleValues(ctx: Ctx, viewer: Viewer, slug: string): Promise<FieldTold[]> {
  const told = await actorValues(ctx, slug);
  return may(viewer, registerPermissions, 'actor.edit', ctx.territory?.id)
    ? told
    : told.flatMap(withoutReplaced);
}

/** GET /acteurs/:slug/valeurs: every value of every fact, side by side, with its source; which is shown, and why. */
export const showValues: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(valueWords, lang);
  const slug = visit.params['slug'] ?? '';
  const { actor } = found(await findActor(visit.ctx, slug));
  const merges = await mergeHistory(visit.ctx, slug);
  const told = await visibleValues(visit.ctx, visit.viewer, slug);
  const chooses = may(visit.viewer, importPermissions, 'value.choose');
  return page(visit, {
    title: w.title(actor.name),
    crumbs: directoryCrumbs(lang, actor),
    heading: {
      kicker: actor.name,
      text: w.shortTitle,
      lead: w.lead,
      details: (
        <>
          <p>{w.rule}</p>
          {told.some(holdsDenial) && <p>{w.denialRule}</p>}
        </>
      ),
    },
    body: (
      <>
        <MergeNotice visit={visit} merges={merges} />
        {told.map((one) => (
          <section
            key={one.field}
            id={one.field}
            class="stack"
            data-gap="small"
            aria-label={actorFieldNames[one.field][lang]}
          >
            <ValueTable visit={visit} told={withoutAssumedSme(actor, one)} />
            {chooses && one.because !== 'adds_up' && differentContents(one) > 1 && (
              <p>
                <a href={visit.href(`/acteurs/${slug}/valeurs/${one.field}`)}>
                  {w.choose}
                  <span class="visually-hidden"> ({actorFieldNames[one.field][lang]})</span>
                </a>
              </p>
            )}
          </section>
        ))}
        <section class="stack" aria-labelledby="marks">
          <h2 id="marks">{inLang(profileWords, lang).marks}</h2>
          <MarksKey visit={visit} isProof />
        </section>
      </>
    ),
  });
};

/** The names that it no longer shows. */
function replacedNames({ field, values, shownId }: FieldTold): string[] {
  const shown = values.find((one) => one.id === shownId)?.content;
  const names = values.flatMap(({ content }) =>
    typeof content === 'string' && content !== shown ? content : [],
  );
  return field === 'name' ? [...new Set(names)] : [];
}

/** /acteurs/:slug/valeurs/:field: the team chooses which value is shown, or leaves it to the rule. It can also delete a wrong name. */
export const choiceForm: ActScreens = fieldScreens({
  load: async ({ ctx, params: { slug = '', field = '' } }: Visit) => {
    const { actor } = found(await findActor(ctx, slug));
    const all = await actorValues(ctx, slug);
    const told = found(all.find((one) => one.field === field && one.because !== 'adds_up'));
    return { actor, told: withoutAssumedSme(actor, told) };
  },
  fields: ({ lang }, { told }) => {
    const labels = told.values.map((one) => [
      one.id,
      `${contentText(one.field, one.content, lang)} (${one.source.publisher}, ${formatPartialDate(one.readOn, lang)})`,
    ]);
    const choices: Record<string, string> = { '': valueWords.byRule[lang], ...Object.fromEntries(labels) };
    const names = replacedNames(told);
    return {
      value: ask.choice(valueWords.choose, choices, { kind: 'radio', hint: valueWords.chooseHint }).asText(),
      mistakes: ask
        .several(valueWords.mistakes, names, (name) => ({ value: name, label: name }), {
          hint: valueWords.mistakesHint,
        })
        .or([])
        .askedIf(names.length > 0),
    };
  },
  page: (visit, { actor, told }) => {
    const { lang } = visit;
    const w = inLang(valueWords, lang);
    return {
      title: w.chooseTitle(actorFieldNames[told.field][lang], actor.name),
      lead: becauseText(told, visit),
      crumbs: [
        ...directoryCrumbs(lang, actor),
        { path: `/acteurs/${actor.slug}/valeurs#${told.field}`, label: w.shortTitle },
      ],
      before: <ValueTable visit={visit} told={told} />,
      saved: { value: told.because === 'chosen' ? told.shownId : '' },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { actor: { slug }, told: { field } }, { values: { value, mistakes }, once }) =>
    chooseValue(ctx, viewer, { slug, field, valueId: value || null, mistakes, once }),
  refusals: {
    VALUE_GONE: valueWords.VALUE_GONE,
    FIELD_ADDS_UP: valueWords.FIELD_ADDS_UP,
    MISTAKE_SHOWN: valueWords.MISTAKE_SHOWN,
  },
  faultFields: { MISTAKE_SHOWN: 'mistakes' },
});
