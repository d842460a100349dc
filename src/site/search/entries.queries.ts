// Each module's own queries decide what a reader may see: nothing is filtered here.

import { deliberationTitles, insideReader } from '#council/public.ts';
import {
  type Application,
  applicationPath,
  isAward,
  ownApplications,
  presentName,
  readAwards,
} from '#funding/public.ts';
import { callOrigin, isOnThisSite, listPublishedCalls, phaseNames } from '#intake/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { callListings } from '#network/public.ts';
import { listPosts } from '../posts/queries.ts';
import { summaryOf } from '../posts/text.rules.ts';
import { type Entry, inBoth, type ResultKind } from './rules.ts';

export interface SearchReader extends ActionContext {
  /** Whether they write this site's posts, and so see the unpublished ones. */
  readonly writesPosts: boolean;
}

/** Everything of each kind that this reader may open. Actors have their own index. */
export const entriesOf: Readonly<
  Record<Exclude<ResultKind, 'acteurs'>, (reader: SearchReader) => Promise<Entry[]>>
> = {
  actualites: (reader) => posts(reader, 'news'),
  pages: (reader) => posts(reader, 'page'),
  appels: calls,
  deliberations,
  aides: awards,
};

async function posts({ ctx, writesPosts }: SearchReader, kind: 'news' | 'page'): Promise<Entry[]> {
  const all = await listPosts(ctx, writesPosts ? { kind, state: 'any' } : { kind });
  return all.map((post) => ({
    path: post.path,
    title: post.title,
    detail: inBoth((lang) => summaryOf(post.body[lang])),
    text: `${post.typedBody.fr}\n${post.typedBody.en}`,
    date: kind === 'page' ? null : (post.happenedOn ?? civilDay(post.publishedAt)),
    flag: post.withdrawn ? 'restricted' : null,
  }));
}

async function calls({ ctx }: SearchReader): Promise<Entry[]> {
  const isMainSite = ctx.territory?.main ?? true;
  const all = await listPublishedCalls(ctx, callListings);
  return all
    .filter((call) => isMainSite || isOnThisSite(ctx, call))
    .map((call) => ({
      path: call.path,
      isFullPath: true,
      title: call.title,
      detail: inBoth((lang) => `${callOrigin(call, lang)} · ${phaseNames[call.phase][lang]}`),
      text: [call.text, call.keywords].map((one) => (one ? `${one.fr}\n${one.en}` : '')).join('\n'),
      date: call.opensOn,
      isCurrent: call.phase === 'open',
      flag: call.isRehearsal ? 'rehearsal' : null,
    }));
}

async function deliberations({ ctx, viewer }: SearchReader): Promise<Entry[]> {
  const inside = eachMandate(viewer).flatMap((one) => insideReader(one) ?? []);
  const readers = new Map(inside.map((one) => [one.organisationId, one]));
  const entries = new Map<string, Entry>();
  for (const reader of readers.size > 0 ? readers.values() : [null])
    for (const one of await deliberationTitles(ctx, reader))
      entries.set(one.slug, {
        path: `/conseil/deliberations/${one.slug}`,
        title: one.title,
        detail: inBoth(() => [one.assemblyName, one.number].filter(Boolean).join(' · ')),
        text: one.object,
        date: one.date,
        ...(one.openTo === 'everybody' && { area: 'council' }),
        flag: one.openTo === 'members' ? 'restricted' : one.standing === 'rehearsal' ? 'rehearsal' : null,
      });
  return [...entries.values()];
}

async function awards(reader: SearchReader): Promise<Entry[]> {
  const own = reader.viewer.personId === null ? [] : await ownApplications(reader);
  return [...(await readAwards(reader.ctx)), ...own.filter((one) => !isAward(one))].map((one) =>
    applicationEntry(one),
  );
}

// An application stays the same object until it changes.
const applicationEntry = memoize(
  (one: Application): Entry => ({
    path: applicationPath(one.id),
    title: { fr: one.title, en: one.title },
    detail: inBoth((lang) => `${presentName(one)} · ${one.call.title[lang]}`),
    text: `${one.beneficiary}\n${one.description}\n${one.siret ?? one.registration}\n${one.territory}`,
    date: one.decision?.day ?? one.filedOn,
    flag: !isAward(one) ? 'restricted' : one.call.envelope.standing === 'rehearsal' ? 'rehearsal' : null,
  }),
);
