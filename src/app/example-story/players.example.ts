// What the story's preparations share: who acts, what they write, and how a refusal ends them.
import { readFile } from 'node:fs/promises';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CriterionReason } from '#label/model/advice.rules.ts';
import { signedBy, viewerOf } from '../example-year/year.ts';
import type { Player } from './rules.ts';

/** Does the other roles' part of an action, as far as it is not done yet. It may answer the page to open. */
export type Preparation = (visit: Visit) => Promise<string | null>;

/** The records were changed outside the story, and an action refuses them. The message has the refusals' codes. */
export class PreparationRefused extends Error {}

export async function accepted<Value>(
  action: Promise<Result<Value, string | { readonly code: string }>>,
): Promise<Value> {
  const result = await action;
  if (result.ok) return result.value;
  throw new PreparationRefused(
    result.refusals.map((one) => (typeof one === 'string' ? one : one.code)).join(', '),
  );
}

export function required<Value>(value: Value | null | undefined, code: string): Value {
  if (value === null || value === undefined) throw new PreparationRefused(code);
  return value;
}

interface Acting {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
}

/** Actions check this person's permissions, and the journal records their mandate. */
export async function actingAs({ ctx }: Visit, player: Player): Promise<Acting> {
  const person = player === 'council-president' ? 'council-seat-1' : player;
  const viewer = required(await viewerOf(ctx, player, person), 'MANDATE_ENDED');
  return { ctx: { ...signedBy(ctx, viewer), requester: viewer }, viewer };
}

/** An idempotency key. A preparation reads what is done before each action, so it needs no fixed one. */
export function freshKey({ ctx }: Pick<Visit, 'ctx'>): string {
  return newId(ctx.now());
}

/** The shape of `example/story.json`. */
interface Content {
  readonly review: readonly { criterion: string; score: number | null; reason: Said }[];
  readonly reasons: readonly (Omit<CriterionReason, 'text'> & { text: Said })[];
}

/** A review and a decision store one text, so they are written in the visitor's language. */
interface ContentInLang {
  readonly review: readonly { criterion: string; score: number | null; reason: string }[];
  readonly reasons: readonly CriterionReason[];
}

export async function readStoryContent(lang: Lang): Promise<ContentInLang> {
  const file = new URL('../../../example/story.json', import.meta.url);
  const { review, reasons }: Content = JSON.parse(await readFile(file, 'utf8'));
  return {
    review: review.map((line) => ({ ...line, reason: line.reason[lang] })),
    reasons: reasons.map((one) => ({ ...one, text: one.text[lang] })),
  };
}
