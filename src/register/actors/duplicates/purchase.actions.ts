import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { profilesNow, profilesPrint } from '../actors/lookup.queries.ts';
import { holdValues } from '../actors/values.queries.ts';
import { mergePermissions } from '../core/permissions.ts';
import { storeLinks } from '../links/store.actions.ts';
import { storeSource } from '../sources/actions.ts';
import { teamSource } from '../sources/rules.ts';
import { type PairRefusal, storeVerdict } from './actions.ts';

export interface Purchase {
  /** Both are slugs. */
  readonly buyer: string;
  readonly bought: string;
  readonly since: PartialDate | null;
  /** The hash of both profiles as the person read them. */
  readonly read: string;
  readonly once: string;
}

type Refusal = PairRefusal | 'BUYER_IS_SUBSIDIARY' | 'PURCHASE_ENDED';

interface Recorded {
  readonly buyerId: string;
  readonly boughtId: string;
  /** Null when the directory already had this link. */
  readonly linkId: string | null;
}

/** Keeps both profiles, makes one a subsidiary of the other, and stops suggesting them as duplicates. */
export async function recordPurchase(
  ctx: Ctx,
  viewer: Viewer,
  given: Purchase,
): Promise<Result<Recorded, Refusal>> {
  const acting = found(viewer.acting);
  if (given.buyer === given.bought) return refuse('SAME_PROFILE');
  const at = ctx.now();
  return runAction<Recorded, Refusal>(ctx, {
    allowed: those(mergePermissions, 'actors.merge'),
    once: given.once,
    events: ({ buyerId, boughtId }) => ({
      event: 'purchase.recorded',
      subject: `register/actor/${boughtId}`,
      data: { buyer: buyerId },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const known = await profilesNow({ ...ctx, db: tx }, [given.buyer, given.bought]);
      const [buyer, bought] = [found(known.get(given.buyer)), found(known.get(given.bought))];
      if (buyer.state !== 'listed' || bought.state !== 'listed') return refuse('NOT_LISTED');
      if ((await profilesPrint(tx, [buyer.id, bought.id])) !== given.read) return refuse('PROFILES_MOVED');
      const { rows: links } = await sql<{ fromId: string }>`
        select from_id as "fromId" from register.standing_relation
        where type = 'subsidiary_of' and until_date is null
          and from_id in (${buyer.id}, ${bought.id}) and to_id in (${buyer.id}, ${bought.id})`.execute(tx);
      if (links.some((one) => one.fromId === buyer.id)) return refuse('BUYER_IS_SUBSIDIARY');
      const author = { at, mandateId: acting.id };
      await storeVerdict(tx, ctx, [buyer.id, bought.id], 'apart', author);
      const ends = { buyerId: buyer.id, boughtId: bought.id };
      if (links.length > 0) return ok({ ...ends, linkId: null });
      const source = teamSource(acting.organisationName, civilDay(at));
      const link = {
        type: 'subsidiary_of',
        fromId: bought.id,
        toId: buyer.id,
        fromDate: given.since,
        untilDate: null,
        sourceId: await storeSource(tx, source, at),
        mark: source.mark,
        line: null,
      } as const;
      const [linkId] = await storeLinks(tx, [link], { ...author, importId: null });
      return ok({ ...ends, linkId: present(linkId, 'the link was stored') });
    },
    constraints: { relation_once: 'PURCHASE_ENDED' },
  });
}
