import { buffer } from 'node:stream/consumers';
import { shortened } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { Brochure, Picture, Profile } from '#kit/pdf/brochure.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import { programmeLetterhead } from '#people/public.ts';
import { brochureLetterhead, logoBytes, monogramOf, needText, summaryIn } from '#register/public.ts';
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

async function profileOf(
  { ctx, lang }: Visit,
  card: DelegateCard,
  figures: readonly string[],
): Promise<Profile> {
  const { actor, name, logo, stand, needs, cohorts } = card;
  const pitch = actor && summaryIn(actor, lang);
  const website = actor?.website ?? '';
  return {
    name,
    logo: logo ? await logoBytes(ctx, logo.sha256) : null,
    initials: monogramOf(name).letters,
    badge: [cohorts[0]?.title[lang], stand && delegationWords.stand[lang](stand)].filter(Boolean).join(' · '),
    detail: actor ? sectorAndTown(actor, lang) : '',
    text: shortened(pitch?.text ?? '', 400),
    lang: pitch?.lang ?? lang,
    lines: [
      ...figures,
      needs.map((need) => needText(need, lang)).join(' · '),
      website.replace(/^https?:\/\/|\/$/g, ''),
    ],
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
): Promise<Brochure> {
  const { ctx, lang, site } = visit;
  const w = inLang(delegationWords, lang);
  const { intro } = mission;
  const day = civilDay(ctx.now());
  const url = site.publicUrl + visit.href(missionPath(mission));
  const items: Profile[] = [];
  for (const card of cards) items.push(await profileOf(visit, card, figures?.get(card.key) ?? []));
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
    layout: 'brochure',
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
      { kind: 'profiles', items },
      {
        kind: 'contact',
        title: mayStillRun(mission, day) ? w.meet : w.meetAfter,
        name: w.ledBy(organiserName(mission) ?? site.identity.name),
        address: [...funderLines(mission, lang), worded(pressWords.drawn, { day }, lang)],
        lines: [{ text: url.replace(/^https?:\/\//, ''), link: url }],
      },
    ],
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
