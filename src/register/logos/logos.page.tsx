import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { shownActor } from '../actors/values.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { behindOpenLink, claimOf, claimPath } from '../updates/claim-link.page.ts';
import { answerLogo, proposeLogo, requireLogoEditor, setLogo, storeLogo } from './actions.ts';
import { Logo } from './logo.component.tsx';
import { batchWords, logoRefusals, logoWords } from './messages.ts';
import { actorLogos, isShownLogo, logoBytes, proposalState, waitingLogos } from './queries.ts';
import { logoLimits, pngAddress } from './rules.ts';

const accept = '.png,.jpg,.jpeg,.webp,.gif,.svg';
const queuePath = '/territoire/logos';

/** GET /logos/acteurs/:hash. Cached for a day only, since a logo may be removed. */
export const showActorLogo: Screen = async ({ ctx, params: { hash = '' } }) => {
  const bytes = found((await isShownLogo(ctx, hash)) ? await logoBytes(ctx, hash) : null);
  return new Response(new Uint8Array(bytes), {
    headers: { 'content-type': 'image/png', 'cache-control': 'public, max-age=86400' },
  });
};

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

/** GET /territoire/logos */
export const showWaitingLogos: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(logoWords, lang);
  requireLogoEditor(ctx, visit.viewer);
  return page(visit, {
    title: w.queue,
    heading: { lead: w.queueLead },
    actions: [{ path: `${queuePath}/import`, label: batchWords.title[lang], main: true }],
    crumbs: directoryCrumbs(visit.lang),
    body: (
      <PagedTable
        visit={visit}
        id="logos"
        caption={w.queue}
        empty={w.queueEmpty}
        rows={await waitingLogos(ctx)}
        columns={[
          {
            head: w.actor,
            cell: ({ id, name }) => (
              <a href={visit.href(`${queuePath}/${id}`)}>
                <bdi>{name}</bdi>
              </a>
            ),
          },
          { head: w.receivedOn, cell: ({ at }) => formatDay(at, lang) },
        ]}
      />
    ),
  });
};

/** /territoire/logos/:id */
export const logoAnswerForm: ActScreens = actScreens({
  load: async ({ ctx, viewer, params }) => {
    requireLogoEditor(ctx, viewer);
    const proposal = found((await waitingLogos(ctx)).find((one) => one.id === params['id']));
    const current = (await actorLogos(ctx, [proposal.slug])).get(proposal.slug);
    // Inlined, because a proposed logo has no public address.
    const preview = (await logoBytes(ctx, proposal.sha256))?.toString('base64') ?? proposal.icon;
    return { proposal, current, preview };
  },
  page: ({ lang }, { proposal, current, preview }) => {
    const w = inLang(logoWords, lang);
    const choices = choicesOf({ accepted: w.accept, refused: w.refuse });
    return {
      kicker: proposal.name,
      title: w.review,
      lead: w[proposal.proof],
      crumbs: [{ path: queuePath, label: w.queue }],
      before: (
        <div class="columns">
          <p class="row">
            <img class="logo" data-size="large" src={pngAddress(preview)} alt="" /> {w.proposed}
          </p>
          <p class="row">
            <Logo name={proposal.name} logo={current} size="large" /> {w.current}
          </p>
        </div>
      ),
      questions: [{ kind: 'choice', name: 'answer', label: w.answer, choices }],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer }, { proposal }, { form }) => {
    const read = new FormReader(form);
    const answer = read.result(read.choice('answer', ['accepted', 'refused'] as const));
    return answer.ok ? answerLogo(ctx, viewer, proposal, answer.value) : answer;
  },
  refusals: logoRefusals,
});
