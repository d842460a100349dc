import type { VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { summariesPath } from '#register/parts.tsx';
import { registerPermissions } from '#register/public.ts';
import { manages } from '../calls/call.rules.ts';
import { findCall, winnersOf } from '../calls/queries.ts';
import { callsOfMission } from '../missions/calls.queries.ts';
import type { Delegation } from '../missions/delegation.component.tsx';
import { delegationWords } from '../missions/delegation.messages.ts';
import { profileWords } from './profiles.messages.ts';
import { profilesPath, winnerOffers } from './profiles.queries.ts';

/** The form of the first call whose applications would add to these companies' profiles. */
async function profilesForm({ visit, mission, cards }: Delegation): Promise<string | null> {
  if (!mission.owner) return null;
  const ctx = { ...visit.ctx, territory: mission.owner };
  for (const { slug } of await callsOfMission(ctx, mission)) {
    const call = await findCall(ctx, slug);
    if (!call || call.owner.id !== mission.owner.id || !manages(visit.viewer, call)) continue;
    const winners = (await winnersOf(ctx, call)).filter(({ actor }) =>
      cards.some((one) => one.key === actor?.slug),
    );
    if ((await winnerOffers({ ...visit, ctx }, call, winners, 1)).length > 0)
      return scopedPath('territory', mission.owner, profilesPath(call));
  }
  return null;
}

/** Tells the team how many companies have no English pitch, and where to add one. */
export async function missingTexts({ visit, mission, cards }: Delegation): Promise<VNode | null> {
  const { lang, viewer } = visit;
  const w = inLang(delegationWords, lang);
  const missing = cards.filter((one) => !one.actor?.summary.en);
  if (missing.length === 0) return null;
  const territory = missing
    .flatMap(({ actor, listing }) => (actor?.summary.fr && listing ? [listing.territory] : []))
    .find(({ id }) => mayWithAny(viewer, registerPermissions, 'actor.edit', id));
  const profiles = await profilesForm({ visit, mission, cards: missing });
  return (
    <Notice kind="warning" text={w.withoutEnglish(missing.length)}>
      {profiles && (
        <p>
          <a href={addressIn(lang, profiles)}>{profileWords.title[lang]}</a>
        </p>
      )}
      {territory && (
        <p>
          <a href={addressIn(lang, scopedPath('territory', territory, summariesPath))}>{w.translate}</a>
        </p>
      )}
    </Notice>
  );
}
