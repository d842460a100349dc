import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { FormValues } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { deliberationFormWords } from '../deliberations/messages.ts';
import { actsMatters } from '../law/acts-matter.rules.ts';
import { changedExcuses, excuseFields } from '../minutes/excuses.component.ts';
import { recordRefusals } from '../minutes/messages.ts';
import { textParts } from '../model/resolution-text.rules.ts';
import { actesRefusals, actesWords } from './actes.messages.ts';
import { actField, isUsualAnnex, suggestedMatter } from './actes.rules.ts';
import { completeActs } from './complete-acts.actions.ts';
import { preparingRefusals } from './register.messages.ts';
import {
  actLabel,
  loadExtracts,
  type Made,
  type Outgoing,
  type SittingExtracts,
} from './sitting-acts.page.ts';
import { textQuestions } from './text.page.tsx';
import { extractsPath } from './text.rules.ts';

/** Everything that a sitting's deliberations need before they are published and sent, in one form. */
export const completeActsForm = declareForm({
  load: loadExtracts,
  form: (visit, acts) => {
    const w = inLang(actesWords, visit.lang);
    const matters = acts.all.map(({ act, item }) => [actField('matter', act), suggestedMatter(item.kind)]);
    const excuses = excuseFields(acts.held.record, visit.lang);
    return {
      path: extractsPath(acts.sitting.slug),
      hidden: { act: 'complete' },
      intro: w.completeLead,
      values: { ...Object.fromEntries(matters), department: acts.department },
      saved: { ...savedValues(acts), ...excuses.saved },
      questions: [
        ...excuses.questions,
        ...(acts.outgoing.length > 0 ? [settingsQuestion(visit, acts)] : []),
        mattersQuestion(visit, acts),
        ...acts.all.flatMap((made) => actQuestions(visit, made, acts)),
      ],
      button: { label: w.saveAll, kind: 'secondary' },
    };
  },
  act: async (visit, acts, sent) => {
    const excuses = changedExcuses(acts.held.record, await visit.form());
    return completeActs(visit.ctx, visit.viewer, { ...acts, excuses }, sent);
  },
  refusals: {
    ...recordRefusals,
    ...refusalsIn(deliberationFormWords),
    ...preparingRefusals,
    ...actesRefusals,
  },
  back: (_visit, { sitting }) => extractsPath(sitting.slug),
});

function savedValues({ all, unpublished, outgoing, settings, siret }: SittingExtracts): FormValues {
  return Object.fromEntries([
    ['siret', siret],
    ['department', settings.department || null],
    ['classification', settings.classificationDate],
    ...all.map(({ act }) => [actField('matter', act), act.matter?.code]),
    ...unpublished.flatMap(({ act, details }) =>
      textParts.map((part) => [actField(part, act), details.text?.[part]]),
    ),
    ...outgoing.flatMap(({ act, content }) => [
      [actField('object', act), content.typedObject],
      [actField('annexes', act), content.annexes.map((piece) => piece.id)],
    ]),
  ]);
}

function settingsQuestion({ lang }: Visit, { settings, siret }: SittingExtracts): Question {
  const w = inLang(actesWords, lang);
  return {
    kind: 'group',
    name: 'settings',
    label: w.settings,
    hint: w.settingsHint,
    folded: siret !== null && settings.department !== '' && settings.classificationDate !== '' && 'always',
    questions: [
      { kind: 'text', name: 'siret', label: w.siret, hint: w.siretHint, width: 'medium', optional: true },
      {
        kind: 'text',
        name: 'department',
        label: w.department,
        hint: w.departmentHint,
        width: 'short',
        optional: true,
      },
      {
        kind: 'day',
        name: 'classification',
        label: w.classification,
        hint: w.classificationHint,
        optional: true,
      },
    ],
  };
}

function mattersQuestion(visit: Visit, { all }: SittingExtracts): Question {
  const w = inLang(actesWords, visit.lang);
  const choices = actsMatters.map(({ code, name }) => ({
    value: code,
    label: `${code} ${name[visit.lang]}`,
  }));
  const numbered = all.filter(({ act }) => act.number !== null);
  return {
    kind: 'group',
    name: 'matters',
    label: w.matters,
    hint: w.mattersHint,
    folded: numbered.every(({ act }) => act.matter !== null) && 'always',
    questions: numbered.map((made) => ({
      kind: 'choice',
      name: actField('matter', made.act),
      label: actLabel(made, visit),
      choices,
      optional: made.act.matter === null,
      ...(made.act.matter !== null && { prompt: false }),
    })),
  };
}

function actQuestions(visit: Visit, made: Made, { outgoing }: SittingExtracts): Question[] {
  const sent = outgoing.find(({ act }) => act.id === made.act.id);
  // Without the toolbar: a long sitting would have fifty of them.
  const texts = (made.isPublished ? [] : textQuestions(visit.lang)).map((question) => ({
    ...question,
    name: actField(question.name, made.act),
    markdown: false,
  }));
  const questions = [...texts, ...(sent ? messageQuestions(visit, sent) : [])];
  if (questions.length === 0) return [];
  const name = actField('act', made.act);
  return [{ kind: 'group', name, label: actLabel(made, visit), folded: 'always', questions }];
}

function messageQuestions({ lang }: Visit, { act, details, content }: Outgoing): Question[] {
  const w = inLang(actesWords, lang);
  const object: Question = {
    kind: 'long',
    name: actField('object', act),
    label: w.object,
    hint: w.objectHint,
    lines: 2,
    optional: true,
  };
  const name = actField('annexes', act);
  const notes = content.attachments
    .filter((piece) => !isUsualAnnex(piece))
    .map((piece): Question => ({ kind: 'note', name: piece.id, label: w.toConvert(piece.filename) }));
  const choices = content.attachments
    .filter(isUsualAnnex)
    .map((piece) => ({ value: piece.id, label: piece.filename }));
  if (choices.length === 0) return [object, ...notes];
  const hint = details.item.closedSession ? w.closedSession : w.annexesHint;
  return [object, { kind: 'ticks', name, label: w.annexes, hint, choices, optional: true }, ...notes];
}
