// The forms of one follow-up, for the home page and for an organisation's panel.
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button, FormSpec } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { readTeam } from '#register/community/contacts/follow-up.queries.ts';
import {
  type Colleague,
  dayAfter,
  delays,
  postponedDay,
} from '#register/community/contacts/follow-up.rules.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { noteLengthMax, ownerField } from '#register/community/contacts/note-form.page.ts';
import { changeFollowUps, logCall } from './actions.ts';
import { delayWords, followUpRefusals, followUpWords } from './messages.ts';
import { findFollowUp, type NamedFollowUp } from './queries.ts';

export interface FollowUpInForm extends NamedFollowUp {
  readonly team: readonly Colleague[];
  /** The buttons of the `step` form; all of them by default. */
  readonly steps?: readonly ('done' | 'tomorrow' | 'week')[];
  readonly owner?: Colleague | null;
}

/** The page that shows the forms. */
interface FormPlace {
  /** Where they are sent. */
  path(visit: Visit): string;
  /** Where they lead. Without a change, the form was sent twice or changed nothing. */
  next(visit: Visit, changeId: string | null): string;
}

export interface FollowUpForms {
  /** Ticks it off, or postpones it by a day or a week. */
  readonly step: DeclaredForm<FollowUpInForm>;
  readonly day: DeclaredForm<FollowUpInForm>;
  readonly log: DeclaredForm<FollowUpInForm>;
}

export function dayToCome(label: Label): FormField<string> {
  return ask.day(label).check((day, { today }) => day < today && 'DAY_PAST');
}

async function load(visit: Visit): Promise<FollowUpInForm> {
  const followUp = isTeam(visit) ? await findFollowUp(visit.ctx, await hiddenField(visit, 'id')) : null;
  return { ...found(followUp), team: await readTeam(visit.ctx) };
}

function handling(place: FormPlace) {
  return {
    load,
    refusals: followUpRefusals,
    next: (changeId: string | null, visit: Visit): string => place.next(visit, changeId),
    back: (visit: Visit): string => place.next(visit, null),
  };
}

function sentTo(path: string, act: string, id: string): Pick<FormSpec, 'path' | 'hidden' | 'data'> {
  // Turbo would merge the answer into a page of the same address, and leave the form unfolded.
  return { path, hidden: { act, id }, data: { 'turbo-action': 'advance' } };
}

function stepForm(place: FormPlace): DeclaredForm<FollowUpInForm> {
  const steps = ['done', 'tomorrow', 'week'] as const;
  return fieldForm({
    ...handling(place),
    fields: { step: ask.hidden().parse((text) => steps.find((one) => one === text), 'NOT_OFFERED') },
    form: (visit, { id, dueOn, steps: shown = steps }) => ({
      ...sentTo(place.path(visit), 'follow-up', id),
      button: shown
        .filter((step) => step !== 'tomorrow' || dueOn <= civilDay(visit.ctx.now()))
        .map((value): Button => {
          return { label: followUpWords[value][visit.lang], kind: 'secondary', name: 'step', value };
        }),
    }),
    act: ({ ctx }, { id, dueOn }, { values: { step }, once }) =>
      changeFollowUps(
        ctx,
        [id],
        step === 'done' ? { isDone: true } : { dueOn: postponedDay(step, dueOn, civilDay(ctx.now())) },
        once,
      ),
  });
}

function dayForm(place: FormPlace): DeclaredForm<FollowUpInForm> {
  return fieldForm({
    ...handling(place),
    fields: { newDay: dayToCome(followUpWords.newDay) },
    form: (visit, { id }) => ({
      ...sentTo(place.path(visit), 'follow-up-day', id),
      folded: followUpWords.otherDay[visit.lang],
      button: { label: followUpWords.postpone[visit.lang], kind: 'secondary' },
    }),
    act: ({ ctx }, { id }, { values, once }) => changeFollowUps(ctx, [id], { dueOn: values.newDay }, once),
  });
}

interface Call {
  readonly said: string;
  readonly nextDay: string | null;
  readonly owner: string | null;
  /** The button that was pressed, if it names a delay. */
  readonly delay: string;
}

function delayedDay({ delay }: Pick<Call, 'delay'>, today: string): string | null {
  const known = delays.find((one) => one === delay);
  return known ? dayAfter(known, today) : null;
}

function callFields(_: Visit, { team }: FollowUpInForm): FormField<Call> {
  return ask
    .group<Call>({
      said: ask.long(followUpWords.said, { max: noteLengthMax }),
      nextDay: dayToCome(followUpWords.nextDay).optional(),
      owner: ownerField(team),
      delay: ask.hidden().check((text) => !['', ...delays].includes(text) && 'NOT_OFFERED'),
    })
    .check((call, { today }) => {
      const delayed = delayedDay(call, today);
      const differs = delayed !== null && call.nextDay !== null && delayed !== call.nextDay;
      return differs && { field: 'nextDay', code: 'TWO_DAYS' };
    });
}

function logForm(place: FormPlace): DeclaredForm<FollowUpInForm> {
  return fieldForm({
    ...handling(place),
    fields: callFields,
    form: (visit, { id, owner }) => {
      const w = inLang({ ...followUpWords, ...delayWords }, visit.lang);
      return {
        ...sentTo(place.path(visit), 'follow-up-log', id),
        folded: w.log,
        values: { owner: owner?.id ?? visit.viewer.personId },
        button: [
          { label: w.save },
          ...delays.map((value): Button => ({ label: w[value], kind: 'secondary', name: 'delay', value })),
        ],
      };
    },
    act: ({ ctx }, followUp, { values, once }) => {
      const dueOn = values.nextDay ?? delayedDay(values, civilDay(ctx.now()));
      const note = { body: values.said, contactId: followUp.contactId, dueOn, ownerId: values.owner };
      return logCall(ctx, followUp, note, once);
    },
  });
}

export function followUpForms(place: FormPlace): FollowUpForms {
  return { step: stepForm(place), day: dayForm(place), log: logForm(place) };
}

/** By value of `act`. A refusal draws `page` again. */
export function followUpHandlers({ step, day, log }: FollowUpForms, page: Screen): Record<string, Screen> {
  return {
    'follow-up': step.postOn(page),
    'follow-up-day': day.postOn(page),
    'follow-up-log': log.postOn(page),
  };
}
