import { keyRing } from '#journal/public.ts';
import { json } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { StatusPurpose } from '../format/credential.rules.ts';
import { issuerOrigin } from '../format/issuer.rules.ts';
import { bundleFormat } from '../verifier/submission.rules.ts';
import { checkDates } from '../verifier/verify.rules.ts';
import { type BadgeState, badgeSvg } from './badge.component.tsx';
import { issuerAt } from './content.rules.ts';
import { askedHolder } from './holder.page.tsx';
import { words } from './messages.ts';
import { presentHolderName } from './present-name.queries.ts';
import {
  bundleOf,
  credentialsOf,
  type Issued,
  lastList,
  statusBits,
  statusLists,
  usedOrigins,
} from './queries.ts';

/** A former address that still leads here keeps its identity, so that what it issued verifies elsewhere. */
async function askedOrigin({ ctx, url, site }: Visit): Promise<string> {
  const current = issuerOrigin(site.publicUrl);
  // Behind a proxy, every request may seem to be for localhost.
  if (url.host === new URL(current).host || url.hostname === 'localhost') return current;
  return (await usedOrigins(ctx)).find((one) => new URL(one).host === url.host) ?? current;
}

function fresh(response: Response): Response {
  response.headers.set('cache-control', 'no-cache');
  return response;
}

const noKey = ({ lang }: Visit): Response =>
  json({ error: 'KEY_UNAVAILABLE', message: words.noKey[lang] }, 503);

export const showIssuer: Screen = async (visit) =>
  fresh(json(issuerAt(await askedOrigin(visit), await keyRing(visit.ctx))));

export function showStatusList(purpose: StatusPurpose): Screen {
  return async (visit) => {
    const { ctx, params } = visit;
    const list = /^[1-9]\d{0,5}$/.test(params['number'] ?? '') ? Number(params['number']) : null;
    if (list === null || list > (await lastList(ctx))) throw new Stop('NOT_FOUND');
    const [signed] = await statusLists(ctx, await keyRing(ctx), await askedOrigin(visit), list, [purpose]);
    return signed ? fresh(json(signed)) : noKey(visit);
  };
}

async function askedCredential(visit: Visit): Promise<Issued> {
  await askedHolder(visit);
  const all = await credentialsOf(visit.ctx, visit.params['holder'] ?? '');
  return found(all.find((one) => String(one.number) === visit.params['number']));
}

export const showCredential: Screen = async (visit) => json((await askedCredential(visit)).credential);

export const showBundle: Screen = async (visit) => {
  const bundle = await bundleOf(visit.ctx, await askedCredential(visit));
  return bundle.statusLists.length > 0 ? fresh(json({ format: bundleFormat, ...bundle })) : noKey(visit);
};

/** Drawn from the status alone: other sites' pages ask for it often, and it proves nothing. */
export const showBadge: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const holder = await askedHolder(visit);
  const issued = found((await credentialsOf(ctx, holder)).at(-1));
  const { revocation, suspension } = await statusBits(ctx, issued.status_list, issued);
  const { reason } = checkDates(issued.credential, ctx.now());
  const states: [BadgeState, boolean][] = [
    ['REVOKED', revocation.length > 0],
    ['EXPIRED', reason === 'EXPIRED'],
    ['SUSPENDED', suspension.length > 0],
    ['NOT_YET', reason === 'NOT_YET'],
  ];
  return new Response(
    badgeSvg(
      issued.credential,
      states.find(([, holds]) => holds)?.[0] ?? 'IN_FORCE',
      lang,
      await presentHolderName(ctx, holder),
    ),
    {
      headers: { 'content-type': 'image/svg+xml; charset=utf-8', 'cache-control': 'public, max-age=300' },
    },
  );
};
