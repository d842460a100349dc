import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { readFollowUps, readTeam } from '#register/community/contacts/follow-up.queries.ts';
import type { Colleague } from '#register/community/contacts/follow-up.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { ownerField } from '#register/community/contacts/note-form.page.ts';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { type Changed, changeFollowUps, type FollowUpChange, planFollowUps } from './actions.ts';
import { dayToCome } from './forms.page.ts';
import { followUpRefusals, followUpWords, selectionWords } from './messages.ts';

/** The text is copied to every organisation. */
const sharedNoteMax = 500;

interface Answers {
  readonly what: 'plan' | 'move' | 'assign' | 'done';
  readonly body: string | null;
  readonly dueOn: string | null;
  readonly owner: string | null;
}

function selectionFields(team: readonly Colleague[]): FormField<Answers> {
  const { what, ...choices } = selectionWords;
  return ask.group<Answers>({
    what: ask.choice(what, choices, { kind: 'radio' }),
    body: ask.long(contactWords.body, { max: sharedNoteMax }).when('what', ['plan']),
    dueOn: dayToCome(contactWords.dueOn).when('what', ['plan', 'move']),
    owner: ownerField(team).when('what', ['plan', 'assign']),
  });
}

function wantedChange({ what, dueOn, owner }: Answers): FollowUpChange {
  if (dueOn !== null) return { dueOn };
  return what === 'assign' ? { ownerId: owner } : { isDone: true };
}

async function apply(
  ctx: Ctx,
  actorIds: readonly string[],
  { values, once }: Submitted<Answers>,
): Changed<keyof typeof followUpRefusals> {
  const { body, dueOn, owner } = values;
  if (body !== null) return planFollowUps(ctx, actorIds, { body, dueOn, ownerId: owner }, once);
  const ids = (await readFollowUps(ctx, actorIds)).map((one) => one.id);
  if (ids.length === 0 && values.what !== 'done') return refuse('NONE_OPEN');
  return changeFollowUps(ctx, ids, wantedChange(values), once);
}

/** /territoire/acteurs/selection/rappel */
export const selectionForm: ActScreens = bulkFieldForm<StoredActor, Answers>({
  load: async (visit) => ({
    list: await selectionTable(visit),
    applies: () => true,
    fields: selectionFields(await readTeam(visit.ctx)),
    page: {
      title: followUpWords.title[visit.lang],
      lead: contactWords.private[visit.lang],
      values: { what: 'plan', owner: visit.viewer.personId },
      button: followUpWords.save[visit.lang],
    },
    act: async ({ ctx }, rows, sent) => {
      const ids = rows.map((row) => row.id);
      const done = await apply(ctx, ids, sent);
      return done.ok ? ok({ name: 'modification', value: done.value ?? 'aucune' }) : done;
    },
  }),
  refusals: followUpRefusals,
});
