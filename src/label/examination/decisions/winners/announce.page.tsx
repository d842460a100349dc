import type { VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { officePermissions } from '../../../core/office.permissions.ts';
import { decisionWords } from '../messages.ts';
import { callWinners } from './queries.ts';

/** For the office: a link to the announcement of each call that has winners. */
export async function announcementLinks({ ctx, viewer, lang, href }: Visit): Promise<VNode | null> {
  const path = '/actualites/nouvelle/labels';
  if (!mayWithAny(viewer, officePermissions, 'instruction.keep') || !isOffered(ctx, { path })) return null;
  const calls = await callWinners(ctx);
  if (calls.length === 0) return null;
  return (
    <section aria-labelledby="announce">
      <h2 id="announce">{decisionWords.announce[lang]}</h2>
      <ul class="stack" data-gap="small">
        {calls.map(({ slug, name }) => (
          <li key={slug}>
            <a href={href(`${path}/${slug}`)}>{decisionWords.announceCall[lang](name[lang])}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}
