// `<list>/selection/examen`: the completeness check or a request, for one application or a selection.

import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { Shown } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField } from '#kit/forms/declare-form.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { missingField } from '../completeness/form.component.ts';
import { completenessNames, completenessRefusals, completenessWords } from '../completeness/messages.ts';
import { type Check, missingText } from '../completeness/rules.ts';
import { dueField, messageField } from '../requests/forms.component.ts';
import { reasonNames, threadRefusals, threadWords } from '../requests/messages.ts';
import { saidMax } from '../requests/rules.ts';
import { deskRefusals, deskWords } from './messages.ts';
import type { DeskKind, DeskStep, RequestDraft } from './rules.ts';
import { examineEach } from './selection.actions.ts';

interface StepForm<Row, Values> {
  readonly step: DeskStep;
  readonly title: Said;
  readonly lead?: Said;
  readonly button: Said;
  fields(visit: Visit): FormField<Values> | Promise<FormField<Values>>;
  readonly suggested: Shown<Values>;
  act(visit: Visit, row: Row, sent: Submitted<Values>): ReturnType<DeskKind<Row>['ask']>;
}

function stepScreens<Row, Values>(kind: DeskKind<Row>, step: StepForm<Row, Values>): ActScreens {
  return bulkFieldForm<Row, Values>({
    load: async (visit) => {
      const { lang, viewer } = visit;
      const list = await kind.list(visit);
      const mayExamine = (row: Row): boolean => list.desk.mayExamine(viewer, row);
      const selected = await selectedRows(visit, list);
      // Another of the person's mandates is then tried.
      if (selected.length > 0 && !selected.some(mayExamine)) throw new Stop('FORBIDDEN');
      return {
        list,
        applies: (row) => mayExamine(row) && list.desk.takes(step.step, row),
        fields: await step.fields(visit),
        page: {
          title: step.title[lang],
          lead: step.lead?.[lang],
          values: step.suggested,
          button: { label: step.button[lang], name: 'act', value: step.step },
        },
        mails: async (rows) => ({
          ...(await kind.mails(visit, rows, step.step)),
          atMost: step.step === 'completude',
        }),
        act: (posted, rows, sent) => examineEach(posted, { kind, list }, rows, sent, step.act),
      };
    },
    refusals: { ...kind.refusals, ...threadRefusals, ...completenessRefusals, ...deskRefusals },
    faultFields: kind.faultFields,
  });
}

function checkForm<Row>(kind: DeskKind<Row>): StepForm<Row, Check> {
  const w = completenessWords;
  return {
    step: 'completude',
    title: w.check,
    button: w.save,
    fields: async (visit) =>
      ask.group<Check>({
        outcome: ask
          .choice(w.outcome, completenessNames, { kind: 'radio', hint: w.outcomeHint, among: kind.outcomes })
          .codes({ default: 'OUTCOME_REQUIRED' }),
        contactId: (await kind.contactField?.(visit))?.when('outcome', ['complete']) ?? ask.fixed(null),
        missing: missingField()
          .check((missing) => missingText(missing).length > saidMax && { field: 'others', code: 'TOO_LONG' })
          .when('outcome', ['incomplete']),
      }),
    suggested: { outcome: kind.outcomes[0] },
    act: kind.check,
  };
}

function requestForm<Row>(kind: DeskKind<Row>): StepForm<Row, RequestDraft> {
  const names = { ...reasonNames, ...kind.reasonNames };
  return {
    step: 'demande',
    title: deskWords.ask,
    lead: deskWords.askLead,
    button: threadWords.send,
    fields: () =>
      ask.group<RequestDraft>({
        reason: ask
          .choice(threadWords.reason, names, { kind: 'radio', among: kind.reasons })
          .codes({ default: 'REASON_REQUIRED' }),
        said: messageField(deskWords.message, 6),
        due: dueField(),
      }),
    suggested: { reason: kind.reasons[0] },
    act: kind.ask,
  };
}

export function examinationScreens<Row>(kind: DeskKind<Row>): ActScreens {
  const [check, request] = [stepScreens(kind, checkForm(kind)), stepScreens(kind, requestForm(kind))];
  return {
    upload: false,
    show: async (visit) =>
      ((await withSelection(visit)).url.searchParams.get('act') === 'demande' ? request : check).show(visit),
    post: byField('act', { demande: request.post, '': check.post }),
  };
}
