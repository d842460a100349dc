// The form of a news item, filled in with the labels that a call has granted.
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CallWinners, callWinners, type Winner } from '#label/public.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { labelNewsWords } from './labels.messages.ts';
import { type PreparedPost, postScreens } from './posts.page.tsx';
import { listPosts } from './queries.ts';
import { literal, shortened } from './text.rules.ts';

function pathOf({ slug }: Winner): string {
  return `/candidatures/${slug}`;
}

function titleOf({ name, winners }: CallWinners, lang: Lang): string {
  const last = new Date(Math.max(...winners.map((one) => one.signedAt.getTime())));
  return labelNewsWords.title[lang](shortened(name[lang], 140), winners.length, formatDay(last, lang));
}

function bodyOf({ name, winners }: CallWinners, publicUrl: string, lang: Lang): string {
  const w = inLang(labelNewsWords, lang);
  const link = (text: string, path: string): string =>
    `[${literal(text)}](${publicUrl}${addressIn(lang, path)})`;
  const lineOf = (one: Winner): string => `- ${link(one.title[lang], pathOf(one))}, ${literal(one.carrier)}`;
  const lists = [...Map.groupBy(winners, (one) => one.label?.[lang])].flatMap(([label, same]) => [
    ...(label ? [`## ${literal(label)}`] : []),
    same.map(lineOf).join('\n'),
  ]);
  return [literal(w.opening(name[lang])), ...lists, link(w.link, '/labels')].join('\n\n');
}

async function prepare({ ctx, viewer, params, site, lang, href }: Visit): Promise<PreparedPost> {
  await requireEditor(ctx, viewer, 'labels.announce');
  const w = inLang(labelNewsWords, lang);
  const call = found((await callWinners(ctx)).find((one) => one.slug === params['call']));
  const posts = await listPosts(ctx, { labelCall: call.slug, state: 'any' });
  const fresh = call.winners.filter(
    (one) => !posts.some((post) => !post.withdrawn && post.body.fr.includes(`${pathOf(one)})`)),
  );
  const round = fresh.length > 0 ? { ...call, winners: fresh } : call;
  const [earlier] = posts;
  const text = (
    <>
      {call.undecided > 0 && `${w.undecided(call.undecided)} `}
      {round.winners.length < call.winners.length && `${w.onlyNew} `}
      {earlier && [w.exists, <a href={href(earlier.path)}>{earlier.title[lang]}</a>]}
    </>
  );
  return {
    texts: {
      titleFr: titleOf(round, 'fr'),
      titleEn: titleOf(round, 'en'),
      bodyFr: bodyOf(round, site.publicUrl, 'fr'),
      bodyEn: bodyOf(round, site.publicUrl, 'en'),
    },
    labelCall: call.slug,
    notice: earlier || call.undecided > 0 ? { kind: 'info', text } : undefined,
    next: (slug) => `/actualites/${slug}`,
  };
}

/** /actualites/nouvelle/labels/:call */
export const labelNewsScreens: ActScreens = postScreens(prepare);
