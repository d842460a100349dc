// A company's edits are corrections and logo proposals, as a claim link's are. They wait in the inbox, or are accepted at once.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { hidden, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readShownLinks } from '#register/actors/actors/links.queries.ts';
import { holdValues, shownActor } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { insertLogo } from '#register/actors/logos/actions.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { contentKey } from '#register/actors/model/actor-fields.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { personFaults, type SendFault } from '#register/actors/updates/claims.actions.ts';
import { applyAnswers } from '#register/actors/updates/corrections.actions.ts';
import { answerable, answerName, findCorrection } from '#register/actors/updates/corrections.queries.ts';
import type { AskedChange } from '#register/actors/updates/corrections.rules.ts';
import { type PageAnswers, readPageEdit } from '#register/actors/updates/page-answers.rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { addClaim, addCorrection, addWaitingCorrection } from './correction.writes.ts';
import { ownPageWords } from './messages.ts';
import { sentLogos, waitingChanges } from './queries.ts';
import { mustWait } from './rules.ts';

const ownPeople = hidden(companyPermissions, 'company.read');

/** Answers a whole correction under the visitor's own mandate. */
export async function settle(
  tx: Tx,
  visit: Visit,
  id: string,
  answer: 'accepted' | 'refused',
): Promise<void> {
  const { ctx, viewer, site } = visit;
  const asked = found(await findCorrection({ db: tx, territory: ctx.territory }, id));
  const reason = answer === 'refused' ? ownPageWords.replaced.fr : '';
  const answers = answerable(asked).map((of) => ({ of, field: answerName(of), answer, reason }));
  const profileHref = (slug: string): string => `${site.publicUrl}/acteurs/${slug}`;
  const author = { mandateId: found(viewer.acting).id, at: ctx.now() };
  await applyAnswers(tx, asked, answers, { shown: 'chosen', profileHref }, author);
}

function keyOf(changes: readonly AskedChange[]): string {
  return JSON.stringify(changes.map(({ field, after }) => `${field} ${contentKey(after)}`).sort());
}

/** The form holds what waits, so a new edit replaces the waiting one. Sending the published texts withdraws it. */
export async function editOwnPage(
  visit: CompanyVisit,
  { values, key }: Submitted<PageAnswers>,
): Promise<Result<readonly AskedChange[], SendFault | Repeated>> {
  const { ctx, company } = visit;
  const [perimeter, { reviewsEdits }] = [await perimeterCodes(ctx), await readCompanySettings(ctx)];
  return runAction<readonly AskedChange[], SendFault>(ctx, {
    allowed: ownPeople,
    once: key,
    events: (changes) => ({
      event: 'company.page_edited',
      subject: `register/actor/${company.id}`,
      data: { fields: changes.map((one) => one.field) },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const { facts } = found(await shownActor(tx, company.slug));
      const read = readPageEdit(values, { facts, links: await readShownLinks(tx, company.id) }, perimeter);
      const faults = [...read.faults, ...(await personFaults({ ...ctx, db: readOnly(tx) }, read.changes))];
      if (faults.length > 0) return refuse(...faults);
      const earlier = await waitingChanges(tx, company);
      const waiting = read.changes.filter((one) => mustWait(one, reviewsEdits));
      const direct = read.changes.filter((one) => !waiting.includes(one));
      const isStillWaiting = keyOf(earlier) === keyOf(waiting);
      if (isStillWaiting && direct.length === 0) return refuse({ field: null, code: 'NOTHING_CHANGED' });
      if (direct.length > 0)
        await settle(tx, visit, (await addCorrection(tx, visit, company.id, direct)).id, 'accepted');
      if (isStillWaiting) return ok(direct);
      for (const id of new Set(earlier.map((one) => one.correctionId)))
        await settle(tx, visit, id, 'refused');
      if (waiting.length > 0) await addWaitingCorrection(tx, visit, waiting);
      return ok(read.changes);
    },
  });
}

/** Null removes the logo, at once. Either replaces a logo that waits. */
export async function changeOwnLogo(
  visit: CompanyVisit,
  logo: StoredLogo | null,
  key: string,
): Promise<Result<null, Repeated>> {
  const { ctx, company } = visit;
  const at = ctx.now();
  const isDirect = logo === null || !(await readCompanySettings(ctx)).reviewsEdits;
  return runAction<null>(ctx, {
    allowed: ownPeople,
    once: key,
    events: {
      event: isDirect ? (logo ? 'logo.set' : 'logo.removed') : 'logo.proposed',
      subject: `register/actor/${company.id}`,
      ...(logo && { data: { sha256: logo.sha256 } }),
    },
    work: async (tx) => {
      await holdValues(tx);
      for (const { id } of await sentLogos(tx, company))
        await sql`insert into register.logo_answer (claim_id, answer, at) values (${id}, 'refused', ${at})
          on conflict do nothing`.execute(tx);
      if (logo === null || isDirect) await insertLogo(tx, company.id, logo, at);
      else
        await sql`insert into register.logo_proposal (claim_id, sha256, icon, at)
          values (${await addClaim(tx, visit, company.id)}, ${logo.sha256}, ${logo.icon}, ${at})`.execute(tx);
      return ok(null);
    },
  });
}

/** The team takes a company's other links off its page. */
export function removeLinks(visit: Visit, actorId: string): Promise<Result<null, 'ALREADY_DONE'>> {
  return runAction<null, 'ALREADY_DONE'>(visit.ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: { event: 'company.links_removed', subject: `register/actor/${actorId}` },
    work: async (tx) => {
      await holdValues(tx);
      const before = (await readShownLinks(tx, actorId)).join(' ');
      if (before === '') return refuse('ALREADY_DONE');
      const removal = { field: 'links', item: 1, before, after: { not: null } } as const;
      await settle(tx, visit, (await addCorrection(tx, visit, actorId, [removal])).id, 'accepted');
      return ok(null);
    },
  });
}
