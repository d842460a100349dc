import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { type ActorName, registerPermissions } from '#register/public.ts';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { AreaLink } from '../../../core/area-link.component.tsx';
import { mayFollowUp, supportPermissions } from '../../../core/permissions.ts';
import { labelStates } from '../../../model/label-on.rules.ts';
import { missionWords } from './messages.ts';
import { type Building, type LocalTeam, readBuilding, readLocalTeam } from './queries.ts';

/** The team does from the draft on, and the office during the label. A renewal has its label's mission. */
export function mayEditMission(
  viewer: Viewer,
  { organisationId, state, renews, isExternal }: Candidature,
): boolean {
  if (renews !== null || state === 'abandoned') return false;
  if (may(viewer, supportPermissions, 'commitment.manage', organisationId)) return true;
  return !isExternal && labelStates.includes(state) && mayFollowUp(viewer, organisationId);
}

/** A link to a form of the territory's directory, for those who keep it. */
export function directoryLink(
  visit: Visit,
  territory: Scope,
  form: string,
  label: string,
  hint?: string,
): VNode | null {
  const path = scopedPath('territory', territory, form);
  if (!may(visit.viewer, registerPermissions, 'actor.edit', territory.id) || !isOffered(visit.ctx, { path }))
    return null;
  return (
    <p class="no-print">
      <a href={visit.href(path)}>{label}</a> {hint && <small class="muted">{hint}</small>}
    </p>
  );
}

interface MissionParts {
  readonly leader: VNode | null;
  readonly isLeaderNamed: boolean;
  readonly building: VNode | null;
  readonly actions: readonly PageAction[];
}

export async function missionParts(visit: Visit, candidature: Candidature): Promise<MissionParts> {
  if (candidature.renews !== null) return { leader: null, isLeaderNamed: false, building: null, actions: [] };
  const w = inLang(missionWords, visit.lang);
  const team = await readLocalTeam(visit.ctx, candidature.id);
  const building = await readBuilding(visit.ctx, candidature.organisationId, team.building);
  const edit = { path: `/candidatures/${candidature.slug}/suivi/mission`, label: w.edit };
  return {
    leader: (
      <section aria-labelledby="direction">
        <h2 id="direction">{w.leader}</h2>
        {team.leaderName || team.leaderTitle ? <Leader visit={visit} team={team} /> : <p>{w.noLeader}</p>}
      </section>
    ),
    isLeaderNamed: Boolean(team.leaderName),
    building: (
      <section aria-labelledby="batiment">
        <h2 id="batiment">{w.building}</h2>
        {building ? <Premises visit={visit} building={building} /> : <p>{w.noBuilding}</p>}
      </section>
    ),
    actions: mayEditMission(visit.viewer, candidature) ? [edit] : [],
  };
}

function Leader({ visit, team }: { readonly visit: Visit; readonly team: LocalTeam }): VNode {
  const w = inLang(missionWords, visit.lang);
  const { leaderName, leaderTitle, leaderSince, source } = team;
  return (
    <dl class="facts">
      <Fact term={w.name}>{leaderName ?? <span class="unknown">{w.unknown}</span>}</Fact>
      {leaderTitle && (
        <Fact term={w.role}>
          <span lang="fr">{leaderTitle}</span>
        </Fact>
      )}
      {leaderSince && <Fact term={w.since}>{formatPartialDate(leaderSince, visit.lang)}</Fact>}
      {source && (
        <Fact term={w.source}>
          <span lang="fr">
            {source.url ? (
              <a href={source.url} rel="external">
                {source.name}
              </a>
            ) : (
              source.name
            )}
          </span>
        </Fact>
      )}
    </dl>
  );
}

function Premises({ visit, building }: { readonly visit: Visit; readonly building: Building }): VNode {
  const { lang } = visit;
  const w = inLang(missionWords, lang);
  const { territory, actor, occupants } = building;
  const link = ({ slug, name }: ActorName): VNode => (
    <AreaLink visit={visit} path={scopedPath('territory', territory, `/acteurs/${slug}`)}>
      {name}
    </AreaLink>
  );
  return (
    <>
      <dl class="facts">
        <Fact term={w.place}>{link(actor)}</Fact>
        {actor.commune && <Fact term={w.town}>{actor.commune}</Fact>}
        {actor.activeFrom && <Fact term={w.opened}>{formatPartialDate(actor.activeFrom, lang)}</Fact>}
        {actor.activeUntil && <Fact term={w.closed}>{formatPartialDate(actor.activeUntil, lang)}</Fact>}
      </dl>
      {occupants.length === 0 ? (
        <p>{w.noOccupants}</p>
      ) : (
        <>
          <h3>{w.occupants(occupants.length)}</h3>
          <ul>
            {occupants.map(({ from, fromDate }) => (
              <li key={from.slug}>
                {link(from)}{' '}
                {fromDate && <small class="muted">({w.arrived(formatPartialDate(fromDate, lang))})</small>}
              </li>
            ))}
          </ul>
        </>
      )}
      {directoryLink(visit, territory, '/territoire/acteurs', w.addOccupant, w.addOccupantHint)}
    </>
  );
}
