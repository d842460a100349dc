import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { type ImageRefusal, resizeImage } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { registerPermissions } from '../core/permissions.ts';
import type { ClaimFound } from '../updates/corrections.queries.ts';
import type { LogoProposal } from './queries.ts';
import { logoSides, type StoredLogo } from './rules.ts';

export type LogoRefusal = ImageRefusal | 'LOGO_BLANK' | 'LOGO_MISSING' | 'ANSWERED' | 'PROPOSED';
type Refusal = Objection<LogoRefusal | 'ALREADY_DONE'>;

/** Resizes an upload and stores the result. The original is not kept. */
export async function storeLogo(
  ctx: Ctx,
  file: IncomingFile | undefined,
): Promise<Result<StoredLogo, Refusal>> {
  if (!file) return refuse({ field: 'files', code: 'LOGO_MISSING' });
  return storeLogoBytes(ctx, await readFile(file.path));
}

export async function storeLogoBytes(
  ctx: Ctx,
  upload: Buffer,
): Promise<Result<StoredLogo, Objection<LogoRefusal>>> {
  const resize = (bytes: Buffer, side: number) =>
    resizeImage(bytes, { width: side, height: side, format: 'png', trim: true });
  const full = await resize(upload, logoSides.full);
  if (!full.ok) return refuse(...full.refusals.map((code) => ({ field: 'files', code })));
  const { bytes } = full.value;
  if (full.value.isBlankOnWhite) return refuse({ field: 'files', code: 'LOGO_BLANK' });
  const icon = await resize(bytes, logoSides.icon);
  if (!icon.ok) return refuse(...icon.refusals.map((code) => ({ field: 'files', code })));
  const hash = sha256(bytes);
  await ctx.files.put(hash, bytes, 'image/png');
  return ok({ sha256: hash, icon: icon.value.bytes.toString('base64') });
}

export function requireLogoEditor(ctx: Ctx, viewer: Viewer): void {
  if (!may(viewer, registerPermissions, 'actor.edit', found(ctx.territory).id)) throw new Stop('NOT_FOUND');
}

interface LogoChange {
  readonly actorId: string;
  /** Null removes the logo. */
  readonly logo: StoredLogo | null;
  readonly once: string;
}

export function setLogo(ctx: Ctx, viewer: Viewer, change: LogoChange): Promise<Result<null, Refusal>> {
  requireLogoEditor(ctx, viewer);
  return recordLogo(ctx, change);
}

/** Takes no viewer: the example calls it too. */
export function recordLogo(ctx: Ctx, { actorId, logo, once }: LogoChange): Promise<Result<null, Refusal>> {
  const subject = `register/actor/${actorId}`;
  const event = logo
    ? { event: 'logo.set', subject, data: { sha256: logo.sha256 } }
    : { event: 'logo.removed', subject };
  const work = async (tx: Tx) => {
    await insertLogo(tx, actorId, logo, ctx.now());
    return ok(null);
  };
  return runAction<null, Refusal>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: event,
    work,
  });
}

/** Keeps a logo sent through a personal link, for the team to answer. The link stays open for corrections. */
export function proposeLogo(
  ctx: Ctx,
  claim: ClaimFound,
  logo: StoredLogo,
  once: string,
): Promise<Result<null, Refusal>> {
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: claim.id, mandateId: null } };
  const event = {
    event: 'logo.proposed',
    subject: `register/actor/${claim.actorId}`,
    data: { sha256: logo.sha256 },
  };
  const work = async (tx: Tx) => {
    await sql`insert into register.logo_proposal (claim_id, sha256, icon, at)
      values (${claim.id}::uuid, ${logo.sha256}, ${logo.icon}, ${ctx.now()})`.execute(tx);
    return ok(null);
  };
  return runAction<null, Refusal>(signed, {
    allowed: everybody(),
    once,
    events: event,
    work,
    constraints: { logo_proposed_once: { field: null, code: 'PROPOSED' } },
  });
}

export function answerLogo(
  ctx: Ctx,
  viewer: Viewer,
  proposal: LogoProposal,
  answer: 'accepted' | 'refused',
): Promise<Result<null, Refusal>> {
  requireLogoEditor(ctx, viewer);
  const { id, actorId } = proposal;
  const event = {
    event: `logo.${answer}`,
    subject: `register/actor/${actorId}`,
    data: { sha256: proposal.sha256 },
  };
  const work = async (tx: Tx) => {
    await sql`insert into register.logo_answer (claim_id, answer, at) values (${id}::uuid, ${answer}, ${ctx.now()})`.execute(
      tx,
    );
    if (answer === 'accepted') await insertLogo(tx, actorId, proposal, ctx.now());
    return ok(null);
  };
  return runAction<null, Refusal>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: event,
    work,
    constraints: { logo_answered_once: { field: null, code: 'ANSWERED' } },
  });
}

export async function insertLogo(tx: Tx, actorId: string, logo: StoredLogo | null, at: Date): Promise<void> {
  await sql`insert into register.logo (actor_id, sha256, icon, at)
    values (${actorId}::uuid, ${logo?.sha256 ?? null}, ${logo?.icon ?? null}, ${at})`.execute(tx);
}
