// What is asked about a label from before this instance, its steps and its commitments.

import type { Source } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { mayWithAny, type Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FieldOrFields, FormFields, ValueOf } from '#kit/fields/grouped-fields.ts';
import { formWords } from '#kit/forms/messages.ts';
import type { Organisation } from '#people/public.ts';
import { draftCallWords } from '../../call/calls/editor.messages.ts';
import type { Call } from '../../call/calls/queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import {
  hasMisplacedAmount,
  kindField,
  markField,
  sourceIdField,
} from '../../candidature/commitments/fields.component.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { eventNames } from '../../core/messages.ts';
import { pastWords as w } from '../../core/past.messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import type { SourceRef } from '../../model/call-content.rules.ts';
import { callItems } from '../../model/call-items.rules.ts';
import { departmentsIn, pastMoves } from '../../model/past-step.rules.ts';
import { placeSaid } from '../../model/territory.rules.ts';
import type { CommitmentFacts, IdentityAnswers, NewStep, StepAnswers } from './answers.rules.ts';
import { importWords } from './import.messages.ts';
import { type LabelPlace, noPlace, readLabelPlace } from './place.rules.ts';

export interface IdentityChoices {
  readonly calls: readonly Call[];
  readonly territories: readonly Organisation[];
}

/** A territory whose team this person belongs to is not offered. If it is sent, the action refuses it as a conflict of interest. */
export function identityFields(
  viewer: Viewer,
  { calls, territories }: IdentityChoices,
): FormFields<IdentityAnswers> {
  const territoryAmong = (among: readonly Organisation[]): FormField<Organisation> =>
    ask.one(w.territory, among, ({ id, name }) => ({ value: id, label: name }), {
      kind: 'picker',
      hint: w.territoryHint,
    });
  const offered = territories.filter(
    ({ id }) => !mayWithAny(viewer, labelPermissions, 'candidature.edit', id),
  );
  return {
    title: ask.said(w.name, { max: 150 }),
    call: ask
      .one(w.call, calls, ({ slug, name }, lang) => ({ value: slug, label: name[lang] }), {
        hint: w.callHint,
      })
      .optional(),
    territory: territoryAmong(territories).askedAs(territoryAmong(offered)).optional(),
    carrier: ask.text(w.carrier).or(''),
    departments: ask
      .text(w.departments, { max: 2000 })
      .parse<readonly string[]>(departmentsIn, 'DEPARTMENT_INVALID', (numbers) => numbers.join(', '))
      .or([]),
    place: ask
      .text(w.place, { hint: w.placeHint })
      .parse<LabelPlace>(
        (text) => readLabelPlace(text),
        'PLACE_UNKNOWN',
        ({ abroad }) => (abroad ? placeSaid(abroad, 'fr') : ''),
      )
      .or(noPlace),
    about: ask.said(w.about, { max: 2000 }).or({ fr: '', en: '' }),
  };
}

function optionalSaid(label: Said): FormField<Said | null> {
  return ask.said(label, { max: 2000 }).optional();
}

function dateField(label: Said, { past = false } = {}): FormField<PartialDate> {
  return ask.date(label, { hint: w.dateHint, past });
}

function sourceField(): FormField<SourceRef> {
  return ask.group<SourceRef>({
    name: ask.text(w.sourceName),
    url: ask
      .text(w.url, { max: 2000 })
      .check((url) => !(/^https?:\/\//.test(url) && URL.canParse(url)) && 'URL_INVALID')
      .optional(),
    mark: markField(),
  });
}

function rowsOf<F extends FieldOrFields>(label: Said, row: F): FormField<readonly ValueOf<F>[]> {
  const { fr, en } = draftCallWords.add;
  return ask.rows(label, row, { more: { fr: fr(label.fr.toLowerCase()), en: en(label.en.toLowerCase()) } });
}

const detailFields = ask.section(
  w.details,
  {
    labelKind: ask.text(importWords.kind, { max: 256 }).optional(),
    outsideCall: ask.tick(w.outsideCall),
    thematic: ask.tick(w.thematic),
    dateWords: optionalSaid(w.dateWords),
    by: optionalSaid(w.by),
    participants: rowsOf(w.participant, { role: ask.said(w.role) })
      .or([])
      .named('participant'),
    notes: rowsOf(w.note, { text: ask.said(w.text, { max: 2000 }) })
      .or([])
      .named('note'),
    quotes: rowsOf(w.quote, {
      text: ask.text(w.text, { max: 2000 }),
      by: ask.said(w.by),
      source: sourceField(),
    })
      .or([])
      .named('quote'),
    rivalDates: rowsOf(w.rival, { date: dateField(w.date), source: sourceField() })
      .or([])
      .named('rival'),
  },
  { kind: 'group', folded: true },
);

/** What the sources say of a step, whichever step it is. */
export function stepFields(waiver: FormField<string | null> = ask.fixed(null)): FormField<StepAnswers> {
  return ask
    .group<StepAnswers>({
      knownDate: dateField(w.date, { past: true }).optional().named('date'),
      basis: ask.said(w.basis, { max: 2000 }),
      sources: rowsOf(w.source, sourceField()).named('source'),
      until: dateField(w.until).optional(),
      waiver: waiver.named('item'),
      ...detailFields,
    })
    .check(
      ({ knownDate, until }) =>
        knownDate !== null &&
        until !== null &&
        lastDay(until) < knownDate && { field: 'until', code: 'ENDS_BEFORE' },
    );
}

/** The step that follows those of this candidature, or the first step of a new one. */
export function newStepFields(past: Candidature | null): FormFields<NewStep> {
  // A waiver names an item of the call, which the first form does not know yet.
  const events = pastMoves(past?.state ?? null)
    .map((one) => one.event)
    .filter((event) => past || event !== 'item_waived');
  const items = past && events.includes('item_waived') ? callItems(past.call.content) : [];
  const waiver = ask
    .one(w.item, items, ({ key, name }, lang) => ({ value: key, label: name[lang] }), {
      prompt: formWords.choose,
    })
    .map(({ key }) => key)
    .when('event', ['item_waived'])
    .askedIf(items.length > 0);
  return {
    event: ask.choice(w.event, eventNames, { among: events }),
    answers: stepFields(waiver),
  };
}

export function commitmentFields(sources: readonly Source[]): FormField<CommitmentFacts> {
  return ask
    .group<CommitmentFacts>({
      wording: ask.said(w.text, { max: 1000 }),
      owner: ask.text(commitmentWords.owner, { max: 200 }),
      kind: kindField,
      asOf: dateField(w.date).optional().named('date'),
      amountCents: ask.amount(commitmentWords.amount).optional().named('amount'),
      amountReason: optionalSaid(w.amountReason).onlyIf((answers) => answers('amount') === ''),
      due: dateField(commitmentWords.due).optional(),
      dueWords: optionalSaid(w.dueWords),
      sourceId: sourceIdField(sources).named('source'),
      mark: markField(),
      note: optionalSaid(w.note),
    })
    .check((made) => hasMisplacedAmount(made) && { field: 'amountCents', code: 'AMOUNT_NOT_FOR_KIND' });
}
