import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { fieldsOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { VisitNotes } from '../../model/site-visit.rules.ts';
import { visitSides } from '../../model/site-visit.rules.ts';
import { sideNames, visitFormRefusals, visitRefusals, visitWords } from './messages.ts';
import { attendeeLines } from './planning.rules.ts';
import { saveVisitNotes } from './report.actions.ts';
import {
  gapsMax,
  type NoteClash,
  notesAsTyped,
  notesTyped,
  observedField,
  otherField,
  presentField,
} from './report.rules.ts';
import { loadVisit, type VisitOnDesk } from './visit-forms.page.tsx';

/** A visit, with the state of the report from which its form starts. */
export interface NotesDraft extends VisitOnDesk {
  readonly notes: VisitNotes;
  /** The version that the person has read. */
  readonly version: number;
  readonly clashes: readonly NoteClash[];
}

/** The report while it is written. `onClash` draws the page with both people's texts put together. */
export function declareNotesForm(
  onClash: (visit: Visit, draft: NotesDraft) => Promise<Response>,
): DeclaredForm<NotesDraft> {
  return declareForm({
    load: async (visit): Promise<NotesDraft> => {
      const loaded = await loadVisit(visit);
      const sent = (await visit.form()).text('version');
      const version = /^\d{1,6}$/.test(sent) ? Number(sent) : 0;
      return { ...loaded, notes: loaded.site.notes, version, clashes: [] };
    },
    form: (visit, draft) => {
      const w = inLang(visitWords, visit.lang);
      const { here, site, notes, version, clashes } = draft;
      const questions = notesQuestions(visit.lang, draft);
      const planned = visitSides.map((side) => [
        presentField(side),
        attendeeLines(site.plan.attendees, side),
      ]);
      return {
        path: `${here}/compte-rendu`,
        intro: clashes.length > 0 && <Clashes visit={visit} questions={questions} clashes={clashes} />,
        hidden: { version: String(version) },
        questions,
        values: { ...Object.fromEntries(planned), ...notesAsTyped(notes) },
        button: w.save,
        beside: site.notes.version > 0 && <span class="muted">{w.saved(site.notes.version)}</span>,
      };
    },
    act: async (visit, draft, sent): Promise<Result<Response | null, FormRefusal<string>>> => {
      const { form } = sent;
      const { file, site, version } = draft;
      const tooLong = Object.entries(form.values).filter(([, value]) => value.length > 5000);
      if (tooLong.length > 0) return refuse(...tooLong.map(([field]) => ({ field, code: 'TOO_LONG' })));
      const notes = notesTyped(site.plan, form.text);
      const done = await saveVisitNotes(visit.ctx, visit.viewer, {
        slug: file.slug,
        visitId: site.id,
        version,
        notes,
        sent,
      });
      const refusal = done.ok ? null : done.refusals[0];
      return refusal?.code === 'CLASH' ? ok(await onClash(visit, { ...draft, ...refusal })) : done;
    },
    refusals: visitFormRefusals,
    next: (clash, _, { here }) => clash ?? `${here}#report`,
    back: (_, { here }) => here,
  });
}

function notesQuestions(lang: Lang, { site, call, notes, clashes }: NotesDraft): Question[] {
  const w = inLang(visitWords, lang);
  const text = (name: string, label: string, lines: number, maxlength: number): Question => ({
    kind: 'long',
    name,
    label,
    lines,
    maxlength,
    ...(clashes.some((one) => one.field === name) && { hint: visitRefusals.CLASH[lang] }),
  });
  const present = visitSides.map((side) => text(presentField(side), sideNames[side][lang], 2, 2000));
  const observed = call.criteria
    .filter(({ key }) => site.plan.criteria.includes(key))
    .map(({ key, name }) => text(observedField(key), `${key}. ${name[lang]}`, 4, 5000));
  observed.push({ ...text(otherField, w.other, 3, 5000), optional: true });
  const gaps = Array.from(
    { length: Math.min(gapsMax, notes.gaps.length + 2) },
    (_, index): Question => ({
      kind: 'group',
      name: `gap-${index + 1}`,
      label: w.gap(index + 1),
      questions: [
        text(`gap-says-${index + 1}`, w.says, 2, 2000),
        text(`gap-seen-${index + 1}`, w.seen, 2, 2000),
      ],
    }),
  );
  return [
    { kind: 'section', name: 'present', label: w.present, hint: w.rolesHint, questions: present },
    { kind: 'section', name: 'observed', label: w.observations, questions: observed },
    { kind: 'section', name: 'gaps', label: w.gaps, hint: w.gapsHint, questions: gaps },
  ];
}

interface ClashProps {
  readonly visit: Visit;
  readonly questions: readonly Question[];
  readonly clashes: readonly NoteClash[];
}

/** What a colleague wrote where mine differs: theirs to read, mine in the form. */
function Clashes({ visit, questions, clashes }: ClashProps): VNode {
  const w = inLang(visitWords, visit.lang);
  return (
    <div class="conflict" role="alert">
      <h3>{w.clashTitle}</h3>
      <p>{w.clashLead}</p>
      {clashes.map(({ field, theirs }) => (
        <div key={field} class="conflict-version" data-whose="theirs">
          <h4>
            <a href={`#f-${field}`}>
              {fieldsOf(questions, visit.lang).find((one) => one.name === field)?.label}
            </a>
          </h4>
          {theirs === '' ? <p class="muted">{w.emptied}</p> : <TypedText text={theirs} />}
        </div>
      ))}
    </div>
  );
}
