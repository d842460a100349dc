import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { selectedRows } from '#kit/lists/rows.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { needFields } from '#register/actors/needs/cells.rules.ts';
import { needNames, needText, usualEnd } from '#register/actors/needs/need.rules.ts';
import type { NeedRow } from '#register/actors/needs/visibility.queries.ts';
import { itemLists } from '#register/actors/publishing/list.component.tsx';
import { listDigest } from '#register/actors/publishing/listed.rules.ts';
import { publishingWords } from '#register/actors/publishing/messages.ts';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { withLeftHidden } from '#register/team-table/table/visibility/left-hidden.page.tsx';
import { saveNeeds } from './actions.ts';
import { type SelectionAnswer, selectionEdits } from './answers.rules.ts';
import { selectionField } from './fields.component.ts';
import { needRefusals, needWords, selectedNeedWords } from './messages.ts';
import { readPrivateNeeds } from './visibility.queries.ts';

interface Answers {
  readonly given: SelectionAnswer;
  readonly lists: null;
  readonly listed: string;
}

/** `names` has the selected organisations, by id. */
async function privateNeedsNote(
  { ctx, lang }: Visit,
  names: ReadonlyMap<string, string>,
): Promise<FormField<null>> {
  const { team, company, listed } = await readPrivateNeeds(ctx.db, [...names.keys()], civilDay(ctx.now()));
  const line = ({ actorId, key, need }: NeedRow): string => {
    const kind = need
      ? needText(need, lang, needNames)
      : needFields.find((one) => one.key === key)?.label[lang];
    return [names.get(actorId), kind, need?.note].filter(Boolean).join(' · ');
  };
  const lists = [
    { title: selectedNeedWords.publishable[lang], lines: team.map(line).sort() },
    { title: publishingWords.keptByCompany[lang], lines: company.map(line).sort() },
  ];
  return ask.note(selectedNeedWords.publishable, itemLists(lists, lang, listDigest(listed)));
}

/** Those that the team asked to publish, and that their company keeps private. */
async function needsLeftPrivate(
  { ctx }: Visit,
  ids: readonly string[],
  { audience, kinds }: SelectionAnswer,
): Promise<NeedRow[]> {
  if (audience !== 'public') return [];
  const { company } = await readPrivateNeeds(ctx.db, ids, civilDay(ctx.now()));
  return company.filter(({ need }) => need !== null && kinds.includes(need.kind));
}

/** /territoire/acteurs/selection/besoins */
export const selectionNeedsForm: ActScreens = bulkFieldForm<StoredActor, Answers>({
  load: async (visit) => {
    const w = inLang(selectedNeedWords, visit.lang);
    const today = civilDay(visit.ctx.now());
    const list = await selectionTable(visit, ['active_until']);
    const applies = (row: StoredActor): boolean => !isClosedOn(row.values['active_until'], today);
    const selected = (await selectedRows(visit, list)).filter(applies);
    const lists = await privateNeedsNote(visit, new Map(selected.map((row) => [row.id, list.name(row)])));
    return {
      list,
      applies,
      fields: ask.group<Answers>({ given: selectionField, lists, listed: ask.hidden() }),
      page: {
        title: w.title,
        lead: w.lead,
        values: {
          given: {
            kinds: [],
            countries: null,
            note: null,
            change: 'set',
            audience: 'unchanged',
            endsOn: usualEnd(today),
          },
        },
        button: needWords.save[visit.lang],
      },
      act: async (request, rows, { values, key }) => {
        const ids = rows.map((row) => row.id);
        const listed = values.given.audience === 'public' ? values.listed : '';
        const done = await saveNeeds(
          request,
          ids,
          (stored, day) => selectionEdits(values.given, stored, day),
          key,
          { listed },
        );
        if (!done.ok) return done;
        return ok(withLeftHidden(done.value.detail, await needsLeftPrivate(request, ids, values.given)));
      },
    };
  },
  refusals: needRefusals,
});
