import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { FactSource } from '../core/actor.rules.ts';
import { profileWords } from '../core/profile.messages.ts';
import { sourceName } from '../core/source-name.rules.ts';

interface Props {
  readonly source: Pick<FactSource, 'url'>;
  readonly lang?: string;
  readonly title?: string;
  readonly children: ComponentChildren;
}

/** A link to a source; plain text for an internal document. */
export function SourceLink({ source, children, ...attributes }: Props): VNode {
  if (source.url === null) return <span {...attributes}>{children}</span>;
  return (
    <a href={source.url} rel="external" {...attributes}>
      {children}
    </a>
  );
}

/** A source whole: its title as a link, who publishes it, when, when it was read, under which licence. */
export function SourceLine({ source, lang }: { source: FactSource; lang: Lang }) {
  const w = inLang(profileWords, lang);
  const published =
    source.published === null ? w.publishedUnknown : w.publishedOn(formatPartialDate(source.published, lang));
  return (
    <>
      <SourceLink source={source} lang="fr">
        {sourceName(source)}
      </SourceLink>
      {source.url === null && ` (${w.internalSource})`}, <span lang="fr">{source.publisher}</span>,{' '}
      {published}, {w.readOn(formatPartialDate(source.consulted, lang))}.
      {source.licence !== null && (
        <>
          {' '}
          <span lang="fr">{w.licence(source.licence)}</span>
        </>
      )}
    </>
  );
}
