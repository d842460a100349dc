// Tells the team which published documents still name an organisation that it hid.
import type { VNode } from 'preact';
import type { Publication, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { teamOnlyActors } from '#register/actors/core/visibility.queries.ts';
import { publishedWords } from './still-published.messages.ts';
import { hiddenBy, versionsNaming } from './still-published.queries.ts';
import { versionPath } from './versions.rules.ts';

async function publicationsNaming(visit: Visit, actors: readonly ActorName[]): Promise<Publication[]> {
  if (actors.length === 0) return [];
  const slugs = actors.map((one) => one.slug);
  const versions = (await versionsNaming(visit.ctx, slugs)).map(({ number }) => ({
    path: versionPath(number),
    label: publishedWords.version[visit.lang](number),
  }));
  return [...versions, ...((await visit.site.publicationsNaming?.(visit, actors)) ?? [])];
}

async function namingHiddenBy(visit: Visit, changeId: string): Promise<Publication[]> {
  return publicationsNaming(visit, await teamOnlyActors(visit.ctx, await hiddenBy(visit.ctx, changeId)));
}

function Publications({ visit, all }: { visit: Visit; all: readonly Publication[] }): VNode {
  return (
    <>
      <ul>
        {all.map(({ path, label }) => (
          <li key={path}>
            <a href={visit.href(path)}>{label}</a>
          </li>
        ))}
      </ul>
      <p>{publishedWords.effect[visit.lang]}</p>
    </>
  );
}

/** Marks a team-only organisation's page and panel. */
export async function teamOnlyNotice(visit: Visit, id: string): Promise<VNode> {
  const { lang } = visit;
  const all = await publicationsNaming(visit, await teamOnlyActors(visit.ctx, [id]));
  return (
    <Notice kind={all.length > 0 ? 'warning' : 'info'}>
      <p>
        <strong>{publishedWords.teamOnly[lang]}</strong> {publishedWords.absent[lang]}
      </p>
      {all.length > 0 && (
        <>
          <p>{publishedWords.stillName[lang]}</p>
          <Publications visit={visit} all={all} />
        </>
      )}
    </Notice>
  );
}

/** After a change to a selection. Null unless it hid an organisation that a publication names. */
export async function stillPublishedNotice(visit: Visit, changeId: string): Promise<VNode | null> {
  const all = await namingHiddenBy(visit, changeId);
  if (all.length === 0) return null;
  return (
    <Notice kind="warning" role="status">
      <p>{publishedWords.stillNameSome[visit.lang]}</p>
      <Publications visit={visit} all={all} />
    </Notice>
  );
}

/** The same as plain text, for the grid. */
export async function stillPublishedText(visit: Visit, changeId: string): Promise<string | null> {
  const labels = (await namingHiddenBy(visit, changeId)).map((one) => one.label);
  if (labels.length === 0) return null;
  const { stillNameSome, effect } = publishedWords;
  return `${stillNameSome[visit.lang]} ${labels.join(', ')}. ${effect[visit.lang]}`;
}
