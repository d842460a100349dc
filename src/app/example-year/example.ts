import { chainedRows } from '#journal/public.ts';
import { record, recordAsOne } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { announceRehearsal } from '#label/example/announcement.example.ts';
import { prepareOwnTerritory } from '#network/example/example.ts';
import { waitingWorkSubject } from '#people/core/demo.rules.ts';
import { findScopeBySlug } from '#people/public.ts';
import { loadBenchmarkExample } from '#register/directory/example/benchmark.example.ts';
import { companiesById } from '#register/public.ts';
import { addPerimeter, prepareFindings } from './case.example.ts';
import { addCompanies, addNeeds, addNotes, addTags } from './companies.example.ts';
import { readContent, type YearContent } from './content.ts';
import { addDelegation, addPressContact } from './delegation.example.ts';
import { addEvents } from './events.example.ts';
import { addIntroductions } from './introductions.example.ts';
import { addLabels } from './labels.example.ts';
import { addMembers, addReminder } from './members.example.ts';
import { prepareReport } from './report.example.ts';
import { addStory } from './story.example.ts';
import { addSurvey } from './survey.example.ts';
import { addPaymentOrder, addWaitingWork, isUnused } from './waiting.example.ts';
import { type AddPart, companyId, signedBy, viewerOf, type Year } from './year.ts';

type PreparePart = (year: Year) => Promise<AddPart>;

function writing(add: (year: Year) => Promise<number>): PreparePart {
  return async (year) => (joined) => add({ ...year, ctx: joined });
}

/** In order. */
const parts: Readonly<Record<string, PreparePart>> = {
  perimeter: writing(addPerimeter),
  companies: writing(async (year) => (await addCompanies(year)) + (await addTags(year))),
  members: writing(addMembers),
  events: writing(addEvents),
  survey: writing(addSurvey),
  reminder: writing(addReminder),
  introductions: writing(addIntroductions),
  needs: writing(addNeeds),
  notes: writing(addNotes),
  benchmark: writing(({ ctx }) => loadBenchmarkExample(ctx)),
  findings: prepareFindings,
  report: prepareReport,
  delegation: writing(addDelegation),
  press: writing(addPressContact),
};

/**
 * Gives the example's team a fictitious year, dated from today. A part is one transaction, so an interrupted load resumes.
 * Answers the records added: 0 when loaded before, or if the example no longer has its lead or one of its fictitious companies.
 */
export async function loadExampleYear(loader: Ctx): Promise<number> {
  const territory = await findScopeBySlug(loader, 'territory', 'digital-grenoble');
  const lead = await viewerOf(loader, 'territory-lead');
  if (!territory || !lead) return 0;
  const ctx = signedBy({ ...loader, territory }, lead);
  const content = await readContent();
  if (!(await hasCompanies(ctx, content))) return 0;
  const today = civilDay(ctx.now());
  const editor = (await viewerOf(ctx, 'territory-editor')) ?? lead;
  const year = { content, lead, editor, today, lastYear: Number(today.slice(0, 4)) - 1 };
  let added = 0;
  for (const [name, prepare] of Object.entries(parts))
    added += await loadPrepared(ctx, `register/example-year/${name}`, () => prepare({ ...year, ctx }));
  added += await loadPrepared(loader, 'network/example', () => prepareOwnTerritory(loader));
  if (!(await isUnused(loader))) return added;
  added += await loadOnce(loader, 'network/example/labels', (joined) => addLabels({ ...year, ctx: joined }));
  added += await loadOnce(ctx, 'register/example-year/dossier', (joined) =>
    addStory({ ...year, ctx: joined }),
  );
  added += await loadOnce(ctx, 'register/example-year/announcement', (joined) =>
    announceRehearsal(joined, lead),
  );
  added += await addPaymentOrder(loader);
  return added + (await loadOnce(loader, waitingWorkSubject, addWaitingWork));
}

function loadOnce(ctx: Ctx, subject: string, add: AddPart): Promise<number> {
  return loadPrepared(ctx, subject, async () => add);
}

/** `prepare` reads before the transaction. Inside it nothing is cached, and each figure would read the directory again. */
async function loadPrepared(ctx: Ctx, subject: string, prepare: () => Promise<AddPart>): Promise<number> {
  const loaded = { event: 'example.loaded', subject };
  if ((await chainedRows(ctx, { subject, events: [loaded.event] })).length > 0) return 0;
  const add = await prepare();
  return recordAsOne(ctx, async (joined) => {
    const count = await add(joined);
    await record(joined, loaded, async () => ok(null));
    return count;
  });
}

/** One that was merged may now stand for a real company, which must get nothing invented. */
async function hasCompanies(ctx: Ctx, { contacts, companies }: YearContent): Promise<boolean> {
  const ids = contacts
    .filter(({ company }) => !companies.some((one) => one.slug === company))
    .map(({ company }) => companyId(company));
  const listed = await companiesById(ctx, ids);
  return ids.every((id) => listed.some((one) => one.id === id && one.ids.length === 1));
}
