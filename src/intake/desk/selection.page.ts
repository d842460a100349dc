// `<list>/selection/examen`: the completeness check or a request, for one application or a selection.
import { inLang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActPage, ActScreens, Sent } from '#kit/forms/act-screens.tsx';
import { byField } from '#kit/forms/declare-form.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Fault } from '#kit/http/form.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { missingQuestions } from '../completeness/form.component.ts';
import { completenessNames, completenessRefusals, completenessWords } from '../completeness/messages.ts';
import type { Check, Completeness } from '../completeness/rules.ts';
import { threadRefusals, threadWords } from '../requests/messages.ts';
import { saidMax } from '../requests/rules.ts';
import { deskRefusals, deskWords } from './messages.ts';
import type { DeskKind, DeskStep, RequestDraft } from './rules.ts';
import { examineEach } from './selection.actions.ts';
import { readCheck, readRequest } from './selection.rules.ts';

interface StepForm<Row, Typed> {
  readonly step: DeskStep;
  page(visit: Visit): Promise<Pick<ActPage, 'title' | 'lead' | 'questions' | 'values'> & { button: string }>;
  read(visit: Visit, sent: Sent, today: string): Result<Typed, Fault>;
  act(visit: Visit, row: Row, typed: Typed, sent: Sent): ReturnType<DeskKind<Row>['ask']>;
}

function stepScreens<Row, Typed>(kind: DeskKind<Row>, form: StepForm<Row, Typed>): ActScreens {
  return bulkForm<Row>({
    load: async (visit) => {
      const list = await kind.list(visit);
      const mayExamine = (row: Row): boolean => list.desk.mayExamine(visit.viewer, row);
      const selected = await selectedRows(visit, list);
      // Another of the person's mandates is then tried.
      if (selected.length > 0 && !selected.some(mayExamine)) throw new Stop('FORBIDDEN');
      const page = await form.page(visit);
      return {
        list,
        applies: (row) => mayExamine(row) && list.desk.takes(form.step, row),
        page: { ...page, button: { label: page.button, name: 'act', value: form.step } },
        act: async (posted, rows, sent) => {
          const typed = form.read(posted, sent, civilDay(posted.ctx.now()));
          if (!typed.ok)
            return refuse(...rows.flatMap((row) => typed.refusals.map((refusal) => ({ row, refusal }))));
          return examineEach(posted, { kind, list }, rows, sent, (joined, row, own) =>
            form.act(joined, row, typed.value, own),
          );
        },
      };
    },
    refusals: { ...kind.refusals, ...threadRefusals, ...completenessRefusals, ...deskRefusals },
    faultFields: { DUE_PAST: 'due', ...kind.faultFields },
  });
}

function checkForm<Row>(kind: DeskKind<Row>): StepForm<Row, Check> {
  const askedIf = (outcome: Completeness, questions: readonly Question[]): Question[] =>
    questions.map((one) => ({ ...one, when: { name: 'outcome', is: [outcome] } }));
  return {
    step: 'completude',
    page: async (visit) => {
      const w = inLang(completenessWords, visit.lang);
      const choices = choicesOf(inLang(completenessNames, visit.lang), kind.outcomes);
      return {
        title: w.check,
        values: { outcome: kind.outcomes[0] },
        questions: [
          { kind: 'radio', name: 'outcome', label: w.outcome, hint: w.outcomeHint, choices },
          ...askedIf('complete', (await kind.completeQuestions?.(visit)) ?? []),
          ...askedIf('incomplete', missingQuestions(visit.lang)),
        ],
        button: w.save,
      };
    },
    read: (_, { form }, today) => readCheck(form, kind.outcomes, today),
    act: kind.check,
  };
}

function requestForm<Row>(kind: DeskKind<Row>): StepForm<Row, RequestDraft> {
  return {
    step: 'demande',
    page: async (visit) => {
      const [w, thread] = [inLang(deskWords, visit.lang), inLang(threadWords, visit.lang)];
      const choices = kind.reasons(visit);
      return {
        title: w.ask,
        lead: w.askLead,
        values: { reason: choices[0]?.value },
        questions: [
          { kind: 'radio', name: 'reason', label: thread.reason, choices },
          { kind: 'long', name: 'said', label: w.message, lines: 6, maxlength: saidMax },
          { kind: 'day', name: 'due', label: thread.until, optional: true },
        ],
        button: thread.send,
      };
    },
    read: (visit, { form }, today) =>
      readRequest(
        form,
        kind.reasons(visit).map((one) => one.value),
        today,
      ),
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
