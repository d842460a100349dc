import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { ActorName } from './actor.rules.ts';
import { ClosedTag } from './closed-tag.component.tsx';

/** An organisation's name, as a link to its profile. */
export function ActorLink({ visit, actor }: { visit: Visit; actor: ActorName }): VNode {
  return (
    <>
      <a href={visit.href(`/acteurs/${actor.slug}`)}>
        <bdi>{actor.name}</bdi>
      </a>
      <ClosedTag visit={visit} of={actor} />
    </>
  );
}
