// The journal is public: its entries name no member.

import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { withdrawAnnouncements } from '#people/writes.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import {
  lockMemberships,
  revertMemberships,
  storeMemberships,
} from '#register/community/memberships/actions.ts';
import {
  issueReceipt,
  mailCancellation,
  mailMember,
} from '#register/community/memberships/announcements.actions.ts';
import { membershipKey } from '#register/community/memberships/mail-topics.queries.ts';
import { offerKey, priceOf } from '#register/community/memberships/offer.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { additions } from '#register/community/memberships/rules.ts';
import type { joiningRefusals } from './messages.ts';
import { type OwnMemberships, readOwnMemberships } from './queries.ts';

type Refusal = keyof typeof joiningRefusals | 'ALREADY_MEMBER';
type Done = Promise<Result<null, Refusal | Repeated>>;

function change(
  { ctx, company }: CompanyVisit,
  { verb, event, once }: { verb: keyof typeof companyPermissions; event: string; once: string },
  work: (tx: Tx, own: OwnMemberships) => Promise<Result<null, Refusal>>,
): Done {
  return runAction<null, Refusal, unknown>(ctx, {
    allowed: hidden(companyPermissions, verb),
    once,
    events: { event, subject: 'register/memberships' },
    lock: (tx) => lockMemberships(tx, ctx),
    work: async (tx) =>
      work(tx, await readOwnMemberships({ db: tx, territory: ctx.territory, now: ctx.now }, company)),
    constraints: { membership_once: 'ALREADY_MEMBER' },
  });
}

interface Joining {
  /** The `offerKey` that the page showed. */
  readonly seen: string;
  /** The category, where the company chose one. */
  readonly rate: string | null;
}

export function joinOrRenew(visit: CompanyVisit, { seen, rate }: Joining, once: string): Done {
  const { ctx, company, site } = visit;
  return change(
    visit,
    { verb: 'company.manage', event: 'membership.joined', once },
    async (tx, { offer, settings }) => {
      if (!offer || offerKey(offer, settings) !== seen) return refuse('OFFER_CHANGED');
      const chosen = settings.rates.find((one) => one.category === rate);
      const price = chosen ? priceOf(chosen) : offer.price;
      if (!price) return refuse('OFFER_CHANGED');
      const all = await readMemberships({ db: tx, territory: ctx.territory });
      const last = all.findLast((one) => one.actorId === company.id);
      const member = {
        actorId: company.id,
        organisation: company.name,
        name: last?.name ?? null,
        email: last?.email ?? null,
      };
      const [row] = additions(all, [{ ...member, ...price, year: offer.year, paid: false }], () =>
        newId(ctx.now()),
      );
      if (!row) return refuse('ALREADY_MEMBER');
      // Under its own id, which marks it as the company's until the team changes it.
      await storeMemberships(tx, ctx, [row], row.id, { isAnnounced: true });
      await mailMember(tx, company, row, {
        at: ctx.now(),
        publicUrl: site.publicUrl,
        paymentUrl: settings.paymentUrl,
        paymentDetails: settings.paymentDetails,
      });
      return ok(null);
    },
  );
}

export function cancelMembership(visit: CompanyVisit, id: string, once: string): Done {
  return change(
    visit,
    { verb: 'company.manage', event: 'membership.cancelled', once },
    async (tx, { held }) => {
      const { isCancellable, year } = found(held.find((one) => one.id === id));
      if (!isCancellable) return refuse('NOT_CANCELLABLE');
      await withdrawAnnouncements(tx, [membershipKey(id)]);
      await mailCancellation(tx, visit.company, year, visit.ctx.now());
      const done = await revertMemberships(tx, visit.ctx, id);
      return done.ok ? ok(null) : refuse('NOT_CANCELLABLE');
    },
  );
}

/** For a payment whose receipt was not mailed. */
export function requestReceipt(visit: CompanyVisit, id: string, once: string): Done {
  return change(
    visit,
    { verb: 'company.read', event: 'membership.receipt_issued', once },
    async (tx, { held }) => {
      const receipt = await issueReceipt(
        tx,
        visit.company,
        found(held.find((one) => one.id === id)),
        visit.ctx.now(),
      );
      return receipt ? ok(null) : refuse('NOT_PAID');
    },
  );
}
