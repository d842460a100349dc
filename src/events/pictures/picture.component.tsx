import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { picturePath, type TerritoryEvent } from '../core/rules.ts';

interface Props {
  readonly visit: Visit;
  readonly event: TerritoryEvent;
}

export function EventPicture({ visit, event }: Props): VNode | null {
  if (!event.picture) return null;
  const { width, height, alt, credit } = event.picture;
  const lang = alt.en === alt.fr ? 'fr' : visit.lang;
  return (
    <figure class="event-picture">
      <img src={visit.href(picturePath(event))} width={width} height={height} alt={alt[lang]} lang={lang} />
      {credit && (
        <figcaption class="muted" lang="fr">
          {credit}
        </figcaption>
      )}
    </figure>
  );
}

/** Beside the event's title, so it has no description. */
export function EventThumbnail({ visit, event }: Props): VNode | null {
  return event.picture && <img src={visit.href(picturePath(event))} alt="" loading="lazy" />;
}
