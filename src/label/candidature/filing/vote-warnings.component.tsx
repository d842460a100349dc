import type { VNode } from 'preact';
import { commitmentsOf } from '#evidence/public.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { supportPermissions } from '../../core/permissions.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { changeText } from '../commitments/resolution.component.tsx';
import { citedResolutions } from '../commitments/resolutions.queries.ts';
import { voteWarningWords as w } from './vote-warnings.messages.ts';
import { councilsToVote } from './vote-warnings.queries.ts';

/** The votes that are still to come, and the pledges that changed after theirs. Null when there is none. */
export async function voteWarnings(
  { ctx, viewer, lang, href }: Visit,
  candidature: Candidature,
): Promise<VNode | null> {
  if (!may(viewer, supportPermissions, 'commitment.manage')) return null;
  const councils = await councilsToVote(ctx, candidature);
  const items = councils.map((name) => <li key={name}>{w.toCome[lang](name)}</li>);
  const voted = (await commitmentsOf(ctx, `label/candidature/${candidature.id}`)).filter(
    (one) => one.votedTerms,
  );
  for (const [id, { changedFrom }] of await citedResolutions(ctx, candidature, voted)) {
    if (!changedFrom) continue;
    items.push(
      <li key={id}>
        <a href={href(`/candidatures/${candidature.slug}/dossier/engagements/${id}`)}>
          {changeText(changedFrom, lang)}
        </a>
      </li>,
    );
  }
  if (items.length === 0) return null;
  return (
    <section aria-labelledby="vote-warnings">
      <h2 id="vote-warnings">{w.title[lang]}</h2>
      <ul>{items}</ul>
    </section>
  );
}
