import { isDeepStrictEqual } from 'node:util';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { MovedCounts } from '../filing/old-figures.page.tsx';
import { movedCounts } from '../filing/old-figures.queries.ts';
import { supportedCandidature } from '../letters/access.page.ts';
import { modelWords } from '../letters/model/messages.ts';
import { announcementPath, lettersPath, privateHeaders } from '../letters/paths.rules.ts';
import { publishAnnouncement } from './actions.ts';
import { AnnouncementPage } from './announcement.component.tsx';
import { announcementForm } from './edit.page.ts';
import { campaignRefusals, campaignWords } from './messages.ts';
import { pictureHash } from './public.page.tsx';
import { announcementOf, findAnnouncement, readShownPage } from './queries.ts';
import { type Announcement, publicPath } from './rules.ts';

interface Preview {
  readonly candidature: Candidature;
  readonly content: Announcement;
  readonly seen: string;
  readonly state: 'isPrivate' | 'hasChanges' | 'isPublic';
}

async function readPreview(visit: Visit): Promise<Preview | null> {
  const candidature = await supportedCandidature(visit);
  const stored = await findAnnouncement(visit.ctx, candidature.id);
  if (!stored) return null;
  const content = await announcementOf(visit.ctx, candidature, stored.draft);
  const json = JSON.stringify(content);
  const ifPublished = isDeepStrictEqual(JSON.parse(json), stored.published) ? 'isPublic' : 'hasChanges';
  return { candidature, content, seen: sha256(json), state: stored.published ? ifPublished : 'isPrivate' };
}

export const publication: DeclaredForm<Preview> = fieldForm({
  load: async (visit) => found(await readPreview(visit)),
  fields: { act: ask.hidden(), seen: ask.hidden() },
  form: ({ lang }, { candidature, seen, state }) => {
    const publish = { label: campaignWords.publish[lang] };
    const unpublish = {
      label: campaignWords.unpublish[lang],
      kind: 'quiet',
      name: 'act',
      value: 'unpublish',
    } as const;
    const buttons = { isPrivate: [publish], hasChanges: [publish, unpublish], isPublic: [unpublish] };
    return { path: announcementPath(candidature.slug), hidden: { seen }, button: buttons[state] };
  },
  act: async ({ ctx }, { candidature, content, seen }, { values }) => {
    if (values.act === 'unpublish') return publishAnnouncement(ctx, candidature.id, null);
    return values.seen === seen
      ? publishAnnouncement(ctx, candidature.id, content)
      : refuse('PREVIEW_STALE' as const);
  },
  refusals: campaignRefusals,
  back: (_, { candidature }) => announcementPath(candidature.slug),
});

/** GET /candidatures/:slug/dossier/annonce: the page as it would be published, or its form while there is none. */
export const showPreview: Screen = async (visit) => {
  const preview = await readPreview(visit);
  if (!preview) return announcementForm.show(visit);
  const { ctx, lang, viewer } = visit;
  const w = inLang(campaignWords, lang);
  const { candidature, content, state } = preview;
  const { slug } = candidature;
  const moved = (await movedCounts(ctx, candidature)).filter((one) =>
    content.indicators.includes(one.indicator.key),
  );
  const isLead = may(viewer, labelPermissions, 'candidature.file', candidature.organisationId);
  return page(visit, {
    ...dossierFrame(lang, candidature),
    title: dossierNavWords.publicPage[lang],
    heading: {},
    headers: privateHeaders,
    actions: [
      { path: `${announcementPath(slug)}/modification`, label: w.edit },
      state !== 'isPrivate' && { path: publicPath(slug), label: w.view },
    ],
    body: (
      <>
        <Notice kind="info" text={w[state]}>
          {isLead ? (
            <publication.Form visit={visit} thing={preview} />
          ) : (
            state !== 'isPublic' && <p>{w.leadPublishes}</p>
          )}
        </Notice>
        <MovedCounts visit={visit} slug={slug} figures={moved} />
        <AnnouncementPage
          visit={visit}
          shown={await readShownPage(ctx, { ...candidature, content })}
          isPreview
        />
        {content.model && (
          <section class="panel">
            <h2 class="panel-title">{w.publicModel}</h2>
            <TypedText text={content.model.fr} lang="fr" />
            <TypedText text={content.model.en} lang="en" />
            <p>
              <a href={visit.href(`${lettersPath(slug)}/modele`)}>{modelWords.title[lang]}</a>
            </p>
          </section>
        )}
      </>
    ),
  });
};

export const showPreviewPicture: Screen = async (visit) => {
  const { candidature, content } = found(await readPreview(visit));
  const hash = await pictureHash(visit, { id: candidature.id, content });
  return imageResponse(visit, hash, privateHeaders['cache-control'], 'jpeg');
};
