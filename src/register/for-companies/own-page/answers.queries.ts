// A company's page, as its survey and the tied questions of an application read and correct it.

import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CompanyTexts, withDatedHeadcount } from '#kit/questionnaire/company-fields.ts';
import { companyFields } from '#kit/questionnaire/definition.ts';
import { shownActor } from '#register/actors/actors/values.queries.ts';
import { isDenial, sameContent } from '#register/actors/model/actor-fields.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { readCorrection } from '#register/actors/updates/corrections.rules.ts';
import type { CompanyVisit } from '#register/community/companies/company.rules.ts';
import { companyVisits } from '#register/community/companies/reader.queries.ts';
import { representativeOf } from '#register/community/companies/representative.queries.ts';
import { changedFigures, figureTexts } from './figure-answers.queries.ts';
import { withPitchInItsLanguage } from './pitch.rules.ts';
import { waitingChanges } from './queries.ts';
import type { OwnCorrection } from './rules.ts';
import { withSectorCode, withSectorName } from './sector.rules.ts';

/** What the page shows, or what the company has asked it to show, with the figures that this reader may read. */
export async function companyTexts(visit: CompanyVisit): Promise<CompanyTexts> {
  const manager = await representativeOf(visit);
  return {
    ...withSectorName(await pageTexts(visit)),
    ...(await figureTexts(visit)),
    ...(manager && { representative: [manager.name, manager.jobTitle].filter(Boolean).join(', ') }),
  };
}

async function pageTexts({ ctx, company }: CompanyVisit): Promise<CompanyTexts> {
  const { facts } = found(await shownActor(ctx.db, company.slug));
  const waiting = await waitingChanges(ctx.db, company);
  return Object.fromEntries(
    companyFields.flatMap((field) => {
      const content = waiting.findLast((one) => one.field === field)?.after ?? facts.get(field)?.[0];
      if (content === undefined || isDenial(content)) return [];
      return [[field, typeof content === 'string' ? content : content.name]];
    }),
  );
}

/** By field, the texts that the company has sent and the team has not answered. Empty for anybody but its people. */
export async function waitingTexts(visit: Visit, actorId: string): Promise<Record<string, string>> {
  const own = (await companyVisits(visit)).find(({ company }) => company.ids.includes(actorId));
  const waiting = own ? await waitingChanges(own.ctx.db, own.company) : [];
  return Object.fromEntries(
    waiting.flatMap(({ field, after }) =>
      isDenial(after) ? [] : [[field, typeof after === 'string' ? after : after.name]],
    ),
  );
}

/** Null for anybody but the company's people, for an application under another SIREN, and when nothing new can be read. */
export async function changedAnswers(
  visit: CompanyVisit | null,
  siret: string | null,
  answers: CompanyTexts,
): Promise<OwnCorrection | null> {
  if (!visit || Object.keys(answers).length === 0) return null;
  const { ctx, company } = visit;
  if (company.sirens.length > 0 && !company.sirens.includes(siret?.slice(0, 9) ?? '')) return null;
  const held = await companyTexts(visit);
  const texts = withSectorCode(withPitchInItsLanguage(answers, held, visit.lang));
  const changed = new Map<string, string>(
    companyFields.map((field) => [field, texts[field] === held[field] ? '' : (texts[field] ?? '')]),
  );
  const { facts } = found(await shownActor(ctx.db, company.slug));
  const read = readCorrection(
    (field) => changed.get(field) ?? '',
    facts,
    () => [],
    await perimeterCodes(ctx),
  );
  const waiting = await waitingChanges(ctx.db, company);
  const changes = read.changes.filter(
    ({ field, after }) => !waiting.some((one) => one.field === field && sameContent(one.after, after)),
  );
  const figures = await changedFigures(visit, held, answers);
  return changes.length + figures.length > 0 ? { visit, changes, figures } : null;
}

/** The answers of an earlier application that the page lacks. Only a manager is offered the figures, which stay confidential. */
export async function missingAnswers(
  visit: CompanyVisit,
  { siret, filedAt }: { readonly siret: string | null; readonly filedAt: Date },
  answers: CompanyTexts,
): Promise<OwnCorrection | null> {
  const held = await companyTexts(visit);
  const year = Number(civilDay(filedAt).slice(0, 4));
  const given = Object.entries(withDatedHeadcount(withPitchInItsLanguage(answers, {}), {}, year));
  const lacking = given.filter(([key]) => key !== 'current_headcount' && !(key in held));
  const changed = await changedAnswers(visit, siret, Object.fromEntries(lacking));
  if (!changed) return null;
  const changes = changed.changes.filter(({ field }) => !(field in held));
  const figures = visit.company.reader.isManager
    ? changed.figures.map((one) => ({ ...one, confidential: true }))
    : [];
  return changes.length + figures.length > 0 ? { visit, changes, figures } : null;
}
