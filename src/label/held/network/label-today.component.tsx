import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { standingOn } from '../../candidature/candidatures/shown-state.rules.ts';
import { Day } from '../../core/day.component.tsx';
import { standingName } from './label-table.component.tsx';
import { labelsWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly candidature: Candidature;
  /** The label that it asks to renew. */
  readonly renewed: Candidature | null;
  readonly grantedOn: string | null;
}

/** On an application's page: what the list of labels says of it today. The state's badge already says that it has expired. */
export function LabelToday({ visit, candidature, renewed, grantedOn }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(labelsWords, lang);
  if (renewed !== null)
    return (
      <p>
        {w.renewalOf} <a href={visit.href(`/candidatures/${renewed.slug}`)}>{renewed.title[lang]}</a>.
      </p>
    );
  const standing = standingOn(candidature, civilDay(visit.ctx.now()));
  if (standing.kind === 'without') return null;
  return (
    <dl class="facts">
      {grantedOn !== null && (
        <Fact term={w.obtained}>
          <Day visit={visit} date={grantedOn} />
        </Fact>
      )}
      {standing.kind !== 'past_term' && (
        <Fact term={w.today}>
          {standingName({ standing, historical: candidature.standing === 'historical' }, lang)}
        </Fact>
      )}
      {'until' in standing && standing.until !== null && (
        <Fact term={w.lastDay}>
          <Day visit={visit} date={standing.until} />
        </Fact>
      )}
    </dl>
  );
}
