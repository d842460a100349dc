import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActScreens, Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { bulkForm, type Outcome } from '#kit/lists/bulk-form.tsx';
import { selectedRows } from '#kit/lists/rows.ts';
import { changeFigureVisibility } from '#register/actors/company-facts/visibility.actions.ts';
import { selectionLists } from '#register/actors/company-facts/visibility.component.ts';
import { figuresLeftHidden } from '#register/actors/company-facts/visibility.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { figureVisibilityWords } from '#register/actors/figures/messages.ts';
import { publishingRefusals, publishingWords } from '#register/actors/publishing/messages.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { figureGroups, type StoredFigure } from '#register/actors/publishing/rules.ts';
import { servedVersions } from '#register/observatory/open-data/queries.ts';
import { selectionTable } from '../list.page.tsx';
import { figureGroupNames, selectedFigureRefusals, selectedFigureWords } from './figures.messages.ts';
import { withLeftHidden } from './left-hidden.page.tsx';

const choices = ['confidential', 'public'] as const;

function questionsOf(figures: readonly StoredFigure[], lang: Lang): Question[] {
  const w = inLang(selectedFigureWords, lang);
  const byGroup = Map.groupBy(figures, (one) => one.group);
  const groups = figureGroups.map((value) => {
    const own = byGroup.get(value) ?? [];
    const hidden = own.filter((one) => one.hiddenBy !== null).length;
    return { value, label: figureGroupNames[value][lang], hint: w.counts(own.length - hidden, hidden) };
  });
  const years = [...new Set(figures.map((one) => one.year))].sort().reverse();
  return [
    {
      kind: 'radio',
      name: 'visibility',
      label: w.who,
      choices: choices.map((value) => ({ value, label: figureVisibilityWords[value][lang] })),
    },
    { kind: 'ticks', name: 'figures', label: w.which, choices: groups },
    {
      kind: 'choice',
      name: 'year',
      label: w.year,
      prompt: w.everyYear,
      optional: true,
      choices: years.map((value) => ({ value, label: value })),
    },
  ];
}

/** Says what was published and cannot be changed. The open data's versions hold the figures of indicators, and no company fact. */
async function publishedNote({ ctx, lang }: Visit, figures: readonly StoredFigure[]): Promise<Question> {
  const w = inLang(selectedFigureWords, lang);
  const exported = figures.filter((one) => one.code !== null && one.hiddenBy === null);
  const numbers = (await servedVersions(ctx))
    .filter(({ at }) => exported.some((one) => one.enteredAt <= at))
    .map((one) => one.number);
  const label = numbers.length > 0 ? `${w.reports} ${w.versions(numbers.join(', '))}` : w.reports;
  return { kind: 'note', name: 'published', label };
}

async function change(
  { ctx, viewer }: Visit,
  rows: readonly StoredActor[],
  { form, once }: Sent,
  figures: readonly StoredFigure[],
): Promise<Result<Outcome, FormRefusal<string>>> {
  const visibility = choices.find((one) => one === form.text('visibility'));
  const groups = figureGroups.filter((one) => form.all('figures').includes(one));
  if (visibility === undefined) return refuse({ field: 'visibility', code: 'VISIBILITY_MISSING' });
  if (groups.length === 0) return refuse({ field: 'figures', code: 'GROUP_MISSING' });
  const choice = { confidential: visibility === 'confidential', groups, year: form.text('year') || null };
  const done = await changeFigureVisibility(ctx, viewer, {
    actorIds: rows.map((row) => row.id),
    ...choice,
    listed: form.text('listed'),
    once,
  });
  return done.ok ? ok(withLeftHidden(done.value, figuresLeftHidden(figures, choice))) : done;
}

/** /territoire/acteurs/selection/chiffres: makes the figures of the selected organisations confidential or public. */
export const figureVisibilityForm: ActScreens = bulkForm<StoredActor>({
  load: async (visit) => {
    const w = inLang(selectedFigureWords, visit.lang);
    const list = await selectionTable(visit);
    const ids = (await selectedRows(visit, list)).map((row) => row.id);
    const figures = (await storedFigures(visit.ctx, ids)).filter((one) => one.stands);
    const owners = new Set(figures.map((one) => one.actorId));
    return {
      list,
      applies: (row) => owners.has(row.id),
      page: {
        title: w.action,
        lead: w.lead,
        questions: [
          ...questionsOf(figures, visit.lang),
          {
            kind: 'note',
            name: 'lists',
            label: w.publishable,
            content: await selectionLists(visit, figures, w.publishable),
          },
          { kind: 'note', name: 'remarks', label: publishingWords.noRemarks[visit.lang] },
          await publishedNote(visit, figures),
        ],
        values: { visibility: 'confidential', figures: 'accounts' },
        button: w.save,
      },
      act: async (request, rows, sent) => {
        const done = await change(request, rows, sent, figures);
        if (done.ok) return done;
        return {
          ok: false,
          refusals: rows.flatMap((row) => done.refusals.map((refusal) => ({ row, refusal }))),
        };
      },
    };
  },
  refusals: { ...publishingRefusals, ...selectedFigureRefusals },
});
