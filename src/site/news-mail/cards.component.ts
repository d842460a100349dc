// What a territory's mailings show of its site: cards of posts, events and findings, and the lines of their footer.

import { eventIn, findEventAt, picturePath, publicPlace, whenAndZone } from '#events/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { blockLines } from '#kit/blocks/text.ts';
import { valueText } from '#kit/blocks/value.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { splitScope } from '#kit/context/scope.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { MailCard } from '#kit/formats/mail-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import { planBlock } from '#label/parts.tsx';
import { listAnnounced } from '#label/public.ts';
import {
  type DoubtfulLink,
  findScope,
  letterheadOf,
  type MailingDetails,
  type SenderLook,
} from '#people/public.ts';
import {
  datedSource,
  findingItems,
  isSubscriber,
  keptFinding,
  remarkText,
  sentenceOf,
} from '#register/public.ts';
import { followLinks } from '../core/links.queries.ts';
import { senderLookOf } from '../core/mail-look.queries.ts';
import { isRoot, sitePath, siteState } from '../core/site.queries.ts';
import { imagePath } from '../posts/content.component.tsx';
import { listPosts } from '../posts/queries.ts';
import { summaryOf } from '../posts/text.rules.ts';
import { newsMailWords as w } from './messages.ts';

type Content = Omit<MailCard, 'url'>;

const planLinesMax = 8;

function both(text: (lang: Lang) => string): Said {
  return { fr: text('fr'), en: text('en') };
}

async function postCard(ctx: Ctx, slug: string): Promise<Content | null> {
  const [post] = await listPosts(ctx, { slug, limit: 1 });
  if (!post) return null;
  const { cover: image, happenedOn, publishedAt } = post;
  return {
    title: post.title,
    when: both((lang) => (happenedOn ? formatPartialDate(happenedOn, lang) : formatDay(publishedAt, lang))),
    summary: both((lang) => summaryOf(post.body[lang])),
    button: w.read,
    picture: image ? { ...image, path: imagePath(post, image) } : null,
  };
}

async function eventCard(ctx: Ctx, address: string): Promise<Content | null> {
  const event = await findEventAt(ctx, address);
  if (event?.state !== 'published') return null;
  const isOpen = (event.takesRegistrations || event.registrationUrl !== null) && event.startsAt > ctx.now();
  return {
    title: both((lang) => eventIn(event, lang).title),
    when: both((lang) =>
      [whenAndZone(event, lang), publicPlace(event, lang), event.membersOnly && w.membersOnly[lang]]
        .filter(Boolean)
        .join(' · '),
    ),
    summary: both((lang) => summaryOf(eventIn(event, lang).description)),
    button: isOpen ? w.register : w.open,
    picture: event.picture && { ...event.picture, path: picturePath(event) },
  };
}

/** Its values are written out, since many mail programs hide pictures. */
async function findingCard(ctx: Ctx, key: string): Promise<Content | null> {
  const finding = await keptFinding(ctx, key);
  if (!finding) return null;
  const values = (lang: Lang): string =>
    findingItems(finding.picture)
      .map(({ label, value }) =>
        finding.picture.kind === 'steps'
          ? `${valueText(value, lang)} ${label[lang]}`
          : w.value[lang](label[lang], valueText(value, lang)),
      )
      .join(' · ');
  return {
    title: both((lang) => sentenceOf(finding, lang)),
    when: both((lang) => w.source[lang](datedSource(finding, lang))),
    summary: both((lang) => `${values(lang)}. ${remarkText(finding, lang)}`),
    button: w.openFinding,
    picture: null,
  };
}

/** With the plan's actions, where the page shows them. */
async function candidatureCard(ctx: Ctx, slug: string): Promise<Content | null> {
  const [announced] = await listAnnounced(ctx, slug);
  if (!announced || announced.organisationId !== ctx.territory?.id) return null;
  const { title, call, pitch, plan } = announced.content;
  const lines = (lang: Lang): string[] => {
    const timeline = plan && planBlock('timeline', plan, lang);
    return timeline ? blockLines(timeline, lang).slice(0, planLinesMax) : [];
  };
  return {
    title,
    when: call,
    summary: both((lang) =>
      [plan?.ambition || pitch[lang] || pitch.fr, ...lines(lang).map((line) => `${line}.`)].join(' '),
    ),
    button: w.read,
    picture: null,
  };
}

