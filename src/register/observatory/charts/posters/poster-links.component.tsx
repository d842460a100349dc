import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { addressWith, type Drawn, type Extra, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { lookingWords } from '../messages.ts';

interface Props {
  readonly visit: Visit;
  readonly picture: Drawn;
  readonly filters: ActorFilters;
  readonly extra: Extra;
}

/** The downloads of a drawing that has a `print`. */
export function PosterLinks({ visit, picture, filters, extra }: Props): VNode {
  const link = (format: 'pdf' | 'png'): VNode => (
    <a
      class="button no-print"
      data-kind="secondary"
      data-turbo="false"
      rel="nofollow"
      href={visit.href(addressWith(`${picturePaths[picture]}.svg`, filters, [...extra, ['format', format]]))}
    >
      {lookingWords[format][visit.lang]}
    </a>
  );
  return (
    <>
      {link('pdf')}
      {link('png')}
    </>
  );
}
