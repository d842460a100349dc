import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import { slugInLink } from '#register/actors/actors/name-index.rules.ts';
import { withdrawActors } from '#register/actors/actors/values.actions.ts';
import type { Kind, RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { outgoingLinks } from '#register/actors/links/ends.queries.ts';
import { readTargetName } from '#register/actors/links/names.rules.ts';
import { removeLinks, restoreLinks } from '#register/actors/links/removal.actions.ts';
import { storeLinks } from '#register/actors/links/store.actions.ts';
import { storeTargets } from '#register/actors/links/targets.actions.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import {
  editors,
  openWriter,
  type Requester,
  type Writer,
} from '#register/team-table/table/change.actions.ts';
import type { proposalRefusals } from './messages.ts';
import { proposedTargets } from './queries.ts';
import { type LinkProposal, questionOf } from './rules.ts';

type Refusal = keyof typeof proposalRefusals;

/** The link as the team accepts it. `kind` serves if the organisation has to be created. */
export interface AcceptedLink {
  readonly name: string;
  readonly type: RelationType;
  readonly kind: Kind;
}

/** What a decision wrote. */
export interface LinkReceipt {
  readonly id: string;
  readonly added?: readonly string[];
  readonly removed?: readonly string[];
  readonly created?: readonly string[];
}

async function addProposed(
  writer: Writer,
  proposal: LinkProposal,
  { name: text, type, kind }: AcceptedLink,
): Promise<Result<LinkReceipt, Refusal>> {
  const { db: tx, at, acting } = writer;
  const { id, actorId, isTeamOnly } = proposal;
  const [known, ...others] = await proposedTargets(writer, text);
  if (others.length > 0) return refuse('TARGET_AMBIGUOUS');
  if (known ? known.state !== 'listed' : slugInLink(text)) return refuse('TARGET_UNLISTED');
  if (known?.id === actorId) return refuse('TARGET_ITSELF');
  if ((await outgoingLinks(tx, [actorId], type)).some(({ toId }) => toId === known?.id)) return ok({ id });
  const source = {
    ...teamSource(acting.organisationName, civilDay(at)),
    title: 'Déclaration de l’entreprise',
  };
  const { mark, readOn } = source;
  const sourceId = await storeSource(tx, source, at);
  const origin = { sourceId, mark, readOn, importId: null, mandateId: acting.id, at };
  const { name, acronym } = readTargetName(text);
  const target = {
    name,
    kind,
    otherNames: acronym ? [acronym] : [],
    visibility: isTeamOnly ? 'team' : 'public',
    line: null,
  } as const;
  const created = await storeTargets(tx, found(writer.territory).id, known ? [] : [target], origin, writer);
  const toId = present(known?.id ?? created[0], 'the organisation was found or created');
  const link = { fromId: actorId, toId, type, fromDate: null, untilDate: null, sourceId, mark, line: null };
  return ok({ id, created, added: await storeLinks(tx, [link], origin) });
}

/** Accepts a proposal, or refuses it when `accepted` is null. */
export function decideLink(
  requester: Requester,
  proposal: LinkProposal,
  accepted: AcceptedLink | null,
): Promise<Result<LinkReceipt, Refusal>> {
  const { id, actorId, unlinks, question } = proposal;
  const state = accepted ? 'accepted' : 'refused';
  return runAction<LinkReceipt, Refusal>(requester.ctx, {
    allowed: editors,
    once: null,
    events: { event: accepted ? 'link.accepted' : 'link.refused', subject: `register/actor/${actorId}` },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const { rows } =
        await sql`update register.link_proposal set state = ${state} where id = ${id} and state = 'waiting' returning id`.execute(
          tx,
        );
      if (rows.length === 0) return refuse('PROPOSAL_GONE');
      if (!accepted) return ok({ id });
      if (unlinks === null) return addProposed(writer, proposal, accepted);
      const links = (await outgoingLinks(tx, [actorId])).filter(
        (one) => one.toId === unlinks && questionOf(one) === question,
      );
      return ok({
        id,
        removed: await removeLinks(
          tx,
          links.map((one) => one.id),
          { mandateId: writer.acting.id, at: writer.at },
        ),
      });
    },
  });
}

/** The proposal waits again. An organisation that was created for it stays if it has been linked, edited or merged since. */
export function reopenLink(
  requester: Requester,
  { id, added = [], removed = [], created = [] }: LinkReceipt,
): Promise<Result<null, Refusal>> {
  return runAction<null, Refusal>(requester.ctx, {
    allowed: editors,
    once: null,
    events: { event: 'link.reopened', subject: `register/link-proposal/${id}` },
    work: async (tx) => {
      const { at, acting } = await openWriter(tx, requester);
      await removeLinks(tx, added, { mandateId: acting.id, at });
      await restoreLinks(tx, removed, { mandateId: acting.id, at });
      const unused = await sql<{
        id: string;
      }>`select id from register.actor as a where id = any(${created}::uuid[]) and state = 'listed'
        and not exists (select from register.standing_relation where a.id in (from_id, to_id))
        and (select count(distinct (source_id, entered_at)) from register.standing_value where actor_id = a.id) = 1`.execute(
        tx,
      );
      await withdrawActors(
        tx,
        unused.rows.map((row) => row.id),
        at,
      );
      await sql`update register.link_proposal set state = 'waiting' where id = ${id}`.execute(tx);
      return ok(null);
    },
    constraints: { link_proposal_waits_once: 'PROPOSED_AGAIN' },
  });
}
