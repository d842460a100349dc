import type { ComponentChildren, VNode } from 'preact';
import { mayWithAny } from '#kit/context/viewer.ts';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Actions, type PageAction, shownActions } from '#kit/ui/page-head.tsx';
import { labelWords } from '../../core/messages.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { announcementPath } from '../letters/paths.rules.ts';
import { planPictures } from '../plan/team/rules.ts';
import { AnnouncementPage } from './announcement.component.tsx';
import { campaignWords } from './messages.ts';
import { shownPlan } from './plan.queries.ts';
import { type Announced, listAnnounced, readShownPage } from './queries.ts';
import { publicPath } from './rules.ts';

export async function announcedAt({ ctx, params }: Visit): Promise<Announced | undefined> {
  return (await listAnnounced(ctx, params['slug'] ?? ''))[0];
}

/** The public record of a candidature that was filed on this site. */
interface Procedure {
  readonly actions?: readonly PageAction[] | undefined;
  readonly body: ComponentChildren;
  readonly grant?: VNode | false;
}

export async function announcedPage(
  visit: Visit,
  announced: Announced,
  procedure?: Procedure,
): Promise<Response> {
  const { lang, viewer } = visit;
  const { slug, content, organisationId, standing } = announced;
  const ownActions = [
    { path: `${publicPath(slug)}/dossier`, label: labelWords.openDossier[lang] },
    { path: announcementPath(slug), label: campaignWords.edit[lang] },
  ];
  const isOurs = mayWithAny(viewer, supportPermissions, 'letter.manage', organisationId);
  const actions = shownActions(visit, procedure?.actions ?? (isOurs ? ownActions : []));
  return page(visit, {
    title: content.title[lang],
    description: textIn(content.pitch, lang),
    body: (
      <>
        {isOurs && <Actions visit={visit} shown={actions} folded={[]} />}
        {standing === 'rehearsal' && <Notice kind="warning" text={labelWords.rehearsal[lang]} />}
        <AnnouncementPage
          visit={visit}
          shown={await readShownPage(visit.ctx, announced)}
          grant={procedure?.grant}
          review={await visit.site.publishedReview?.(visit, announced)}
        />
        {!isOurs && <Actions visit={visit} shown={actions} folded={[]} />}
        {procedure?.body}
      </>
    ),
  });
}

/** The hash of the page's picture or, with `?plan=`, of one that its plan shows. */
export async function pictureHash(
  { ctx, url }: Visit,
  page: Pick<Announced, 'id' | 'content'>,
): Promise<string> {
  const id = url.searchParams.get('plan');
  if (id === null) return found(page.content.picture).sha256;
  return found(planPictures(found(await shownPlan(ctx, page))).find((one) => one.id === id)).sha256;
}

export const showPublicPicture: Screen = async (visit) =>
  imageResponse(visit, await pictureHash(visit, found(await announcedAt(visit))), 'no-cache', 'jpeg');

export function AnnouncedCard({
  visit: { lang, href },
  announced: { slug, content },
}: {
  visit: Visit;
  announced: Announced;
}): VNode {
  return (
    <li class="card">
      <h2 class="card-title">
        <a href={href(publicPath(slug))}>{content.title[lang]}</a>
      </h2>
      <p class="card-meta">{campaignWords.carrier[lang](content.carrier)}</p>
      <p lang={langOf(content.pitch, lang)}>{textIn(content.pitch, lang)}</p>
    </li>
  );
}
