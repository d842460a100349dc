import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import { notifyQuestion } from '#kit/forms/notify-question.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { UploadPage } from '#kit/imports/spec.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { lastSittingDay } from '../assemblies/renewals.queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { membersPath } from '../members/request.page.ts';
import type { Renewal } from '../model/renewal.rules.ts';
import { writeList } from './import.actions.ts';
import { membersImportWords } from './import.messages.ts';
import {
  assemblyQuestion,
  Effects,
  importingFor,
  type ListPlace,
  type ListSpec,
  listNames,
  listText,
  loadPlace,
  reduceUpload,
  rosterFor,
  uploadFrame,
} from './list-import.page.tsx';
import { askingOn } from './questions.messages.ts';
import { renewAssembly } from './renewal.actions.ts';
import { renewalWords } from './renewal.messages.ts';
import { type RenewalFault, readRenewalAsked } from './renewal.queries.ts';
import { correctable, planRenewal, type RenewalPlan } from './renewal.rules.ts';
import { RenewalChanges } from './renewal-preview.component.tsx';
import { blockedBy, previewRows } from './rows.messages.ts';
import { membersTarget } from './target.messages.ts';

export const renewalPath = `${membersPath}/renouvellement`;

interface RenewalPlace extends ListPlace {
  /** The last renewal, while it can be corrected. */
  readonly last: Renewal | null;
}

function sentenceOf(fault: RenewalFault): Said {
  if (fault.code !== 'DAY_TOO_EARLY') return renewalWords[fault.code];
  const said = (lang: Lang): string => renewalWords.tooEarly[lang](formatPartialDate(fault.earliest, lang));
  return { fr: said('fr'), en: said('en') };
}

function worded(lang: Lang, fault: RenewalFault): WordedRefusal {
  const { code } = fault;
  const other = code === 'SEATS_INVALID' ? 'seats' : null;
  return { code, field: code.startsWith('DAY') ? 'day' : other, sentence: sentenceOf(fault)[lang] };
}

/** A recent renewal is more likely to be corrected than followed by another. */
function suggested({ members, last }: RenewalPlace): Record<string, string> {
  if (last && last.startsOn >= addDays(members.day, -60))
    return { day: last.startsOn, seats: String(last.seats), corrects: 'yes' };
  return { seats: String(members.assembly.seats) };
}

function uploadPage(visit: Visit, place: RenewalPlace): UploadPage {
  const { lang } = visit;
  const w = inLang(renewalWords, lang);
  const recorded = place.members.assembly.renewals.at(-1);
  const corrects = place.last && w.corrects(formatPartialDate(place.last.startsOn, lang));
  return {
    ...uploadFrame(visit, place),
    title: w.title,
    lead: w.lead,
    before: (
      <>
        {recorded && (
          <Notice kind="info" text={w.recorded(formatPartialDate(recorded.startsOn, lang), recorded.seats)}>
            <p>
              {place.last && w.canCorrect} <a href={visit.href(membersPath)}>{w.seeMembers}</a>
            </p>
          </Notice>
        )}
        <p>{membersImportWords.columns[lang]}</p>
      </>
    ),
    values: suggested(place),
    questions: [
      { kind: 'day', name: 'day', label: w.day, hint: w.dayHint },
      { kind: 'number', name: 'seats', label: w.seats },
      assemblyQuestion(lang, place.among),
      notifyQuestion(membersImportWords.notify, visit.lang),
      ...(corrects ? [{ kind: 'tick', name: 'corrects', label: corrects, optional: true } as const] : []),
    ],
  };
}

/** Its plan has one item: the whole renewal. */
export const renewal: ListSpec<RenewalPlace, RenewalPlan> = {
  names: listNames,
  refusals: { ...refusalsIn(membersImportWords), PREVIEW_OUTDATED: renewalWords.PREVIEW_OUTDATED },
  words: { apply: { fr: () => renewalWords.confirm.fr, en: () => renewalWords.confirm.en } },
  load: async (visit) => {
    const place = await loadPlace(visit);
    const { assembly } = place.members;
    return { ...place, last: correctable(assembly, await lastSittingDay(visit.ctx.db, assembly.id)) };
  },
  path: () => renewalPath,
  page: uploadPage,
  reduce: async (visit, place, bytes, sent) => {
    const reduced = await reduceUpload(visit, place, bytes, sent);
    const asked = await readRenewalAsked(visit.ctx.db, place.members.assembly, sent);
    if (asked.ok) return reduced;
    return refuse(
      ...(reduced.ok ? [] : reduced.refusals),
      ...asked.refusals.map((fault) => worded(visit.lang, fault)),
    );
  },
  programFields: ({ members }, review) => {
    const text = listText(review);
    return text && { ...text, renewals: String(members.assembly.renewals.at(-1)?.number ?? 0) };
  },
  owner: (_hand, { members }) => members.assembly.id,
  target: (_hand, { members }) => membersTarget(members.assembly, 'renewal'),
  plan: async (hand, { place, sent }, file) => {
    if (place.members.assembly.standing === 'rehearsal')
      return { items: [], rows: [], blocked: membersImportWords.IMPORT_NOT_IN_REHEARSAL };
    const roster = await rosterFor(hand, place, file);
    const asked = await readRenewalAsked(hand.ctx.db, roster.assembly, sent);
    if (!asked.ok)
      return {
        items: [],
        rows: [],
        blocked: sentenceOf(present(asked.refusals[0], 'a refusal has a cause')),
      };
    const plan = planRenewal(file, roster, asked.value, askingOn(file.ask, file.lang));
    const blocked = blockedBy(plan) ?? (plan.people.length === 0 ? renewalWords.nobody : undefined);
    return { items: [plan], rows: previewRows(plan, file.lang, plan.staying), blocked };
  },
  preview: ({ lang }, [plan], place) => {
    const { seats, renewals } = place.members.assembly;
    return plan === undefined ? null : (
      <>
        <RenewalChanges lang={lang} plan={plan} seatsBefore={renewals.at(-1)?.seats ?? seats} />
        <Effects place={place} people={plan.people} text={renewalWords.effects[lang]} />
      </>
    );
  },
  write: writeList,
  apply: async (tx, hand, { place, sent }, [plan]) => {
    const how = await importingFor(tx, hand, place, sent);
    return ok({ added: [], events: await renewAssembly(tx, how, present(plan, 'a renewal has its plan')) });
  },
  next: () => renewalPath,
};
