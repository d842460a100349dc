import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { storeFacts } from '#register/actors/company-facts/facts.actions.ts';
import { insertLogo, storeLogoBytes } from '#register/actors/logos/actions.ts';
import { logoBytes } from '#register/actors/logos/queries.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { declarationSource } from '#register/actors/updates/corrections.rules.ts';
import { invitePeople } from '#register/community/companies/access.writes.ts';
import { linkApplicant } from '#register/community/companies/applicants.writes.ts';
import { companiesOfApplicants } from '#register/community/companies/company.queries.ts';
import { lockCompany } from '#register/community/companies/people.writes.ts';
import { type LinkedApplication, type ProfileOffer, readProfileOffer } from './application.queries.ts';
import { addCorrection } from './correction.writes.ts';
import { settle } from './edit.actions.ts';

async function storeFigures(
  tx: Tx,
  visit: Visit,
  { company, figures }: ProfileOffer,
  filedAt: Date,
): Promise<void> {
  const at = visit.ctx.now();
  const source = declarationSource(
    company.name,
    `${visit.site.publicUrl}/acteurs/${company.slug}`,
    civilDay(filedAt),
  );
  const cited = { sourceId: await storeSource(tx, source, at), mark: source.mark, readOn: source.readOn };
  await storeFacts(
    tx,
    figures.map((content) => ({
      id: newId(at),
      actorId: company.id,
      content,
      hiddenBy: 'company',
      replaces: null,
      ...cited,
    })),
    { importId: null, mandateId: found(visit.viewer.acting).id, at },
  );
}

async function giveAccess(
  tx: Tx,
  { ctx, site }: Visit,
  offer: ProfileOffer,
  organisationId: string | null,
): Promise<void> {
  const { company, newcomers, hasManager } = offer;
  const at = ctx.now();
  await invitePeople(
    tx,
    newcomers.map((one, rank) => ({
      ...one,
      company,
      role: rank === 0 && !hasManager ? 'company_manager' : 'company_member',
    })),
    { name: company.territory.name, site, at },
  );
  if (organisationId && (await companiesOfApplicants({ db: readOnly(tx) }, [organisationId])).size === 0)
    await linkApplicant(tx, { organisationId, actorId: company.id }, 'confirmed', at);
}

/** Null if the attached file cannot be a logo. */
async function copyLogo(
  tx: Tx,
  { ctx }: Visit,
  actorId: string,
  sha256: string,
): Promise<JournalEvent[] | null> {
  const bytes = await logoBytes(ctx, sha256);
  const logo = bytes && (await storeLogoBytes(ctx, bytes));
  if (!logo?.ok) return null;
  await insertLogo(tx, actorId, logo.value, ctx.now());
  return [{ event: 'logo.set', subject: `register/actor/${actorId}`, data: { sha256: logo.value.sha256 } }];
}

/** Stores the ticked parts of an offer that are still missing. The caller has checked that the viewer is of the territory's team. */
export async function fillProfile(
  tx: Tx,
  visit: Visit,
  application: LinkedApplication,
  ticked: ProfileOffer,
): Promise<Result<JournalEvent[], 'LOGO_UNREADABLE'>> {
  const { company } = ticked;
  await holdValues(tx);
  await lockCompany(tx, company);
  const open = await readProfileOffer({ ...visit, ctx: { ...visit.ctx, db: readOnly(tx) } }, application);
  if (!open) return ok([]);
  const logoEvents = ticked.logo && open.logo ? await copyLogo(tx, visit, company.id, open.logo.sha256) : [];
  if (!logoEvents) return refuse('LOGO_UNREADABLE');
  const changes = ticked.changes.filter(({ field }) => open.changes.some((one) => one.field === field));
  const figures = ticked.figures.filter(({ type, date }) =>
    open.figures.some((one) => one.type === type && one.date === date),
  );
  const newcomers = ticked.newcomers.filter(({ email }) => open.newcomers.some((one) => one.email === email));
  if (changes.length > 0)
    await settle(tx, visit, (await addCorrection(tx, visit, company.id, changes)).id, 'accepted');
  if (figures.length > 0) await storeFigures(tx, visit, { ...open, figures }, application.filedAt);
  if (newcomers.length > 0) await giveAccess(tx, visit, { ...open, newcomers }, application.organisationId);
  const edited = {
    event: 'actor.edited',
    subject: `register/actor/${company.id}`,
    data: { fields: changes.map((one) => one.field) },
  };
  return ok([
    ...logoEvents,
    ...(changes.length + figures.length > 0 ? [edited] : []),
    ...(newcomers.length > 0 ? [{ event: 'company_access.answered', subject: 'register/contacts' }] : []),
  ]);
}
