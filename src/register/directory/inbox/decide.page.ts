// The one way to accept, amend, refuse and undo, whatever the origin.
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { codeOf, type FormRefusal, faultsOf, type WordedRefusal } from '#kit/forms/faults.ts';
import type { Visit } from '#kit/http/visit.ts';
import { whoText } from '#register/actors/core/author.component.ts';
import { whoDecided } from '#register/actors/core/author.queries.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { readChanges } from '#register/team-table/table/changes.queries.ts';
import { undoChange } from '#register/team-table/table/undo.actions.ts';
import { type Done, recordDecision, recordUndo } from './actions.ts';
import { type Decision, itemKey, splitSelection, type Verdict } from './decision.rules.ts';
import { inboxRefusals, inboxWords, verdictNames } from './messages.ts';
import { type Choice, keptCells, type Origin } from './origin.page.ts';
import { type Entry, origins } from './origins.page.ts';
import { decisionOn, findDecisions } from './queries.ts';

export interface Asked extends Omit<Choice, 'amended'> {
  readonly verdict: Verdict;
  /** The `lastRank` from before the entries were read. */
  readonly seenRank: number;
}

export interface Outcome {
  readonly batch: string;
  /** The entries that could not be decided. */
  readonly left: readonly Entry[];
}

/** The same form always gives the same batch, so that sending it twice leads to the same notice. */
function batchOf(visit: Visit, once: string): string {
  return sha256(`${actingOf(visit).id} ${once}`).slice(0, 32);
}

/** What this form did, if it was already sent. */
export async function earlierOutcome(visit: Visit, once: string): Promise<Outcome | null> {
  const batch = batchOf(visit, once);
  return (await findDecisions(visit.ctx, batch)).length > 0 ? { batch, left: [] } : null;
}

function worded(
  refusal: FormRefusal<string>,
  origin: Origin,
  lang: Lang,
  name: string | null,
): WordedRefusal {
  const [fault] = faultsOf(
    [refusal],
    { ...inboxRefusals, ...origin.refusals },
    { lang, fields: [], values: {} },
  );
  const field = typeof refusal === 'string' ? null : refusal.field;
  return { code: codeOf(refusal), field, sentence: `${name ? `${name} — ` : ''}${fault?.code}` };
}

export async function namesOfAuthors(
  visit: Visit,
  decisions: readonly Decision[],
): Promise<(one: Decision) => string> {
  const mandates = decisions.map((one) => one.mandateId);
  const people = await whoDecided(visit.ctx, mandates, actingOf(visit).organisationId);
  return ({ mandateId }) => people.get(mandateId)?.name ?? whoText(people.get(mandateId), visit.lang);
}

/** Says who handled an item that no longer waits. */
export async function noLongerWaiting(visit: Visit, key: string): Promise<WordedRefusal> {
  const { lang } = visit;
  const code = 'NO_LONGER_WAITING';
  const decision = await decisionOn(visit.ctx, [key]);
  if (!decision) return { code, sentence: inboxRefusals[code][lang] };
  const who = (await namesOfAuthors(visit, [decision]))(decision);
  return {
    code,
    sentence: inboxWords.handledBy[lang](who, verdictNames[decision.verdict][lang].toLowerCase()),
  };
}

const refusalsMax = 20;

/** Each decision is kept or refused alone. The whole is refused only if none was kept. */
export async function decide(visit: Visit, entries: readonly Entry[], asked: Asked): Done<Outcome> {
  const { verdict, reason, seenRank } = asked;
  const batch = batchOf(visit, asked.once);
  const groups = [...Map.groupBy(entries, (one) => one.origin)].flatMap(([{ groupOf }, own]) =>
    splitSelection(own, groupOf && ((one) => groupOf(one.row))),
  );
  const decided = new Set<string>();
  const refusals: WordedRefusal[] = [];
  for (const [rank, items] of groups.entries()) {
    const { origin, row, key, name } = present(items[0], 'a group has an entry');
    const rows = [row, ...items.slice(1).map((one) => one.row)] as const;
    const subject = { fr: origin.item(row, 'fr').subject, en: origin.item(row, 'en').subject };
    const choice = {
      ...asked,
      amended: verdict === 'amended' ? asked.form : null,
      once: `${asked.once}/${rank}`,
    };
    const decision = { batch, origin: origin.id, verdict, reason, subject, items, seenRank };
    const done = await recordDecision(visit, decision, (ctx) =>
      origin[verdict === 'refused' ? 'refuse' : 'accept']({ ...visit, ctx }, rows, choice),
    );
    for (const one of done.ok ? done.value : []) decided.add(one.key);
    for (const refusal of done.ok || refusals.length >= refusalsMax ? [] : done.refusals)
      refusals.push(
        refusal === 'NO_LONGER_WAITING'
          ? await noLongerWaiting(visit, key)
          : worded(refusal, origin, visit.lang, entries.length > 1 ? name : null),
      );
  }
  if (decided.size > 0) return ok({ batch, left: entries.filter((one) => !decided.has(one.key)) });
  const earlier = await earlierOutcome(visit, asked.once);
  if (earlier) return ok(earlier);
  return refusals.length > 0 ? refuse(...refusals) : refuse('NO_LONGER_WAITING');
}

export interface Reopened {
  /** Of the item that waits again, when there is only one. */
  readonly key: string | null;
  /** Shared by the decisions that this undid. */
  readonly batch: string;
  readonly refusedCount: number;
}

/** `decisions`: the latest first, which is the order in which they can be undone. */
export async function undo(visit: Visit, decisions: readonly Decision[], once: string): Done<Reopened> {
  if (decisions.length === 0) return refuse('NOTHING_TO_UNDO');
  const batch = batchOf(visit, `undo ${once}`);
  const standing = decisions.filter((one) => one.undoneAt === null);
  const refusals: WordedRefusal[] = [];
  const keys: string[] = [];
  for (const { id, origin: originId, names, firstKey } of standing) {
    const origin = origins[originId];
    const done = await recordUndo(visit, { id, batch }, async (ctx, { receipt, amendmentId }) => {
      const joined = { ...visit, ctx };
      const [amendment] = amendmentId ? await readChanges(ctx, amendmentId) : [];
      if (amendment) await undoChange(joined, amendment.id);
      const kept = await keptCells(joined, amendmentId);
      const undone = await origin.undo(joined, receipt, `${once}/${id}`);
      if (!undone.ok) return undone;
      const all = new Map([...kept, ...(undone.value.kept ?? [])].map((one) => [one.fr, one]));
      return ok({ ...undone.value, kept: [...all.values()] });
    });
    if (done.ok) keys.push(done.value.id ? itemKey(originId, done.value.id) : firstKey);
    else if (done.refusals[0] !== 'ALREADY_DONE')
      refusals.push(
        worded(present(done.refusals[0], 'a refusal has a cause'), origin, visit.lang, names[0] ?? null),
      );
  }
  if (keys.length === 0 && refusals.length > 0) return refuse(...refusals.slice(0, refusalsMax));
  return ok({ batch, key: keys.length === 1 ? (keys[0] ?? null) : null, refusedCount: refusals.length });
}
