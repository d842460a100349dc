import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerLogo } from '#register/actors/logos/actions.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import { batchWords, logoRefusals, logoWords } from '#register/actors/logos/messages.ts';
import {
  actorLogos,
  type LogoProposal,
  logoBytes,
  waitingLogoCount,
  waitingLogos,
} from '#register/actors/logos/queries.ts';
import { pngAddress } from '#register/actors/logos/rules.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords, originNames } from './messages.ts';
import { type Origin, placeName } from './origin.page.ts';
import { type AnsweredLogo, reopenLogo } from './reopen.actions.ts';

type Receipt = AnsweredLogo & { readonly name: string };

async function answer(
  { ctx, viewer }: Visit,
  row: LogoProposal,
  isAccepted: boolean,
): Done<Decided<Receipt>> {
  const { id, actorId, slug, name, sha256 } = row;
  const before = (await actorLogos(ctx, [slug])).get(slug) ?? null;
  const done = await answerLogo(ctx, viewer, row, isAccepted ? 'accepted' : 'refused');
  return done.ok ? ok({ receipt: { id, actorId, slug, name, sha256, isAccepted, before } }) : done;
}

export const logos: Origin<LogoProposal, Receipt> = {
  id: 'logos',
  refusals: logoRefusals,
  count: waitingLogoCount,
  rows: waitingLogos,
  item: ({ id, name, at, proof }, lang) => ({
    id,
    name,
    subject: inboxWords.newLogo[lang],
    from: inboxWords[proof === 'account' ? 'companyAccount' : 'personalLink'][lang],
    day: civilDay(at),
  }),
  version: (row) => row.sha256,
  links: [{ path: '/territoire/logos/import', label: batchWords.title }],
  show: async ({ ctx, lang }, { slug, name, proof, sha256, icon }) => {
    const w = inLang(logoWords, lang);
    const current = (await actorLogos(ctx, [slug])).get(slug);
    // Inlined, because a proposed logo has no public address.
    const preview = (await logoBytes(ctx, sha256))?.toString('base64') ?? icon;
    const held = current && <Logo name={name} logo={current} size="large" />;
    const proposed = <img class="logo" data-size="large" src={pngAddress(preview)} alt={w.proposed} />;
    return { slug, effect: w[proof], lines: [{ label: originNames.logos[lang], held, proposed }] };
  },
  accept: (visit, [row]) => answer(visit, row, true),
  refuse: (visit, [row]) => answer(visit, row, false),
  undo: async ({ ctx }, receipt) => {
    const done = await reopenLogo(ctx, receipt);
    if (!done.ok) return done;
    return ok({
      id: done.value.id,
      kept: done.value.isKept ? [placeName(receipt.name, originNames.logos)] : [],
    });
  },
};
