import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { eachMandate, may, type Viewer } from '#kit/context/viewer.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { findScope } from '#people/public.ts';
import { shownActor } from '../actors/values.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { registerPermissions } from '../core/permissions.ts';
import { teamReader } from '../core/visibility.queries.ts';
import { behindOpenLink, claimOf, claimPath } from '../updates/claim-link.page.ts';
import { proposeLogo, requireLogoEditor, setLogo, storeLogo } from './actions.ts';
import { Logo } from './logo.component.tsx';
import { logoRefusals, logoWords } from './messages.ts';
import { actorLogos, isShownLogo, logoBytes, proposalState } from './queries.ts';
import { logoLimits } from './rules.ts';

export const accept = pictureAccept;

/** GET /logos/acteurs/:hash. Cached for a day only, since a logo may be removed. */
export const showActorLogo: Screen = async ({ ctx, viewer, params: { hash = '' } }) => {
  const isPublic = await isShownLogo(ctx, hash);
  const isShown = isPublic || (await isOwnLogo(ctx, viewer, hash));
  const bytes = found(isShown ? await logoBytes(ctx, hash) : null);
  return new Response(new Uint8Array(bytes), {
    headers: {
      'content-type': 'image/png',
      'cache-control': isPublic ? 'public, max-age=86400' : 'private, no-store',
    },
  });
};

/** Whether an actor shows this image in a territory whose team the viewer is on. */
async function isOwnLogo({ db }: Ctx, viewer: Viewer, hash: string): Promise<boolean> {
  for (const one of eachMandate(viewer)) {
    const id = may(one, registerPermissions, 'actor.edit') ? one.acting?.organisationId : undefined;
    const territory = id === undefined ? null : await findScope({ db }, 'territory', id);
    if (territory && (await isShownLogo(teamReader({ db, territory }), hash))) return true;
  }
  return false;
}

/** /acteurs/:slug/logo */
export const logoForm: ActScreens = actScreens({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    requireLogoEditor(ctx, viewer);
    const actor = found(await shownActor(ctx.db, slug));
    return { actor, logo: (await actorLogos(ctx, [slug])).get(slug) };
  },
  page: ({ lang }, { actor, logo }) => {
    const w = inLang(logoWords, lang);
    return {
      kicker: actor.name,
      title: w.change,
      lead: w.changeLead,
      crumbs: directoryCrumbs(lang, actor),
      before: (
        <p class="row">
          <Logo name={actor.name} logo={logo} size="large" /> {w.current}
        </p>
      ),
      questions: [
        { kind: 'files', name: 'files', label: w.file, hint: w.fileHint, accept, optional: Boolean(logo) },
        ...(logo
          ? [{ kind: 'tick', name: 'remove', label: w.remove, hint: w.removeHint, optional: true } as const]
          : []),
      ],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer }, { actor }, { form, files: [file], once }) => {
    const logo = !file && form.text('remove') !== '' ? ok(null) : await storeLogo(ctx, file);
    return logo.ok ? setLogo(ctx, viewer, { actorId: actor.id, logo: logo.value, once }) : logo;
  },
  refusals: logoRefusals,
  files: logoLimits,
});

const proposalForm = actScreens({
  load: async (visit) => {
    const claim = await claimOf(visit);
    const actor = found(await shownActor(visit.ctx.db, claim.slug));
    return { claim, actor, state: await proposalState(visit.ctx, claim.id), path: visit.path };
  },
  page: (visit, { actor, state }) => {
    const w = inLang(logoWords, visit.lang);
    return {
      kicker: actor.name,
      title: w.propose,
      lead: w.proposeLead,
      crumbs: [{ path: claimPath(visit), label: w.backToClaim }],
      closed: state && w[state],
      questions: [{ kind: 'files', name: 'files', label: w.file, hint: w.fileHint, accept }],
    };
  },
  act: async ({ ctx }, { claim, state, path }, { files: [file], once }) => {
    // The page then says what became of the first one, and nothing more is stored.
    if (state !== null) return ok(path);
    const logo = await storeLogo(ctx, file);
    const done = logo.ok ? await proposeLogo(ctx, claim, logo.value, once) : logo;
    return done.ok ? ok(path) : done;
  },
  refusals: logoRefusals,
  next: (path) => path,
  files: logoLimits,
});

/** /acteurs/:slug/correction/:token/logo */
export const logoProposalForm: ActScreens = behindOpenLink(proposalForm);
