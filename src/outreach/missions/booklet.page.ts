import { buffer } from 'node:stream/consumers';
import { shortened } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Profile } from '#kit/blocks/block.ts';
import { blockFiles } from '#kit/blocks/layout.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { blockPart, type DesignedDocument, type Picture } from '#kit/pdf/designed-document.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import { programmeLetterhead } from '#people/public.ts';
import { brochureLetterhead, monogramOf, needText, summaryIn } from '#register/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { sectorAndTown } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { type Mission, mayStillRun, organiserName } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import type { Delegation } from './delegation.component.tsx';
import { delegationWords } from './delegation.messages.ts';
import type { DelegateCard } from './delegation.queries.ts';
import { funderLines } from './funded.component.tsx';
import { pressWords } from './messages.ts';
import { readDelegation } from './mission.page.tsx';

function profileOf({ lang }: Visit, card: DelegateCard, figures: readonly string[]): Profile {
  const { actor, name, logo, stand, needs, cohorts } = card;
  const pitch = actor && summaryIn(actor, lang);
  const website = (actor?.website ?? '').replace(/^https?:\/\/|\/$/g, '');
  const lines = [...figures, needs.map((need) => needText(need, lang)).join(' · '), website];
  const { letters, tone } = monogramOf(name);
  return {
    name,
    ...(logo && { image: { sha256: logo.sha256, format: 'png' } }),
    initials: letters,
    tone,
    badge: [cohorts[0]?.title[lang], stand && delegationWords.stand[lang](stand)].filter(Boolean).join(' · '),
    detail: actor ? sectorAndTown(actor, lang) : '',
    text: shortened(pitch?.text ?? '', 400),
    textLang: pitch?.lang ?? lang,
    facts: lines.map((value) => ({ label: '', value })),
  };
}

async function coverOf({ ctx, lang }: Visit, { picture }: Mission): Promise<Picture | null> {
  const stream = picture && (await ctx.files.get(picture.sha256));
  if (!picture || !stream) return null;
  return {
    ...picture,
    jpeg: await buffer(stream),
    alt: picture.alt?.[lang] ?? '',
    credit: picture.credit ?? '',
  };
}

/** `figures` are further lines for the cards, by delegate's key. */
export async function missionBooklet(
  { visit, mission, cards }: Delegation,
  figures?: ReadonlyMap<string, readonly string[]>,
): Promise<DesignedDocument> {
  const { ctx, lang, site } = visit;
  const w = inLang(delegationWords, lang);
  const { intro } = mission;
  const day = civilDay(ctx.now());
  const url = site.publicUrl + visit.href(missionPath(mission));
  const items = cards.map((card) => profileOf(visit, card, figures?.get(card.key) ?? []));
  const companies = blockPart({ kind: 'profiles', title: '', items });
  const story =
    intro &&
    ({
      title: '',
      titleLang: lang,
      paragraphs: [intro[lang]],
      picture: null,
      lang: intro.en === intro.fr ? 'fr' : lang,
    } as const);
  return {
    layout: 'designed',
    cover: true,
    standard: 'ua-1',
    lang,
    title: mission.name[lang],
    subtitle: whereAndWhen(mission, lang),
    status: mission.standing === 'rehearsal' ? words.rehearsal[lang] : undefined,
    colour: site.identity.colour,
    coverPicture: await coverOf(visit, mission),
    coverLink: url,
    meta: [{ label: '', value: mayStillRun(mission, day) ? w.scan : w.scanAfter }],
    blocks: [
      { kind: 'heading', level: 1, text: w.companies(cards.length) },
      { kind: 'stories', items: story ? [story] : [] },
      companies,
      {
        kind: 'contact',
        title: mayStillRun(mission, day) ? w.meet : w.meetAfter,
        name: w.ledBy(organiserName(mission) ?? site.identity.name),
        address: [...funderLines(mission, lang), worded(pressWords.drawn, { day }, lang)],
        lines: [{ text: url.replace(/^https?:\/\//, ''), link: url }],
      },
    ],
    images: await blockFiles([companies.block], ctx.files),
    footer: '',
    at: new Date(`${day}T00:00:00Z`),
  };
}

/** GET /international/missions/:slug/livret.pdf */
export const downloadMissionBooklet: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const delegation = await readDelegation(visit);
  const { owner, holderId, slug } = delegation.mission;
  const issuerId = owner?.id ?? holderId;
  const booklet = await missionBooklet(delegation);
  const letterhead = await (issuerId ? brochureLetterhead(visit, issuerId) : programmeLetterhead(ctx));
  return download(await renderHandout(booklet, letterhead), `${slug}-${lang}.pdf`, 'application/pdf');
};