const cardReaders = {
  actualites: postCard,
  agenda: eventCard,
  candidatures: candidatureCard,
  'territoire/constats': findingCard,
} as const;

interface OwnLink {
  readonly url: string;
  readonly section: keyof typeof cardReaders;
  readonly key: string;
}

/** Those of this instance's addresses that have the form of a post's, an event's, a candidature's or a finding's in `ctx.territory`. */
async function ownLinks(ctx: Ctx, urls: readonly string[]): Promise<OwnLink[]> {
  const { territory } = ctx;
  if (!territory || urls.length === 0) return [];
  const state = await siteState(ctx);
  return [...new Set(urls.filter((one) => URL.canParse(one)))].flatMap((url) => {
    const { slug, path } = splitScope(new URL(url).pathname.replace(/^\/en(?=\/)/, ''));
    const [, name, key = ''] =
      /^\/(actualites|agenda|candidatures|territoire\/constats)\/([\w-]+)$/.exec(path) ?? [];
    const isOwn = slug === null ? isRoot(state, territory) : slug === territory.slug;
    return name && isOwn && isOffered(state, { path })
      ? { url, section: name as OwnLink['section'], key }
      : [];
  });
}

/** For those of this instance's addresses that lead to a published post, event, candidature or finding of `ctx.territory`. */
export async function readCards(ctx: Ctx, urls: readonly string[]): Promise<MailCard[]> {
  const cards: MailCard[] = [];
  for (const { url, section, key } of await ownLinks(ctx, urls)) {
    const card = await cardReaders[section](ctx, key);
    if (!card) continue;
    const path = card.picture && sitePath(await siteState(ctx), ctx.territory, card.picture.path);
    cards.push({ ...card, picture: card.picture && path ? { ...card.picture, path } : null, url });
  }
  return cards;
}

/** What may disappoint the reader of a public event's page. */
async function doubtAbout(ctx: Ctx, { section, key, url }: OwnLink): Promise<DoubtfulLink | null> {
  const event = section === 'agenda' && (await findEventAt(ctx, key));
  if (!event) return null;
  const { title, state } = event;
  if (state === 'cancelled') return { url, kind: 'cancelled', title };
  if (event.startsAt <= ctx.now()) return { url, kind: 'past', title };
  return event.membersOnly ? { url, kind: 'membersOnly', title } : null;
}

export async function readDoubtfulLinks(visit: Visit, urls: readonly string[]): Promise<DoubtfulLink[]> {
  const follow = await followLinks(visit, urls);
  const links: DoubtfulLink[] = urls
    .filter((url) => follow(url) === null)
    .map((url) => ({ url, kind: 'unpublished', title: null }));
  for (const link of await ownLinks(visit.ctx, urls.filter(follow))) {
    const doubt = await doubtAbout(visit.ctx, link);
    if (doubt) links.push(doubt);
  }
  return links;
}

interface MailingSender {
  readonly territory: NonNullable<Ctx['territory']>;
  readonly postalAddress: string | null;
}

/** The postal address is the letterhead's, or else that of the legal notice for the site at `/`. */
async function readMailingSender(ctx: Ctx, territoryId: string): Promise<MailingSender> {
  const territory = present(await findScope(ctx, 'territory', territoryId), 'a look has a territory');
  const scoped = { ...ctx, territory };
  const state = await siteState(scoped);
  const legal = isRoot(state, territory) ? state.legal.contacts?.address : undefined;
  return { territory, postalAddress: (await letterheadOf(scoped, territory.id)).address || legal || null };
}

/** A territory's look, which also reads what its mailings need. The outbox keeps it for one round. */
export async function mailingLookOf(reader: Pick<Ctx, 'db'>, messageId: string): Promise<SenderLook | null> {
  const look = await senderLookOf(reader, messageId);
  if (!look) return null;
  let sender: MailingSender | undefined;
  return {
    ...look,
    mailing: async (ctx, recipient, urls): Promise<MailingDetails> => {
      sender ??= await readMailingSender(ctx, look.territoryId);
      const { territory, postalAddress } = sender;
      const scoped = { ...ctx, territory };
      return {
        slug: territory.slug,
        postalAddress,
        isSubscriber: await isSubscriber(scoped, recipient),
        cards: await readCards(scoped, urls),
      };
    },
  };
}
