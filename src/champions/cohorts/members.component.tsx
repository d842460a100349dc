import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { ClosedTag } from '#register/parts.tsx';
import {
  type Cohort,
  type CohortChanges,
  type CohortMember,
  cohortPath,
  handTrack,
  isTeamChoice,
  memberName,
  unstatedReason,
} from '../core/cohort.rules.ts';
import { cohortWords } from './messages.ts';

/** A link to its profile, or a mark where it has none. */
export function MemberLink({ visit, member }: { visit: Visit; member: CohortMember }): VNode {
  if (member.status === 'listed')
    return (
      <>
        <a href={visit.href(member.elsewhere?.url ?? `/acteurs/${member.slug}`)}>{member.name}</a>
        <ClosedTag visit={visit} of={member} />
      </>
    );
  return (
    <span>
      {memberName(member, visit.lang)} <span class="tag">{cohortWords.archived[visit.lang]}</span>
    </span>
  );
}

/** Says that a company was picked by hand, and unfolds to the reason. */
export function HandPick({ lang, name, reason }: { lang: Lang; name: string; reason: string | null }): VNode {
  if (reason === null || reason === unstatedReason) return <span>{handTrack.title[lang]}</span>;
  return (
    <details class="hand-pick">
      <summary>
        {handTrack.title[lang]}
        <span class="visually-hidden">, {name}</span>
      </summary>
      <p>{reason}</p>
    </details>
  );
}

export function ChangesSection({
  visit,
  changes,
}: {
  visit: Visit;
  changes: CohortChanges | null;
}): VNode | null {
  if (changes === null) return null;
  const w = inLang(cohortWords, visit.lang);
  const groups = (['entered', 'left'] as const).filter((group) => changes[group].length > 0);
  return (
    <section class="stack" data-gap="small" aria-labelledby="changes">
      <h2 id="changes">{w.changes}</h2>
      <p>
        {w.comparedWith}
        <a href={visit.href(cohortPath(changes.previous))}>{changes.previous.title[visit.lang]}</a>.{' '}
        {groups.length === 0 && w.sameMembers}
      </p>
      {groups.length > 0 && (
        <dl class="facts">
          {groups.map((group) => (
            <Fact key={group} term={`${w[group]} (${changes[group].length})`}>
              {changes[group].map((member, index) => (
                <span key={member.slug}>
                  {index > 0 && ', '}
                  <MemberLink visit={visit} member={member} />
                </span>
              ))}
            </Fact>
          ))}
        </dl>
      )}
    </section>
  );
}

/** Says that a cohort is the team's choice, or which call it comes from; nothing for a selection by rules. */
export function CohortOrigin({ lang, cohort }: { lang: Lang; cohort: Cohort }): VNode | null {
  if (isTeamChoice(cohort)) return <p>{cohortWords.teamChoice[lang](cohort.owner.name)}</p>;
  if (!cohort.callPath) return null;
  return (
    <p>
      {cohortWords.winnersOf[lang]} <a href={addressIn(lang, cohort.callPath)}>{cohort.title[lang]}</a>.{' '}
      {cohortWords.winnersNote[lang]}
    </p>
  );
}
