import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { convocationPermissions } from '../core/permissions.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { broadcastShown, mustBroadcast } from '../sittings/broadcast.rules.ts';
import type { SittingProps } from '../sittings/props.component.ts';
import { videoWords } from './messages.ts';

/** Where anybody follows the sitting from afar, or sees it again; nothing while the council sits in closed session. */
export function Broadcast({ visit, sitting }: SittingProps) {
  const w = inLang(videoWords, visit.lang);
  const { live, recording } = broadcastShown(sitting);
  const closed = sitting.state === 'closed';
  const address = closed ? recording : sitting.state === 'cancelled' ? null : live;
  if (address === null) return null;
  const under = sitting.state === 'opened' || sitting.state === 'suspended';
  return (
    <p class="broadcast">
      <strong>{closed ? w.recorded : under ? w.isLive : w.willBeLive}</strong>{' '}
      <a href={address} rel="external">
        {address}
      </a>
    </p>
  );
}

/** On a desk: what is missing of the broadcast, and where it is given. */
export function BroadcastDesk({ visit, sitting }: SittingProps) {
  const w = inLang(videoWords, visit.lang);
  if (!mayWithAny(visit.viewer, convocationPermissions, 'broadcast.keep', sitting.assembly.organisationId))
    return null;
  if (sitting.state === 'cancelled') return null;
  const path = visit.href(`/conseil/seances/${sitting.slug}/diffusion`);
  if (sitting.broadcast.live === null && mustBroadcast(sitting) && sitting.state === 'convened')
    return (
      <Notice kind="warning" text={w.missing}>
        <p>
          <a class="button" href={path}>
            {w.give}
          </a>
        </p>
      </Notice>
    );
  return (
    <p>
      <a href={path}>{linkSaid(sitting, w)}</a>
    </p>
  );
}

function linkSaid(
  { state, broadcast }: SittingNow,
  w: { readonly give: string; readonly change: string; readonly giveRecording: string },
): string {
  if (state === 'closed') return w.giveRecording;
  return broadcast.live === null ? w.give : w.change;
}
