import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { acceptRepeat, refusalsIn } from '../core/form.rules.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { RuleSaid } from '../law/rule.component.tsx';
import type { SittingNow } from '../model/sitting.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { keepBroadcast } from '../video/actions.ts';
import { videoWords } from '../video/messages.ts';
import { readDraft } from './queries.ts';
import { preparationPath } from './request.page.ts';
import { broadcastFields } from './sitting-fields.component.ts';

const refusals = refusalsIn(videoWords);

/** /conseil/seances/:slug/diffusion: the address of the live broadcast, then that of the recording. */
export const broadcastScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const sitting = await keptSittingOf(visit);
    // Until it is convened, where it is held is what the plan says.
    const { venue } =
      sitting.state === 'drafted' ? ((await readDraft(visit.ctx.db, sitting.slug)) ?? sitting) : sitting;
    return { sitting, must: venue === 'video' && sitting.rules.liveBroadcast.value === 'by_video' };
  },
  fields: (_, { sitting }) => broadcastFields(sitting.state === 'closed' ? 'recording' : 'live'),
  page: (visit, { sitting, must }) => {
    const w = inLang(videoWords, visit.lang);
    const closed = sitting.state === 'closed';
    const { live, recording } = sitting.broadcast;
    const path = sitting.state === 'drafted' ? preparationPath(sitting.slug) : addressOf(sitting);
    return {
      kicker: sitting.title[visit.lang],
      title: closed ? w.recordingField : w.title,
      lead: closed ? w.afterwards : w.lead,
      crumbs: [
        { path: '/conseil/seances', label: w.sittings },
        { path, label: sitting.title[visit.lang] },
      ],
      before: closed ? (
        <AfterClosing visit={visit} sitting={sitting} />
      ) : (
        <Notice
          kind={must && live === null ? 'warning' : 'info'}
          text={must ? w.mandatory : w.optionalHere}
        />
      ),
      saved: { live, recording },
      button: w.save,
      beside: <a href={visit.href(backOf(visit, sitting))}>{w.back}</a>,
    };
  },
  act: async ({ ctx, viewer }, { sitting: { slug } }, { values: typed, once }) =>
    acceptRepeat(await keepBroadcast(ctx, viewer, { slug, typed, once }), 'NOTHING_CHANGED'),
  refusals: { ...refusals, NOTHING_CHANGED: videoWords.ALREADY_DONE },
  next: (_done, visit, { sitting }) => backOf(visit, sitting),
});

/** The sitting, drafted or not, for those who keep its broadcast; « introuvable » for everybody else. */
async function keptSittingOf(visit: Visit): Promise<SittingNow> {
  const sitting = found(await findSitting(visit.ctx, visit.params['slug'] ?? ''));
  if (!may(visit.viewer, convocationPermissions, 'broadcast.keep', sitting.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return sitting;
}

function backOf(visit: Visit, sitting: SittingNow): string {
  if (sitting.state === 'drafted') return preparationPath(sitting.slug);
  const chair = visit.viewer.acting?.role === 'council_president';
  return addressOf(sitting, chair ? '/bureau' : '/secretariat');
}

/** What the law says of the recording, and that nothing of a closed session is in it. */
function AfterClosing({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const { lang } = visit;
  const w = inLang(videoWords, lang);
  const { recording } = sitting.rules;
  return (
    <>
      {sitting.venue === 'video' && (
        <Notice kind="info">
          <p>
            <RuleSaid visit={visit} rule={recording} />{' '}
            {recording.mark === 'I' && <span class="badge">{w.inferred}</span>}
          </p>
        </Notice>
      )}
      {sitting.closedSessions.some((one) => one.result === 'granted') && (
        <Notice kind="warning" text={w.closedParts} />
      )}
    </>
  );
}
