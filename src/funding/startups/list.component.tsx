import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Fold } from '#kit/ui/fold.tsx';
import type { NamedStartup } from '../model/application.rules.ts';
import { startupWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  readonly startups: readonly NamedStartup[];
}

/** Not for the public: it may name a company that its territory has hidden. */
export function StartupList({ lang, startups }: Props): VNode | null {
  if (startups.length === 0) return null;
  return (
    <Fold compact title={startupWords.named[lang](startups.length)}>
      <ul>
        {startups.map(({ name, siren, since }) => (
          <li key={`${name} ${siren}`}>
            {[name, siren && formatSiren(siren), since && formatPartialDate(since, lang)]
              .filter(Boolean)
              .join(' · ')}
          </li>
        ))}
      </ul>
    </Fold>
  );
}
